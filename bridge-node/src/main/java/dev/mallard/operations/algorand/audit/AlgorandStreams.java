package dev.mallard.operations.algorand.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.InboxCalls;
import dev.mallard.chain.algorand.internal.contracts.RoundReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The state of an Algorand network's Outbox and Inbox for one remote chain, after one round. */
final class AlgorandStreams {
  private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(10);

  private final AlgorandChain chain;
  private final RsmId remote;
  private final long round;
  private final int certificateRounds;
  private final Optional<StreamBox> outbox;
  private final Optional<SourceBox> inbox;
  private final List<Long> pending;
  private final Instant deadline = Instant.now().plus(SCAN_TIMEOUT);

  /** The newest round that {@link #readSent} has not read. */
  private long unread;

  /** Reads the boxes. The last certificate is searched in {@code certificateRounds} blocks. */
  AlgorandStreams(AlgorandChain chain, RoundReader boxes, RsmId remote, int certificateRounds)
      throws IOException {
    this.chain = chain;
    this.remote = remote;
    this.round = boxes.round();
    this.unread = round;
    this.certificateRounds = certificateRounds;
    this.outbox = boxes.stream(remote);
    this.inbox = boxes.source(remote);
    this.pending = boxes.pages(remote).stream().flatMap(page -> page.pending().stream()).toList();
  }

  StreamEnds ends(boolean isCatchingUp) {
    return new StreamEnds(
        new StreamId(chain.id(), remote),
        outbox.map(box -> new StreamPosition(box.count(), box.acc())).orElse(StreamPosition.START),
        inbox.map(box -> new StreamPosition(box.count(), box.acc())).orElse(StreamPosition.START),
        pending,
        isCatchingUp);
  }

  Optional<Instant> remoteSetExpiry() {
    return inbox.map(box -> Instant.ofEpochSecond(box.tableEnd()));
  }

  InboxTrust trust() {
    return new InboxTrust(
        remoteSetExpiry().orElse(Instant.EPOCH),
        inbox.map(SourceBox::replacements).orElse(0L),
        /* isRewinding= */ false);
  }

  Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException {
    boolean isDone = false;
    for (; !isDone; unread--) {
      Lookup<List<ExecutedTransaction>> block = transactions(unread);
      if (block.obstacle().isPresent()) {
        return block.obstacle();
      }
      for (AppEvent.Sent sent : events(block, AppEvent.Sent.class).reversed()) {
        isDone |= sent.destination().equals(remote) && reader.test(sent.entry());
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the last certificate that the Inbox accepted. The Inbox neither stores nor logs the hash
   * of its bundle header, so that is read from the arguments of the call in a recent block.
   */
  Lookup<Certified> lastCertificate() throws IOException {
    if (inbox.isEmpty() || inbox.get().count() == 0) {
      return new Lookup.NotYet<>();
    }
    for (long at = round; at > round - certificateRounds; at--) {
      Optional<List<ExecutedTransaction>> block = transactions(at).found();
      if (block.isEmpty()) {
        break;
      }
      List<Hash32> headers =
          block.get().stream()
              .flatMap(ExecutedTransaction::tree)
              .filter(call -> call.applicationId() == chain.apps().inbox().id())
              .flatMap(call -> InboxCalls.bundleHeader(remote, call.arguments()).stream())
              .toList();
      if (!headers.isEmpty()) {
        return new Lookup.Found<>(
            new Certified(inbox.get().epoch(), inbox.get().sequence(), headers.getLast()));
      }
    }
    return new Lookup.Unavailable<>(
        "no recent block of "
            + chain.file().label()
            + " has a delivery; ask a bridge node with --node");
  }

  /**
   * Lists the incoming entries that wait for a retry or a refund claim, but are not stored in a box
   * because the Outbox had no ALGO left for boxes. These entries form a stack, of which the Outbox
   * stores only a hash. This method therefore follows the stack's logs back through the blocks
   * ([AVM-5]).
   */
  List<OpenItem> overflowed() throws IOException {
    List<OpenItem> items = new ArrayList<>();
    Hash32 top = outbox.map(StreamBox::overflow).orElse(Hash32.ZERO);
    long at = outbox.map(StreamBox::overflowRound).orElse(0L);
    while (!top.equals(Hash32.ZERO)) {
      Hash32 wanted = top;
      Lookup<List<ExecutedTransaction>> block = transactions(at);
      Optional<AppEvent.Overflowed> event =
          events(block, AppEvent.Overflowed.class).stream()
              .filter(any -> any.stackHash().equals(wanted))
              .findFirst();
      if (event.isEmpty()) {
        items.add(
            new OpenItem.Unreadable(
                chain.file().label()
                    + " keeps entries without a box, which could not be listed: "
                    + block.obstacle().orElse("block " + at + " lacks their log")));
        break;
      }
      items.add(new OpenItem.KeptEntry(event.get().entryHash()));
      top = event.get().below();
      at = event.get().belowRound();
    }
    return items;
  }

  private <T extends AppEvent> List<T> events(
      Lookup<List<ExecutedTransaction>> block, Class<T> type) throws IOException {
    try {
      return block.found().orElse(List.of()).stream()
          .flatMap(call -> EventDecoder.events(chain.apps(), call).stream())
          .filter(type::isInstance)
          .map(type::cast)
          .toList();
    } catch (IllegalArgumentException malformed) {
      throw new IOException(
          "a block of "
              + chain.file().label()
              + " has a malformed event: "
              + malformed.getMessage(),
          malformed);
    }
  }

  private Lookup<List<ExecutedTransaction>> transactions(long at) throws IOException {
    if (at < Math.max(1, chain.file().deploymentBlock())) {
      return new Lookup.Unavailable<>("check deployment-block");
    }
    if (Instant.now().isAfter(deadline)) {
      return new Lookup.Unavailable<>(
          "the search stopped at round "
              + at
              + " after "
              + SCAN_TIMEOUT.toMinutes()
              + " minutes; use a faster algod");
    }
    Optional<Block> block = chain.block(at);
    return block.isPresent()
        ? new Lookup.Found<>(
            block.get().transactions().stream().map(Block.Entry::transaction).toList())
        : new Lookup.Unavailable<>("round " + at + " is pruned; use an archival algod");
  }
}
