package dev.mallard.picsou.internal.replica.source;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.buffer.Hold;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.Input;
import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.StreamObserver.Stage;
import dev.mallard.picsou.internal.replica.stream.AckRouteMonitor;
import dev.mallard.picsou.internal.replica.stream.BundleIntake;
import dev.mallard.picsou.internal.replica.stream.BundleServer;
import dev.mallard.picsou.internal.replica.stream.Checkpoint;
import dev.mallard.picsou.internal.replica.stream.EpochTransitions;
import dev.mallard.picsou.internal.replica.stream.PeerFailureDetector;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.RollbackDetector;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.StreamJournal;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.replica.stream.ValidatorSetMonitor;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source side of a stream: builds bundles from finalized entries, certifies them, sends them to
 * the destination, and collects acks into quacks. Drives {@link Certification} and {@link
 * StreamSender} on the stream's event loop.
 */
public final class SourceStream implements AutoCloseable, StreamLoop.Handler {
  private static final Logger LOG = LoggerFactory.getLogger(SourceStream.class);

  private final StreamId stream;
  private final StreamSender core;
  private final StreamLoop loop;
  private final BundleIntake intake;
  private final Certification certification;
  private final AckVerifier ackVerifier;
  private final QuackExchange quacks;
  private final AckRouteMonitor routes;
  private final ReplicaPorts ports;
  private final GatedTransport peers;
  private final Transmissions transmissions;
  private final StreamJournal disk;
  private final EpochTransitions epochs;
  private final Topology topology;
  private final ValidatorSetMonitor tables;
  private final PeerFailureDetector failureDetector;
  private final BundleServer server;

  /**
   * The built bundles beyond the quack frontier, by sequence number. Their headers tell which
   * entries to mark as quacked in the message index.
   */
  private final NavigableMap<Long, Unquacked> unquacked = new TreeMap<>();

  private final SendWindow window;
  private final RenewalServer renewals;

  private final RollbackDetector rollbackDetector = new RollbackDetector();
  private volatile OptionalLong withdrawnTo = OptionalLong.empty();
  private volatile long quacked;
  private volatile long durable;
  private long crossings;
  private long resends;
  private volatile Optional<Throwable> haltCause = Optional.empty();

  /** The reason why the stream sends nothing while a reorg is suspected; empty otherwise. */
  private volatile String suspended = "";

  private volatile SourceStatus status;
  private long statusDueAt = Long.MIN_VALUE;

  /** A bundle that the destination may not hold yet. */
  private record Unquacked(BundleHeader header, EncodedEntries body) {
    int bytes() {
      return body.sizeBytes();
    }
  }

  /**
   * Creates the stream from its stored state. Sending will resume after the last bundle that {@code
   * recovered} records as quacked.
   */
  public SourceStream(
      ReplicaValues values,
      ReplicaPorts shared,
      StateMachines machines,
      RecoveredSource recovered) {
    this.stream = values.outgoing();
    this.topology = values.topology();
    this.peers = new GatedTransport(shared.peers());
    this.transmissions = new Transmissions(peers);
    this.ports = shared.withPeers(peers);
    this.loop = ports.loops().create("out-" + stream);
    this.core = machines.sender(values, recovered.quacked());
    Epoch epoch = topology.locals().at(recovered.lastSequence() + 1).epoch();
    BundleBuilder builder =
        new BundleBuilder(stream, epoch, values.bundleLimits(), machines.accumulator());
    this.intake = new BundleIntake(stream, builder, values.c3b().windowBundles(), recovered);
    SignerCheck signers = new SignerCheck(ports.scheme());
    this.certification =
        new Certification(
            values, ports, machines, loop, recovered.quacked(), signers, this::onCertified);
    this.ackVerifier = new AckVerifier(signers, machines.ackDigest(stream.source()), ports);
    this.quacks = new QuackExchange(stream, topology, machines.ackDigest(stream.source()), ports);
    this.routes = machines.ackRoutes(topology::localTable, values);
    this.disk = new StreamJournal(ports.journal(), loop);
    this.epochs = new EpochTransitions(stream, topology.locals(), ports);
    this.renewals = new RenewalServer(stream, machines.outgoingDigest(values), ports);
    this.tables = new ValidatorSetMonitor(topology);
    this.failureDetector = new PeerFailureDetector(topology, peers);
    this.window = new SendWindow(values.c3b().windowBytes(), ports.memory().outgoing().open());
    this.server = new BundleServer(stream, loop, peers, ports.journal()::readOutbound);
    this.quacked = core.quacked();
    this.durable = recovered.lastSequence();
    this.status = snapshot();
  }

