package dev.mallard.c3b;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.PeerFault;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.receive.Crossings;
import dev.mallard.c3b.receive.FetchPlan;
import dev.mallard.c3b.receive.HeldBundles;
import dev.mallard.c3b.receive.OfferCheck;
import dev.mallard.c3b.receive.OfferVerdict;
import dev.mallard.c3b.receive.PendingBundle;
import dev.mallard.c3b.receive.PendingBundle.Stage;
import dev.mallard.c3b.receive.PendingBundles;
import dev.mallard.c3b.receive.RelayMemory;
import dev.mallard.c3b.receive.ServeBudget;
import dev.mallard.c3b.receive.SourceProgress;
import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.OfferedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The destination side of one stream at one replica: takes bundles from the other RSM and from
 * local peers, has them verified and made durable ([RECV-1], [RECV-3]), passes on what came across
 * ([RECV-2]), acknowledges ([ACK-1], [ACK-2]), and fetches from local peers what a correct one must
 * hold ([GC-2]).
 *
 * <p>Of one frame {@link Input.Announced} comes before {@link Input.BundleOffered}: a lagging
 * replica then knows that a bundle beyond its window is no fault of the sender. Each {@link
 * Effect.VerifyBundle} is answered once.
 */
public final class StreamReceiver {
  /**
   * Windows of bytes that may wait to be verified. The source goes on as soon as others hold a
   * bundle; whoever is a moment behind them has it and the next ones to verify.
   */
  private static final int UNVERIFIED_WINDOWS = 2;

  /** The place of a replica that is not in the newest table. */
  private static final int NOWHERE = -1;

  private final StreamId stream;
  private final C3bParameters parameters;
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTables destinations;
  private final HeldBundles held;
  private final PendingBundles pending;
  private final SettledValue settledQuack;
  private final RelayMemory relays;
  private final StepClock clock;
  private final FetchPlan fetches;
  private final Acknowledger acks;
  private boolean isStarted;

  /** Between who validated the source in an epoch and the destination of now. */
  private final Map<Epoch, Schedule> schedules = new HashMap<>();

  // What follows from the newest stake tables; replicas are numbered by their places in them.
  private StakeTable source;
  private StakeTable destination;
  private int self;
  private SourceProgress progress;
  private Crossings crossings;
  private OfferCheck check;
  private ServeBudget serves;

  /**
   * @param self one of the destination
   * @param executedSequence last bundle that the local Inbox executed at a finalized block, as the
   *     disk remembers
   * @param executedCount entries up to it
   * @param held headers of all bundles on disk beyond it, in order, perhaps with gaps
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
    this.pending = new PendingBundles(UNVERIFIED_WINDOWS * parameters.windowBytes());
    this.settledQuack = new SettledValue(parameters.announceMillis(), executedSequence);
    this.relays =
        new RelayMemory(parameters.lossTimeoutMillisMin(), 2 * parameters.windowBundles());
    this.clock = new StepClock(parameters.pauseMillisMax());
    this.fetches =
        new FetchPlan(
            self,
            parameters.fetchBatchBundles(),
            parameters.lossTimeoutMillisMin(),
            parameters.lossTimeoutMillisMax());
    begin(executedSequence);
    this.acks = new Acknowledger(parameters, this.held, clock, ackedSource(), this.self);
  }

  /**
   * Begins anew with the newest tables: what replicas said before is to be said again.
   *
   * @param quacked a bundle that is known to be quacked
   */
  private void begin(long quacked) {
    source = sources.newest();
    destination = destinations.newest();
    self = destination.indexOf(replica).orElse(NOWHERE);
    progress = new SourceProgress(source, quacked);
    schedules.clear();
    crossings = new Crossings(source.size() + 1);
    check = new OfferCheck(stream, sources, source, parameters, held, progress);
    fetches.onPeers(destination, destinations.former(), source.replicas());
    serves =
        new ServeBudget(
            destination.size(), parameters.ackIntervalMillis(), parameters.heldAheadBundles());
  }

  private void beginAgain(long quacked) {
    begin(quacked);
    acks.begin(ackedSource(), self);
  }

  private Acknowledger.Source ackedSource() {
    return new Acknowledger.Source(source, scheduleOf(source.epoch()), progress, check);
  }

  /**
   * Takes one input.
   *
   * @param nowMillis of a clock that never goes back
   * @throws IllegalStateException if an invariant broke: a bug, after which this stream must not go
   *     on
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
      case Input.FetchAsked asked -> onFetchAsked(asked, out);
      case Input.TablesChanged changed -> onTables();
      case Input.RoutesChanged routes -> acks.onRoutes(routes);
      case Input.SourceRewound rewound -> beginAgain(held.executed());
    }
    checkInvariants();
  }

  /** What local peers were given stays between the same peers. */
  private void onTables() {
    List<ReplicaId> before = destination.replicas();
    ServeBudget served = serves;
    beginAgain(progress.quacked());
    if (destination.replicas().equals(before)) {
      serves = served;
    }
  }

  private void onTick(Consumer<Effect.Receiver> out) {
    if (!isStarted) {
      isStarted = true;
      sendHeld(out);
    }
    settledQuack.observe(progress.quacked(), clock.now());
    sendFetches(out);
    acks.sendDue(out);
  }

  // --- bundles, from offer to disk ---

