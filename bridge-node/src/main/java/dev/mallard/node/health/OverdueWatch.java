package dev.mallard.node.health;

import dev.mallard.chain.SendingProblem;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Overdue;
import dev.mallard.node.status.Overdue.Cause;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Finds messages that have waited unusually long in the streams to and from one remote chain, and
 * determines the likely cause. Thread-safe.
 */
final class OverdueWatch {

  private final ChainStatus chain;
  private final RemoteExecution execution;
  private final WaitClock unread = new WaitClock(OverdueClock.OVERDUE_MILLIS);
  private final OverdueClock unacknowledged = new OverdueClock();
  private final OverdueClock unreported = new OverdueClock();
  private final OverdueClock unconfirmed = new OverdueClock();
  private final OverdueClock undelivered = new OverdueClock();
  private final OverdueClock unexecuted = new OverdueClock();

  /** Times the return of a receipt, from when its message is known to be executed. */
  private final OverdueClock returning = new OverdueClock();

  /** Times all stages together, so that a message's age does not restart with each stage. */
  private final WaitClock age = new WaitClock(OverdueClock.OVERDUE_MILLIS);

  /** The number of entries that the Outbox has at the newest block. */
  private volatile long sent;

  /**
   * Whether the last check blamed an overdue receipt on an RPC outage, which may have hidden the
   * receipt from this node.
   */
  private volatile boolean wasRpcAtFault;

  /**
   * The problems that the node's health checks have found, which may explain an overdue message.
   *
   * @param reading why the local chain cannot be read or does not advance
   * @param clock the failing check if the wall clock, unlike the chain's time, says that the remote
   *     validator set's trusting period is ending
   * @param sending why this node's transactions are not mined
   */
  record Findings(
      Optional<ChainStatus.Fault> reading,
      Optional<Health> clock,
      Optional<SendingProblem> sending) {}

  /**
   * The explanation of why a message is overdue. The components mean the same as in {@link
   * Overdue}.
   */
  private record Reason(Cause cause, RsmId chain, Finding finding) {
    /**
     * Creates a reason from its own text, for a cause that has no failing health check to quote.
     */
    Reason(Cause cause, RsmId chain, String detail, String remedy) {
      this(cause, chain, HealthCode.OVERDUE.warning(detail, remedy));
    }
  }

  OverdueWatch(ChainStatus chain, RemoteExecution execution) {
    this.chain = chain;
    this.execution = execution;
  }

  void onSent(long count) {
    sent = count;
  }

  /**
   * Checks the outgoing and the incoming stream, and returns a warning for each one that has an
   * overdue message. Also advances the wait timers, so it must be called every few seconds.
   *
   * <p>An executed message is not overdue. Its missing receipt is an entry of the incoming stream,
   * and is reported there, because new outgoing messages do not wait behind it.
   */
  List<Overdue> find(
      SourceStatus source, DestinationStatus destination, Findings findings, long nowMillis) {
    long known = Math.max(destination.announced(), destination.held());
    OptionalLong arriving = undelivered.overdue(known, destination.delivered(), nowMillis);
    Optional<Reason> blocked =
        arriving.isPresent() ? Optional.of(incoming(destination, findings)) : Optional.empty();

    long reported = chain.reported(source.stream());
    long executed = Math.max(execution.executed(), chain.receipted(source.stream()));
    // While this node is behind in reading the Inbox's events, a missing receipt may be among them,
    // and does not count as overdue. The exception is an unreadable chain: that fault is reported
    // as the cause, and the warning lasts until those events are read.
    boolean isReceiptUnknown =
        findings.reading().isEmpty() && chain.events(source.stream()).isLate(nowMillis);
    OptionalLong noReceipt = unreported.overdue(source.count(), reported, nowMillis);
    boolean isRpcAtFault =
        noReceipt.isPresent()
            && findings
                .reading()
                .map(fault -> fault.cause() == Cause.RPC)
                .orElse(isReceiptUnknown && wasRpcAtFault);
    wasRpcAtFault = isRpcAtFault;
    boolean areReceiptsCounted = !isReceiptUnknown || isRpcAtFault;
    boolean isReceiptLate = noReceipt.isPresent() && areReceiptsCounted;
    long done = Math.max(reported, executed);
    OptionalLong remote =
        LongStream.concat(
                unexecuted.overdue(source.count(), done, nowMillis).stream()
                    .filter(_ -> isReceiptLate),
                unconfirmed.overdue(execution.newestFree(), executed, nowMillis).stream())
            .max();
    OptionalLong unacked = unacknowledged.overdue(source.built(), source.quacked(), nowMillis);
    long unfinal = unread.waited(sent, source.count(), nowMillis);
    boolean isUnfinal = unfinal > chain.finalityMillisMax() + OverdueClock.OVERDUE_MILLIS;
    long total = age.waited(Math.max(sent, source.count()), done, nowMillis);
    OptionalLong receipt =
        returning.overdue(executed, reported, nowMillis).stream().filter(_ -> isReceiptLate).max();
    RsmId local = source.stream().source();

    List<Overdue> found = new ArrayList<>();
    if (remote.isPresent() || unacked.isPresent() || isUnfinal) {
      Reason stage;
      if (unacked.isPresent()) {
        stage = unacknowledged(source);
      } else if (isRpcAtFault) {
        stage = unreadEvents(source);
      } else {
        stage = remote.isPresent() ? blocked.orElseGet(() -> unexecuted(source)) : unread(source);
      }
      long waited = Math.max(Math.max(remote.orElse(0), unacked.orElse(0)), unfinal);
      found.add(
          overdue(
              source.stream(),
              areReceiptsCounted ? Math.max(waited, total) : waited,
              local(local, source.halted(), source.isReorg(), findings).orElse(stage)));
    }
    if (blocked.isPresent() || receipt.isPresent()) {
      Reason reason =
          blocked
              .or(() -> local(local, destination.halted(), /* isReorg= */ false, findings))
              .orElseGet(() -> isRpcAtFault ? unreadEvents(source) : unreturned(source, executed));
      found.add(
          overdue(destination.stream(), Math.max(arriving.orElse(0), receipt.orElse(0)), reason));
    }
    return found;
  }

