package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.ack.AckSchedule;
import dev.mallard.picsou.internal.c3b.ack.CollectorAcks;
import dev.mallard.picsou.internal.c3b.ack.FormerValidatorAcks;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiBuilder;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.receive.AckLimit;
import dev.mallard.picsou.internal.c3b.receive.HeldBundles;
import dev.mallard.picsou.internal.c3b.receive.OfferCheck;
import dev.mallard.picsou.internal.c3b.receive.SourceProgress;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link StreamReceiver} sends acks, and to which source replicas: to all of them in
 * turn, called a sweep ([ACK-2]), or to each bundle's collectors ([ACK-3]).
 *
 * <p>Sweeps are simple, but their traffic grows with the product of the two validator sets' sizes.
 * A large source therefore uses collectors: the ack for a bundle goes to only two source replicas,
 * which share the resulting quack with their peers. Sweeps remain as the fallback, so that liveness
 * does not depend on collectors. They resume while this replica is held up by a missing bundle.
 */
final class Acknowledger {
  /**
   * The state that is rebuilt whenever a validator set changes: the source's newest validator set,
   * the transmission schedule, the bundle numbers that source replicas have announced, and the
   * checks for incoming bundles.
   */
  record Source(StakeTable table, Schedule schedule, SourceProgress progress, OfferCheck check) {}

  private final C3bParameters parameters;
  private final HeldBundles held;
  private final AckLimit limit;
  private final StepClock clock;
  private final FormerValidatorAcks formerAcks;
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;
  private LastCrossing lastCrossing = LastCrossing.NONE;
  private @Nullable PhiList phiOfStep;

  /**
   * The last time at which this replica either raised its cumulative ack number or lacked no
   * bundle. It shows how long the replica has been waiting for a missing bundle.
   */
  private long lastProgressAt;

  private boolean isStuck;
  private boolean isSampled;
  private Source source;
  private AckSchedule sweeps;
  private CollectorAcks collectors;

  /** For each source replica, the highest bundle received directly from it since the last reset. */
  private long[] highestReceived;

  Acknowledger(
      C3bParameters parameters,
      HeldBundles held,
      AckLimit limit,
      StepClock clock,
      Source source,
      int self) {
    this.parameters = parameters;
    this.held = held;
    this.limit = limit;
    this.clock = clock;
    this.formerAcks = new FormerValidatorAcks(2L * parameters.ackIntervalMillis());
    reset(source, self);
  }

  /** Resets the state for new validator sets. It schedules an ack to every source replica. */
  void reset(Source newest, int self) {
    source = newest;
    sweeps = new AckSchedule(newest.table().size(), Math.max(self, 0), parameters);
    sweeps.sweepOnlyWhile(() -> isStuck || !routes.hasCollectors());
    collectors = new CollectorAcks(newest.table().size(), parameters);
    highestReceived = new long[newest.table().size()];
    lastProgressAt = clock.now();
    isSampled = false;
  }

  void onRoutes(Input.RoutesChanged changed) {
    routes = changed;
  }

  /**
   * Records that a bundle arrived directly from a source replica. Acks name it as the last one
   * received from the source only if its sequence number exceeds all earlier ones from that sender.
   *
   * @param sender the index of {@code from} in the source's newest validator set
   */
  void onReceivedFromSource(ReplicaId from, int sender, long sequence) {
    if (sequence > highestReceived[sender]) {
      highestReceived[sender] = sequence;
      lastCrossing = new LastCrossing(from.key(), sequence);
    }
  }

  void onDurable(CertifiedBundle bundle, boolean isByFirstPair) {
    int bytes = bundle.body().sizeBytes();
    sweeps.onDurable(bytes);
    if (routes.hasCollectors()) {
      long sequence = bundle.sequence();
      int sender = source.schedule().firstPair(sequence).sender();
      LastCrossing sample =
          isByFirstPair
              ? new LastCrossing(source.table().keyOf(sender), sequence)
              : LastCrossing.NONE;
      if (isByFirstPair && !isSampled) {
        // All source replicas get an ack for the first bundle to arrive through its first pair, so
        // that each can measure this replica's ack delay without waiting to become a collector.
        isSampled = true;
        collectors.onDurable(
            IntStream.range(0, source.table().size()).boxed().toList(), sample, bytes);
        collectors.flushOnNextStep();
      } else {
        collectors.onDurable(source.schedule().collectors(sequence), sample, bytes);
      }
      sweeps.resetResponseBackoff();
    }
  }

  /**
   * Resets the back-off between repeated acks, so that missing bundles are reported promptly.
   * Called when bundles have become durable, or enough source replicas have announced a higher
   * bundle number.
   */
  void resetAckBackoff() {
    sweeps.resetSweepBackoff();
  }