  private void onOffered(ReplicaId from, OfferedBundle bundle, Consumer<Effect.Receiver> out) {
    OfferVerdict verdict = check.check(from, bundle.header());
    long sequence = bundle.header().sequence();
    int sender = source.indexOf(from).orElse(NOWHERE);
    if (sender != NOWHERE
        && !(verdict instanceof OfferVerdict.False)
        && parameters.isLossTimeoutMeasured()
        && crossings.isNew(sender, sequence)) {
      acks.onCrossed(from, sequence);
    }
    switch (verdict) {
      case OfferVerdict.Wanted wanted -> verify(from, bundle, Stage.VERIFYING, out);
      case OfferVerdict.Held isHeld -> relay(from, bundle, out);
      case OfferVerdict.Useless useless -> {}
      case OfferVerdict.False(PeerFault fault) -> out.accept(new Effect.PeerFaulted(from, fault));
    }
  }

  /** Whether what a replica sends came across, and not from a local peer. */
  private boolean hasCrossed(ReplicaId from) {
    return from.rsm().equals(source.rsm());
  }

  private void verify(
      ReplicaId from, OfferedBundle bundle, Stage stage, Consumer<Effect.Receiver> out) {
    if (pending.offer(from, bundle, stage)) {
      out.accept(new Effect.VerifyBundle(from, bundle));
    }
  }

  /**
   * A replica of the source sends again what is held here: others miss it, so they shall get it
   * from here ([RECV-2]).
   */
  private void relay(ReplicaId from, OfferedBundle bundle, Consumer<Effect.Receiver> out) {
    long sequence = bundle.header().sequence();
    boolean isUseful =
        hasCrossed(from)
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
      return; // executed in the meantime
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
        acks.onDurable(bundle, isByFirstPair(journaled.from(), bundle.header()));
        serves.onHeld(1);
        if (hasCrossed(journaled.from())) {
          broadcast(journaled.from(), bundle, out);
        }
      }
    }
    fetches.onProgress();
    acks.onNews();
    if (held.cumulative() > before) {
      onHeldAdvanced(out);
    }
  }

  /** Where its sender has caused too many, only a later resend makes peers hear of the bundle. */
  private void broadcast(ReplicaId from, CertifiedBundle bundle, Consumer<Effect.Receiver> out) {
    relays.onBroadcast(bundle.sequence(), clock.now());
    int sender = source.indexOf(from).orElse(source.size()); // all who left count as one
    if (crossings.takeBroadcast(sender, isInTurn(bundle.header())) && destination.size() > 1) {
      out.accept(new Effect.BroadcastBundle(bundle));
    }
  }

  /** Whether this replica is the first receiver, as those who built the bundle see it. */
  private boolean isInTurn(BundleHeader header) {
    return scheduleOf(header.epoch()).firstPair(header.sequence()).receiver() == self;
  }

  /** Whether a copy is the first crossing or its broadcast, and so no resend ([LOSS-1]). */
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
    if (!held.execute(sequence, count)) {
      return;
    }
    pending.removeUpTo(sequence);
    relays.removeUpTo(sequence);
    out.accept(new Effect.InboundExecuted(sequence));
    if (held.cumulative() > before) {
      onHeldAdvanced(out);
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
      return; // this chain's council has yet to name others
    }
    int sender = source.indexOf(announced.replica()).orElse(NOWHERE);
    if (sender == NOWHERE) {
      acks.answerFormer(announced, out);
      return;
    }
    long top = Math.min(announced.top(), C3bParameters.SEQUENCE_MAX);
    long quacked = Math.min(announced.quacked(), C3bParameters.SEQUENCE_MAX);
    if (progress.onAnnounced(sender, top, quacked)) {
      acks.onNews();
    }
    acks.onAnnounced(sender);
  }

  // --- fetching from local peers ---

  /**
   * Fetches what should have come by broadcast long ago; what was quacked just now is on its way.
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

  private void onFetchAsked(Input.FetchAsked asked, Consumer<Effect.Receiver> out) {
    int peer = destination.indexOf(asked.peer()).orElse(NOWHERE);
    if (peer == NOWHERE) {
      return; // it validates no more
    }
    long last = Math.min(held.highest(), asked.from() + asked.count() - 1L);
    if (asked.from() < 1
        || asked.count() < 1
        || asked.count() > parameters.fetchBatchBundles()
        || !serves.take(peer, clock.now())) {
      out.accept(new Effect.PeerFaulted(asked.peer(), PeerFault.FLOOD));
    } else if (peer != self && asked.from() <= last) {
      int count = serves.takeBundles(peer, (int) (last - asked.from() + 1));
      if (count > 0) {
        out.accept(new Effect.ServeBundles(asked.peer(), asked.from(), count));
      }
    }
  }

  // --- views ---

  /** p: every bundle up to it is durable here or executed by the local chain. */
  public long held() {
    return held.cumulative();
  }

  /** The highest bundle that is durable here, perhaps beyond a gap. */
  public long highest() {
    return held.highest();
  }

  /** Every bundle up to it is executed by the local chain at a finalized block. */
  public long executed() {
    return held.executed();
  }

  /** Bundles that are being verified or written ([G-4]). */
  public int pendingBundles() {
    return pending.size();
  }

  /** Copies of them that nobody has verified yet ([G-4]). */
  public int unverifiedCopies() {
    return pending.offers();
  }

  /** The bytes of these copies ([G-4]). */
  public long unverifiedBytes() {
    return pending.offeredBytes();
  }

  /** Broadcasts remembered ([G-4]). */
  public int relaysRemembered() {
    return relays.size();
  }

  /** Whether nothing is missing, under way or owed: ticks may be rare until something comes. */
  public boolean isIdle() {
    return pending.size() == 0 && fetches.size() == 0 && acks.isIdle();
  }

  /** What to show people: what is missing, and how far the source says it is. */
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
    pending.checkInvariants(2 * parameters.windowBundles());
  }
}
