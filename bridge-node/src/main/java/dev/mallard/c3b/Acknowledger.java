package dev.mallard.c3b;

import dev.mallard.c3b.ack.AckSchedule;
import dev.mallard.c3b.ack.CollectorAcks;
import dev.mallard.c3b.ack.FormerValidatorAcks;
import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiBuilder;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.receive.HeldBundles;
import dev.mallard.c3b.receive.OfferCheck;
import dev.mallard.c3b.receive.SourceProgress;
import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link StreamReceiver} sends acks, and to which source replicas: to all of them in
 * turn, called a sweep ([ACK-2]), or to each bundle's collectors ([ACK-3]).
 *
 * <p>Sweeps are simple, but their traffic grows with the product of the two validator sets' sizes.
 * A large source therefore uses collectors: the ack for a bundle goes to only two source replicas,
 * which share the resulting quack with their peers. Sweeps remain as the fallback, so that liveness
 * does not depend on collectors. They cover nodes too old to support collectors, and all source
 * replicas while this replica is stuck at a gap.
 */
final class Acknowledger {
  /**
   * The source's newest validator set, with the schedule, announced progress and bundle check that
   * are rebuilt whenever a validator set changes.
   */
  record Source(StakeTable table, Schedule schedule, SourceProgress progress, OfferCheck check) {}

  private final C3bParameters parameters;
  private final HeldBundles held;
  private final StepClock clock;
  private final FormerValidatorAcks formerAcks;
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;
  private LastCrossing lastCrossing = LastCrossing.NONE;
  private @Nullable PhiList phiOfStep;

  /** The last time at which the cumulative ack grew or no bundle was missing. */
  private long lastProgressAt;

  private boolean isStuck;
  private boolean isSampled;
  private Source source;
  private AckSchedule sweeps;
  private CollectorAcks collectors;

  Acknowledger(
      C3bParameters parameters, HeldBundles held, StepClock clock, Source source, int self) {
    this.parameters = parameters;
    this.held = held;
    this.clock = clock;
    this.formerAcks = new FormerValidatorAcks(2L * parameters.ackIntervalMillis());
    reset(source, self);
  }

  /** Resets the state for new validator sets. Every source replica is then owed an ack. */
  void reset(Source newest, int self) {
    source = newest;
    sweeps = new AckSchedule(newest.table().size(), Math.max(self, 0), parameters);
    sweeps.sweepOnly(sender -> isStuck || !usesCollectors(sender));
    collectors = new CollectorAcks(newest.table().size(), parameters);
    lastProgressAt = clock.now();
    isSampled = false;
  }

  void onRoutes(Input.RoutesChanged changed) {
    routes = changed;
  }

  private boolean usesCollectors(int sender) {
    return routes.hasCollectors()
        && !routes.legacyReplicas().contains(source.table().replica(sender));
  }

  private List<Integer> collectorsOf(long sequence) {
    return collecting(source.schedule().collectors(sequence).stream());
  }

  private List<Integer> collecting(Stream<Integer> senders) {
    return senders.filter(this::usesCollectors).toList();
  }

  /** Records that a bundle arrived directly from a source replica. */
  void onReceivedFromSource(ReplicaId from, long sequence) {
    lastCrossing = new LastCrossing(from.key(), sequence);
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
        // Ack the first such bundle to all source replicas, so that each can measure the delay
        // without waiting until it is a collector.
        isSampled = true;
        collectors.onDurable(
            collecting(IntStream.range(0, source.table().size()).boxed()), sample, bytes);
        collectors.flushOnNextStep();
      } else {
        collectors.onDurable(collectorsOf(sequence), sample, bytes);
      }
      sweeps.resetResponseBackoff();
    }
  }

  /** Records that a bundle beyond the cumulative ack was received or announced. */
  void onNews() {
    sweeps.resetSweepBackoff();
  }

  /** Records that the cumulative ack has grown. */
  void onProgress() {
    lastProgressAt = clock.now();
    sweeps.onProgress();
    if (routes.hasCollectors()) {
      collectors.onProgress(collectorsOf(held.cumulative()));
    }
  }

  /**
   * Handles a source replica's announcement, and schedules an ack if the announcement shows that
   * the replica needs one.
   */
  void onAnnounced(int sender) {
    if (needsAck(sender)) {
      sweeps.onRequested(sender, clock.now());
    }
  }

  /**
   * Responds to an announcement by a former validator of the source. Such a replica is in no sweep,
   * but it keeps sending the bundles of its epoch until it learns that all of them are held
   * ([EPOCH-4]).
   */
  void respondToFormerValidator(Input.Announced announced, Consumer<Effect.Receiver> out) {
    boolean needsAck =
        announced.top() > held.cumulative() || announced.quacked() < held.cumulative();
    if (needsAck && formerAcks.tryAcquire(announced.replica(), clock.now())) {
      out.accept(new Effect.SendAck(announced.replica(), held.cumulative(), phi(), lastCrossing));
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
   * Falls back to acking to all source replicas if this replica lacks a bundle that a sender calls
   * quacked, or has had a gap for twice the initial loss timeout. Fetching needs announcements from
   * a quorum of source replicas ([GC-2]), and they respond only to replicas whose acks they
   * receive.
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
   * Sends an ack. All acks of one step carry the same phi-list, so it is built lazily and at most
   * once.
   */
  private void send(int sender, LastCrossing crossing, Consumer<Effect.Receiver> out) {
    PhiList phi = phiOfStep;
    if (phi == null) {
      phi = phi();
      phiOfStep = phi;
    }
    out.accept(
        new Effect.SendAck(source.table().replica(sender), held.cumulative(), phi, crossing));
  }

  /**
   * Builds the phi-list. It covers only bundles that this replica would accept, so that later ones
   * are not reported missing and resent ([G-4]). It does cover a bundle that only one source
   * replica has announced, because that replica may be right.
   */
  private PhiList phi() {
    PhiBuilder phi =
        new PhiBuilder(
            held.cumulative(), lastKnown(source.progress().topClaimed()), parameters.phiBits());
    held.beyond().keySet().forEach(phi::onHeld);
    return phi.build();
  }

  /**
   * Returns whether a bundle beyond the cumulative ack is known to exist. An announcement counts
   * only with a quorum; otherwise one Byzantine replica could keep this replica from ever becoming
   * idle.
   */
  private boolean isOutstanding() {
    return lastKnown(source.progress().top()) > held.cumulative();
  }

  private long lastKnown(long announced) {
    return Math.min(source.check().last(), Math.max(held.highest(), announced));
  }

  /** Returns whether no bundle is missing and only heartbeats are due. */
  boolean isIdle() {
    return !isOutstanding() && sweeps.isSettled() && collectors.isSettled();
  }
}
