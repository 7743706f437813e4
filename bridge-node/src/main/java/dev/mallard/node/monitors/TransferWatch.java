package dev.mallard.node.monitors;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Completes the message index from the records of one Algorand TokenBridge in the background, so
 * that no request waits for a chain. It finds the TokenBridge's address, and the sender and refund
 * account behind each ticket, the name under which a transfer is recorded. It also finds how
 * delayed local payouts and refunds have ended, if those blocks were pruned before the node read
 * them.
 */
public final class TransferWatch {
  /**
   * The most transfers that wait for a look-up of their accounts ([G-4]). One that is dropped is
   * queued again when a client reads its message.
   */
  private static final int TICKETS_MAX = 1_024;

  private static final int LOOKUPS_PER_POLL = 10;
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration RETRY = Duration.ofSeconds(5);

  /**
   * The index's waiting payouts and refunds are compared with the TokenBridge's records once in
   * this many polls, which is about once a minute.
   */
  private static final int POLLS_PER_CHECK = 120;

  private final RsmId chain;
  private final WatchedChain feed;
  private final MessageIndex index;
  private final List<StreamId> checked;
  private final Map<MessageId, MessageRecord> wanted = BoundedMap.fifo(TICKETS_MAX);

  /**
   * The transfers whose accounts were looked up, each with the source transaction that was known
   * then. A look-up is repeated only with a different transaction, which may reveal more.
   */
  private final Map<MessageId, Optional<Hash32>> done = BoundedMap.fifo(TICKETS_MAX);

  private boolean isBridgeKnown;
  private long polls;

  /**
   * Creates a watch without sending a request.
   *
   * @param checked the streams whose delayed payouts and refunds are compared with the
   *     TokenBridge's records. It is empty for a remote chain, whose delays a quorum of its nodes
   *     reports instead
   */
  TransferWatch(WatchedChain feed, MessageIndex index, List<StreamId> checked) {
    this.chain = feed.id();
    this.feed = feed;
    this.index = index;
    this.checked = List.copyOf(checked);
  }

  /**
   * Creates a watch for each of the given chains, and subscribes it to the index's transfers. Call
   * this before any message is indexed.
   */
  public static List<TransferWatch> attach(
      List<WatchedChain> feeds, MessageIndex index, RsmId local, List<StreamId> streams) {
    List<TransferWatch> watches = new ArrayList<>();
    feeds.forEach(feed -> {
      RsmId chain = feed.id();
      index.expectTokenBridge(chain);
      watches.add(new TransferWatch(feed, index, chain.equals(local) ? streams : List.of()));
    });
    index.setTicketListener(message -> watches.forEach(watch -> watch.offer(message)));
    return watches;
  }

  public void start(MonitorScheduler scheduler) {
    scheduler.start("transfers-" + chain, RETRY, this::poll);
  }

  /** Does the work that is due, and returns the delay until the next poll. */
  Duration poll() throws IOException {
    if (!isBridgeKnown) {
      index.onTokenBridge(chain, feed.read(contracts -> contracts.tokenBridge().address()));
      isBridgeKnown = true;
    }
    if (polls++ % POLLS_PER_CHECK == 0) {
      for (StreamId stream : checked) {
        checkDelays(stream);
      }
    }
    lookUpOldest();
    return POLL;
  }

  private synchronized void offer(MessageRecord message) {
    MessageId id = new MessageId(message.stream(), message.index());
    if (id.stream().source().equals(chain) && !message.sourceTransaction().equals(done.get(id))) {
      wanted.put(id, message);
    }
  }

  private synchronized Optional<MessageRecord> take() {
    return wanted.keySet().stream().findFirst().map(wanted::remove);
  }

  /**
   * Looks up the accounts of the oldest queued transfers. A failed look-up goes to the end of the
   * queue, so that it cannot hold up the others.
   */
  private void lookUpOldest() throws IOException {
    for (int i = 0; i < LOOKUPS_PER_POLL; i++) {
      Optional<MessageRecord> message = take();
      if (message.isEmpty()) {
        return;
      }
      try {
        lookUp(message.get());
      } catch (IOException failed) {
        offer(message.get());
        throw failed;
      }
    }
  }

  private void lookUp(MessageRecord message) throws IOException {
    MessageId id = new MessageId(message.stream(), message.index());
    Optional<TransferRecord> found =
        feed.read(contracts ->
            contracts
                .tokenBridge()
                .recordOf(id, message.ticket().orElseThrow(), message.sourceTransaction()));
    if (found.isPresent()) {
      index.onAccounts(id.stream(), id.index(), found.get().accounts());
      synchronized (this) {
        done.put(id, message.sourceTransaction());
      }
    }
  }

  private void checkDelays(StreamId stream) throws IOException {
    Ranges read =
        index.coverage(stream.source().equals(chain) ? stream.reverse() : stream).blocks();
    if (read.missing(0, read.highest()).isEmpty()) {
      return; // The events show every end.
    }
    for (Map.Entry<Long, TransferDelay> open :
        index.delayed(stream, /* isFinal= */ true).entrySet()) {
      long number = open.getKey();
      stateOf(new MessageId(stream, number))
          // If the delay has ended, keep the stored delay and change only its state. All nodes must
          // report the same release time, whether they learned of the end from an event or from
          // this record.
          .map(now -> now.isOpen() ? now : open.getValue().ended(now.state()))
          .filter(now -> !now.equals(open.getValue()))
          .ifPresent(now -> index.onDelay(stream, number, now, /* isFinal= */ true));
    }
  }

  private Optional<TransferDelay> stateOf(MessageId id) throws IOException {
    if (id.stream().source().equals(chain)) {
      Optional<BridgeAddress> ticket =
          index.find(id.stream(), id.index()).flatMap(MessageRecord::ticket);
      return ticket.isEmpty()
          ? Optional.empty()
          : feed.read(
                  contracts -> contracts.tokenBridge().recordOf(id, ticket.get(), Optional.empty()))
              .flatMap(TransferRecord::refund);
    }
    List<EntryFact> execution = index.facts(id.stream(), id.index());
    return execution.isEmpty()
        ? Optional.empty()
        : feed.read(contracts ->
            contracts
                .tokenBridge()
                .arrival(id, Instant.ofEpochSecond(execution.getFirst().seconds())));
  }
}