  /** Starts the event loop, and resumes the unquacked bundles recovered from disk ([CATCH-1]). */
  public void start(RecoveredSource recovered) {
    loop.post(() -> {
      for (RecoveredSource.Outbound bundle : recovered.outbound()) {
        trackUnquacked(bundle.header(), bundle.body());
        step(new Input.BundlesBuilt(bundle.header().sequence()));
        certification.onRecovered(bundle);
      }
    });
    loop.start(this);
  }

  public StreamId stream() {
    return stream;
  }

  /**
   * Returns the latest status snapshot. While the event loop runs, it is at most {@link
   * StreamLoop#STATUS_MILLIS} plus one tick old.
   */
  public SourceStatus status() {
    return status;
  }

  /**
   * Returns whether the stream has capacity for another Outbox read ([SEND-2]). Called by the chain
   * follower.
   */
  public boolean isReadWanted() {
    return haltCause.isEmpty()
        && window.isOpen()
        && intake.hasCapacity(quacked)
        && ports.journal().hasCapacity(BundleIntake.COMMIT_BYTES_MAX);
  }

  /**
   * Returns whether some bundles lack a certificate and reading of the Outbox is paused. The stream
   * then cannot learn of a newer validator set from the Outbox, so the caller must pass the current
   * set to {@link #onRegistry}, which lets that set certify the bundles ([EPOCH-8]).
   */
  public boolean isUncertified() {
    SourceStatus now = status;
    return now.built() > now.certified() && !isReadWanted();
  }

  /**
   * Returns the last bundle that the destination still acknowledges, if it has rolled back to
   * before the quack frontier; otherwise empty. After such a rollback the caller must restart the
   * stream, so that the later bundles are sent again ([EPOCH-9]).
   */
  public OptionalLong withdrawnTo() {
    return withdrawnTo;
  }

  public StreamLoop loop() {
    return loop;
  }

  // --- Inputs from other threads ---

  /**
   * Supplies the current local validator set, as read from the StakeRegistry at a finalized block.
   */
  public void onRegistry(StakeTable current) {
    epochs.onRegistry(current);
  }

  /**
   * Queues the entries of an Outbox read to be built into bundles. The follower passes entries only
   * after {@link #isReadWanted} has returned true. After adopting a checkpoint, it also calls this
   * without entries, to advance the cursor.
   */
  public void onOutbox(OutboxRead.Progress progress) {
    intake.onReadQueued();
    window.onRead(progress);
    loop.post(() -> takeIn(() -> intake.build(progress), () -> window.onBuilt(progress)));
  }

  /** Queues the next bundle of an application's log, once {@link #isReadWanted} allows it. */
  public void onBundle(BuiltBundle bundle) {
    int bytes = bundle.body().sizeBytes();
    intake.onReadQueued();
    window.add(bytes);
    loop.post(() -> takeIn(() -> intake.append(bundle), () -> window.add(-bytes)));
  }

  /** Returns the last bundle that is both quacked and durable here. */
  public long quackedAndDurable() {
    return Math.min(quacked, durable);
  }

  /** Returns the number in a remote replica's last verified ack. May be called on any thread. */
  public OptionalLong lastAck(ReplicaId replica) {
    return ackVerifier.lastAck(replica);
  }

  /** Skips to a verified checkpoint. The follower's later reads start at {@code cursor}. */
  public void onCheckpoint(Checkpoint checkpoint, OutboxCursor cursor) {
    loop.post(() -> adopt(checkpoint, cursor));
  }

  /** Returns the component that handles local peers' attestations and certificates. */
  public Certification certification() {
    return certification;
  }

