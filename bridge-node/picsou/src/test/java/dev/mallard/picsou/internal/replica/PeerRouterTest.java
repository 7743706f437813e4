package dev.mallard.picsou.internal.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import dev.mallard.picsou.internal.replica.port.StatusPort;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.LocalSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the handling of peer messages by a replica whose loops and workers the test runs manually.
 */
class PeerRouterTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final RsmId NOT_STARTED = new RsmId(5);
  private static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000ff");

  private final StakeTable local = Validators.ofSource(OUT, 25, 25, 25, 25).table();
  private final StakeTable remote = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final ReplicaId localPeer = local.replica(1);
  private final ReplicaId remotePeer = remote.replica(1);
  private final List<ManualLoop> loops = new ArrayList<>();
  private final ManualWorkers workers = new ManualWorkers();
  private final ManualWorkers signing = new ManualWorkers();
  private final Signer signer = new Signer();
  private final List<PeerMessage> sent = new ArrayList<>();
  private final FakeJournal journal = new FakeJournal();
  private final List<String> faults = new ArrayList<>();
  private final AtomicInteger processed = new AtomicInteger();
  private final AtomicInteger readerWoken = new AtomicInteger();
  private final SharedBytes incoming = new SharedBytes(0, 1 << 20, 2);
  private final BridgeReplica replica;
  private final PeerRouter router =
      new PeerRouter(OUT.source(), Set.of(OUT.destination(), NOT_STARTED));

  PeerRouterTest() throws StoreException {
    SignatureScheme scheme = SignatureSchemes.fastest();
    PeerTransport transport = new DisconnectedTransport();
    replica =
        new BridgeReplica(
            new ReplicaValues(
                Topology.of(local, remote, 0),
                C3bParameters.defaults(),
                new DeliveryLimits(128, 64, 12),
                INBOX,
                INBOX,
                16,
                BundleLimits.V1,
                Optional.empty(),
                Routing.ALL_TO_ALL_MAX),
            new ReplicaPorts(
                name -> newLoop(),
                workers,
                signing,
                transport,
                journal,
                StreamObserver.NONE,
                new DeliveryPort.ToChain(new UnusedSubmitter(), workers),
                signer,
                scheme,
                readerWoken::incrementAndGet,
                new StreamMemory(StreamMemory.unshared().outgoing(), incoming)));
    router.bind(transport);
    router.add(replica);
    replica.start();
  }

  private final class DisconnectedTransport implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      sent.add(message);
      return false;
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return false;
    }

    @Override
    public void onFault(ReplicaId peer, PeerFault fault) {
      faults.add(peer + " " + fault);
    }
  }

  /** A remote signer with replica 0's key, which can be made to fail. */
  private static final class Signer implements BridgeSigner {
    private final LocalSigner key = key(1);
    private int failures;
    private int calls;

    @Override
    public BridgeAddress address() {
      return key.address();
    }

    @Override
    public Signature sign(byte[] text) {
      calls++;
      if (failures > 0) {
        failures--;
        throw new SignerUnavailableException("away, as the test wants it", new IOException());
      }
      return key.sign(text);
    }
  }

  private StreamLoop newLoop() {
    ManualLoop loop = new ManualLoop();
    loops.add(loop);
    return loop;
  }

  /** Returns the private key of replica {@code number - 1}, as {@link Validators} derives it. */
  private static LocalSigner key(int number) {
    byte[] secret = new byte[LocalSigner.BYTES];
    secret[31] = (byte) number;
    return new LocalSigner(SignatureSchemes.fastest(), secret);
  }

  private static SignedAck ack(StreamId stream) {
    return ack(1, stream, 0);
  }

  private static SignedAck ack(int replica, StreamId stream, long cumulative) {
    Hash32 digest = new AckDigest(stream.source()).of(stream, Epoch.FIRST, cumulative);
    return new SignedAck(stream, Epoch.FIRST, cumulative, key(replica + 1).sign(digest));
  }

  private static SignedAttestation attest(Attestation attestation) {
    AttestationDigest digests = new AttestationDigest(attestation.stream().destination(), INBOX);
    return new SignedAttestation(attestation, key(2).sign(digests.of(attestation)));
  }

  private static Attestation attestationOf(int bundle) {
    return Attestations.of(Blocks.bundles(bundle).getLast().header());
  }

  private static PeerMessage.BundleMessage bundle() {
    BuiltBundle built = Blocks.bundles(1).getFirst();
    Validators sources = Validators.ofSource(OUT, 25, 25, 25, 25);
    return new PeerMessage.BundleMessage(
        new OfferedBundle(built.header(), built.body(), sources.certificate(built, 0)), 1, 0);
  }

  /** Simulates the chain follower reading one message from the Outbox. */
  private void readMessage() {
    BlockEntries block = Blocks.block(101, List.of(Blocks.entry(1, 8, 50_000)));
    Hash32 acc = Blocks.bundles(1).getFirst().header().accAfter();
    OutboxCursor next = new OutboxCursor(block.block().ref(), 1, acc);
    replica.source().onOutbox(new OutboxRead.Progress(List.of(block), next));
    settle();
  }

  private long attestationsSent() {
    return sent.stream().filter(m -> m instanceof PeerMessage.AttestationMessage).count();
  }

  private void receive(ReplicaId from, PeerMessage... messages) {
    router.onMessages(from, List.of(messages), processed::incrementAndGet);
  }

  private void settle() {
    do {
      workers.runPending();
      loops.forEach(ManualLoop::runPending);
    } while (workers.waiting() > 0);
  }

  /** Passes a bundle to the incoming stream without running the workers that verify it. */
  private void offer(long sequence) {
    OfferedBundle other = bundle().bundle();
    Hash32 hash = Hash32.ZERO;
    BundleHeader header =
        new BundleHeader(
            OUT.reverse(), sequence, Epoch.FIRST, 1, hash, sequence, sequence, hash, hash);
    receive(
        localPeer,
        new PeerMessage.BundleMessage(
            new OfferedBundle(header, other.body(), other.proof()), 0, 0));
    loops.forEach(ManualLoop::runPending);
  }

  @Test
  @Tag("WIRE-1")
  void anAskForAnEntryIsIgnoredWithoutAFault() {
    sent.clear();
    receive(
        remotePeer,
        new PeerMessage.AskMessage(OUT, 1),
        new PeerMessage.AskMessage(OUT.reverse(), 1));
    assertEquals(List.of(), sent);
    assertEquals(List.of(), faults);
    assertEquals(1, processed.get());
  }

  @Test
  void bothChainsMayRequestAStatus() {
    List<ReplicaId> asking = new ArrayList<>();
    replica.useStatus(
        new StatusPort() {
          @Override
          public void onRequest(ReplicaId from, PeerMessage.StatusRequest request) {
            asking.add(from);
          }
        });
    receive(localPeer, new PeerMessage.StatusRequest(OUT, 1));
    receive(remotePeer, new PeerMessage.StatusRequest(OUT, 1));
    settle();

    assertEquals(List.of(localPeer, remotePeer), asking);
    assertEquals(List.of(), faults);
  }

  @Test
  @Tag("G-4")
  void aSecondBundleIsDroppedWhileAnotherStreamHoldsTheSharedMemory() {
    SharedBytes.Account other = incoming.open();
    other.set(1 << 20);
    offer(1);
    offer(2);
    assertEquals(1, replica.destination().core().pendingBundles());

    other.set(1);
    offer(2);
    assertEquals(2, replica.destination().core().pendingBundles());
    assertFalse(other.hasCapacity((1 << 20) - 1));
    settle();
    assertTrue(other.hasCapacity((1 << 20) - 1), "verification released the memory");
  }

  @Test
  @Tag("RECV-1")
  void aMessageFromTheWrongChainIsAFaultAndDoesNotBlockTheConnection() {
    StreamId in = OUT.reverse();
    List<PeerMessage> forbiddenFromRemotes =
        List.of(
            new PeerMessage.AttestationMessage(attest(attestationOf(1))),
            new PeerMessage.FetchMessage(in, 1, 1),
            new PeerMessage.AnnounceMessage(OUT, 1, 0),
            new PeerMessage.AckMessage(ack(in), PhiList.EMPTY, LastCrossing.NONE),
            bundle());
    List<PeerMessage> forbiddenFromLocals =
        List.of(
            new PeerMessage.AckMessage(ack(OUT), PhiList.EMPTY, LastCrossing.NONE),
            new PeerMessage.AnnounceMessage(in, 1, 0),
            new PeerMessage.FetchMessage(OUT, 1, 1),
            bundle());
    receive(remotePeer, forbiddenFromRemotes.toArray(PeerMessage[]::new));
    receive(localPeer, forbiddenFromLocals.toArray(PeerMessage[]::new));
    assertEquals(2, processed.get(), "the messages are released without processing");
    List<String> expected =
        new ArrayList<>(
            Collections.nCopies(
                forbiddenFromRemotes.size(), remotePeer + " " + PeerFault.UNKNOWN_STREAM));
    expected.addAll(
        Collections.nCopies(
            forbiddenFromLocals.size(), localPeer + " " + PeerFault.UNKNOWN_STREAM));
    assertEquals(expected, faults);
  }

  @Test
  @Tag("CERT-5")
  void relayedEvidenceIsStoredIfTheAccusedSignedItAndOtherwiseBlamesTheRelay() {
    Attestation genuine = attestationOf(1);
    Attestation conflicting =
        new Attestation(OUT, Epoch.FIRST, 1, genuine.count(), Hash32.ZERO, genuine.header());
    List<SignedAttestation> pair = List.of(attest(genuine), attest(conflicting));
    ReplicaId relay = local.replica(2);

    receive(relay, new PeerMessage.ConflictMessage(local.keyOf(3), pair));
    receive(remotePeer, new PeerMessage.ConflictMessage(localPeer.key(), pair));
    settle();
    assertEquals(
        List.of(remotePeer + " " + PeerFault.UNKNOWN_STREAM, relay + " " + PeerFault.BAD_SIGNATURE),
        faults);
    assertEquals(List.of(), journal.commits);

    receive(relay, new PeerMessage.ConflictMessage(localPeer.key(), pair));
    settle();
    assertEquals(
        List.of(List.of(new StoreWrite.Evidence(OUT, localPeer, pair.getFirst(), pair.getLast()))),
        journal.commits);
    assertEquals(3, processed.get());
  }

  @Test
  void messagesForUnstartedStreamsAreIgnoredAndForUnknownStreamsAreFaults() {
    receive(
        localPeer, new PeerMessage.AnnounceMessage(new StreamId(OUT.source(), NOT_STARTED), 1, 0));
    assertEquals(List.of(), faults);
    RsmId unknown = new RsmId(6);
    receive(localPeer, new PeerMessage.AnnounceMessage(new StreamId(OUT.source(), unknown), 1, 0));
    receive(
        remotePeer, new PeerMessage.AnnounceMessage(new StreamId(OUT.source(), NOT_STARTED), 1, 0));
    assertEquals(
        List.of(
            localPeer + " " + PeerFault.UNKNOWN_STREAM,
            remotePeer + " " + PeerFault.UNKNOWN_STREAM),
        faults);
    assertEquals(3, processed.get());
  }

  @Test
  void aConnectionResumesOnceAllItsMessagesAreProcessed() {
    receive(
        remotePeer,
        new PeerMessage.AckMessage(ack(OUT), PhiList.EMPTY, LastCrossing.NONE),
        new PeerMessage.AnnounceMessage(OUT.reverse(), 3, 0),
        new PeerMessage.Ping());
    assertEquals(0, processed.get());
    settle();
    assertEquals(1, processed.get());
    assertEquals(List.of(), faults);
    receive(remotePeer);
    assertEquals(2, processed.get(), "an empty frame holds nothing up");
  }

  @Test
  void messagesRefusedByFullWorkersOrHaltedLoopsAreReleased() {
    workers.capacity = 0;
    receive(localPeer, new PeerMessage.AttestationMessage(attest(attestationOf(1))));
    assertEquals(1, processed.get());
    workers.capacity = 1;
    receive(localPeer, new PeerMessage.AttestationMessage(attest(attestationOf(1))));
    loops.forEach(loop -> loop.halt(new IllegalStateException("halted, as the test wants it")));
    settle();
    assertEquals(2, processed.get());
  }

  @Test
  @Tag("CERT-3")
  void evidenceIsStoredEvenWhenTheJournalIsFull() {
    Attestation one = attestationOf(1);
    Attestation other =
        new Attestation(
            one.stream(), one.epoch(), one.sequence(), one.count(), Blocks.hash(99), one.header());
    journal.isFull = true;
    receive(localPeer, new PeerMessage.AttestationMessage(attest(one)));
    receive(localPeer, new PeerMessage.AttestationMessage(attest(other)));
    settle();
    assertEquals(
        List.of(List.of(new StoreWrite.Evidence(OUT, localPeer, attest(one), attest(other)))),
        journal.commits);
  }

  @Test
  @Tag("G-4")
  void aFullJournalStopsIncomingBundlesAndOutboxReads() {
    OfferedBundle valid = bundle().bundle();
    BundleHeader h = valid.header();
    BundleHeader incoming =
        new BundleHeader(
            OUT.reverse(),
            h.sequence(),
            h.epoch(),
            h.blockNumber(),
            h.blockHash(),
            h.firstIndex(),
            h.lastIndex(),
            h.accBefore(),
            h.accAfter());
    PeerMessage message =
        new PeerMessage.BundleMessage(
            new OfferedBundle(incoming, valid.body(), valid.proof()), 1, 0);
    journal.isFull = true;
    receive(remotePeer, message);
    loops.forEach(ManualLoop::runPending);
    assertEquals(1, processed.get());
    assertEquals(0, workers.waiting());
    assertFalse(replica.source().isReadWanted());
    journal.isFull = false;
    receive(remotePeer, message);
    loops.forEach(ManualLoop::runPending);
    assertEquals(1, workers.waiting(), "the bundle is queued for verification");
    assertTrue(replica.source().isReadWanted());
  }

  @Test
  @Tag("CERT-1")
  void attestationsAreSentOnceAnUnreachableSignerRecovers() {
    signer.failures = 3;
    readMessage();
    assertEquals(0, attestationsSent());
    signing.runPending();
    settle();
    assertEquals(3, attestationsSent(), "to each local peer");
  }

  /**
   * If quacked bundles still had to be signed, signing tasks would accumulate during a long outage
   * of the remote signer.
   */
  @Test
  @Tag("G-4")
  void aQuackedBundleIsNoLongerSigned() {
    readMessage();
    assertEquals(1, signing.waiting());
    for (int replica = 1; replica <= 2; replica++) {
      receive(
          remote.replica(replica),
          new PeerMessage.AckMessage(ack(replica, OUT, 1), PhiList.EMPTY, LastCrossing.NONE));
    }
    settle();
    int calls = signer.calls;
    signing.runPending();
    assertEquals(calls, signer.calls);
  }

  /**
   * The follower pauses while the event loop's queue of Outbox reads is full. Without a wake-up, it
   * would resume only at its next scheduled poll.
   */
  @Test
  @Tag("SEND-2")
  void aReaderThatPausedBecauseTheLoopWasBehindIsWokenWhenItHasCaughtUp() {
    int readings = 0;
    while (replica.source().isReadWanted()) {
      readings++;
      BlockRef end = new BlockRef(100 + readings, Blocks.hash(100 + readings));
      replica
          .source()
          .onOutbox(new OutboxRead.Progress(List.of(), new OutboxCursor(end, 0, Hash32.ZERO)));
    }
    assertEquals(0, readerWoken.get());
    settle();
    assertEquals(1, readerWoken.get());
    assertTrue(replica.source().isReadWanted());
  }
}
