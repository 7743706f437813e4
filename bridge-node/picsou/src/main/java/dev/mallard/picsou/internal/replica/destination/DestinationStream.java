package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.chain.InboxState;
import dev.mallard.picsou.internal.buffer.Hold;
import dev.mallard.picsou.internal.buffer.PooledBytes;
import dev.mallard.picsou.internal.bundle.EpochEnd;
import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.Input;
import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.BundleVerdict;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.deliver.SuccessReceipt;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.net.PeerNames;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.port.StreamObserver.Stage;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.replica.stream.AckRouteMonitor;
import dev.mallard.picsou.internal.replica.stream.Broadcasts;
import dev.mallard.picsou.internal.replica.stream.BundleIntake;
import dev.mallard.picsou.internal.replica.stream.BundleServer;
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
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The destination side of a stream: receives, verifies, journals, broadcasts, acknowledges and
 * delivers bundles. Drives {@link StreamReceiver} on the stream's event loop and executes its
 * effects; signature and disk work runs on workers and the journal's thread.
 */
public final class DestinationStream implements AutoCloseable, StreamLoop.Handler {
  /**
   * How long an expired validator set stays trusted while this replica lacks a bundle that the
   * Inbox has accepted. It covers the longest window ([AVM-4]); the set's stake stays bonded for
   * the evidence period ([EPOCH-5]).
   */
  private static final long PENDING_GRACE_MILLIS = TimeUnit.HOURS.toMillis(2);

  private final StreamId stream;
  private final StreamReceiver core;
  private final StreamLoop loop;
  private final CertificateVerifier verifier;
  private final AckSigner acks;
  private final Deliveries delivery;
  private final CertificateRenewal renewal;
  private final Broadcasts broadcasts;
  private final PeerTransport peers;
  private final Journal journal;
  private final StreamJournal disk;
  private final StreamObserver observer;
  private final Workers workers;
  private final Workers signing;
  private final Topology topology;
  private final EpochTransitions epochs;
  private final ValidatorSetMonitor tables;
  private final PeerFailureDetector failureDetector;
  private final AckRouteMonitor routes;
  private final int retentionBundles;
  private final BundleServer server;

  private final InboxCheck inbox;
  private final SharedBytes.Account memory;
  private final RollbackDetector rollbackDetector = new RollbackDetector();
  private final VerificationQueue unverified = new VerificationQueue(this::verify);
  private final RenewalQueue renewing =
      new RenewalQueue(this::tryRenew, verify -> refuse(verify, Optional.empty()));
  private boolean isCheckingForgery;
  private long crossed;
  private long finalCount;

  /** The settled state, while the Inbox has pending entries after it. */
  private Optional<InboxState> pendingAfter = Optional.empty();

  private volatile Optional<Throwable> haltCause = Optional.empty();
  private volatile DestinationStatus status;
  private long statusDueAt = Long.MIN_VALUE;

  /** Creates the stream, with the bundles recovered from disk in {@code held}. */
  public DestinationStream(
      ReplicaValues values, ReplicaPorts ports, StateMachines machines, RecoveredDestination held) {
    this.stream = values.incoming();
    this.topology = values.topology();
    this.peers = ports.peers();
    this.journal = ports.journal();
    this.observer = ports.observer();
    this.workers = ports.workers();
    this.signing = ports.signing();
    this.loop = ports.loops().create("in-" + stream);
    this.core = machines.receiver(values, held);
    this.verifier = machines.verifier(values, ports.scheme());
    this.acks =
        new AckSigner(stream, topology.locals(), machines.ackDigest(stream.source()), ports.key());
    this.routes = machines.ackRoutes(topology::remoteTable, values);
    AttestationDigest digests = machines.incomingDigest(values);
    SignerCheck signers = new SignerCheck(ports.scheme());
    this.renewal =
        new CertificateRenewal(stream, topology.remotes(), digests, signers, peers, workers, loop);
    this.delivery =
        switch (ports.delivery()) {
          case DeliveryPort.ToChain(var submitter, var chainWorkers) ->
              new DeliveryRunner(
                  stream,
                  loop,
                  machines.plan(values, core.held(), core.highest()),
                  values.delivery(),
                  renewal,
                  submitter,
                  journal,
                  chainWorkers);
          case DeliveryPort.ToApplication(var onHeld, long bytesMax) -> {
            core.limitAcks(bytesMax);
            yield new ApplicationDeliveries(
                onHeld, new UnquackedFetch(values, peers, () -> status().announced()));
          }
        };
    this.disk = new StreamJournal(journal, loop);
    this.broadcasts = new Broadcasts(stream, peers, journal, workers, loop);
    this.epochs = new EpochTransitions(stream, topology.remotes(), ports);
    this.inbox = new InboxCheck(held.held());
    this.memory = ports.memory().incoming().open();
    this.tables = new ValidatorSetMonitor(topology);
    this.failureDetector = new PeerFailureDetector(topology, peers);
    // At least one executed bundle is kept, because a source node may request it as a checkpoint.
    this.retentionBundles = Math.max(1, values.retentionBundles());
    this.server = new BundleServer(stream, loop, peers, journal::readInbound);
    this.status = snapshot();
  }

