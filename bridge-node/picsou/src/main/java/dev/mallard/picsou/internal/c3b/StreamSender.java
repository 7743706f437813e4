package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.base.Invariant;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.loss.LossDetector;
import dev.mallard.picsou.internal.c3b.quack.QuackSharing;
import dev.mallard.picsou.internal.c3b.quack.QuackTracker;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.c3b.send.AckPollSchedule;
import dev.mallard.picsou.internal.c3b.send.Announcer;
import dev.mallard.picsou.internal.c3b.send.CongestionWindow;
import dev.mallard.picsou.internal.c3b.send.OutboundBundle;
import dev.mallard.picsou.internal.c3b.send.OutboundWindow;
import dev.mallard.picsou.internal.c3b.send.ResendTurn;
import dev.mallard.picsou.internal.c3b.send.ResendWindow;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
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
 * The state machine for the source side of one stream at one replica. It sends the bundles that the
 * schedule assigns to it ([SEND-1]) within a window ([SEND-2]), combines acks into quacks
 * ([QUACK-1]), and resends a bundle that a quorum reports missing when the schedule selects it for
 * that resend ([LOSS-1], [LOSS-2]). It takes over a first transmission if the senders before it in
 * the bundle's resend order are suspected to be down ([DLV-5]). It also answers the fetch and
 * re-signing requests of destination replicas, within rate limits.
 *
 * <p>Every source replica tracks every bundle and computes the same sequence of sender and receiver
 * pairs for it, so without faults a bundle is sent once and replicas need no coordination. Acks
 * from more stake than may fail form a quack, which proves that a correct replica holds the bundle.
 * A bundle counts as lost only when more stake than may be Byzantine reports it missing, so
 * Byzantine replicas alone cannot cause a resend. Each resend uses the next pair, until one joins
 * two correct replicas.
 *
 * <p>After a restart, the caller passes the certified bundles that are still on disk as {@link
 * Input.BundleCertified} before the first {@link Input.Tick}. They may have been transmitted
 * already, so they are sent only if a loss is detected ([CATCH-1]) or a replica of their scheduled
 * pair is down.
 */
public final class StreamSender {
  /** The placeholder index for a replica that is not in the newest validator set. */
  private static final int NO_INDEX = FormerSenders.SELF_GONE;

  private final StreamId stream;
  private final C3bParameters parameters;
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTables destinations;
  private final BiFunction<StakeTable, StakeTable, Schedule> schedules;
  private final FlowLimits flow;
  private final CongestionWindow congestion;
  private final StepClock clock;
  private final SettledValue settledQuack;
  private Set<ReplicaId> down = Set.of();
  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;
  private long top;
  private boolean isStarted;

  // This state is derived from the newest validator sets, and identifies replicas by their indices
  // in those sets.
  private StakeTable source;
  private StakeTable destination;
  private int self;
  private Quorum quorum;
  private Schedule schedule;
  private QuackTracker quacks;
  private OutboundWindow window;
  private LossDetector losses;
  private Announcer announcer;
  private SuspectedPeers suspected;
  private ResendOrders resendOrders;
  private AckPollSchedule polls;
  private QuackSharing sharing;
  private ResendWindow resends;
  private DestinationRequests requests;

  /**
   * Creates a sender that uses the standard {@link TransmissionSchedule}.
   *
   * @param self this replica, which belongs to the source
   * @param quackedDurable the number up to which all bundles are quacked, as stored on disk; 0 for
   *     a new stream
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
        FlowLimits.of(parameters),
        quackedDurable);
  }

  /**
   * Creates a sender with a custom schedule and custom limits for congestion control.
   *
   * @param schedules builds the schedule from the source's and the destination's validator set
   */
  public StreamSender(
      StreamId stream,
      C3bParameters parameters,
      ReplicaId self,
      StakeTables sources,
      StakeTables destinations,
      BiFunction<StakeTable, StakeTable, Schedule> schedules,
      FlowLimits flow,
      long quackedDurable) {
    this.stream = stream;
    this.parameters = parameters;
    this.replica = self;
    this.sources = sources;
    this.destinations = destinations;
    this.schedules = schedules;
    this.flow = flow;
    this.congestion = new CongestionWindow(flow, parameters.windowBundles());
    this.clock = new StepClock(parameters.pauseMillisMax());
    this.settledQuack = new SettledValue(parameters.announceMillis(), quackedDurable);
    this.top = quackedDurable;
    initialize(quackedDurable);
  }

