package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.receive.AckLimit;
import dev.mallard.picsou.internal.c3b.receive.BroadcastBudget;
import dev.mallard.picsou.internal.c3b.receive.FetchDelay;
import dev.mallard.picsou.internal.c3b.receive.FetchPlan;
import dev.mallard.picsou.internal.c3b.receive.HeldBundles;
import dev.mallard.picsou.internal.c3b.receive.OfferCheck;
import dev.mallard.picsou.internal.c3b.receive.OfferVerdict;
import dev.mallard.picsou.internal.c3b.receive.PendingBundle;
import dev.mallard.picsou.internal.c3b.receive.PendingBundle.Stage;
import dev.mallard.picsou.internal.c3b.receive.PendingBundles;
import dev.mallard.picsou.internal.c3b.receive.RebroadcastThrottle;
import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.picsou.internal.c3b.receive.SourceProgress;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The state machine for the destination side of one stream at one replica. It accepts bundles from
 * the source and from local peers, has them verified and made durable ([RECV-1], [RECV-3]),
 * broadcasts those that came from the source ([RECV-2]), and acknowledges them ([ACK-1], [ACK-2]).
 * It fetches missing bundles that a correct local peer must hold ([GC-2]).
 *
 * <p>Without faults a bundle crosses between the chains once, to a single receiver, and reaches the
 * other replicas by local broadcast. Any sender may be Byzantine, so each replica verifies every
 * bundle itself. The source stops sending a bundle once it is quacked, so a replica acknowledges
 * only durable bundles, and one that missed a broadcast must fetch the bundle.
 *
 * <p>A source replica's message carries both a bundle and an announcement of that replica's
 * progress. The caller must pass {@link Input.Announced} before {@link Input.BundleOffered}, or a
 * lagging receiver could blame the sender for a bundle that is too far ahead. The caller must
 * respond exactly once to each {@link Effect.VerifyBundle}.
 */
public final class StreamReceiver {
  /**
   * The limit on the total size of received bundles that await verification, as a multiple of the
   * send window's size in bytes. One window is not enough: the source sends further bundles as soon
   * as faster replicas have quacked the earlier ones, which this replica may still be verifying.
   */
  private static final int UNVERIFIED_WINDOWS = 2;

  /** The placeholder index for a replica that is not in the newest validator set. */
  private static final int NO_INDEX = -1;

  private final StreamId stream;
  private final C3bParameters parameters;
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTables destinations;
  private final HeldBundles held;
  private final AckLimit ackLimit;
  private final PendingBundles pending;
  private final SettledValue settledQuack;
  private final RebroadcastThrottle relays;
  private final StepClock clock;
  private final FetchPlan fetches;
  private final FetchDelay fetchDelay;
  private final Acknowledger acks;
  private boolean isStarted;
  private Set<ReplicaId> down = Set.of();

  /**
   * For each epoch, the schedule between the source's validator set of that epoch and the
   * destination's current set.
   */
  private final Map<Epoch, Schedule> schedules = new HashMap<>();

  // This state is derived from the newest validator sets, and identifies replicas by their indices
  // in those sets.
  private StakeTable source;
  private StakeTable destination;
  private int self;
  private SourceProgress progress;
  private BroadcastBudget broadcastBudget;
  private OfferCheck check;
  private ServeBudget serves;

  /**
   * Creates a receiver from the state on disk.
   *
   * @param self this replica, which belongs to the destination
   * @param executedSequence the last bundle that the local Inbox executed in a finalized block, as
   *     stored on disk
   * @param executedCount the number of entries up to and including that bundle
   * @param held the headers of all later bundles on disk, in order and possibly with gaps
   */
  public StreamReceiver(
      StreamId stream,
      C3bParameters parameters,
      ReplicaId self,
      StakeTables sources,
      StakeTables destinations,
      long executedSequence,
      long executedCount,
      List<BundleHeader> held) {
    this.stream = stream;
    this.parameters = parameters;
    this.replica = self;
    this.sources = sources;
    this.destinations = destinations;
    this.held = new HeldBundles(executedSequence, executedCount, held);
    this.ackLimit = new AckLimit(parameters, this.held);
    this.pending = new PendingBundles(UNVERIFIED_WINDOWS * parameters.windowBytes());
    this.settledQuack = new SettledValue(parameters.announceMillis(), executedSequence);
    this.relays =
        new RebroadcastThrottle(parameters.lossTimeoutMillisMin(), 2 * parameters.windowBundles());
    this.clock = new StepClock(parameters.pauseMillisMax());
    this.fetchDelay = new FetchDelay(parameters);
    this.fetches =
        new FetchPlan(
            self,
            parameters.fetchBatchBundles(),
            parameters.lossTimeoutMillisMin(),
            parameters.lossTimeoutMillisMax());
    initialize(executedSequence);
    this.acks = new Acknowledger(parameters, this.held, ackLimit, clock, ackedSource(), this.self);
  }