  private static Overdue overdue(StreamId stream, long waitedMillis, Reason reason) {
    return new Overdue(stream, waitedMillis, reason.cause(), reason.chain(), reason.finding());
  }

  /**
   * Returns this node's own fault, if any: a halted stream, a problem in reading the local chain,
   * or a wrong clock. It is reported as the cause of a delay in preference to any other, because a
   * faulty node cannot observe other causes reliably.
   */
  private static Optional<Reason> local(
      RsmId local, String halted, boolean isReorg, Findings findings) {
    if (!halted.isEmpty()) {
      return Optional.of(new Reason(Cause.HALTED, local, halted, LinkHealth.haltRemedy(isReorg)));
    }
    return findings
        .reading()
        .map(fault -> new Reason(fault.cause(), local, fault.finding()))
        .or(() -> findings.clock().map(check -> new Reason(Cause.CLOCK, local, check.finding())));
  }

  private static Reason incoming(DestinationStatus stream, Findings findings) {
    RsmId local = stream.stream().destination();
    Optional<Reason> own = local(local, stream.halted(), /* isReorg= */ false, findings);
    if (own.isPresent()) {
      return own.get();
    }
    if (stream.held() <= stream.delivered()) {
      return new Reason(
          Cause.REMOTE_CHAIN,
          stream.stream().source(),
          stream.waitsOn(),
          "see /v1/peers, and ask the other chain's operators");
    }
    return findings
        .sending()
        .map(problem -> new Reason(Cause.TRANSACTIONS, local, problem.detail(), problem.remedy()))
        .orElseGet(() ->
            new Reason(
                Cause.VALIDATORS,
                local,
                stream.waitsOn(),
                "check the status of this chain's other nodes, and whether the Inbox is paused"));
  }

  private static Reason unacknowledged(SourceStatus stream) {
    return stream.certified() < stream.built() && stream.certified() <= stream.quacked()
        ? new Reason(
            Cause.VALIDATORS,
            stream.stream().source(),
            stream.waitsOn(),
            "check the status of the listed nodes")
        : new Reason(
            Cause.REMOTE_CHAIN,
            stream.stream().destination(),
            stream.waitsOn(),
            "see /v1/peers, and ask the other chain's operators");
  }

  private Reason unreadEvents(SourceStatus stream) {
    return new Reason(
        Cause.RPC,
        stream.stream().source(),
        "this node has not yet read the events that may hold its receipt",
        "wait while it catches up; if the RPC fails often, add another to " + chain.rpcKey());
  }

  private static Reason unreturned(SourceStatus stream, long executed) {
    return new Reason(
        Cause.REMOTE_CHAIN,
        stream.stream().destination(),
        LinkHealth.missingReceipt(executed),
        LinkHealth.RECEIPT_REMEDY);
  }

  private static Reason unexecuted(SourceStatus stream) {
    return new Reason(
        Cause.REMOTE_CHAIN,
        stream.stream().destination(),
        "its validators hold the message, and have not reported that it was executed",
        "ask the other chain's operators: their nodes' status shows why deliveries are delayed");
  }

  /**
   * Returns the likely reason why a message that is in a block has not yet been read from a
   * finalized block.
   */
  private Reason unread(SourceStatus stream) {
    long finalized = chain.heads().map(heads -> heads.finalized().ref().number()).orElse(0L);
    if (chain.isCatchingUp(stream.readBlock())) {
      return new Reason(
          Cause.RPC,
          stream.stream().source(),
          "this node has read the Outbox up to block " + stream.readBlock() + " of " + finalized,
          "wait while it catches up; if the RPC is slow or fails often, add another to "
              + chain.rpcKey());
    }
    return new Reason(
        Cause.FINALITY,
        stream.stream().source(),
        "the newest final block is " + finalized,
        "compare with another node of the chain: either the chain or this RPC does not finalize");
  }
}