  /** Handles an ack from a remote peer. */
  public boolean onAck(ReplicaId replica, PeerMessage.AckMessage message, Runnable done) {
    SignedAck ack = message.ack();
    return ackVerifier.check(
        replica,
        ack,
        isValid -> {
          Input.AckArrived arrived =
              new Input.AckArrived(
                  replica, ack.cumulative(), message.phi(), message.crossing(), ack);
          if (!isValid || !loop.offer(() -> onAck(arrived), done)) {
            done.run(); // Peers repeat acks, so an ack may be dropped under backpressure.
          }
        });
  }

  /** Handles a quack that a local peer shares. */
  public boolean onQuack(ReplicaId replica, PeerMessage.QuackMessage message, Runnable done) {
    return quacks.check(
        replica,
        message,
        () -> quacked,
        shared -> {
          if (shared.isEmpty() || !loop.offer(() -> step(shared.get()), done)) {
            done.run();
          }
        });
  }

  /**
   * Ignores quacks from local peers for the rest of the destination's current epoch, since they may
   * contain obsolete acks. Call on the new stream that replaces one whose {@link #withdrawnTo}
   * reported a rollback, before starting it.
   */
  public void onAcksWithdrawn() {
    quacks.onAcksWithdrawn();
  }

  /** Handles a remote peer's request for bundles that no replica of its chain still has. */
  public boolean onFetch(ReplicaId replica, long from, int count, Runnable done) {
    return loop.offer(() -> step(new Input.FetchRequested(replica, from, count)), done);
  }

  /**
   * Handles a request to re-sign a bundle whose certifying validator set the remote chain no longer
   * trusts.
   */
  public boolean onRenewal(ReplicaId replica, PeerMessage.RenewMessage request, Runnable done) {
    return loop.offer(
        () -> step(new Input.RenewalRequested(replica, request.epoch(), request.sequence())), done);
  }

  public void onLocalPeerConnected(ReplicaId replica) {
    loop.post(() -> certification.onPeerConnected(replica));
  }

  /**
   * Suspends all sending, because the chain appears to have replaced a finalized block ([OUT-2]).
   */
  public void onFinalityBroken(BlockRef expected, BlockRef found) {
    peers.setOpen(false);
    suspended = "finalized block " + expected + " was replaced by " + found;
  }

  /** Resumes sending, because the chain again contains the blocks that this node has read. */
  public void onFinalityRestored() {
    suspended = "";
    peers.setOpen(true);
  }

  // --- Called on the event loop ---

  private void onAck(Input.AckArrived ack) {
    rollbackDetector.onReport(ack.replica(), ack.cumulative(), loop.nowMillis());
    step(ack);
    transmissions.retry();
  }

  /** Takes in queued work. The window counts it as queued until it counts the new bundles. */
  private void takeIn(Supplier<BundleIntake.Built> builder, Runnable onDequeued) {
    boolean isReaderPaused = intake.isReadQueueFull();
    BundleIntake.Built built = builder.get();
    long wall = loop.wallMillis();
    for (BuiltBundle bundle : built.bundles()) {
      BundleHeader header = bundle.header();
      bundle.nextEpoch().ifPresent(epochs::onStream);
      ports.observer().onBuilt(bundle, header.sequence() <= core.quacked(), wall);
      if (header.sequence() > core.quacked()) {
        trackUnquacked(header, bundle.body());
      }
    }
    onDequeued.run();
    if (isReaderPaused) {
      ports.wakeReader().run();
    }
    for (BundleIntake.Commit commit : built.commits()) {
      store(commit);
    }
  }

  /**
   * Makes bundles durable and then attests them. Faster replicas may get them quacked meanwhile.
   */
  private void store(BundleIntake.Commit commit) {
    List<Hold> bodies = new ArrayList<>();
    for (BuiltBundle bundle : commit.bundles()) {
      bodies.add(PooledBytes.hold(bundle.body().encoded()));
      if (!unquacked.containsKey(bundle.header().sequence())) {
        PooledBytes.release(bundle.body().encoded());
      }
    }
    disk.commit(
        commit.writes(),
        () -> {
          onDurable(commit.bundles());
          bodies.forEach(Hold::release);
        });
  }