  /** Enables the {@link AckLimit}. Call it before the first input. */
  public void limitAcks(long unexecutedBytesMax) {
    ackLimit.enable(unexecutedBytesMax);
  }

  /**
   * Rebuilds the state that depends on the newest validator sets. The bundle numbers that source
   * replicas have announced so far are forgotten until they announce them again.
   *
   * @param quacked a bundle that is known to be quacked
   */
  private void initialize(long quacked) {
    source = sources.newest();
    destination = destinations.newest();
    self = destination.indexOf(replica).orElse(NO_INDEX);
    progress = new SourceProgress(source, quacked);
    schedules.clear();
    broadcastBudget = new BroadcastBudget(source.size() + 1);
    check = new OfferCheck(stream, sources, source, parameters, held, ackLimit, progress);
    fetches.onPeers(destination, destinations.former(), source.replicas());
    serves =
        new ServeBudget(
            destination.size(), parameters.ackIntervalMillis(), parameters.heldAheadBundles());
  }

  private void reset(long quacked) {
    initialize(quacked);
    acks.reset(ackedSource(), self);
  }

  private Acknowledger.Source ackedSource() {
    return new Acknowledger.Source(source, scheduleOf(source.epoch()), progress, check);
  }

  /**
   * Processes one input and passes the resulting effects to {@code out}.
   *
   * @param nowMillis the time on a monotonic clock
   * @throws IllegalStateException if an invariant is violated, which is a bug; the stream must then
   *     stop
   */
  public void step(long nowMillis, Input.Receiver input, Consumer<Effect.Receiver> out) {
    clock.advance(nowMillis);
    switch (input) {
      case Input.Tick tick -> onTick(out);
      case Input.BundleOffered offered -> onOffered(offered.from(), offered.bundle(), out);
      case Input.BundleVerified verified -> onVerified(verified.from(), verified.bundle(), out);
      case Input.BundleRefused refused -> onRefused(refused, out);
      case Input.BundlesJournaled journaled -> onJournaled(journaled.bundles(), out);
      case Input.Announced announced -> onAnnounced(announced, out);
      case Input.InboxFinalized inbox -> onInbox(inbox.sequence(), inbox.count(), out);
      case Input.InboxAccepted accepted -> held.accept(accepted.sequence());
      case Input.FetchRequested request -> onFetchRequested(request, out);
      case Input.TablesChanged changed -> onValidatorSetsChanged();
      case Input.PeersChanged changed -> down = changed.down();
      case Input.RoutesChanged routes -> acks.onRoutes(routes);
      case Input.SourceRewound rewound -> reset(held.executed());
    }
    checkInvariants();
  }

  /**
   * Rebuilds the state after a validator set change. If the destination's members are unchanged,
   * the rate limits on their fetch requests carry over instead of being reset.
   */
  private void onValidatorSetsChanged() {
    List<ReplicaId> before = destination.replicas();
    ServeBudget served = serves;
    reset(progress.quacked());
    if (destination.replicas().equals(before)) {
      serves = served;
    }
  }

  private void onTick(Consumer<Effect.Receiver> out) {
    if (!isStarted) {
      isStarted = true;
      sendHeld(out);
    }
    settledQuack.setDelay(fetchDelay.millis(clock.now()));
    settledQuack.observe(progress.quacked(), clock.now());
    sendFetches(out);
    acks.sendDue(out);
  }

  // --- bundles, from arrival to disk ---

