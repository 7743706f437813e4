package dev.mallard.c3b;

import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.Invariant;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.loss.LossJudge;
import dev.mallard.c3b.quack.QuackSharing;
import dev.mallard.c3b.quack.QuackTracker;
import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.c3b.send.Announcer;
import dev.mallard.c3b.send.OutboundBundle;
import dev.mallard.c3b.send.OutboundWindow;
import dev.mallard.c3b.send.Polls;
import dev.mallard.c3b.send.ResendTurn;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The source side of one stream at one replica: sends what the schedule gives it ([SEND-1]),
 * gathers acks to quacks ([QUACK-1]), and resends what a quorum misses when it is its turn
 * ([LOSS-1], [LOSS-2]), under a window ([SEND-2]). For a first crossing it steps in when those
 * before it in the bundle's walk are seen to be down ([DLV-5]).
 *
 * <p>After a restart the certified bundles that the disk still holds are handed in again as {@link
 * Input.BundleCertified} before the first {@link Input.Tick}: those may have crossed already, so
 * nothing is sent for them until a loss shows ([CATCH-1]), or who was to carry them is down.
 */
public final class StreamSender {
  /** The place of a replica that is not in the newest table. */
  private static final int NOWHERE = FormerSenders.SELF_GONE;

  private final StreamId stream;
  private final C3bParameters parameters;
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTables destinations;
  private final BiFunction<StakeTable, StakeTable, Schedule> schedules;
  private final StepClock clock;
  private final SettledValue settledQuack;
  private Set<ReplicaId> down = Set.of();
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;
  private long top;
  private boolean isStarted;

  // What follows from the newest stake tables; replicas are numbered by their places in them.
  private StakeTable source;
  private StakeTable destination;
  private int self;
  private Quorum quorum;
  private Schedule schedule;
  private QuackTracker quacks;
  private OutboundWindow window;
  private LossJudge losses;
  private Announcer announcer;
  private PeersSeen seen;
  private Walks walks;
  private Polls polls;
  private QuackSharing sharing;
  private SourceRequests requests;

  /**
   * @param self one of the source
   * @param quackedDurable the quack frontier that the disk remembers, 0 for a new stream
   */
  public StreamSender(
      StreamId stream,
      C3bParameters parameters,
      ReplicaId self,
      StakeTables sources,
      StakeTables destinations,
      long quackedDurable) {
    this(
        stream,
        parameters,
        self,
        sources,
        destinations,
        (source, destination) ->
            new TransmissionSchedule(source, destination, parameters.quantum()),
        quackedDurable);
  }

  /** With another schedule than {@link TransmissionSchedule}, made of both stake tables. */
  public StreamSender(
      StreamId stream,
      C3bParameters parameters,
      ReplicaId self,
      StakeTables sources,
      StakeTables destinations,
      BiFunction<StakeTable, StakeTable, Schedule> schedules,
      long quackedDurable) {
    this.stream = stream;
    this.parameters = parameters;
    this.replica = self;
    this.sources = sources;
    this.destinations = destinations;
    this.schedules = schedules;
    this.clock = new StepClock(parameters.pauseMillisMax());
    this.settledQuack = new SettledValue(parameters.announceMillis(), quackedDurable);
    this.top = quackedDurable;
    begin(quackedDurable);
  }

  /** Begins anew with the newest tables, knowing nothing but what is quacked. */
  private void begin(long quacked) {
    source = sources.newest();
    destination = destinations.newest();
    self = source.indexOf(replica).orElse(NOWHERE);
    quorum = new Quorum(destination);
    schedule = schedules.apply(source, destination);
    quacks = new QuackTracker(destination, quacked);
    window = new OutboundWindow(parameters.windowBundles(), parameters.windowBytes(), quacked);
    losses = new LossJudge(parameters, schedule, window, clock, source, destination);
    announcer =
        new Announcer(
            destination.size(),
            Math.max(self, 0),
            parameters.announceMillis(),
            parameters.heartbeatMillis());
    seen = PeersSeen.of(down, source, destination);
    walks =
        new Walks(replica, sources, source, schedule, then -> schedules.apply(then, destination));
    polls = new Polls(window, parameters);
    sharing = new QuackSharing(parameters.ackIntervalMillis(), self);
    requests = new SourceRequests(parameters, destination, clock);
  }

