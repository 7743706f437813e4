package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a replica whose chain node has pruned the logs of bundles 1 and 2 resumes from a
 * checkpoint, and then signs the same attestations as a replica with full history. Block 300 holds
 * bundle 3, which ends epoch 1, and bundle 4; block 400 holds bundle 5.
 */
@Tag("CATCH-2")
class CheckpointSyncTest {
  private static final StreamId OUT = Blocks.STREAM;

  private final Validators locals = Validators.ofSource(OUT, 25, 25, 25, 25);
  private final Validators successor = Validators.ofSource(OUT, 100);
  private final StakeTable remotes = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final PrunedChain chain = new PrunedChain();

  @TempDir private Path folder;
  private BridgeStore store;
  private List<BuiltBundle> bundles;
  private ManualReplica node;
  private CheckpointSync sync;
  private ChainFollower follower;

  @BeforeEach
  void start() throws Exception {
    StakeTable second = successor.inEpoch(Epoch.FIRST.next());
    chain.tables.addAll(List.of(locals.table(), second));
    chain.blocks.add(Blocks.block(100, List.of(entry(1))));
    chain.blocks.add(Blocks.block(200, List.of(entry(2))));
    chain.blocks.add(Blocks.block(300, List.of(entry(3), Blocks.update(4, second), entry(5))));
    chain.blocks.add(Blocks.block(400, List.of(entry(6))));
    chain.firstLogBlock = 300;
    bundles = Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, chain.blocks);
    store = open(OUT.source());
    restart();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private BridgeStore open(RsmId rsm) throws StoreException {
    return BridgeStore.open(
        folder.resolve(rsm.toString()),
        new StoreIdentity(rsm, Validators.key(1).address(), List.of(OUT, OUT.reverse())),
        StoreLimits.defaults());
  }

  private void restart() throws StoreException {
    node = new ManualReplica(locals.table(), remotes, store);
    sync = new CheckpointSync(node.replica, chain, chain);
    follower = new ChainFollower(chain, 1, new ChainListener() {});
    follower.add(new LinkFollower(chain, OUT, node.replica.recovered().cursor(), 0, node, sync));
  }

