package dev.mallard.node.health;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.SendingProblem;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.NodeView;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * The health checks of the pair of streams with one remote chain. A stream's check fails if the
 * stream has halted, if this node cannot deliver its messages to the local Inbox, or if a message
 * waits too long to be quacked, executed or reported in a receipt. Being idle does not fail it.
 */
final class LinkHealth {
  /**
   * How long this node waits before it reports a forgery, when the destination has quacked a bundle
   * that this node has not built from its own chain. A shorter {@code waitSecondsMax} setting takes
   * precedence. An up-to-date node builds a bundle within seconds of its peers.
   */
  private static final long UNSENT_MILLIS_MAX = 60_000;

  private static final String FORGERY_REMEDY =
      "follow the recovery runbook in docs/operate/RECOVERY.md; keep the node running and keep its data"
          + " folder";

  static final String RECEIPT_REMEDY =
      "see /v1/peers, and ask the other chain's operators: a receipt needs a quorum of their"
          + " validators";

  private final ChainStatus chainStatus;

  /** The index up to which the remote chain's nodes report the outgoing stream as executed. */
  private final LongSupplier executedRemotely;

  private final WaitClock acknowledged;
  private final WaitClock reported;
  private final WaitClock executed;
  private final WaitClock unsent;
  private final StreamAges ages;

  LinkHealth(
      ChainStatus chainStatus, LongSupplier executedRemotely, StreamAges ages, int waitSecondsMax) {
    this.ages = ages;
    long millis = waitSecondsMax * 1000L;
    this.chainStatus = chainStatus;
    this.executedRemotely = executedRemotely;
    this.acknowledged = new WaitClock(millis);
    this.reported = new WaitClock(millis);
    this.executed = new WaitClock(millis);
    this.unsent = new WaitClock(Math.min(millis, UNSENT_MILLIS_MAX));
  }

  /**
   * Returns the health of the outgoing stream. The check fails if the stream has halted, or if a
   * message waits too long for its quack or its receipt. Receipts are included so that a sender who
   * queries only the source chain's nodes still learns of a stuck destination.
   */
  Health source(SourceStatus stream, long nowMillis) {
    long unackedMillis = acknowledged.waited(stream.built(), stream.quacked(), nowMillis);
    long unreportedMillis = unreportedMillis(stream, nowMillis);
    if (stream.halted().isEmpty() && acknowledged.isTooLong(unackedMillis)) {
      String remedy =
          stream.waitsForAttestations()
              ? "start the listed nodes of this chain"
              : "the other chain's nodes do not acknowledge: see /v1/peers, and ask their"
                  + " operators";
      return waiting(stream.stream(), unackedMillis, stream.waitsOn(), remedy);
    }
    if (stream.halted().isEmpty() && reported.isTooLong(unreportedMillis)) {
      long executedTo = executedRemotely.getAsLong();
      if (executedTo > chainStatus.reported(stream.stream())) {
        return waiting(
            stream.stream(), unreportedMillis, missingReceipt(executedTo), RECEIPT_REMEDY);
      }
      return waiting(
          stream.stream(),
          unreportedMillis,
          "message "
              + (chainStatus.reported(stream.stream()) + 1)
              + " or a later one is held by the other chain's validators, and no receipt reports"
              + " its execution",
          "ask an operator of "
              + chainLabel(stream.stream().destination())
              + ": its nodes' health checks show why deliveries are delayed");
    }
    return stream(stream.stream(), stream.halted(), stream.isReorg());
  }

  static String missingReceipt(long executedTo) {
    return "the other chain has executed the messages up to "
        + executedTo
        + ", but a receipt has not arrived";
  }

  /**
   * Returns the health of the incoming stream.
   *
   * @param sending the connector's diagnosis, whose remedy replaces the general one
   */
  Health destination(DestinationStatus stream, Optional<SendingProblem> sending, long nowMillis) {
    Optional<String> sendingRemedy = sending.map(SendingProblem::remedy);
    long waited = waited(stream, nowMillis);
    if (stream.halted().isEmpty() && executed.isTooLong(waited)) {
      String remedy =
          stream.held() > stream.delivered()
              ? sendingRemedy.orElse(chainStatus.traits().remedies().undelivered())
              : "the nodes that hold it do not respond: see /v1/peers";
      return waiting(stream.stream(), waited, stream.waitsOn(), pendingRemedy(stream) + remedy);
    }
    if (stream.halted().isEmpty() && !stream.unable().isEmpty()) {
      return HealthCode.STREAM_CANNOT_DELIVER
          .of(stream.stream())
          .failing(
              "this node cannot deliver: " + stream.unable(),
              sendingRemedy.orElse(chainStatus.traits().remedies().cannotDeliver()));
    }
    return stream(stream.stream(), stream.halted(), /* isReorg= */ false);
  }

