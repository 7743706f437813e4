package dev.mallard.c3b;

import dev.mallard.c3b.ack.AckSchedule;
import dev.mallard.c3b.ack.CollectorAcks;
import dev.mallard.c3b.ack.FormerAcks;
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
 * What a {@link StreamReceiver} acknowledges, and to whom: to all source replicas in turn
 * ([ACK-2]), or to collectors ([ACK-3]).
 */
final class Acknowledger {
  /** What follows from the newest validator sets. */
  record Source(StakeTable table, Schedule schedule, SourceProgress progress, OfferCheck check) {}

  private final C3bParameters parameters;
  private final HeldBundles held;
  private final StepClock clock;
  private final FormerAcks formerAcks;
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;
  private LastCrossing lastCrossing = LastCrossing.NONE;
  private @Nullable PhiList phiOfStep;

  /** When p last grew, or nothing was missing. */
  private long wholeAt;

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
    this.formerAcks = new FormerAcks(2L * parameters.ackIntervalMillis());
    begin(source, self);
  }

  /** Every source replica is owed an ack. */
  void begin(Source newest, int self) {
    source = newest;
    sweeps = new AckSchedule(newest.table().size(), Math.max(self, 0), parameters);
    sweeps.sweepOnly(sender -> isStuck || !isCollecting(sender));
    collectors = new CollectorAcks(newest.table().size(), parameters);
    wholeAt = clock.now();
    isSampled = false;
  }

  void onRoutes(Input.RoutesChanged changed) {
    routes = changed;
  }

  private boolean isCollecting(int sender) {
    return routes.hasCollectors() && !routes.released().contains(source.table().replica(sender));
  }

  private List<Integer> collectorsOf(long sequence) {
    return collecting(source.schedule().collectors(sequence).stream());
  }

  private List<Integer> collecting(Stream<Integer> senders) {
    return senders.filter(this::isCollecting).toList();
  }

  /** A bundle came straight from the source. */
  void onCrossed(ReplicaId from, long sequence) {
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
      if (isByFirstPair && !isSampled) { // so that no sender waits for its turn to learn the delay
        isSampled = true;
        collectors.onDurable(
            collecting(IntStream.range(0, source.table().size()).boxed()), sample, bytes);
        collectors.hurry();
      } else {
        collectors.onDurable(collectorsOf(sequence), sample, bytes);
      }
      sweeps.resetAnswers();
    }
  }

  /** Something beyond p was received or announced. */
  void onNews() {
    sweeps.onNews();
  }

  /** p has grown. */
  void onProgress() {
    wholeAt = clock.now();
    sweeps.onProgress();
    if (routes.hasCollectors()) {
      collectors.onProgress(collectorsOf(held.cumulative()));
    }
  }

  /** A source replica has announced something; it may lack an ack. */
  void onAnnounced(int sender) {
    if (isAsking(sender)) {
      sweeps.onAsked(sender, clock.now());
    }
  }

  /**
   * It validates no more, and is in no sweep; but it still sends what was built in its epoch, until
   * it knows that all of that is held ([EPOCH-4]).
   */
  void answerFormer(Input.Announced announced, Consumer<Effect.Receiver> out) {
    boolean isAsking =
        announced.top() > held.cumulative() || announced.quacked() < held.cumulative();
    if (isAsking && formerAcks.take(announced.replica(), clock.now())) {
      out.accept(new Effect.SendAck(announced.replica(), held.cumulative(), phi(), lastCrossing));
    }
  }

  private boolean isAsking(int sender) {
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
    lookIfStuck(isOutstanding, now);
    sweeps.sendDue(now, isOutstanding, this::isAsking, sender -> send(sender, lastCrossing, out));
  }

  /**
   * Whoever is left behind, or has missed a bundle for long, acks to everybody: fetching takes the
   * word of many source replicas ([GC-2]), and they answer only those that they hear.
   */
  private void lookIfStuck(boolean isOutstanding, long now) {
    if (!isOutstanding) {
      wholeAt = now;
    }
    boolean wasStuck = isStuck;
    isStuck =
        routes.hasCollectors()
            && isOutstanding
            && (source.progress().quackedClaimed() > held.cumulative()
                || now - wholeAt >= 2L * parameters.lossTimeoutMillisInitial());
    if (isStuck && !wasStuck) {
      sweeps.onNews();
    }
  }

  /** All that are told in one step are told the same: the list is made once, if at all. */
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
   * Speaks only of what would be taken: what lies beyond is not missed, so nobody resends it
   * ([G-4]). Whoever alone claims a bundle may be right, and is told that it is missing.
   */
  private PhiList phi() {
    PhiBuilder phi =
        new PhiBuilder(
            held.cumulative(), lastKnown(source.progress().topClaimed()), parameters.phiBits());
    held.beyond().keySet().forEach(phi::onHeld);
    return phi.build();
  }

  /**
   * Goes by a quorum's word: one Byzantine replica's claim would keep this replica awake for ever.
   */
  private boolean isOutstanding() {
    return lastKnown(source.progress().top()) > held.cumulative();
  }

  private long lastKnown(long announced) {
    return Math.min(source.check().last(), Math.max(held.highest(), announced));
  }

  /** Whether nothing is missing, and only heartbeats are due. */
  boolean isIdle() {
    return !isOutstanding() && sweeps.isSettled() && collectors.isSettled();
  }
}