  /** Starts the stream's event loop. */
  public void start() {
    loop.start(this);
  }

  public StreamId stream() {
    return stream;
  }

  /**
   * Returns the latest status snapshot. While the event loop runs, it is at most {@link
   * StreamLoop#STATUS_MILLIS} plus one tick old.
   */
  public DestinationStatus status() {
    return status;
  }

  /** Returns the check of whether the Inbox's state agrees with the stream. */
  public InboxCheck inbox() {
    return inbox;
  }

  public StreamLoop loop() {
    return loop;
  }

  // --- Inputs from other threads ---

  /**
   * Handles a bundle from a peer. If memory or the journal lacks capacity, the bundle is dropped
   * and later resent or fetched ([LOSS-1], [GC-2]). Incoming bundles must leave enough journal
   * capacity for one commit of outgoing bundles, so that a busy incoming stream cannot starve the
   * outgoing streams.
   */
  public boolean onBundle(ReplicaId from, PeerMessage.BundleMessage message, Runnable done) {
    return loop.offer(
        () -> {
          if (isFromSource(from)) {
            // The message also announces the sender's progress. That is applied first, because it
            // may advance the range of bundle numbers that this replica accepts.
            announce(from, message.top(), message.quacked());
          } else {
            broadcasts.onReceivedFrom(from, message.bundle().header().sequence());
          }
          checkForForgery(message.bundle());
          long bytes = message.bundle().body().sizeBytes();
          if (memory.hasCapacity(bytes)
              && journal.admitsInbound(message.bundle().header().sequence())
              && journal.hasCapacity(bytes + BundleIntake.COMMIT_BYTES_MAX)) {
            if (!renewing.isEmpty()
                && verifier.hasTrustedSigners(message.bundle().proof().attestation())) {
              renewing.dropCopyOf(from, message.bundle().header().sequence());
            }
            step(new Input.BundleOffered(from, message.bundle()));
          }
        },
        done);
  }

  public boolean onAnnounce(ReplicaId replica, long top, long quacked, Runnable done) {
    return loop.offer(() -> announce(replica, top, quacked), done);
  }

  public boolean onFetch(ReplicaId replica, long from, int count, Runnable done) {
    return loop.offer(() -> step(new Input.FetchRequested(replica, from, count)), done);
  }

  /**
   * Handles an attestation that a remote peer has re-signed at this replica's request ([EPOCH-8]).
   */
  public boolean onAttestation(ReplicaId replica, SignedAttestation signed, Runnable done) {
    return loop.offer(() -> renewal.onAttestation(replica, signed), done);
  }

  /** Updates the Inbox's latest and finalized state after a new local block. */
  public void onInbox(InboxState latest, InboxState finalized) {
    onInbox(latest, finalized, finalized);
  }

  /**
   * Updates the state of an Inbox that may have pending entries ([AVM-3]). Delivery turns and the
   * check for forgeries follow the accepted entries. Only settled bundles count as executed.
   */
  public void onInbox(InboxState latest, InboxState finalized, InboxState settled) {
    loop.post(() -> {
      pendingAfter = Optional.of(settled).filter(state -> !state.equals(finalized));
      delivery.onInbox(latest);
      dropRenewals();
      if (inbox.onFinalized(finalized)) {
        finalCount = settled.count();
        step(new Input.InboxFinalized(settled.sequence(), settled.count()));
        if (pendingAfter.isPresent()) {
          step(new Input.InboxAccepted(finalized.sequence()));
        }
      }
    });
  }