  /**
   * Rebuilds the state that depends on the newest validator sets, keeping only {@code quacked}, the
   * number up to which all bundles are quacked.
   */
  private void initialize(long quacked) {
    source = sources.newest();
    destination = destinations.newest();
    self = source.indexOf(replica).orElse(NO_INDEX);
    quorum = new Quorum(destination);
    schedule = schedules.apply(source, destination);
    quacks = new QuackTracker(destination, quacked);
    window = new OutboundWindow(parameters.windowBundles(), parameters.windowBytes(), quacked);
    losses = new LossDetector(parameters, schedule, window, clock, source, destination);
    announcer =
        new Announcer(
            destination.size(),
            Math.max(self, 0),
            parameters.announceMillis(),
            parameters.heartbeatMillis());
    suspected = SuspectedPeers.of(down, source, destination);
    resendOrders =
        new ResendOrders(
            replica,
            sources,
            source,
            schedule,
            formerSet -> schedules.apply(formerSet, destination));
    polls = new AckPollSchedule(window, parameters);
    sharing = new QuackSharing(parameters.ackIntervalMillis(), self);
    requests = new DestinationRequests(parameters, destination, clock);
    resends = new ResendWindow(window, parameters, flow);
    congestion.onReceivers(destination.size());
  }

  /**
   * Processes one input and passes the resulting effects to {@code out}.
   *
   * @param nowMillis the time on a monotonic clock
   * @throws IllegalStateException if an invariant is violated, which is a bug; the stream must then
   *     stop
   */
  public void step(long nowMillis, Input.Sender input, Consumer<Effect.Sender> out) {
    clock.advance(nowMillis);
    switch (input) {
      case Input.Tick tick -> onTick(out);
      case Input.BundlesBuilt built -> congestion.onBuilt(built.sequence(), clock.active());
      case Input.BundleCertified certified -> onCertified(certified.bundle(), out);
      case Input.AckArrived ack -> onAck(ack, out);
      case Input.QuackShared shared -> onShared(shared, out);
      case Input.RoutesChanged changed -> routes = changed;
      case Input.PeersChanged changed -> onPeers(changed.down(), out);
      case Input.TablesChanged changed -> onValidatorSetsChanged(out);
      case Input.FetchRequested request -> requests.onFetchRequested(request, quacked(), out);
      case Input.RenewalRequested requested -> requests.onRenewalRequested(requested, out);
    }
    if (congestion.advance(quacked(), top, clock.active())) {
      out.accept(new Effect.AttestUpTo(congestion.admitted()));
    }
    checkInvariants();
  }

  private void onTick(Consumer<Effect.Sender> out) {
    if (!isStarted) {
      isStarted = true;
      resends.onStart(clock.active());
    }
    settledQuack.observe(quacked(), clock.now());
    resends.advance(congestion.admitted(), losses.timeoutMillis(), clock.active());
    // A former validator gets an ack only in response to an announcement, so it keeps sending
    // announcements to all destination replicas ([EPOCH-4]).
    boolean hasNoAcks = self == NO_INDEX;
    announcer.sendDue(
        clock.now(),
        !hasCollectors() && (hasNoAcks || top > quacked()),
        j -> hasNoAcks || quacks.cumulativeOf(j) < top,
        j -> sendAnnounce(j, out));
    if (hasCollectors()) {
      long wanted = polls.takeIfDue(clock.active(), losses.timeoutMillis(), this::turnOf);
      IntStream.range(0, wanted == 0 ? 0 : destination.size())
          .filter(j -> quacks.cumulativeOf(j) < wanted)
          .forEach(j -> sendAnnounce(j, out));
    }
    shareIfDue(out);
  }

  /**
   * Returns whether collectors are enabled and this replica is a current validator. A former
   * validator does not rely on collectors; it requests acks directly from all destination replicas.
   */
  private boolean hasCollectors() {
    return routes.hasCollectors() && self != NO_INDEX;
  }

  // --- certified bundles ---