  /**
   * Skips the stream forward to a checkpoint. The new cursor and any new validator set are stored
   * in one atomic commit, before any later bundle is stored ([CATCH-2]).
   */
  private void adopt(Checkpoint checkpoint, OutboxCursor cursor) {
    BundleHeader header = checkpoint.header();
    EpochStart start = new EpochStart(checkpoint.validators(), header.sequence() + 1);
    int order = start.table().epoch().compareTo(topology.locals().at(start.bundle()).epoch());
    if (order < 0) {
      throw new IllegalStateException("checkpoint " + header + " belongs to a past epoch");
    }
    List<StoreWrite> writes = new ArrayList<>(List.of(intake.adopt(checkpoint, cursor)));
    if (order > 0) {
      epochs.onStream(start);
      writes.add(new StoreWrite.Stakes(stream, start));
    }
    disk.commit(
        writes,
        () ->
            LOG.info(
                "stream {}: history is pruned; resumed from the checkpoint at bundle {}, entry {}",
                stream,
                header.sequence(),
                header.lastIndex()));
  }

  private void trackUnquacked(BundleHeader header, EncodedEntries body) {
    Unquacked before = unquacked.put(header.sequence(), new Unquacked(header, body));
    window.add(body.sizeBytes() - (before == null ? 0 : before.bytes()));
  }

  private void onDurable(List<BuiltBundle> bundles) {
    if (!bundles.isEmpty()) {
      durable = bundles.getLast().header().sequence();
      step(new Input.BundlesBuilt(durable));
      certification.onBuilt(bundles);
    }
  }

  private void onCertified(CertifiedBundle bundle, boolean isNew) {
    ports.observer().onStage(bundle.header(), Stage.CERTIFIED, loop.wallMillis());
    if (isNew) {
      disk.commit(List.of(new StoreWrite.OutboundCertified(bundle.proof())), () -> {});
    }
    step(new Input.BundleCertified(bundle));
  }

  private void step(Input.Sender input) {
    core.step(loop.nowMillis(), input, this::execute);
  }

  @Override
  public void onTick(long nowMillis) {
    if (tables.poll()) {
      core.step(nowMillis, new Input.TablesChanged(), this::execute);
    }
    if (failureDetector.poll(nowMillis)) {
      core.step(nowMillis, new Input.PeersChanged(failureDetector.down()), this::execute);
    }
    routes.poll().ifPresent(changed -> core.step(nowMillis, changed, this::execute));
    core.step(nowMillis, new Input.Tick(), this::execute);
    transmissions.retry();
    certification.onTick();
    StakeTable remote = topology.remoteTable();
    if (withdrawnTo.isEmpty() && topology.remotes().isBelieved(remote.epoch())) {
      withdrawnTo = rollbackDetector.poll(remote, quacked, nowMillis);
      withdrawnTo.ifPresent(last ->
          LOG.warn(
              "stream {}: the destination has gone back from bundle {} to {}",
              stream,
              quacked,
              last));
    }
    if (nowMillis >= statusDueAt || isIdle()) {
      status = snapshot();
      statusDueAt = nowMillis + StreamLoop.STATUS_MILLIS;
    }
  }

  @Override
  public boolean isIdle() {
    return core.isIdle() && certification.isIdle();
  }

  private void execute(Effect.Sender effect) {
    switch (effect) {
      case Effect.AttestUpTo admitted -> certification.onAdmitted(admitted.sequence());
      case Effect.SendBundle send -> sendBundle(send);
      case Effect.SendAnnounce announce ->
          peers.send(
              announce.receiver(),
              new PeerMessage.AnnounceMessage(stream, announce.top(), announce.quacked()));
      case Effect.ServeBundles serve -> ports.workers().offer(() -> server.serve(serve));
      case Effect.AttestAgain request ->
          ports.workers().offer(() -> renewals.serve(request, loop.nowMillis()));
      case Effect.QuackAdvanced quack -> onQuacked(quack.quacked(), quack.proofs());
      case Effect.ShareQuack quack -> quacks.share(quack);
      case Effect.BundleQuacked quacked -> {
        Unquacked bundle = unquacked.get(quacked.sequence());
        if (bundle != null) {
          ports.observer().onStage(bundle.header(), Stage.QUACKED, loop.wallMillis());
        }
      }
      case Effect.RoundOpened round ->
          LOG.debug(
              "stream {}: bundle {} is presumed lost, resend round {}",
              stream,
              round.sequence(),
              round.round());
    }
  }