  /**
   * Takes one input.
   *
   * @param nowMillis of a clock that never goes back
   * @throws IllegalStateException if an invariant broke: a bug, after which this stream must not go
   *     on
   */
  public void step(long nowMillis, Input.Sender input, Consumer<Effect.Sender> out) {
    clock.advance(nowMillis);
    switch (input) {
      case Input.Tick tick -> onTick(out);
      case Input.BundleCertified certified -> onCertified(certified.bundle(), out);
      case Input.AckArrived ack -> onAck(ack, out);
      case Input.QuackShared shared -> onShared(shared, out);
      case Input.RoutesChanged changed -> routes = changed;
      case Input.PeersChanged changed -> onPeers(changed.down(), out);
      case Input.TablesChanged changed -> onTables(out);
      case Input.FetchAsked asked -> requests.onFetchAsked(asked, quacked(), out);
      case Input.RenewalAsked asked -> requests.onRenewalAsked(asked, out);
    }
    checkInvariants();
  }

  private void onTick(Consumer<Effect.Sender> out) {
    isStarted = true;
    settledQuack.observe(quacked(), clock.now());
    boolean hasNoAcks = self == NOWHERE; // but for those that it asks for ([EPOCH-4])
    announcer.sendDue(
        clock.now(),
        !hasCollectors() && (hasNoAcks || top > quacked()),
        j -> hasNoAcks || quacks.cumulativeOf(j) < top,
        j -> sendAnnounce(j, out));
    if (hasCollectors()) {
      long wanted = polls.take(clock.active(), losses.timeoutMillis(), this::turnOf);
      IntStream.range(0, wanted == 0 ? 0 : destination.size())
          .filter(j -> quacks.cumulativeOf(j) < wanted)
          .forEach(j -> sendAnnounce(j, out));
    }
    shareIfDue(out);
  }

  /** A replica that has left is nobody's collector, and keeps asking everybody. */
  private boolean hasCollectors() {
    return routes.hasCollectors() && self != NOWHERE;
  }

  // --- certified bundles ---

  private void onCertified(CertifiedBundle bundle, Consumer<Effect.Sender> out) {
    if (bundle.sequence() <= top) {
      return; // quacked or taken before
    }
    Invariant.check(
        bundle.sequence() == top + 1 && bundle.header().stream().equals(stream),
        () ->
            String.format(
                java.util.Locale.ROOT,
                "bundle %s of %s follows %d of %s",
                bundle.sequence(),
                bundle.header().stream(),
                top,
                stream));
    top = bundle.sequence();
    announcer.onNews(clock.now());
    window.enqueue(bundle);
    admit(out);
  }

  /** Puts in flight what the window has room for; a receiver would turn down what lies beyond. */
  private void admit(Consumer<Effect.Sender> out) {
    for (CertifiedBundle next = window.takeAdmissible();
        next != null;
        next = window.takeAdmissible()) {
      SendPair pair = carrier(next.sequence(), walks.firstPair(next));
      OutboundBundle bundle = new OutboundBundle(next, quorum, pair, clock.active());
      window.add(bundle);
      if (isStarted) {
        losses.onCertified(bundle.sequence());
      }
      for (int holder : quacks.holdersOf(bundle.sequence())) {
        bundle.onHolder(holder);
      }
      if (isStarted && pair.sender() == self) {
        sendBundle(pair.receiver(), bundle, out);
      }
    }
  }

  /**
   * Others validate now, here or there ([EPOCH-3]). What is in flight has been sent: it goes on
   * like after a restart, and who is there now resends what others left.
   */
  private void onTables(Consumer<Effect.Sender> out) {
    List<CertifiedBundle> flight = window.flight();
    List<CertifiedBundle> waiting = window.waiting();
    boolean wasStarted = isStarted;
    begin(quacked());
    isStarted = false;
    flight.forEach(window::enqueue);
    admit(out);
    isStarted = wasStarted;
    waiting.forEach(window::enqueue);
    admit(out);
  }

  // --- who is down ---