  private void onCertified(CertifiedBundle bundle, Consumer<Effect.Sender> out) {
    if (bundle.sequence() <= top) {
      return; // The bundle is already quacked or was passed in before.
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
    announcer.onProgress(clock.now());
    window.enqueue(bundle);
    admit(out);
  }

  /**
   * Puts waiting bundles in flight while the window has capacity; a receiver would reject bundles
   * beyond the window. Once this sender has started, it also sends those that are assigned to it.
   */
  private void admit(Consumer<Effect.Sender> out) {
    for (CertifiedBundle next = window.takeAdmissible();
        next != null;
        next = window.takeAdmissible()) {
      SendPair pair = pairOrSubstitute(next.sequence(), resendOrders.firstPair(next));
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
   * Handles a change of the local or remote validator set ([EPOCH-3]). Rebuilds the state and puts
   * the bundles in flight back into the send window without sending them again. They are resent if
   * they turn out to be lost.
   */
  private void onValidatorSetsChanged(Consumer<Effect.Sender> out) {
    List<CertifiedBundle> bundlesInFlight = window.inFlightBundles();
    List<CertifiedBundle> waiting = window.waiting();
    boolean wasStarted = isStarted;
    initialize(quacked());
    isStarted = false;
    bundlesInFlight.forEach(window::enqueue);
    admit(out);
    isStarted = wasStarted;
    waiting.forEach(window::enqueue);
    admit(out);
  }

  // --- suspected peers ---

  /**
   * Updates the set of replicas that are suspected to be down. A bundle in flight whose sender or
   * receiver is suspected may be lost, so it is assigned to a substitute pair and sent again. This
   * skips bundles that are quacked, because a correct replica holds them, and bundles already
   * declared lost, because the regular resends handle them ([LOSS-2]).
   */
  private void onPeers(Set<ReplicaId> nowDown, Consumer<Effect.Sender> out) {
    down = nowDown;
    suspected = SuspectedPeers.of(down, source, destination);
    for (long k = quacked() + 1; k <= window.last(); k++) {
      OutboundBundle bundle = window.get(k);
      if (bundle != null && bundle.round() == 0 && !bundle.isQuacked()) {
        SendPair pair = pairOrSubstitute(k, bundle.pair());
        if (!pair.equals(bundle.pair())) {
          losses.excludeFromSampling(k);
          bundle.onSubstituted(pair);
          if (pair.sender() == self) {
            sendBundle(pair.receiver(), bundle, out);
          }
        }
      }
    }
  }

  /** Returns the given pair, or its substitute if one of its replicas is suspected to be down. */
  private SendPair pairOrSubstitute(long sequence, SendPair pair) {
    return suspected.isBroken(pair) ? suspected.substitute(pair, schedule.pairs(sequence)) : pair;
  }

  // --- acknowledgements ---

  private void onAck(Input.AckArrived ack, Consumer<Effect.Sender> out) {
    int receiver = destination.indexOf(ack.replica()).orElse(NO_INDEX);
    if (receiver == NO_INDEX || !destinations.isBelieved(destination.epoch())) {
      return; // The signer is not in the newest validator set, or that set has expired.
    }
    long cumulative = Math.clamp(ack.cumulative(), 0, C3bParameters.SEQUENCE_MAX);
    long before = quacks.cumulativeOf(receiver);
    losses.onAck(receiver, ack.crossing());
    if (hasCollectors()) {
      losses.onCollectedAck(receiver, ack.crossing(), self);
    }
    onHeld(receiver, before, cumulative, ack.phi(), out);
    if (quacks.onAck(receiver, cumulative, ack.proof())) {
      onQuacked(out);
      if (hasCollectors()) {
        sharing.onGathered(quacked(), schedule.collectors(quacked()).indexOf(self), clock.now());
        shareIfDue(out);
      }
    }
    if (cumulative >= before) { // Skip an ack that a newer one overtook: its phi-list is stale.
      losses.onMissing(receiver, cumulative, ack.phi(), bundle -> onLost(bundle, out));
    }
    if (quacks.cumulativeOf(receiver) < settledQuack.settled()) {
      announcer.respondToLagging(receiver, clock.now(), j -> sendAnnounce(j, out));
    }
  }

  /**
   * Records the receiver as a holder of each bundle in flight that its ack newly covers,
   * cumulatively or by phi-list.
   */
  private void onHeld(
      int receiver, long before, long cumulative, PhiList phi, Consumer<Effect.Sender> out) {
    long last = Math.min(cumulative + phi.length(), window.last());
    for (long k = Math.max(Math.min(before, cumulative), quacked()) + 1; k <= last; k++) {
      boolean isShown = k <= cumulative || phi.isHeld((int) (k - cumulative - 1));
      OutboundBundle bundle = window.get(k);
      if (isShown && bundle != null && bundle.onHolder(receiver)) {
        announcer.onProgress(clock.now());
        losses.onHeld(receiver, bundle);
        if (bundle.isQuacked()) {
          resends.onHeldAfterQuack(bundle, clock.active());
        } else if (bundle.tryMarkQuacked()) {
          boolean isDirect = !hasCollectors() || schedule.collectors(k).contains(self);
          congestion.onDelivered(k, isDirect, clock.active());
          resends.onDelivered(bundle, clock.active());
          out.accept(new Effect.BundleQuacked(k));
        }
      }
    }
  }

  /**
   * Applies a quack that a local peer shared. Each of its acks counts towards the quack frontier,
   * but is not used to detect losses or to measure delays.
   */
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
    if (sharing.takeIfDue(quacked(), clock.now())) {
      out.accept(new Effect.ShareQuack(quacked(), quacks.proofs()));
    }
  }

  private void onQuacked(Consumer<Effect.Sender> out) {
    resends.onQuacked(quacked(), clock.active());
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
    List<SendPair> due = turnOf(bundle).takeDuePairs(clock.active());
    if (!due.isEmpty()) {
      bundle.openRound(due.getLast(), clock.active());
      out.accept(new Effect.RoundOpened(bundle.sequence(), bundle.round()));
      due.stream().distinct().forEach(pair -> sendBundle(pair.receiver(), bundle, out));
    }
  }

  private ResendTurn turnOf(OutboundBundle bundle) {
    return bundle.turn(() -> {
      long bytes = window.inFlightBytes() + (destination.size() - 1L) * bundle.sizeBytes();
      long timeoutMax = parameters.lossTimeoutMillisMax();
      long expected = losses.timeoutMillis() + ResendTurn.transferMillis(bytes);
      long timeout = Math.min(timeoutMax, Math.max(expected, bundle.queuedMillis()));
      return new ResendTurn(
          resendOrders.resendOrder(bundle.bundle()),
          self,
          bundle.certifiedAt() + timeout,
          Math.min(timeoutMax, ResendTurn.spacingMillis(bundle, expected, parameters)),
          timeoutMax);
    });
  }

  /**
   * Starts the next attempt to resend a lost bundle, with the next sender-receiver pair that the
   * schedule lists for it. Used only without collectors. Every source replica computes the same
   * pair, and only the pair's sender resends ([LOSS-2]). Eventually a pair consists of two correct
   * replicas, so the bundle arrives ([G-2]).
   */
  private void openRound(OutboundBundle bundle, Consumer<Effect.Sender> out) {
    List<SendPair> pairs = bundle.pairs();
    SendPair pair =
        bundle.openRound(
            pairs == null ? resendOrders.resendOrder(bundle.bundle()) : pairs, clock.active());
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

  /**
   * Returns whether all bundles are quacked and no quack waits to be shared. Until the next input,
   * the caller may then send {@code Tick} inputs less often.
   */
  public boolean isIdle() {
    return top == quacked() && sharing.isSettled();
  }

  /** Returns the highest bundle known to be certified. */
  public long top() {
    return top;
  }

  /** Returns the quack frontier: the number up to which all bundles are quacked. */
  public long quacked() {
    return quacks.quacked();
  }

  /** Returns the size of the congestion window, in bundles ([FLOW-1]). */
  public int congestionWindow() {
    return congestion.size();
  }

  /** Returns the last bundle that the congestion window has admitted. */
  public long admitted() {
    return congestion.admitted();
  }

  /** Returns the last bundle that may count as lost; later ones are presumed queued ([FLOW-3]). */
  public long resendable() {
    return resends.last();
  }

  /** Returns whether the send window can take more bundles ([SEND-2]). */
  public boolean isWindowOpen() {
    return window.isOpen();
  }

  /**
   * Returns the number of bundles in flight: those beyond the quack frontier that some source
   * replica has sent or is due to send.
   */
  public int inFlight() {
    return window.inFlight();
  }

  /**
   * Returns a snapshot for status displays, with each destination replica's progress and the oldest
   * unquacked bundle.
   */
  public SenderStatus status() {
    return new SenderStatus(
        top,
        quacked(),
        inFlight(),
        window.inFlightBytes(),
        window.waiting().size(),
        isWindowOpen(),
        IntStream.range(0, destination.size()).mapToObj(quacks::cumulativeOf).toList(),
        oldest());
  }

  /**
   * Returns the first bundle beyond the quack frontier, with the replicas that have not
   * acknowledged it; empty if no bundle is in flight.
   */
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