  private void onOffered(ReplicaId from, OfferedBundle bundle, Consumer<Effect.Receiver> out) {
    OfferVerdict verdict = check.check(from, bundle.header());
    long sequence = bundle.header().sequence();
    int sender = source.indexOf(from).orElse(NO_INDEX);
    if (sender != NO_INDEX
        && !(verdict instanceof OfferVerdict.Invalid)
        && parameters.isLossTimeoutMeasured()) {
      acks.onReceivedFromSource(from, sender, sequence);
    }
    if (sequence <= settledQuack.settled()
        && !(verdict instanceof OfferVerdict.Invalid)
        && !fetches.isRequestedFrom(from, sequence)
        && isByFirstPair(from, bundle.header())) {
      fetchDelay.onLateArrival(clock.now());
    }
    switch (verdict) {
      case OfferVerdict.Wanted wanted -> verify(from, bundle, Stage.VERIFYING, out);
      case OfferVerdict.Held isHeld -> relay(from, bundle, out);
      case OfferVerdict.Premature useless -> {}
      case OfferVerdict.Invalid(PeerFault fault) -> out.accept(new Effect.PeerFaulted(from, fault));
    }
  }

  /** Returns whether the sender belongs to the source chain, as opposed to being a local peer. */
  private boolean isFromSource(ReplicaId from) {
    return from.rsm().equals(source.rsm());
  }

  private void verify(
      ReplicaId from, OfferedBundle bundle, Stage stage, Consumer<Effect.Receiver> out) {
    if (pending.offer(from, bundle, stage)) {
      out.accept(new Effect.VerifyBundle(from, bundle));
    }
  }

  /**
   * Handles a duplicate of a bundle that is already held. If the source resent it and it is neither
   * quacked nor executed, local peers may lack it. The duplicate is then verified so that it can be
   * broadcast to them, subject to a rate limit ([RECV-2]).
   */
  private void relay(ReplicaId from, OfferedBundle bundle, Consumer<Effect.Receiver> out) {
    long sequence = bundle.header().sequence();
    boolean isUseful =
        isFromSource(from)
            && destination.size() > 1
            && sequence > Math.max(held.executed(), progress.quacked());
    if (isUseful
        && relays.isDue(sequence, clock.now())
        && pending.size() < parameters.windowBundles()) {
      verify(from, bundle, Stage.VERIFYING_TO_RELAY, out);
    }
  }

  private void onVerified(ReplicaId from, CertifiedBundle bundle, Consumer<Effect.Receiver> out) {
    PendingBundle verified = pending.get(bundle.sequence());
    if (verified == null || !verified.isVerifying(from)) {
      return; // The copy is no longer needed, e.g. because the bundle was executed meanwhile.
    }
    if (verified.stage() == Stage.VERIFYING_TO_RELAY) {
      pending.remove(bundle.sequence());
      broadcast(from, bundle, out);
    } else if (held.isContinuous(bundle.header())) {
      pending.onVerified(verified);
      out.accept(new Effect.JournalBundle(bundle));
    } else {
      pending.remove(bundle.sequence());
      out.accept(new Effect.PeerFaulted(from, PeerFault.BROKEN_CONTINUITY));
    }
  }

  private void onRefused(Input.BundleRefused refused, Consumer<Effect.Receiver> out) {
    refused.fault().ifPresent(fault -> out.accept(new Effect.PeerFaulted(refused.from(), fault)));
    long sequence = refused.bundle().header().sequence();
    PendingBundle bundle = pending.get(sequence);
    if (bundle != null && bundle.isVerifying(refused.from())) {
      PendingBundle.Offer next = pending.onRefused(sequence, bundle, refused.fault().isPresent());
      if (next != null) {
        out.accept(new Effect.VerifyBundle(next.from(), next.bundle()));
      }
    }
  }

  private void onJournaled(List<CertifiedBundle> bundles, Consumer<Effect.Receiver> out) {
    long before = held.cumulative();
    for (CertifiedBundle bundle : bundles) {
      PendingBundle journaled = pending.get(bundle.sequence());
      if (journaled != null && journaled.stage() == Stage.JOURNALING) {
        pending.remove(bundle.sequence());
        held.hold(bundle.header());
        ackLimit.onDurable(bundle.sequence(), bundle.body().sizeBytes());
        acks.onDurable(bundle, isByFirstPair(journaled.from(), bundle.header()));
        serves.onHeld(1);
        fetches.onStored(journaled.from(), bundle.sequence(), clock.now());
        if (isFromSource(journaled.from())) {
          broadcast(journaled.from(), bundle, out);
        }
      }
    }
    fetches.onProgress(2 * fetchDelay.millis(clock.now()));
    acks.resetAckBackoff();
    if (held.cumulative() > before) {
      onHeldAdvanced(out);
    }
  }