  /**
   * What went to or through a replica that is down may be lost: the next one sends it, unless
   * somebody correct is known to hold it. What is resent already goes its own way ([LOSS-2]).
   */
  private void onPeers(Set<ReplicaId> nowDown, Consumer<Effect.Sender> out) {
    down = nowDown;
    seen = PeersSeen.of(down, source, destination);
    for (long k = quacked() + 1; k <= window.last(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle != null && bundle.round() == 0 && !bundle.isQuacked()) {
        SendPair pair = carrier(k, bundle.pair());
        if (!pair.equals(bundle.pair())) {
          losses.onHeldUp(k);
          bundle.onStandIn(pair);
          if (pair.sender() == self) {
            sendBundle(pair.receiver(), bundle, out);
          }
        }
      }
    }
  }

  /** The pair itself, or whoever stands in for it. */
  private SendPair carrier(long sequence, SendPair pair) {
    return seen.isBroken(pair) ? seen.standIn(pair, schedule.pairs(sequence)) : pair;
  }

  // --- acknowledgements ---

  private void onAck(Input.AckArrived ack, Consumer<Effect.Sender> out) {
    int receiver = destination.indexOf(ack.replica()).orElse(NOWHERE);
    if (receiver == NOWHERE || !destinations.isBelieved(destination.epoch())) {
      return; // it validates no more
    }
    long cumulative = Math.clamp(ack.cumulative(), 0, C3bParameters.SEQUENCE_MAX);
    long before = quacks.cumulativeOf(receiver);
    losses.onAck(receiver, ack.crossing());
    if (hasCollectors() && !routes.released().contains(ack.replica())) {
      losses.onCollectedAck(receiver, ack.crossing(), self);
    } else {
      losses.onSweptAck(receiver, before, cumulative);
    }
    onHeld(receiver, before, cumulative, ack.phi(), out);
    if (quacks.onAck(receiver, cumulative, ack.proof())) {
      onQuacked(out);
      if (hasCollectors()) {
        sharing.onGathered(quacked(), schedule.collectors(quacked()).indexOf(self), clock.now());
        shareIfDue(out);
      }
    }
    if (cumulative
        >= before) { // an older one that was overtaken shows what was missing, not what is
      losses.onMissing(receiver, cumulative, ack.phi(), bundle -> onLost(bundle, out));
    }
    if (quacks.cumulativeOf(receiver) < settledQuack.settled()) {
      announcer.answer(receiver, clock.now(), j -> sendAnnounce(j, out));
    }
  }

  /** Notes all bundles in flight that an ack newly shows as held, cumulatively or by phi-list. */
  private void onHeld(
      int receiver, long before, long cumulative, PhiList phi, Consumer<Effect.Sender> out) {
    long last = Math.min(cumulative + phi.length(), window.last());
    for (long k = Math.max(Math.min(before, cumulative), quacked()) + 1; k <= last; k++) {
      boolean isShown = k <= cumulative || phi.isHeld((int) (k - cumulative - 1));
      OutboundBundle bundle = window.get(k);
      if (isShown && bundle != null && bundle.onHolder(receiver)) {
        announcer.onNews(clock.now());
        losses.onHeld(receiver, bundle);
        if (bundle.isNewlyQuacked()) {
          out.accept(new Effect.BundleQuacked(k));
        }
      }
    }
  }

  /** Each ack counts as if its signer had sent it, but is no complaint and no delay sample. */
  private void onShared(Input.QuackShared shared, Consumer<Effect.Sender> out) {
    long before = quacked();
    for (int j = 0; j < destination.size() && !shared.acks().isEmpty(); j++) {
      SignedAck ack = shared.acks().get(destination.replica(j));
      if (ack != null && destinations.isBelieved(destination.epoch())) {
        quacks.onAck(j, Math.clamp(ack.cumulative(), 0, C3bParameters.SEQUENCE_MAX), ack);
      }
    }
    if (quacked() > before) {
      onQuacked(out);
    }
    sharing.onShared(Math.min(shared.quacked(), quacked()), clock.now());
  }

  private void shareIfDue(Consumer<Effect.Sender> out) {
    if (sharing.take(quacked(), clock.now())) {
      out.accept(new Effect.ShareQuack(quacked(), quacks.proofs()));
    }
  }