  /**
   * Returns a failing check if the destination keeps acknowledging bundles that the local chain has
   * not sent ([EPOCH-9]).
   *
   * @param isCurrent whether this node has read its chain up to the head; if not, no forgery is
   *     reported, because the node may simply not have read those bundles yet
   * @param hasReadPast given n, tests whether the local chain's finalized head covers everything
   *     sent more than n milliseconds ago
   */
  Optional<Health> forgedOutgoing(
      SourceStatus stream, boolean isCurrent, LongPredicate hasReadPast, long nowMillis) {
    long known = isCurrent ? stream.built() : Long.MAX_VALUE;
    long waited = unsent.waited(stream.quacked(), known, nowMillis);
    if (!unsent.isTooLong(waited) || !hasReadPast.test(waited)) {
      return Optional.empty();
    }

    return Optional.of(
        HealthCode.FORGERY
            .of(stream.stream())
            .failing(
                "the other chain's Inbox has accepted entries that this chain did not send: its nodes"
                    + " acknowledge bundle "
                    + stream.quacked()
                    + ", and the last one sent is "
                    + stream.built()
                    + " (unless this node's RPC has stalled)",
                FORGERY_REMEDY));
  }

  /** Returns a failing check if the local Inbox contradicts a certified bundle ([EPOCH-9]). */
  static Optional<Health> forgedIncoming(StreamId stream, String divergence) {
    return divergence.isEmpty()
        ? Optional.empty()
        : Optional.of(
            HealthCode.FORGERY
                .of(stream)
                .failing(
                    "the Inbox has accepted entries that the source did not send, or the source's"
                        + " validators certify two conflicting streams: "
                        + divergence,
                    FORGERY_REMEDY));
  }

  /** Returns how long the oldest outgoing message has waited for its quack or its receipt. */
  NodeView.StreamWait wait(SourceStatus stream, long nowMillis) {
    long unackedMillis = acknowledged.waited(stream.built(), stream.quacked(), nowMillis);
    long unreportedMillis = unreportedMillis(stream, nowMillis);
    return new NodeView.StreamWait(
        stream.stream(),
        age(stream.stream(), Math.max(unackedMillis, unreportedMillis)),
        OptionalLong.empty());
  }

  /**
   * Returns how long the oldest incoming message has waited, and the time since the Inbox last
   * executed a message.
   */
  NodeView.StreamWait wait(DestinationStatus stream, long nowMillis) {
    return new NodeView.StreamWait(
        stream.stream(), age(stream.stream(), waited(stream, nowMillis)), ages.quietMillis());
  }

  /**
   * Returns a message's total wait. A timer measures only the time since this node started, so the
   * message's stored time is used if it shows a longer wait.
   */
  long age(StreamId stream, long timedMillis) {
    return ages.waited(stream, timedMillis, chainStatus::reported);
  }

  /**
   * Returns advice to put before the general remedy, if the Inbox has accepted entries that it has
   * not executed yet, which may hold up the stream ([AVM-3]). Otherwise returns an empty string.
   */
  private static String pendingRemedy(DestinationStatus stream) {
    return stream.acceptedCount() > stream.executedCount()
        ? "the Inbox's pending entries after bundle "
            + stream.executed()
            + " may fill its pages or the receive window: the stream resumes once they are"
            + " executed or given up, so check that nodes can pay for that, and see their logs."
            + " Otherwise, "
        : "";
  }

  /**
   * Returns how long the oldest message without a receipt has waited. Returns 0 while this node is
   * behind in reading the Inbox's events, which may contain that receipt.
   */
  private long unreportedMillis(SourceStatus stream, long nowMillis) {
    long waited = reported.waited(stream.count(), chainStatus.reported(stream.stream()), nowMillis);
    return chainStatus.events(stream.stream()).isLate(nowMillis) ? 0 : waited;
  }

  private long waited(DestinationStatus stream, long nowMillis) {
    // Time the wait only until the Inbox accepts a bundle. An accepted entry that stays unexecuted
    // is no fault of this node, because any sender can cause that.
    long known = Math.max(stream.announced(), stream.held());
    return executed.waited(known, stream.delivered(), nowMillis);
  }

  private Health waiting(StreamId stream, long waitedMillis, String reason, String remedy) {
    String waited =
        Duration.ofSeconds(age(stream, waitedMillis) / 1000)
            .toString()
            .substring(2)
            .toLowerCase(Locale.ROOT);
    return HealthCode.STREAM_WAITING
        .of(stream)
        .failing("a message has waited for " + waited + ": " + reason, remedy);
  }

  private static Health stream(StreamId stream, String halted, boolean isReorg) {
    return halted.isEmpty()
        ? HealthCode.STREAM.of(stream).passing("running")
        : HealthCode.STREAM_HALTED.of(stream).failing("halted: " + halted, haltRemedy(isReorg));
  }

  static String haltRemedy(boolean isReorg) {
    return isReorg
        ? "compare that block with other validators' chain nodes. If the RPC is wrong, correct it;"
            + " on an EVM chain the stream then resumes, elsewhere restart. Keep the data folder"
        : "see the log for the cause and fix it, then restart; keep the data folder";
  }
}
