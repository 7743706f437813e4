package dev.mallard.node.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.coverage.Coverage;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the message index from the local contracts' finalized records, where no event tells
 * what became of a transfer. This happens in two cases after an Inbox's rewind. A token route's
 * waiting payout becomes void without an event of its own. And for an entry that is delivered
 * again, the Inbox calls neither a route nor the TokenBridge. Only {@link #onRead} may be called
 * outside the backfill's thread.
 */
final class PayoutCheck {
  private static final Logger LOG = LoggerFactory.getLogger(PayoutCheck.class);

  static final long ROUND_MILLIS = 60_000;

  /** The minimum time between two checks that are triggered by a client's read of a message. */
  static final long READ_MILLIS = 5_000;

  /** The most records that one step reads from the chain. */
  static final int RECORDS_MAX = 16;

  /**
   * The most entries that one step looks up in the index, among those that an Inbox's rewind has
   * undone.
   */
  private static final int ENTRIES_MAX = 1_024;

  private final MessageIndex index;
  private final StreamId incoming;
  private final InboxRecovery recovery;
  private final Supplier<WatchedChain> chain;
  private final BooleanSupplier mayHaveDelays;

  /**
   * The transfers to check, each with its delay if its payout or refund is still waiting. The index
   * bounds their number.
   */
  private final SequencedMap<MessageId, Optional<TransferDelay>> queue = new LinkedHashMap<>();

  private final AtomicReference<Optional<Suspect>> lastRead =
      new AtomicReference<>(Optional.empty());

  /**
   * The next entry to examine among those that a rewind has undone, and that may therefore have
   * been delivered twice.
   */
  private long nextRewound;

  /**
   * The first entry that may have been delivered twice and whose payout could not be read. The next
   * periodic check starts from it again.
   */
  private long firstUnread = Long.MAX_VALUE;

  private long roundDue = Long.MIN_VALUE;
  private long readDue = Long.MIN_VALUE;

  /**
   * A transfer to check. {@code delay} is the finalized delay of its waiting payout or refund, or
   * empty if no event shows a payout.
   */
  private record Suspect(MessageRecord message, Optional<TransferDelay> delay) {
    MessageId id() {
      return new MessageId(message.stream(), message.index());
    }
  }

  /**
   * Creates a check that sends no request while no transfer is in doubt.
   *
   * @param mayHaveDelays returns false if the index has no waiting payout or refund, which saves a
   *     scan
   */
  PayoutCheck(
      MessageIndex index,
      StreamId incoming,
      InboxRecovery recovery,
      Supplier<WatchedChain> chain,
      BooleanSupplier mayHaveDelays) {
    this.index = index;
    this.incoming = incoming;
    this.recovery = recovery;
    this.nextRewound = recovery.anchorCount() + 1;
    this.chain = chain;
    this.mayHaveDelays = mayHaveDelays;
  }

  /**
   * Schedules an early check of a transfer that a client has read, if its payout is in doubt. Never
   * blocks.
   */
  void onRead(MessageRecord message) {
    boolean isDelayedHere = message.delayedOn().equals(Optional.of(incoming.destination()));
    if (message.status().finality() == MessageOutcome.Finality.FINALIZED
        && ((message.isOfListedRoute() && isDelayedHere) || isRepeated(message))) {
      lastRead.set(Optional.of(new Suspect(message, message.status().delay())));
    }
  }

  /** Implements {@link Backfill.Task}. */
  boolean step(long nowMillis) throws IOException {
    if (nowMillis >= roundDue) {
      roundDue = nowMillis + ROUND_MILLIS;
      return checkNext(nowMillis);
    }
    Optional<Suspect> read =
        nowMillis >= readDue ? lastRead.getAndSet(Optional.empty()) : Optional.empty();
    if (read.isPresent()) {
      readDue = nowMillis + READ_MILLIS;
      boolean _ = correct(List.of(read.get()));
    }
    return read.isPresent();
  }

  private boolean checkNext(long nowMillis) throws IOException {
    boolean hasAdvanced = queue.isEmpty() && refill();
    List<MessageId> next = queue.keySet().stream().limit(RECORDS_MAX).toList();
    List<Suspect> suspects = new ArrayList<>();
    for (MessageId id : next) {
      index
          .find(id.stream(), id.index())
          .map(message -> new Suspect(message, queue.getOrDefault(id, Optional.empty())))
          .ifPresent(suspects::add);
    }
    lastRead.set(Optional.empty()); // The index reports these look-ups as reads too.
    if ((!suspects.isEmpty() && correct(suspects)) || hasAdvanced) {
      roundDue = nowMillis; // Payouts become void in bulk.
    }
    next.forEach(queue::remove);
    return !suspects.isEmpty();
  }

  /**
   * Queues the transfers whose payout is in doubt. Returns whether it has advanced through the
   * entries that a rewind has undone, in which case more may follow at once.
   */
  private boolean refill() throws IOException {
    Coverage coverage = index.coverage(incoming);
    long first = Math.max(nextRewound, coverage.keptFrom(coverage.entries().highest()));
    for (nextRewound = first;
        nextRewound <= Math.min(recovery.voidUntil(), first + ENTRIES_MAX - 1);
        nextRewound++) {
      Optional<MessageRecord> message =
          index.facts(incoming, nextRewound).isEmpty()
              ? Optional.empty()
              : index.find(incoming, nextRewound);
      if (message.isEmpty()) {
        break;
      }
      if (isRepeated(message.get())) {
        queue.put(new MessageId(incoming, nextRewound), Optional.empty());
      }
    }
    if (nextRewound > first) {
      return true;
    }
    nextRewound = Math.min(nextRewound, firstUnread);
    firstUnread = Long.MAX_VALUE;
    if (mayHaveDelays.getAsBoolean()) {
      for (StreamId stream : List.of(incoming, incoming.reverse())) {
        index
            .delayed(stream, /* isFinal= */ true)
            .forEach((number, delay) -> {
              if (delay.isOfRoute()) {
                queue.put(new MessageId(stream, number), Optional.of(delay));
              }
            });
      }
    }
    return false;
  }

  private boolean isRepeated(MessageRecord message) {
    boolean isOfRoute =
        message.index() <= recovery.voidUntil()
            && message.isOfListedRoute()
            && message.status().isExecuted()
            && message.status().delay().isEmpty();
    return message.stream().equals(incoming) && (isOfRoute || message.mayRepeatPayout(recovery));
  }

  /**
   * Stores what the contracts' records add to the index, and returns whether there was anything.
   */
  private boolean correct(List<Suspect> suspects) throws IOException {
    Map<MessageId, TransferDelay> found = chain.get().read(local -> read(local, suspects));
    Backfill.requireStored(
        index.write(facts ->
            found.forEach((id, delay) ->
                facts.onDelay(id.stream(), id.index(), delay, /* isFinal= */ true))));
    return !found.isEmpty();
  }

  private Map<MessageId, TransferDelay> read(Deployment local, List<Suspect> suspects)
      throws IOException {
    long indexed = index.coverage(incoming).blocks().highest();
    Snapshot finalized = local.pinFinalized(incoming.source());
    if (finalized.block() < indexed) {
      // At a block older than the indexed events, a delayed payout may not exist yet, and would be
      // mistaken for a cancelled one.
      throw new IOException("the RPC of " + local.label() + " lags behind the index");
    }
    Map<MessageId, TransferDelay> found = new LinkedHashMap<>();
    for (Suspect suspect : suspects) {
      Optional<RoutePort> listed = routeOf(suspect, local);
      if (suspect.message().mayRepeatPayout(recovery)) {
        bridgePayout(suspect.id(), finalized).ifPresent(delay -> found.put(suspect.id(), delay));
      } else if (suspect.message().transfer().isPresent()
          && listed.isPresent()
          && listed.get().custody().isPresent()) {
        correction(suspect, routeOf(suspect, finalized.deployment()).orElseThrow())
            .ifPresent(delay -> found.put(suspect.id(), delay));
      }
    }
    return found;
  }

  /**
   * Reads the TokenBridge's record of a transfer's payout. A failure returns empty and is retried
   * later: the RPC may have pruned the old logs, which must not block the checks of token routes.
   */
  private Optional<TransferDelay> bridgePayout(MessageId id, Snapshot finalized) {
    try {
      List<EntryFact> facts = index.facts(incoming, id.index());
      return facts.isEmpty()
          ? Optional.empty()
          : finalized.deployment().history().payoutRecord(id, facts.getLast().transaction());
    } catch (IOException e) {
      firstUnread = Math.min(firstUnread, id.index());
      LOG.debug("could not read the payout of {}, will retry: {}", id, e.getMessage());
      return Optional.empty();
    }
  }

  private static Optional<RoutePort> routeOf(Suspect suspect, Deployment local) {
    Optional<BridgeAddress> address = suspect.message().routeOn(local.id());
    return local.routes().stream()
        .filter(route -> address.equals(Optional.of(route.address())))
        .findAny();
  }

  private Optional<TransferDelay> correction(Suspect suspect, RoutePort route) throws IOException {
    RouteTransfer.Progress record =
        route.progress(RouteTransfer.of(suspect.id(), suspect.message().transfer().orElseThrow()));
    boolean isPaid =
        record.state() == RouteTransfer.State.PAID
            || record.state() == RouteTransfer.State.REFUNDED;
    if (suspect.delay().isPresent()) {
      return suspect
          .delay()
          .filter(open -> !isPaid && record.payout() != TransferDelay.numberOf(open.id()))
          .map(open -> open.ended(TransferDelay.State.CANCELLED));
    }
    if (record.payout() == 0) {
      return Optional.of(
          isPaid
              ? TransferDelay.paidAtOnce(route.address())
              : TransferDelay.unpaid(route.address()));
    }
    // The payout is waiting, as when a route contract of release 0.5.0 revives a void one. Take the
    // delivery's block time as its arrival, so that all nodes derive the same delay.
    long delivered =
        index.facts(incoming, suspect.id().index()).stream()
            .mapToLong(EntryFact::seconds)
            .findFirst()
            .orElse(0);
    return route
        .held(incoming.source(), record.payout())
        .map(held ->
            TransferDelay.ofRoute(
                TransferDelay.routeId(route.address(), held.id()),
                held.readySeconds().longValueExact(),
                delivered));
  }
}
