package dev.mallard.node.outcome;

import dev.mallard.chain.MessageId;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.OutcomeCheck;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageIndex.Change;
import dev.mallard.node.store.index.MessageOutcome.Finality;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.History.GatewayResult;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.guide.MessageDetails.GatewayFailure;
import dev.mallard.operations.flow.guide.SharedRead;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.tuweni.bytes.Bytes;

/**
 * Checks the outcomes that clients read: that the executed entry is the one that was sent, and that
 * the application behind the ERC-7786 gateway has run. It sends no request while no client reads,
 * and bounds what clients can cause ([G-4]). Thread-safe.
 */
public final class OutcomeWatch {
  /** How long an RPC may fail or lag before the node stops waiting for it. */
  static final Duration GRACE = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);
  private static final long WAIT_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /**
   * Limits the time for which client requests wait for the chains: each unit of waiting must be
   * preceded by this many units in which no request waited.
   */
  private static final int REST_FACTOR = 4;

  /**
   * The most messages for which a delayed change notification is queued. If one is dropped, the
   * next request for that message queues it again.
   */
  private static final int QUEUED_MAX = 256;

  /**
   * The most queued reads of the ERC-7786 gateway's results for one stream. It bounds the wait of
   * the comparison of Inbox and Outbox, which shares their queue.
   */
  private static final int GATEWAY_READS_MAX = 8;

  private static final int GATEWAY_RESULTS_MAX = 4_096;

  private static final OutcomeCheck UNSENT =
      unread("the source's RPC lacks executed entries, so it lags or they are forged");

  private static final OutcomeCheck GATEWAY_UNREAD =
      unread("the node is reading whether the application behind the ERC-7786 gateway has run");

  private static final OutcomeCheck GATEWAY_UNREADABLE =
      OutcomeCheck.unknown(
          new Unknown(
              Unknown.REMOTE_SILENT.reason(),
              "this node's RPC does not show whether the application behind the ERC-7786 gateway has run"));

  private final Map<StreamId, StreamOutcomes> streams = new HashMap<>();
  private final Set<Change> undecided = ConcurrentHashMap.newKeySet();
  private final Consumer<Change> listener;
  private final LongSupplier nanoClock;
  private final AtomicLong restingSinceNanos;

  /** The blocking reads of one stream's chains. */
  public interface Chains {
    /** Returns whether both chains have a configured RPC. */
    boolean canCompare();

    /**
     * Compares the destination's Inbox with the source's Outbox, if possible through RPC endpoints
     * that confirm entry {@code index}.
     */
    StreamProgress compare(long index) throws IOException;

    /** Returns the destination's gateway, if this node knows it. */
    Optional<BridgeAddress> gateway();

    GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException;
  }

  /**
   * Creates the watch without sending a request.
   *
   * @param listener is notified of messages that should be checked again, because the result may
   *     have changed
   */
  public OutcomeWatch(
      Map<StreamId, ? extends Chains> chains, Consumer<Change> listener, LongSupplier nanoClock) {
    this.listener = listener;
    this.nanoClock = nanoClock;
    this.restingSinceNanos = new AtomicLong(nanoClock.getAsLong() - REST_FACTOR * WAIT_NANOS_MAX);
    chains.forEach((stream, ends) -> streams.put(stream, new StreamOutcomes(ends)));
  }

  /**
   * Checks a message that has an outcome. It may wait briefly for the chains.
   *
   * @param isContradicted whether a certificate contradicts the local Inbox
   */
  public OutcomeCheck check(MessageRecord message, boolean isContradicted) {
    StreamOutcomes stream = streams.get(message.stream());
    if (stream == null) {
      return isContradicted ? OutcomeCheck.DIVERGED : OutcomeCheck.NONE;
    }
    OutcomeCheck entry = stream.checkEntry(message, isContradicted);
    OutcomeCheck check = entry.gap().isPresent() ? entry : stream.checkGateway(message);
    boolean isProvisional = entry.isProvisional() || check.equals(OutcomeCheck.NONE.provisional());
    if (check.equals(UNSENT)
        || check.equals(GATEWAY_UNREAD)
        || (isProvisional && isFinalized(message))) {
      notifyLater(message);
    }
    return entry.isProvisional() ? check.provisional() : check;
  }

  /**
   * After a pause, makes the REST API's event streams read the message again, which also repeats
   * its check.
   */
  private void notifyLater(MessageRecord message) {
    Change change = new Change(message.stream(), message.index(), message.index());
    if (undecided.size() < QUEUED_MAX && undecided.add(change)) {
      CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() -> {
            undecided.remove(change);
            listener.accept(change);
          });
    }
  }

  /**
   * Starts a read of the chains if one is due. If the message's outcome is finalized, it waits
   * briefly for the result, which may make the client's response final. All requests together wait
   * for only a small share of one thread's time.
   */
  private <T> void refresh(SharedRead<T> read, Duration pause, MessageRecord message) {
    SharedRead.Run<T> run = read.start(pause);
    long start = nanoClock.getAsLong();
    long earned =
        Math.min(WAIT_NANOS_MAX, (start - restingSinceNanos.getAndSet(start)) / REST_FACTOR);
    try {
      var _ = read.await(run, Duration.ofNanos(isFinalized(message) ? earned : 0));
    } catch (IOException unfinished) {
      // The read has failed or is still running. The client's response says what is not known yet.
    }
    long waited = nanoClock.getAsLong() - start;
    restingSinceNanos.addAndGet(waited - REST_FACTOR * (earned - waited));
  }

  private static boolean isFinalized(MessageRecord message) {
    return message.status().finality() != Finality.UNFINALIZED;
  }

  private static OutcomeCheck unread(String detail) {
    return OutcomeCheck.unknown(Unknown.of(IndexStatus.Reason.NOT_READ, detail));
  }

  private final class StreamOutcomes {
    private final Chains chains;
    private final Semaphore turn = new Semaphore(1, /* fair= */ true);
    private final SharedRead<StreamProgress> comparison = share(this::compare);
    private final Map<Delivery, SharedRead<GatewayResult>> gatewayResults =
        BoundedMap.lru(GATEWAY_RESULTS_MAX);

    /** How many leading entries of the Inbox are known to be the Outbox's. It never falls. */
    private volatile long genuine;

    /**
     * The highest entry index for which a comparison of Inbox and Outbox has failed. A later entry
     * needs a failed attempt of its own before the RPC counts as unavailable for it.
     */
    private volatile long failedUpTo;

    private volatile long wanted;
    private volatile boolean hasAdvanced;
    private volatile boolean hasDiverged;
    private volatile OptionalLong mismatchSinceNanos = OptionalLong.empty();

    private record Delivery(long index, Hash32 transaction) {}

    StreamOutcomes(Chains chains) {
      this.chains = chains;
    }

    OutcomeCheck checkEntry(MessageRecord message, boolean isContradicted) {
      if (message.index() > genuine && chains.canCompare()) {
        wanted = message.index();
        refresh(comparison, hasAdvanced ? Duration.ZERO : PAUSE, message);
      }
      if (message.index() <= genuine) {
        return OutcomeCheck.NONE;
      }
      boolean isUnavailable =
          !chains.canCompare() || (message.index() <= failedUpTo && comparison.hasFailedFor(GRACE));
      boolean hasMismatch = mismatchSinceNanos.isPresent();
      if (isContradicted || hasDiverged || (hasMismatch && isUnavailable)) {
        return OutcomeCheck.DIVERGED;
      }
      if (hasMismatch) {
        return UNSENT;
      }
      // If the Inbox cannot be compared with the Outbox, accept the outcome, which rests on the
      // validators' certificate.
      return isUnavailable ? OutcomeCheck.NONE : OutcomeCheck.NONE.provisional();
    }

    private StreamProgress compare() throws IOException {
      long index = wanted;
      try {
        return compare(index);
      } catch (IOException | RuntimeException failure) {
        failedUpTo = Math.max(failedUpTo, index);
        throw failure;
      }
    }

    private StreamProgress compare(long index) throws IOException {
      hasAdvanced = false;
      StreamProgress ends = chains.compare(index);
      if (!ends.isGenuine()) {
        long now = nanoClock.getAsLong();
        long since = mismatchSinceNanos.orElse(now);
        // If the Inbox has more entries than the Outbox, they are forged or the source's RPC lags.
        // Report a divergence only once that has lasted for the grace period. Any other mismatch
        // counts at once.
        if (ends.executed() <= ends.sent() || now - since >= GRACE.toNanos()) {
          hasDiverged = true;
        }
        mismatchSinceNanos = OptionalLong.of(since);
        return ends;
      }
      hasAdvanced = ends.executed() > genuine;
      genuine = Math.max(genuine, ends.executed());
      if (ends.executed() >= index) {
        hasDiverged = false;
        mismatchSinceNanos = OptionalLong.empty();
      } else if (!hasAdvanced) {
        throw new IOException("the destination's RPC lacks entry " + index);
      }
      return ends;
    }

    OutcomeCheck checkGateway(MessageRecord message) {
      Optional<Bytes> gateway = chains.gateway().map(address -> Bytes.wrap(address.toBytes()));
      if (!message.status().isExecuted() || !gateway.equals(Optional.of(message.recipient()))) {
        return OutcomeCheck.NONE;
      }
      Optional<Hash32> deliveredIn = message.status().deliveryTransaction();
      if (deliveredIn.isEmpty()) {
        return OutcomeCheck.unknown(Unknown.REMOTE_ASKED);
      }
      SharedRead<GatewayResult> read =
          gatewayResult(new MessageId(message.stream(), message.index()), deliveredIn.get());
      if (read.recent().filter(GatewayResult::isFinal).isEmpty()
          && turn.getQueueLength() < GATEWAY_READS_MAX) {
        refresh(read, PAUSE, message);
      }
      return read.hasFailedFor(GRACE)
          ? GATEWAY_UNREADABLE
          : read.recent()
              .map(known ->
                  new OutcomeCheck(
                      Optional.empty(),
                      !known.isFinal(),
                      known.failure().map(GatewayFailure::reason)))
              .orElse(GATEWAY_UNREAD);
    }

    private synchronized SharedRead<GatewayResult> gatewayResult(MessageId id, Hash32 in) {
      return gatewayResults.computeIfAbsent(
          new Delivery(id.index(), in), _ -> share(() -> chains.gatewayResult(id, in)));
    }

    private <T> SharedRead<T> share(ReadLimit.Read<T> read) {
      ReadLimit.Read<T> inTurn =
          () -> {
            turn.acquireUninterruptibly();
            try {
              return read.run();
            } finally {
              turn.release();
            }
          };
      return new SharedRead<>(inTurn, PAUSE, FOREVER, nanoClock);
    }
  }
}