  /**
   * Updates only the Inbox's latest state, for when the finalized state is unreadable. No further
   * bundle counts as finally executed.
   */
  public void onLatestInbox(InboxState latest) {
    loop.post(() -> {
      delivery.onInbox(latest);
      dropRenewals();
    });
  }

  /**
   * Records that a transaction from {@code submitter} delivered the bundles up to {@code sequence}.
   */
  public void onDelivered(long sequence, BridgeAddress submitter) {
    loop.post(() -> delivery.onDelivered(sequence, submitter));
  }

  /**
   * Adopts the remote validator set that the local Inbox now trusts, which takes precedence over
   * sets learned from the stream.
   */
  public void onInboxEpoch(BelievedTable trusted) {
    loop.post(() -> onEpoch(trusted.start(), epochs.onChain(trusted)));
  }

  /** Reports that the submitter no longer knows the transactions that it has sent. */
  public void onSubmitterReplaced() {
    loop.post(delivery::onSubmitterReplaced);
  }

  // --- Called on the event loop ---

  /** A bundle needs no new certificate once it is executed, or both held and accepted. */
  private void dropRenewals() {
    renewing.dropUpTo(executed());
    renewal.dropUpTo(Math.max(executed(), Math.min(core.held(), delivery.executed())));
  }

  private void announce(ReplicaId replica, long top, long quacked) {
    rollbackDetector.onReport(replica, top, loop.nowMillis());
    step(new Input.Announced(replica, top, quacked));
  }

  /**
   * If a bundle contradicts the Inbox's state, verifies its certificate on a worker: a valid one
   * proves that the source's validators have certified a forgery. This needs a separate check,
   * because {@link StreamReceiver} rejects such a bundle without verifying it.
   */
  private void checkForForgery(OfferedBundle bundle) {
    if (!isCheckingForgery && inbox.divergence().isEmpty() && inbox.contradicts(bundle.header())) {
      // Never released: this is rare, and the garbage collector frees the body.
      Hold _ = PooledBytes.hold(bundle.body().encoded());
      isCheckingForgery =
          workers.offer(
              () ->
                  onForgeryChecked(
                      bundle, verifier.verify(bundle) instanceof BundleVerdict.Verified),
              () -> onForgeryChecked(bundle, false));
    }
  }

  private void onForgeryChecked(OfferedBundle bundle, boolean isCertified) {
    loop.post(() -> {
      isCheckingForgery = false;
      if (isCertified) {
        inbox.onCertified(bundle.header());
      }
    });
  }

  private void step(Input.Receiver input) {
    core.step(loop.nowMillis(), input, this::execute);
    memory.set(core.unverifiedBytes());
  }

  @Override
  public void onTick(long nowMillis) {
    long grace = core.held() < core.accepted() ? PENDING_GRACE_MILLIS : 0;
    topology.remotes().onTime(loop.wallMillis() - grace);
    renewing.onTick(nowMillis);
    pollValidatorSets(nowMillis);
    long unheld = status.announced() > core.held() ? status.announced() : 0;
    if (rollbackDetector.poll(topology.remoteTable(), unheld, nowMillis).isPresent()) {
      core.step(nowMillis, new Input.SourceRewound(), this::execute);
    }
    routes.poll().ifPresent(changed -> core.step(nowMillis, changed, this::execute));
    core.step(nowMillis, new Input.Tick(), this::execute);
    broadcasts.onTick(delivery.obsoleteUpTo(core.executed()));
    if (failureDetector.poll(nowMillis)) {
      core.step(nowMillis, new Input.PeersChanged(failureDetector.down()), this::execute);
      delivery.onDown(failureDetector.down());
    }
    delivery.onTick(nowMillis);
    if (nowMillis >= statusDueAt || isIdle()) {
      status = snapshot();
      statusDueAt = nowMillis + StreamLoop.STATUS_MILLIS;
    }
  }

  @Override
  public boolean isIdle() {
    return core.isIdle() && broadcasts.isDone();
  }