  /**
   * Broadcasts a bundle from the source to local peers. Each sender may cause only a limited number
   * of broadcasts of bundles that the schedule assigns to a different receiver. Beyond that limit
   * the broadcast is skipped, and the peers get the bundle through a later resend or fetch.
   */
  private void broadcast(ReplicaId from, CertifiedBundle bundle, Consumer<Effect.Receiver> out) {
    relays.onBroadcast(bundle.sequence(), clock.now());
    // All former validators of the source share one extra index, and so one broadcast limit.
    int sender = source.indexOf(from).orElse(source.size());
    if (broadcastBudget.takeBroadcast(sender, isFirstReceiver(bundle.header()))
        && destination.size() > 1) {
      out.accept(new Effect.BroadcastBundle(bundle));
    }
  }

  /**
   * Returns whether the schedule of the bundle's epoch names this replica as the receiver of the
   * bundle's first transmission, or as the substitute of a receiver that is down ([DLV-5]).
   */
  private boolean isFirstReceiver(BundleHeader header) {
    Schedule schedule = scheduleOf(header.epoch());
    SendPair pair = schedule.firstPair(header.sequence());
    if (down.contains(destination.replica(pair.receiver()))) {
      pair =
          SuspectedPeers.of(down, source, destination)
              .substitute(pair, schedule.pairs(header.sequence()));
    }
    return pair.receiver() == self;
  }

  /**
   * Returns whether the bundle arrived through its first pair, so that its delay can be measured
   * ([LOSS-1]). If this replica is the pair's receiver, the bundle must have come from the pair's
   * sender. Otherwise the pair's receiver must have passed it on. Always false for a bundle outside
   * the source's newest epoch.
   */
  private boolean isByFirstPair(ReplicaId from, BundleHeader header) {
    if (!header.epoch().equals(source.epoch())) {
      return false;
    }
    SendPair first = scheduleOf(header.epoch()).firstPair(header.sequence());
    return from.equals(
        first.receiver() == self
            ? source.replica(first.sender())
            : destination.replica(first.receiver()));
  }

  private Schedule scheduleOf(Epoch epoch) {
    return schedules.computeIfAbsent(
        epoch,
        unknown ->
            new TransmissionSchedule(
                sources.of(epoch).orElse(source), destination, parameters.quantum()));
  }

  // --- the local chain ---

  private void onInbox(long sequence, long count, Consumer<Effect.Receiver> out) {
    long before = held.cumulative();
    long ackedBefore = ackLimit.cumulative();
    if (!held.execute(sequence, count)) {
      return;
    }
    pending.removeUpTo(sequence);
    relays.removeUpTo(sequence);
    out.accept(new Effect.InboundExecuted(sequence));
    if (held.cumulative() > before) {
      onHeldAdvanced(out);
    } else if (ackLimit.cumulative() > ackedBefore) {
      acks.onProgress();
    }
  }

  private void onHeldAdvanced(Consumer<Effect.Receiver> out) {
    sendHeld(out);
    acks.onProgress();
    if (isStarted) {
      acks.sendDue(out);
    }
  }

  private void sendHeld(Consumer<Effect.Receiver> out) {
    if (held.cumulative() > 0) {
      out.accept(new Effect.HeldAdvanced(held.cumulative()));
    }
  }

  // --- announcements and acknowledgements ---

  private void onAnnounced(Input.Announced announced, Consumer<Effect.Receiver> out) {
    if (!sources.isBelieved(source.epoch())) {
      // The source's validator set is no longer trusted, and the local council has yet to replace
      // it.
      return;
    }
    int sender = source.indexOf(announced.replica()).orElse(NO_INDEX);
    if (sender == NO_INDEX) {
      acks.respondToFormerValidator(announced, out);
      return;
    }
    long top = Math.min(announced.top(), C3bParameters.SEQUENCE_MAX);
    long quacked = Math.min(announced.quacked(), C3bParameters.SEQUENCE_MAX);
    if (progress.onAnnounced(sender, top, quacked)) {
      acks.resetAckBackoff();
    }
    acks.onAnnounced(sender);
  }