  private void onQuacked(Consumer<Effect.Sender> out) {
    window.onQuacked(quacked());
    top = Math.max(top, quacked());
    announcer.onQuacked();
    out.accept(new Effect.QuackAdvanced(quacked(), quacks.proofs()));
    admit(out);
  }

  // --- resends ---

  private void onLost(OutboundBundle bundle, Consumer<Effect.Sender> out) {
    if (!hasCollectors()) {
      openRound(bundle, out);
      return;
    }
    List<SendPair> due = turnOf(bundle).take(clock.active());
    if (!due.isEmpty()) {
      bundle.openRound(due.getLast(), clock.active());
      out.accept(new Effect.RoundOpened(bundle.sequence(), bundle.round()));
      due.stream().distinct().forEach(pair -> sendBundle(pair.receiver(), bundle, out));
    }
  }

  private ResendTurn turnOf(OutboundBundle bundle) {
    return bundle.turn(() -> {
      long bytes = window.flightBytes() + (destination.size() - 1L) * bundle.sizeBytes();
      long timeoutMax = parameters.lossTimeoutMillisMax();
      long timeout =
          Math.min(timeoutMax, losses.timeoutMillis() + ResendTurn.transferMillis(bytes));
      return new ResendTurn(
          walks.walk(bundle.bundle()), self, bundle.certifiedAt() + timeout, timeout, timeoutMax);
    });
  }

  /**
   * The next pair of the walk is to send, until one joins two correct replicas ([G-2]); every
   * replica computes it, one finds itself named ([LOSS-2]).
   */
  private void openRound(OutboundBundle bundle, Consumer<Effect.Sender> out) {
    List<SendPair> pairs = bundle.pairs();
    SendPair pair =
        bundle.openRound(pairs == null ? walks.walk(bundle.bundle()) : pairs, clock.active());
    out.accept(new Effect.RoundOpened(bundle.sequence(), bundle.round()));
    if (pair.sender() == self) {
      sendBundle(pair.receiver(), bundle, out);
    }
  }

  private void sendBundle(int receiver, OutboundBundle bundle, Consumer<Effect.Sender> out) {
    out.accept(
        new Effect.SendBundle(
            destination.replica(receiver), bundle.bundle(), bundle.round(), top, quacked()));
  }

  private void sendAnnounce(int receiver, Consumer<Effect.Sender> out) {
    out.accept(new Effect.SendAnnounce(destination.replica(receiver), top, quacked()));
  }

  // --- views ---

  /** Whether everything is quacked: ticks may be rare until something new comes. */
  public boolean isIdle() {
    return top == quacked() && sharing.isSettled();
  }

  /** The highest bundle known to be certified. */
  public long top() {
    return top;
  }

  /** The cumulative quack frontier. */
  public long quacked() {
    return quacks.quacked();
  }

  /** Whether more bundles would find room in the window ([SEND-2]). */
  public boolean isWindowOpen() {
    return window.isOpen();
  }

  /** Bundles between the quack frontier and the last one in flight. */
  public int inFlight() {
    return window.inFlight();
  }

  /** What to show people: how far everybody is, and on whom the frontier waits. */
  public SenderStatus status() {
    return new SenderStatus(
        top,
        quacked(),
        inFlight(),
        window.flightBytes(),
        window.waiting().size(),
        isWindowOpen(),
        IntStream.range(0, destination.size()).mapToObj(quacks::cumulativeOf).toList(),
        oldest());
  }

  /** The oldest bundle that is not quacked, and on whom it waits. */
  public Optional<SenderStatus.Waiting> oldest() {
    @Nullable OutboundBundle bundle = window.get(quacked() + 1);
    if (bundle == null) {
      return Optional.empty();
    }
    List<ReplicaId> missing =
        IntStream.range(0, destination.size())
            .filter(j -> !bundle.holders().contains(j))
            .mapToObj(destination::replica)
            .toList();
    return Optional.of(new SenderStatus.Waiting(bundle.sequence(), bundle.round(), missing));
  }

  private void checkInvariants() {
    window.checkInvariants();
    Invariant.check(quacked() <= top, () -> "quacked " + quacked() + " beyond top " + top);
    Invariant.check(
        window.quacked() == quacked() && window.last() <= top,
        () ->
            "window " + window.quacked() + ".." + window.last() + " of " + quacked() + ".." + top);
  }
}