  private void execute(Effect.Receiver effect) {
    switch (effect) {
      case Effect.VerifyBundle verify -> unverified.add(verify);
      case Effect.JournalBundle result -> journalBundle(result.bundle());
      case Effect.BroadcastBundle created ->
          broadcasts.send(created.bundle(), topology.localPeers());
      case Effect.SendAck ack ->
          signing.offer(() ->
              peers.send(ack.receiver(), acks.ack(ack.cumulative(), ack.phi(), ack.crossing())));
      case Effect.FetchBundles fetch ->
          peers.send(
              fetch.peer(), new PeerMessage.FetchMessage(stream, fetch.from(), fetch.count()));
      case Effect.ServeBundles serve -> workers.offer(() -> server.serve(serve));
      case Effect.HeldAdvanced held -> delivery.onHeld(held.sequence());
      case Effect.InboundExecuted made -> recordExecuted(made.sequence());
      case Effect.PeerFaulted fault -> reportFault(fault);
    }
  }

  /**
   * Reports a peer's misbehaviour to the transport. Once the Inbox is known to contradict a
   * certified bundle, a peer is not blamed for a bundle that fails to continue the stream, because
   * after a forgery even genuine bundles fail to do so ([EPOCH-9]).
   */
  private void reportFault(Effect.PeerFaulted fault) {
    if (fault.fault() != PeerFault.BROKEN_CONTINUITY || inbox.divergence().isEmpty()) {
      peers.onFault(fault.peer(), fault.fault());
    }
  }

  private void refuse(Effect.VerifyBundle verify, PeerFault fault) {
    onVerdict(() -> refuse(verify, Optional.of(fault)));
  }

  private void refuse(Effect.VerifyBundle verify, Optional<PeerFault> fault) {
    step(new Input.BundleRefused(verify.from(), verify.bundle(), fault));
  }

  /**
   * Handles a bundle whose certifying validator set is no longer trusted, which is no peer's fault.
   * A bundle with pending entries waits for a renewed certificate, and has precedence. Any other is
   * dropped unless that certificate is already available, and is resent if it is still needed
   * ([LOSS-1]).
   */
  private void renew(Effect.VerifyBundle verify) {
    long sequence = verify.bundle().header().sequence();
    boolean isNeeded = sequence > executed();
    if (isNeeded && sequence > core.held() && sequence <= core.accepted()) {
      renewing.add(verify, loop.nowMillis());
    } else if (!isNeeded || !renewing.isEmpty() || !tryRenew(verify)) {
      refuse(verify, Optional.empty());
    }
  }

  /** Verifies a bundle with its renewed certificate, or requests that and returns false. */
  private boolean tryRenew(Effect.VerifyBundle verify) {
    OfferedBundle old = verify.bundle();
    Optional<OfferedBundle> renewed =
        renewal
            .certificate(topology.remoteTable().epoch(), old.header().sequence())
            .filter(certificate -> !certificate.equals(old.proof()))
            .map(certificate -> new OfferedBundle(old.header(), old.body(), certificate));
    renewed.ifPresent(bundle -> unverified.add(new Effect.VerifyBundle(verify.from(), bundle)));
    return renewed.isPresent();
  }

  private void verify(Effect.VerifyBundle verify) {
    workers.post(() -> check(verify), () -> refuse(verify, PeerFault.BAD_FRAME));
  }

  private void check(Effect.VerifyBundle verify) {
    if (!peers.acceptsMessagesFrom(verify.from())) {
      refuse(verify, PeerFault.FLOOD);
      return;
    }
    switch (verifier.verify(verify.bundle())) {
      case BundleVerdict.Verified(var bundle, var entries) -> {
        observer.onReceived(bundle.header(), entries);
        observer.onStage(bundle.header(), Stage.CROSSED, loop.wallMillis());
        onVerdict(() -> {
          if (isFromSource(verify.from())) {
            crossed++;
          }
          EpochEnd.of(bundle.header(), entries)
              .ifPresent(next -> onEpoch(next, epochs.onStream(next)));
          SuccessReceipt.in(entries)
              .ifPresent(receipt -> delivery.onReceipts(bundle.sequence(), receipt));
          step(new Input.BundleVerified(verify.from(), bundle));
        });
      }
      case BundleVerdict.Untrusted untrusted -> onVerdict(() -> renew(verify));
      case BundleVerdict.Refused(PeerFault fault) -> refuse(verify, fault);
    }
  }