  private void sendBundle(Effect.SendBundle send) {
    CertifiedBundle bundle = send.bundle();
    if (send.round() == 0) {
      crossings++;
      ports.observer().onStage(bundle.header(), Stage.CROSSED, loop.wallMillis());
    } else {
      resends++;
    }
    transmissions.send(
        send.receiver(),
        new PeerMessage.BundleMessage(
            new OfferedBundle(bundle.header(), bundle.body(), bundle.proof()),
            send.top(),
            send.quacked()));
  }

  private void onQuacked(long frontier, Map<ReplicaId, SignedAck> proofs) {
    quacked = frontier;
    transmissions.onQuacked(frontier);
    long wall = loop.wallMillis();
    NavigableMap<Long, Unquacked> done = unquacked.headMap(frontier, true);
    long bytes = 0;
    for (Unquacked bundle : done.values()) {
      ports.observer().onStage(bundle.header(), Stage.QUACKED, wall);
      bytes += bundle.bytes();
      PooledBytes.release(bundle.body().encoded());
    }
    done.clear();
    window.add(-bytes);
    certification.onQuacked(frontier);
    disk.commitNewest(List.of(new StoreWrite.QuackFrontier(stream, frontier, proofs)));
    epochs.onSettled(frontier, disk);
    ports.wakeReader().run();
  }

  @Override
  public void onHalt(Throwable cause) {
    haltCause = Optional.of(cause);
    status = snapshot();
  }

  /** Returns why the stream has halted, if it has. */
  public Optional<Throwable> haltCause() {
    return haltCause;
  }

  private SourceStatus snapshot() {
    String error = haltCause.map(cause -> String.valueOf(cause.getMessage())).orElse("");
    String reorg = suspended;
    return new SourceStatus(
        stream,
        intake.readBlock(),
        intake.count(),
        intake.lastSequence(),
        core.top(),
        core.quacked(),
        core.inFlight(),
        core.congestionWindow(),
        core.isWindowOpen(),
        crossings,
        resends,
        waitsOn(),
        error.isEmpty() ? reorg : error,
        error.isEmpty() && !reorg.isEmpty());
  }

  /**
   * Describes what an unquacked bundle is waiting for: the missing attestations of the oldest
   * uncertified bundle, or else the missing acks of the oldest bundle.
   */
  private Wait waitsOn() {
    if (SourceStatus.waitsForAttestations(intake.lastSequence(), core.top(), core.quacked())) {
      return new Wait(
          Wait.Kind.ATTESTATIONS, core.top() + 1, peers.names(certification.missing()), "", "");
    }
    return core.oldest()
        .map(oldest ->
            new Wait(
                Wait.Kind.ACKS,
                oldest.sequence(),
                peers.names(oldest.missing()),
                oldest.round() == 0 ? "" : ", resend round " + oldest.round(),
                ""))
        .orElse(Wait.NONE);
  }

  /** Returns the number of tasks queued on the event loop, for metrics. */
  public int waiting() {
    return loop.waiting();
  }

  /** Returns the number of unquacked bundles, which must stay bounded ([G-4]). */
  public int bundlesWaiting() {
    return unquacked.size();
  }

  /**
   * Returns the number of bundles for which the certifier keeps state in memory, which must stay
   * bounded ([G-4]).
   */
  public int attestedBundles() {
    return certification.trackedBundles();
  }

  @Override
  public void close() {
    loop.close();
    window.close();
  }

  /** Returns the state machine, for the simulator's checks. Call only on the event loop. */
  public StreamSender core() {
    return core;
  }
}