  /** Records that the cumulative ack has grown. */
  void onProgress() {
    lastProgressAt = clock.now();
    sweeps.onProgress();
    if (routes.hasCollectors()) {
      collectors.onProgress(source.schedule().collectors(held.cumulative()));
    }
  }

  /**
   * Schedules an ack to a source replica if the bundle numbers that it has announced show that it
   * needs one: it knows of a bundle beyond this replica's cumulative ack, or its quack frontier is
   * below that ack.
   */
  void onAnnounced(int sender) {
    if (needsAck(sender)) {
      sweeps.onRequested(sender, clock.now());
    }
  }

  /**
   * Sends a rate-limited ack to a former validator of the source, if its announcement shows that it
   * needs one. A former validator gets no regular acks, but keeps sending the bundles of its epoch
   * until acks show that the destination holds them all ([EPOCH-4]).
   */
  void respondToFormerValidator(Input.Announced announced, Consumer<Effect.Receiver> out) {
    boolean needsAck =
        announced.top() > held.cumulative() || announced.quacked() < held.cumulative();
    if (needsAck && formerAcks.tryAcquire(announced.replica(), clock.now())) {
      out.accept(new Effect.SendAck(announced.replica(), limit.cumulative(), phi(), lastCrossing));
    }
  }

  private boolean needsAck(int sender) {
    return source.progress().topOf(sender) > held.cumulative()
        || source.progress().quackedOf(sender) < held.cumulative();
  }

  void sendDue(Consumer<Effect.Receiver> out) {
    long now = clock.now();
    phiOfStep = null;
    collectors.sendDue(
        now,
        (sample, collector) -> {
          sweeps.onSent(collector, now);
          send(collector, sample.equals(LastCrossing.NONE) ? lastCrossing : sample, out);
        });
    boolean isOutstanding = isOutstanding();
    updateStuck(isOutstanding, now);
    sweeps.sendDue(now, isOutstanding, this::needsAck, sender -> send(sender, lastCrossing, out));
  }

  /**
   * Decides whether to ack to all source replicas instead of only to collectors. This replica acks
   * to all while it lacks a bundle and either a source replica has announced that bundle as
   * quacked, or the cumulative ack has not advanced for twice the initial loss timeout.
   *
   * <p>It can fetch a missing bundle only after a quorum of source replicas has announced it as
   * quacked ([GC-2]), and they send that announcement in response to an ack.
   */
  private void updateStuck(boolean isOutstanding, long now) {
    if (!isOutstanding) {
      lastProgressAt = now;
    }
    boolean wasStuck = isStuck;
    isStuck =
        routes.hasCollectors()
            && isOutstanding
            && (source.progress().quackedClaimed() > held.cumulative()
                || now - lastProgressAt >= 2L * parameters.lossTimeoutMillisInitial());
    if (isStuck && !wasStuck) {
      sweeps.resetSweepBackoff();
    }
  }

  /**
   * Sends an ack to the source replica with index {@code sender}. All acks from one call of {@link
   * #sendDue} carry the same phi-list, so only the first builds it.
   */
  private void send(int sender, LastCrossing crossing, Consumer<Effect.Receiver> out) {
    PhiList phi = phiOfStep;
    if (phi == null) {
      phi = phi();
      phiOfStep = phi;
    }
    out.accept(
        new Effect.SendAck(source.table().replica(sender), limit.cumulative(), phi, crossing));
  }

  /**
   * Builds the phi-list. Up to its maximum length, it extends to the highest bundle that is held or
   * that any source replica has announced, because a single replica may be the only one that knows
   * of a bundle. It omits bundles that this replica cannot accept yet, because reporting them as
   * missing would cause useless resends ([G-4]).
   */
  private PhiList phi() {
    if (limit.cumulative() < held.cumulative()) {
      return PhiList.EMPTY; // The bundles after a limited ack are not missing.
    }
    PhiBuilder phi =
        new PhiBuilder(
            held.cumulative(), lastKnown(source.progress().topClaimed()), parameters.phiBits());
    held.beyond().keySet().forEach(phi::onHeld);
    return phi.build();
  }

  /**
   * Returns whether this replica lacks a bundle that it can accept now and knows to exist, because
   * it holds a later one or a quorum of source replicas has announced it. One announcement is not
   * enough, or a Byzantine replica could keep this replica from ever becoming idle.
   */
  private boolean isOutstanding() {
    return lastKnown(source.progress().top()) > held.cumulative();
  }

  private long lastKnown(long announced) {
    return Math.min(source.check().last(), Math.max(held.highest(), announced));
  }

  /**
   * Returns whether no bundle is missing and no ack is waiting to be sent, apart from periodic
   * heartbeats.
   */
  boolean isIdle() {
    return !isOutstanding() && sweeps.isSettled() && collectors.isSettled();
  }
}