  private static OutboxEntry entry(long index) {
    return Blocks.entry(index, 8, 50_000);
  }

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      node.advanceSecond();
      follower.poll(false);
      node.settle();
    }
  }

  private void quack(long sequence) {
    Hash32 digest = new AckDigest(OUT.source()).of(OUT, Epoch.FIRST, sequence);
    for (int i = 0; i < 2; i++) {
      SignedAck ack = new SignedAck(OUT, Epoch.FIRST, sequence, Validators.key(i + 1).sign(digest));
      node.receive(
          remotes.replica(i), new PeerMessage.AckMessage(ack, PhiList.EMPTY, LastCrossing.NONE));
    }
  }

  private void stallAt(long quacked) {
    quack(quacked);
    poll(6);
  }

  private OfferedBundle certified(BuiltBundle bundle) {
    Certificate proof =
        bundle.header().epoch().equals(Epoch.FIRST)
            ? locals.certificate(bundle, 1, 2, 3)
            : successor.certificate(bundle, 0);
    return new OfferedBundle(bundle.header(), bundle.body(), proof);
  }

  private OfferedBundle genuine(int sequence) {
    return certified(bundles.get(sequence - 1));
  }

  /**
   * Returns a validly certified bundle with a number, epoch or entry that the chain does not have.
   */
  private OfferedBundle forgedBundle(long sequence, long epoch, OutboxEntry fifth) {
    return certified(
        Blocks.builder(BundleLimits.V1)
            .withEpoch(new Epoch(epoch))
            .build(
                sequence - 1,
                bundles.get(2).header().accAfter(),
                List.of(Blocks.block(300, List.of(fifth))))
            .getFirst());
  }

  private void offer(OfferedBundle bundle, int... peers) {
    for (int peer : peers) {
      node.receive(remotes.replica(peer), new PeerMessage.BundleMessage(bundle, 0, 0));
    }
    poll(2);
  }

  /**
   * Asserts that the node has signed exactly the given bundles of epoch 2. The node is that epoch's
   * only validator, so each of its signatures appears in the store as a certificate.
   */
  private void assertSigned(Integer... sequences) throws StoreException {
    for (int k = 1; k <= bundles.size(); k++) {
      Optional<Attestation> expected =
          List.of(sequences).contains(k)
              ? Optional.of(Attestations.of(bundles.get(k - 1).header()))
              : Optional.empty();
      assertEquals(
          expected, store.readOutbound(OUT, k).map(bundle -> bundle.proof().attestation()));
    }
    assertEquals(Optional.empty(), sync.problem());
    assertNull(node.haltCause());
  }

  private void assertRefused(String reason) throws StoreException {
    assertTrue(sync.problem().orElseThrow().contains(reason), sync.problem()::toString);
    assertEquals(Optional.empty(), store.loadSource(OUT).highWater());
    assertEquals(Optional.empty(), store.loadSource(OUT).cursor());
  }

  @Test
  void theOtherChainsReplicaServesTheCheckpointEvenWithoutRetention() throws Exception {
    try (BridgeStore remoteStore = open(OUT.destination())) {
      ManualReplica remote = new ManualReplica(remotes, locals.table(), remoteStore);
      for (int k = 1; k <= 4; k++) {
        remote.receive(locals.replica(0), new PeerMessage.BundleMessage(genuine(k), k, k - 1));
      }
      InboxState executed =
          new InboxState(new BlockRef(9, Blocks.hash(9)), 5, 4, Epoch.FIRST.next(), Hash32.ZERO);
      remote.replica.destination().onInbox(executed, executed);
      remote.settle();
      remote.sent.clear();

      stallAt(4);
      node.sent(PeerMessage.AskMessage.class)
          .forEach(request -> remote.receive(locals.replica(0), request));
      assertEquals(1, remote.sent.size(), "repeated requests are rate-limited");
      node.receive(remotes.replica(0), remote.sent.getFirst());
      poll(2);
      assertSigned(5);
      assertEquals(List.of(), remote.faults);
      assertEquals(List.of(), node.faults);
    }
  }

  @Test
  void withoutACheckpointNothingIsSigned() throws Exception {
    poll(6);
    assertRefused("acknowledged no later bundle");
    stallAt(4);
    assertRefused("has sent a valid one");
    chain.firstLogBlock = 0;
    poll(1);
    assertSigned(5);
  }

  @Test
  void aTransientFailureRequestsNothing() {
    quack(4);
    poll(2);
    chain.firstLogBlock = 0;
    poll(2);
    assertEquals(List.of(), node.sent(PeerMessage.AskMessage.class));
  }

  @Test
  void aReplacedSetsCheckpointNeedsACorrectDestinationNode() throws Exception {
    stallAt(3);
    offer(forgedBundle(3, 1, entry(5)), 0);
    offer(genuine(3), 1);
    assertRefused("too little stake");
    offer(genuine(3), 2);
    assertSigned(4, 5);
  }

  @Test
  void anExpiredSetIsRefused() throws Exception {
    chain.expired.add(Epoch.FIRST);
    stallAt(3);
    offer(genuine(3), 0, 1, 2, 3);
    assertRefused("has expired");
  }

  @Test
  void forgeriesAreCountedAndDoNotCrowdOutTheGenuineOffer() throws Exception {
    stallAt(4);
    OfferedBundle real = genuine(4);
    Certificate forged =
        new Certificate(
            real.proof().attestation(), real.proof().signers(), genuine(5).proof().signatures());
    offer(new OfferedBundle(real.header(), real.body(), forged), 0);
    offer(new OfferedBundle(real.header(), genuine(5).body(), real.proof()), 1);
    offer(forgedBundle(4, 3, entry(5)), 2);
    assertRefused("is not finalized");
    assertEquals(List.of(PeerFault.BAD_CERTIFICATE, PeerFault.BROKEN_HASH_CHAIN), node.faults);
    offer(real, 3);
    assertSigned(5);
  }

  @Test
  void onlyTheBundleAtTheQuackFrontierIsAccepted() throws Exception {
    stallAt(4);
    offer(genuine(3), 0, 1);
    offer(genuine(5), 2, 3);
    assertRefused("has sent a valid one");
  }

  @Test
  void aCertifiedAccumulatorThatTheChainLacksIsRefused() throws Exception {
    stallAt(4);
    offer(forgedBundle(4, 2, Blocks.entry(5, 9, 50_000)), 0, 1);
    assertRefused("another accumulator");
  }

  @Test
  void aSlashableBundleNumberIsRefusedEvenIfBothChainsAgree() throws Exception {
    stallAt(6);
    offer(forgedBundle(6, 2, entry(5)), 0, 1);
    assertRefused("exceeds its first entry's index");
  }

  @Test
  void missingLaterLogsWaitForANewerCheckpoint() throws Exception {
    chain.firstLogBlock = 500;
    stallAt(4);
    offer(genuine(4), 0);
    assertRefused("not confirmed by this chain: pruned history");
    stallAt(5);
    offer(genuine(5), 0);
    assertSigned();
    assertEquals(5, store.loadSource(OUT).lastSequence());
  }

  @Test
  void entriesOfAPartlyReadBlockAreDiscarded() throws Exception {
    OutboxCursor inside =
        new OutboxCursor(
            new BlockRef(99, Blocks.hash(99)), 1, bundles.getFirst().header().accAfter());
    node.onOutbox(new OutboxRead.Progress(chain.blocks.subList(0, 1), inside));
    stallAt(4);
    offer(genuine(4), 0);
    assertSigned(5);
  }

  @Test
  void anUnfinalizedCheckpointWaits() throws Exception {
    chain.finalized = 350;
    stallAt(5);
    offer(genuine(5), 0);
    assertRefused("awaits finality");
    chain.finalized = 400;
    poll(1);
    assertEquals(5, store.loadSource(OUT).lastSequence());
  }

  @Test
  void aStoredCursorBehindPrunedEntriesMovesToTheCheckpoint() throws Exception {
    chain.firstLogBlock = 0;
    chain.finalized = 150;
    poll(1);
    assertEquals(1, store.loadSource(OUT).lastSequence());
    chain.firstLogBlock = 300;
    chain.finalized = 1_000;
    restart();
    stallAt(4);
    offer(genuine(4), 0);
    assertSigned(5);
  }

  @Test
  @Tag("CERT-1")
  void aCheckpointNeverCausesASecondStatementForASignedCount() throws Exception {
    Attestation signed = Attestations.of(bundles.getLast().header());
    store.commit(List.of(new StoreWrite.HighWater(signed))).get();
    stallAt(5);
    offer(forgedBundle(5, 2, entry(5)), 0);
    assertInstanceOf(ConflictingWriteException.class, node.haltCause());
    assertEquals(Optional.of(signed), store.loadSource(OUT).highWater());
    assertEquals(List.of(), node.sent(PeerMessage.BundleMessage.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aCrashAfterAnyCommitLeadsToTheSameStatements(int commits) throws Exception {
    stallAt(3);
    node.commitsLeft = commits;
    offer(genuine(3), 0, 1);
    store.close();
    store = open(OUT.source());
    restart();
    poll(6);
    if (commits == 0) {
      assertRefused("has sent a valid one");
      offer(genuine(3), 0, 1);
    }
    assertSigned(4, 5);
  }
}
