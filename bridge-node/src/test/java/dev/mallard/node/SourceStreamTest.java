package dev.mallard.node;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.LoopLimits;
import dev.mallard.picsou.internal.host.ThreadLoop;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.UnusedSubmitter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a replica of the source chain sends a stream. Each chain has one validator, so the
 * replica's own signature is a certificate.
 */
class SourceStreamTest {
  private static final StreamId STREAM = Blocks.STREAM;
  private static final int WINDOW = 8;
  private static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000ff");

  private final SignatureScheme scheme = SignatureSchemes.fastest();
  private final BridgeKey key = key(1);
  private final BridgeKey remoteKey = key(2);
  private final StakeTable local = table(STREAM.source(), key);
  private final StakeTable remote = table(STREAM.destination(), remoteKey);
  private final EpochTables remotes = new EpochTables(remote);
  private final Set<BridgeAddress> recipients = ConcurrentHashMap.newKeySet();
  private final Queue<PeerMessage> sent = new ConcurrentLinkedQueue<>();
  private final ThreadWorkers workers = new ThreadWorkers("test", 1, 1024);
  private final Queue<PeerFault> faults = new ConcurrentLinkedQueue<>();
  private final AtomicInteger queueRoom = new AtomicInteger(Integer.MAX_VALUE);
  private final AtomicInteger done = new AtomicInteger();

  private static BridgeKey key(int number) {
    byte[] secret = new byte[BridgeKey.BYTES];
    secret[31] = (byte) number;
    return BridgeKey.of(SignatureSchemes.fastest(), secret);
  }

  private static StakeTable table(RsmId rsm, BridgeKey key) {
    return table(rsm, Epoch.FIRST, key);
  }

  private static StakeTable table(RsmId rsm, Epoch epoch, BridgeKey key) {
    return new StakeTable(
        rsm,
        epoch,
        List.of(new Validator(0, key.address(), Stake.of(10))),
        FaultModel.bft(Stake.of(10)));
  }