  // --- fetching missing bundles ---

  /**
   * Requests the missing bundles that were quacked a while ago, and so should have arrived by
   * broadcast. Bundles that were quacked only recently may still be in flight.
   */
  private void sendFetches(Consumer<Effect.Receiver> out) {
    long to = Math.min(check.last(), Math.min(settledQuack.settled(), progress.quacked()));
    long from = held.cumulative() + 1;
    for (FetchPlan.Request request = fetches.next(clock.now(), from, to, this::isMissing);
        request != null;
        request = fetches.next(clock.now(), from, to, this::isMissing)) {
      out.accept(new Effect.FetchBundles(request.peer(), request.from(), request.count()));
    }
  }

  private boolean isMissing(long sequence) {
    return !held.isHeld(sequence) && !pending.isPending(sequence);
  }

  private void onFetchRequested(Input.FetchRequested request, Consumer<Effect.Receiver> out) {
    int peer = destination.indexOf(request.peer()).orElse(NO_INDEX);
    if (peer == NO_INDEX) {
      return; // The requester is not in the current validator set.
    }
    long last = Math.min(held.highest(), request.from() + request.count() - 1L);
    if (request.from() < 1
        || request.count() < 1
        || request.count() > parameters.fetchBatchBundles()
        || !serves.tryAcquireRequest(peer, clock.now())) {
      out.accept(new Effect.PeerFaulted(request.peer(), PeerFault.FLOOD));
    } else if (peer != self && request.from() <= last) {
      int count = serves.takeBundles(peer, (int) (last - request.from() + 1));
      if (count > 0) {
        out.accept(new Effect.ServeBundles(request.peer(), request.from(), count));
      }
    }
  }

  // --- views ---

  /**
   * Returns the cumulative ack p: every bundle up to it is durable here or executed by the local
   * chain.
   */
  public long held() {
    return held.cumulative();
  }

  /**
   * Returns the highest bundle that is durable at this replica or executed by the local chain.
   * Earlier bundles may be missing.
   */
  public long highest() {
    return held.highest();
  }

  /** Returns the last bundle that the local chain has executed in a finalized block. */
  public long executed() {
    return held.executed();
  }

  /** Returns the last bundle that the Inbox has accepted in a finalized block. */
  public long accepted() {
    return held.accepted();
  }

  /** Returns the number of bundles that are being verified or written ([G-4]). */
  public int pendingBundles() {
    return pending.size();
  }

  /** Returns the number of copies of pending bundles that are not yet verified ([G-4]). */
  public int unverifiedCopies() {
    return pending.offers();
  }

  /** Returns the total size in bytes of the unverified copies of pending bundles ([G-4]). */
  public long unverifiedBytes() {
    return pending.offeredBytes();
  }

  /**
   * Returns the number of bundles whose last broadcast time is remembered to rate-limit repeated
   * broadcasts. This number must stay bounded ([G-4]).
   */
  public int trackedRelays() {
    return relays.size();
  }

  /**
   * Returns whether no bundle is missing, being verified or being written, and no ack is waiting to
   * be sent. Until the next input, the caller may then send {@code Tick} inputs less often.
   */
  public boolean isIdle() {
    return pending.size() == 0 && fetches.size() == 0 && acks.isIdle();
  }

  /**
   * Returns a snapshot for status displays, with the missing bundles and the source's announced
   * progress.
   */
  public ReceiverStatus status() {
    return new ReceiverStatus(
        held.executed(),
        held.cumulative(),
        held.highest(),
        held.missing(Math.max(held.highest(), progress.top()), ReceiverStatus.MISSING_LISTED_MAX),
        progress.top(),
        progress.quacked(),
        pending.size(),
        fetches.size());
  }

  private void checkInvariants() {
    held.checkInvariants();
    pending.checkInvariants(ackLimit.receiveWindow() + parameters.windowBundles());
  }
}