  /**
   * Finishes a bundle's verification on the event loop: lets the next queued verification start,
   * and runs {@code action} to handle the result. Must be called exactly once for each bundle taken
   * from the verification queue.
   */
  private void onVerdict(Runnable action) {
    loop.post(() -> {
      unverified.onDone();
      action.run();
    });
  }

  private void onEpoch(EpochStart next, boolean isNew) {
    if (isNew) {
      disk.commit(List.of(new StoreWrite.Stakes(stream, next)), () -> {});
      pollValidatorSets(loop.nowMillis());
    }
  }

  private void pollValidatorSets(long nowMillis) {
    if (tables.poll()) {
      core.step(nowMillis, new Input.TablesChanged(), this::execute);
      delivery.onTablesChanged();
    }
  }

  private void journalBundle(CertifiedBundle bundle) {
    inbox.onHeld(bundle.header());
    disk.commit(
        List.of(new StoreWrite.Inbound(bundle)),
        () -> {
          observer.onStage(bundle.header(), Stage.HELD, loop.wallMillis());
          step(new Input.BundlesJournaled(List.of(bundle)));
          // The send queues hold the body for the broadcast. All later uses read it from disk.
          PooledBytes.release(bundle.body().encoded());
        });
  }

  /**
   * Persists the last finally executed bundle number, and prunes the bundles that are behind it by
   * at least the retention count ([GC-1]).
   */
  private void recordExecuted(long sequence) {
    disk.commitNewest(
        List.of(
            new StoreWrite.InboundExecuted(stream, sequence, finalCount),
            new StoreWrite.InboundDropped(stream, Math.max(0, sequence - retentionBundles))));
    epochs.onSettled(sequence, disk);
  }

  /** Returns whether a replica belongs to the stream's source chain. */
  private boolean isFromSource(ReplicaId from) {
    return from.rsm().equals(stream.source());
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

  /** Returns the last bundle that the Inbox has executed at the newest block. */
  private long executed() {
    return pendingAfter.map(InboxState::sequence).orElseGet(delivery::executed);
  }

  private DestinationStatus snapshot() {
    long announced = core.status().announcedTop();
    return new DestinationStatus(
        stream,
        announced,
        core.held(),
        executed(),
        core.executed(),
        pendingAfter.map(InboxState::count).orElseGet(delivery::executedCount),
        crossed,
        delivery.submitted(),
        delivery.failed(),
        delivery.persistentError(),
        waitsOn(announced),
        haltCause.map(cause -> String.valueOf(cause.getMessage())).orElse(""),
        delivered(),
        delivery.executedCount());
  }

  private long delivered() {
    long last = delivery.areReceiptsWaiting() ? core.held() : delivery.executed();
    return pendingAfter.isPresent() ? Math.min(last, core.held()) : last;
  }

  /** Returns the last outgoing message whose receipt this replica has let wait, or 0. */
  public long receiptsHeldTo() {
    return delivery.receiptsHeldTo();
  }

  /** Describes what the oldest unexecuted bundle is waiting for. */
  private Wait waitsOn(long announced) {
    if (core.held() > delivered()) {
      return delivery
          .turn()
          .map(turn ->
              new Wait(
                  Wait.Kind.SUBMISSION,
                  delivery.executed() + 1,
                  peers.names(List.of(turn)),
                  "",
                  delivery.lastError()))
          .orElse(Wait.NONE);
    }
    String pending =
        pendingAfter
            .map(settled -> "the Inbox has pending entries after bundle " + settled.sequence())
            .orElse("");
    if (announced > core.held()) {
      // Pending entries can be the cause, because they limit the receive window.
      String cause = pending.isEmpty() ? "" : "; " + pending;
      return new Wait(Wait.Kind.BUNDLE, core.held() + 1, PeerNames.NONE, cause, "");
    }
    return pending.isEmpty() ? Wait.NONE : Wait.of(Wait.Kind.EXECUTION, pending);
  }

  /** Returns the state machine, for the simulator's checks. Call only on the event loop. */
  public StreamReceiver core() {
    return core;
  }

  /** Returns the number of tasks queued on the event loop, for metrics. */
  public int waiting() {
    return loop.waiting();
  }

  @Override
  public void close() {
    loop.close();
    memory.close();
  }
}