  private BridgeStore open(Path folder) throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(STREAM.source(), key.address(), List.of(STREAM, STREAM.reverse())),
        StoreLimits.defaults());
  }

  /** A replica that runs on real threads. The tests use only its outgoing stream. */
  private final class RunningReplica implements AutoCloseable {
    private final BridgeReplica replica;
    private final PeerRouter router = new PeerRouter(STREAM.source(), Set.of(STREAM.destination()));

    RunningReplica(BridgeStore store) throws StoreException {
      this(store, StreamMemory.unshared());
    }

    RunningReplica(BridgeStore store, StreamMemory memory) throws StoreException {
      this(store, memory, store.messages());
    }

    RunningReplica(BridgeStore store, StreamMemory memory, MessageIndex index)
        throws StoreException {
      C3bParameters c3b =
          new C3bParameters(WINDOW, 1 << 20, WINDOW, 8, 20, 3_000, 1_000, 30_000, 100, 3_000, 8);
      this.replica =
          new BridgeReplica(
              new ReplicaValues(
                  new Topology(new EpochTables(local), remotes, key.address()),
                  c3b,
                  new DeliveryLimits(128, 64, 12),
                  INBOX,
                  INBOX,
                  16,
                  BundleLimits.V1,
                  Optional.empty(),
                  Routing.ALL_TO_ALL_MAX),
              new ReplicaPorts(
                  name -> new ThreadLoop(name, new LoopLimits(64, 20, 20)),
                  workers,
                  workers,
                  new RecordingTransport(),
                  store,
                  new IndexObserver(index),
                  new DeliveryPort.ToChain(new UnusedSubmitter(), workers),
                  key,
                  scheme,
                  () -> {},
                  memory));
      router.add(replica);
      replica.start();
    }

    SourceStatus status() {
      return replica.source().status();
    }

    void onAck(SignedAck ack) {
      router.onMessages(
          remotes.newest().replica(0),
          List.of(new PeerMessage.AckMessage(ack, PhiList.EMPTY, LastCrossing.NONE)),
          done::incrementAndGet);
    }

    void onQuack(long quacked, SignedAck ack) {
      QuackCertificate proof =
          new QuackCertificate(STREAM, quacked, Map.of(remote.replica(0), ack));
      int before = done.get();
      router.onMessages(
          local.replica(0),
          List.of(new PeerMessage.QuackMessage(ack.epoch(), proof)),
          done::incrementAndGet);
      waitFor("the quack is processed", () -> done.get() > before);
    }

    @Override
    public void close() {
      replica.close();
    }
  }

  private final class RecordingTransport implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      if (message instanceof PeerMessage.BundleMessage && queueRoom.getAndDecrement() <= 0) {
        return false;
      }
      recipients.add(to.key());
      return sent.add(message);
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return true;
    }

    @Override
    public void onFault(ReplicaId peer, PeerFault fault) {
      faults.add(fault);
    }
  }

  /**
   * A message index that stores its first update and loses all later ones, as can happen in a
   * crash.
   */
  private static final class FirstUpdateOnly extends NoOpIndex {
    private MessageIndex target;

    FirstUpdateOnly(MessageIndex target) {
      this.target = target;
    }

    @Override
    public boolean offer(Consumer<IndexWriter> facts) {
      boolean isStored = target.write(facts);
      target = new NoOpIndex();
      return isStored;
    }

    @Override
    public void onEntries(
        StreamId stream,
        long sequence,
        long epoch,
        List<OutboxEntry> entries,
        List<Hash32> sentIn) {
      assertTrue(offer(facts -> facts.onEntries(stream, sequence, epoch, entries, sentIn)));
    }
  }

  private SignedAck ack(long cumulative) {
    return ack(remoteKey, Epoch.FIRST, cumulative);
  }

  private static SignedAck ack(BridgeKey signer, Epoch epoch, long cumulative) {
    AckDigest digest = new AckDigest(STREAM.source());
    return new SignedAck(
        STREAM, epoch, cumulative, signer.sign(digest.of(STREAM, epoch, cumulative)));
  }

  /** Returns an Outbox read with entries 1 to {@code blocks}, each in its own block. */
  private static OutboxRead.Progress reading(int blocks) {
    return reading(blocks, 8);
  }

  private static OutboxRead.Progress reading(int blocks, int payloadBytes) {
    List<BlockEntries> read = new ArrayList<>();
    for (int i = 1; i <= blocks; i++) {
      read.add(Blocks.block(100 + i, List.of(Blocks.entry(i, payloadBytes, 50_000))));
    }
    Hash32 acc =
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, read).getLast().header().accAfter();
    BlockRef end = new BlockRef(100 + blocks, Blocks.hash(100 + blocks));
    return new OutboxRead.Progress(read, new OutboxCursor(end, blocks, acc));
  }

  private long bundlesSent() {
    return sent.stream().filter(m -> m instanceof PeerMessage.BundleMessage).count();
  }

  @AfterEach
  void closeWorkers() {
    workers.close();
  }

  @Test
  void entriesAndTheirSentTimeSurviveACrashTogether(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source =
            new RunningReplica(
                store, StreamMemory.unshared(), new FirstUpdateOnly(store.messages()))) {
      source.replica.source().onOutbox(reading(1));
      waitFor("the bundle crosses", () -> bundlesSent() == 1);
    }
    try (BridgeStore store = open(folder)) {
      assertTrue(store.messages().find(STREAM, 1).isPresent());
      assertEquals(
          List.of(
              Blocks.builder(BundleLimits.V1)
                  .build(0, Hash32.ZERO, reading(1).blocks())
                  .getFirst()
                  .block()
                  .timestampSeconds()),
          store.messages().facts(STREAM, 1).stream().map(EntryFact::seconds).toList());
    }
  }

  @Test
  @Tag("SEND-2")
  void aReadOfManyWindowsWaitsForCapacityWithoutHalting(@TempDir Path folder) throws Exception {
    int bundles = 5 * WINDOW;
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(bundles));
      for (long quacked = 0; quacked < bundles; quacked += WINDOW) {
        long windowEnd = quacked + WINDOW;
        waitFor("a window crosses: " + source.status(), () -> bundlesSent() == windowEnd);
        source.onAck(ack(windowEnd));
      }
      waitFor("all is quacked", () -> source.status().quacked() == bundles);
      assertEquals("", source.status().halted());
      assertEquals(5, done.get());
      assertTrue(source.replica.source().isReadWanted());
    }
  }

  @Test
  @Tag("SEND-2")
  @Tag("G-4")
  void readingPausesWhileUnquackedBytesFillTheWindow(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(6, 200_000));
      waitFor("reading pauses", () -> !source.replica.source().isReadWanted());
      waitFor("certified", () -> source.status().certified() == 6);
    }
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      waitFor("reading pauses again", () -> !source.replica.source().isReadWanted());
      source.onAck(ack(6));
      waitFor("reading resumes", () -> source.replica.source().isReadWanted());
    }
  }

  @Test
  @Tag("G-4")
  void readingPausesWhileAnotherStreamHoldsTheSharedMemory(@TempDir Path folder) throws Exception {
    SharedBytes outgoing = new SharedBytes(2_000, 100_000, 2);
    SharedBytes.Account other = outgoing.open();
    other.add(98_000);
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store, new StreamMemory(outgoing, outgoing))) {
      assertTrue(source.replica.source().isReadWanted());
      source.replica.source().onOutbox(reading(3, 2_000));
      waitFor("crossed", () -> bundlesSent() == 3);
      assertFalse(source.replica.source().isReadWanted());

      source.onAck(ack(3));

      waitFor("reading resumes", () -> source.replica.source().isReadWanted());
      assertTrue(other.hasCapacity(3_000), "all shared memory was released");
    }
  }

  @Test
  @Tag("EPOCH-3")
  void aNewRemoteValidatorSetCanAckBundlesSentToTheOldSet(@TempDir Path folder) throws Exception {
    BridgeKey next = key(3);
    Epoch second = Epoch.FIRST.next();
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(3));
      waitFor("crossed", () -> bundlesSent() == 3);
      var _ = remotes.add(new EpochStart(table(STREAM.destination(), second, next), 1));
      waitFor("the new validator gets a message", () -> recipients.contains(next.address()));
      waitFor(
          "quacked",
          () -> {
            // The ack is repeated, as nodes do, because the stream may not know the new validator
            // yet.
            source.onAck(ack(next, second, 3));
            return source.status().quacked() == 3;
          });
    }
  }

  @Test
  @Tag("SEND-2")
  void bundlesWaitForAFullSendQueueUntilTheyAreQuacked(@TempDir Path folder) throws Exception {
    queueRoom.set(1);
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(5));
      waitFor("certified", () -> source.status().certified() == 5);
      source.onAck(ack(2));
      waitFor("quacked", () -> source.status().quacked() == 2);

      queueRoom.set(Integer.MAX_VALUE);

      waitFor("the others cross", () -> bundlesSent() >= 4);
      assertEquals(
          List.of(1L, 3L, 4L, 5L),
          sent.stream()
              .filter(PeerMessage.BundleMessage.class::isInstance)
              .map(message -> ((PeerMessage.BundleMessage) message).bundle().header().sequence())
              .toList());
    }
  }

  @Test
  @Tag("CATCH-1")
  void unquackedBundlesAreRecoveredAfterARestart(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(3));
      waitFor("crossed", () -> bundlesSent() == 3);
    }
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      RecoveredSource recovered = source.replica.recovered();
      assertEquals(3, recovered.lastSequence());
      waitFor("certified again", () -> source.status().certified() == 3);
      source.onAck(ack(3));
      waitFor("quacked", () -> source.status().quacked() == 3);
    }
  }

  /**
   * The store holds three send windows of certified bundles at start-up. The stream must load them
   * as acks free capacity, without halting, even if its timer fires before the stored state is
   * restored.
   */
  @Test
  @Tag("SEND-2")
  void recoveredCertificatesBeyondTheWindowWaitForCapacity(@TempDir Path folder) throws Exception {
    int bundles = 3 * WINDOW;
    try (BridgeStore store = open(folder)) {
      store.commit(certifiedBundleWrites(bundles)).get();
    }
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      waitFor("a window: " + source.status(), () -> source.status().certified() >= WINDOW);
      source.onAck(ack(2 * WINDOW));
      waitFor("the rest: " + source.status(), () -> source.status().certified() == bundles);
      assertEquals("", source.status().halted());
    }
  }

  private List<StoreWrite> certifiedBundleWrites(int bundles) {
    AttestationDigest digests = new AttestationDigest(STREAM.destination(), INBOX);
    List<StoreWrite> writes = new ArrayList<>();
    for (BuiltBundle bundle :
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, reading(bundles).blocks())) {
      Attestation attestation = Attestations.of(bundle.header());
      writes.add(new StoreWrite.Outbound(bundle.header(), bundle.body()));
      writes.add(new StoreWrite.HighWater(attestation));
      BitSet self = new BitSet();
      self.set(0);
      writes.add(
          new StoreWrite.OutboundCertified(
              new Certificate(attestation, self, List.of(key.sign(digests.of(attestation))))));
    }
    writes.add(new StoreWrite.Cursor(STREAM, reading(bundles).next(), bundles));
    return writes;
  }

  /**
   * After a restart, a replica loads its unquacked bundles from disk, but does not resend them
   * unprompted.
   */
  @Test
  @Tag("CATCH-1")
  void bundlesFromBeforeARestartAreNotSentAgain(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onOutbox(reading(3));
      waitFor("crossed", () -> bundlesSent() == 3);
    }
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      waitFor("certified again", () -> source.status().certified() == 3);
      source.replica.source().onOutbox(readingAfter(3));
      waitFor("the new one crosses", () -> bundlesSent() > 3);
      assertEquals(4, bundlesSent());
    }
  }

  /**
   * Returns an Outbox read with the one entry that follows the first {@code blocks} entries, in its
   * own block.
   */
  private static OutboxRead.Progress readingAfter(int blocks) {
    OutboxRead.Progress all = reading(blocks + 1);
    return new OutboxRead.Progress(List.of(all.blocks().getLast()), all.next());
  }

  @Test
  @Tag("GC-1")
  void aQuackFrontierAheadOfTheCursorIsPersistedAndQuackedBundlesAreNotSent(@TempDir Path folder)
      throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.onAck(ack(5));
      waitFor("quacked", () -> source.status().quacked() == 5);
    }
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      RecoveredSource recovered = source.replica.recovered();
      assertEquals(5, recovered.quacked());
      source.replica.source().onOutbox(reading(7));
      waitFor("two more cross", () -> bundlesSent() == 2);
      assertEquals("", source.status().halted());
      waitFor("all bundles are certified", () -> source.status().certified() == 7);
    }
  }

  @Test
  @Tag("ACK-1")
  void aForgedAckCountsAsAFaultAndDoesNotBlockItsConnection(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      SignedAck forged = new SignedAck(STREAM, Epoch.FIRST, 6, ack(5).signature());
      source.onAck(forged);
      waitFor("done", () -> done.get() == 1);
      assertEquals(List.of(PeerFault.BAD_SIGNATURE), List.copyOf(faults));
      assertEquals(0, source.status().quacked());
    }
  }

  @Test
  void aHaltedStreamBlocksNoConnection(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source
          .replica
          .source()
          .onFinalityBroken(new BlockRef(9, Blocks.hash(9)), new BlockRef(9, Blocks.hash(99)));
      waitFor("halted", () -> source.status().halted().contains("replaced"));
      source.onAck(ack(1));
      waitFor("done", () -> done.get() == 1);
      // A suspected reorg stops only the sending. Acks still count.
      waitFor("the ack counts", () -> source.status().quacked() == 1);
      assertTrue(source.status().halted().contains("replaced"));
    }
  }

  @Test
  @Tag("QUACK-3")
  void aSharedQuackCountsOnlyWithTheDestinationsSignatures(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.onQuack(5, ack(key, Epoch.FIRST, 5));
      source.onQuack(5, ack(4));
      assertEquals(List.of(PeerFault.BAD_SIGNATURE, PeerFault.BAD_SIGNATURE), List.copyOf(faults));
      source.onQuack(5, ack(remoteKey, Epoch.FIRST.next(), 5));
      source.onQuack(2, ack(2));
      waitFor("the valid quack counts", () -> source.status().quacked() == 2);
      assertEquals(2, faults.size(), "a peer may be an epoch ahead");
    }
  }

  @Test
  @Tag("QUACK-3")
  @Tag("EPOCH-9")
  void withdrawnAcksCannotBeReplayed(@TempDir Path folder) throws Exception {
    try (BridgeStore store = open(folder);
        RunningReplica source = new RunningReplica(store)) {
      source.replica.source().onAcksWithdrawn();
      source.onQuack(5, ack(5));
      source.onAck(ack(2));
      waitFor("the direct ack counts", () -> source.status().quacked() == 2);
    }
  }
}
