package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests recovery after a forgery, with one source replica and one destination replica on real
 * stores. Two genuine entries are delivered before each forgery.
 */
@Tag("EPOCH-9")
class StoreRewinderTest {
  private static final StreamId STREAM = Blocks.STREAM;
  private static final int STEP_MILLIS = 250;
  private static final Epoch SECOND = Epoch.FIRST.next();

  private final Validators sources = Validators.ofSource(STREAM, 100);
  private final StakeTable destinations = Validators.ofDestination(STREAM, 100).table();
  private final PrunedChain chain = new PrunedChain();
  private final List<OutboxEntry> sent = new ArrayList<>();
  private final List<OutboxEntry> executed = new ArrayList<>();
  @TempDir private Path folder;
  private BridgeStore sourceStore;
  private BridgeStore destinationStore;
  private ManualReplica source;
  private ManualReplica destination;
  private ChainFollower follower;
  private InboxState inbox = new InboxState(block(1), 0, 0, Epoch.FIRST, Hash32.ZERO);
  private InboxState anchor = inbox;

  /** A fake Inbox that checks a delivery's position and epoch, as the contract does. */
  private final class FakeInbox implements DeliverySubmitter {
    @Override
    public Submission submit(Delivery delivery) {
      if (!delivery.previousAcc().equals(inbox.acc()) || !delivery.epoch().equals(inbox.epoch())) {
        return new Submission.Refused("it does not fit");
      }
      Hash32 acc = inbox.acc();
      for (OutboxEntry entry : delivery.entries()) {
        acc = new KeccakAccumulator().extend(STREAM, acc, entry);
      }
      executed.addAll(delivery.entries());
      moveInbox(delivery.lastIndex(), delivery.sequence(), inbox.epoch(), acc);
      return new Submission.Sent(acc, 0);
    }

    @Override
    public SubmissionStatus check(Submission.Sent submission) {
      return new SubmissionStatus.Mined(submission.transaction(), inbox.at(), true, 0);
    }
  }

  @BeforeEach
  void deliverTwoEntries() throws IOException {
    sourceStore = open(STREAM.source());
    destinationStore = open(STREAM.destination());
    sourceStore
        .finalizedState()
        .saveOrigin(
            STREAM.destination(),
            new FinalizedState.Origin(sources.table(), BundleLimits.V1, Optional.empty()));
    startSource();
    startDestination(sources.table());
    run(1);
    send(2);
    run(5);
    assertEquals(sent, executed);
    anchor = inbox;
  }

  @AfterEach
  void stop() {
    sourceStore.close();
    destinationStore.close();
  }

  private BridgeStore open(RsmId rsm) throws StoreException {
    return BridgeStore.open(
        folder.resolve(rsm.toString()),
        new StoreIdentity(rsm, Validators.key(1).address(), List.of(STREAM, STREAM.reverse())),
        StoreLimits.defaults());
  }

  private void startSource() throws StoreException {
    source = new ManualReplica(sources.table(), destinations, sourceStore);
    follower = new ChainFollower(chain, 1, new ChainListener() {});
    follower.add(
        new LinkFollower(
            chain, STREAM, source.replica.recovered().cursor(), 0, source, OutboxRecovery.NONE));
  }

  private void startDestination(StakeTable trusted) throws StoreException {
    destination = new ManualReplica(destinations, trusted, destinationStore, new FakeInbox());
    trust(trusted);
  }

  private void trust(StakeTable table) {
    EpochStart start = new EpochStart(table, inbox.sequence() + 1);
    destination.replica.destination().onInboxEpoch(new BelievedTable(start, Optional.empty()));
  }

  private static BlockRef block(long number) {
    return new BlockRef(number, Blocks.hash(number));
  }

  private void moveInbox(long count, long sequence, Epoch epoch, Hash32 acc) {
    inbox = new InboxState(block(inbox.at().number() + 1), count, sequence, epoch, acc);
  }

  private void send(int entries) {
    for (int i = 0; i < entries; i++) {
      send(Blocks.entry(sent.size() + 1, 8, 50_000));
    }
  }

  private void send(OutboxEntry entry) {
    sent.add(entry);
    chain.latest = ++chain.finalized;
    chain.blocks.add(Blocks.block(chain.finalized, List.of(entry)));
  }

  /**
   * Runs both replicas for the given time, and rewinds the source when it detects withdrawn acks,
   * as a node does.
   */
  private void run(int seconds) throws IOException {
    for (int i = 0; i < seconds * 1_000 / STEP_MILLIS; i++) {
      follower.poll(false);
      moveInbox(inbox.count(), inbox.sequence(), inbox.epoch(), inbox.acc());
      destination.replica.destination().onInbox(inbox, inbox);
      source.advance(STEP_MILLIS);
      destination.advance(STEP_MILLIS);
      while (!source.sent.isEmpty() || !destination.sent.isEmpty()) {
        transferMessages(source, destination);
        transferMessages(destination, source);
      }
      assertNull(source.haltCause());
      OptionalLong withdrawn = source.replica.source().withdrawnTo();
      if (withdrawn.isPresent()) {
        new StoreRewinder(chain, sourceStore).resendAfter(STREAM, withdrawn.getAsLong());
        startSource();
      }
    }
  }

  private static void transferMessages(ManualReplica from, ManualReplica to) {
    List<PeerMessage> messages = List.copyOf(from.sent);
    from.sent.clear();
    messages.forEach(message -> to.receive(from.replica.topology().self(), message));
  }

  private void forge(long count, long sequence) {
    moveInbox(count, sequence, inbox.epoch(), Blocks.hash(0xbad));
  }

  private void reanchor(Epoch epoch) throws IOException {
    InboxRecovery recovery = new InboxRecovery(1, anchor.count(), inbox.count());
    moveInbox(anchor.count(), anchor.sequence(), epoch, anchor.acc());
    new StoreRewinder(chain, destinationStore)
        .apply(new StoreRewinder.Replacement(STREAM, recovery, inbox));
    startDestination(sources.inEpoch(epoch));
  }

  /**
   * Runs both replicas, and asserts that all entries sent so far and one new entry are each
   * executed exactly once, and that neither replica is left waiting.
   */
  private void assertRecovers() throws IOException {
    run(30);
    assertEquals(sent, executed);
    send(1);
    run(5);
    assertEquals(sent, executed);
    assertEquals(sent.size(), source.replica.source().status().quacked());
    assertEquals("", destination.replica.destination().status().waitsOn());
    assertEquals("", destination.replica.destination().inbox().divergence());
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 5, 1L << 39})
  void entriesSentDuringTheNoticeAreResentFromTheStoreWhereverTheForgeryEnded(long sequence)
      throws IOException {
    forge(sequence, sequence);
    run(3);
    assertEquals(sequence, source.replica.source().status().quacked());
    send(2);
    send(Blocks.update(sent.size() + 1, sources.inEpoch(SECOND)));
    send(2);
    run(5);
    chain.firstLogBlock = chain.finalized + 1;
    reanchor(SECOND);
    assertRecovers();
  }

  @Test
  void aForgedSetOfALaterEpochIsForgotten() throws IOException {
    StakeTable forged = Validators.ofSource(STREAM, 1, 1, 1, 1).inEpoch(new Epoch(7));
    moveInbox(9, 9, forged.epoch(), Blocks.hash(0xbad));
    trust(forged);
    send(2);
    run(5);
    reanchor(Epoch.FIRST);
    assertEquals(sources.table(), destination.replica.topology().remoteTable());
    assertRecovers();
  }

  @Test
  void bundlesThatTheStoreHasPrunedAreBuiltAgainFromTheLogs() throws IOException {
    forge(1 << 20, 1 << 20);
    run(3);
    send(3);
    run(3);
    // Recording an attestation of bundle 4200 makes the store prune bundles that are over 4096
    // behind it, without the test having to build them all.
    Attestation later =
        new Attestation(STREAM, Epoch.FIRST, 4_200, 4_200, Hash32.ZERO, Hash32.ZERO);
    sourceStore.commit(List.of(new StoreWrite.HighWater(later))).join();
    assertEquals(Optional.empty(), sourceStore.readAttested(STREAM, 3));
    reanchor(Epoch.FIRST);
    assertRecovers();
  }

  @Test
  void nodesThatWereStoppedThroughoutRecoverWithTheirStores() throws IOException {
    forge(50, 50);
    run(3);
    stop();
    send(3);
    sourceStore = open(STREAM.source());
    destinationStore = open(STREAM.destination());
    startSource();
    reanchor(Epoch.FIRST);
    assertRecovers();
  }

  @Test
  void aForgedBundleThatANodeHoldsIsNotDeliveredAgain() throws IOException {
    BuiltBundle forgedBundle =
        Blocks.builder(BundleLimits.V1)
            .build(2, anchor.acc(), List.of(Blocks.block(5_000, List.of(Blocks.entry(3, 99, 1)))))
            .getFirst();
    OfferedBundle forged =
        new OfferedBundle(
            forgedBundle.header(), forgedBundle.body(), sources.certificate(forgedBundle, 0));
    destination.receive(sources.replica(0), new PeerMessage.BundleMessage(forged, 0, 0));
    run(5);
    assertEquals(forgedBundle.entries().getFirst(), executed.removeLast());
    send(2);
    run(5);
    assertFalse(destination.replica.destination().inbox().divergence().isEmpty());
    reanchor(Epoch.FIRST);
    assertRecovers();
  }

  @Test
  void anInboxThatContradictsAHeldBundleIsReportedAndHaltsNothing() throws IOException {
    send(1);
    follower.poll(false);
    source.advance(STEP_MILLIS);
    forge(9, 3); // The forged bundle 3 reaches the Inbox before the genuine one.
    transferMessages(source, destination);
    run(5);
    assertEquals(
        "its state after bundle 3 (entry 9) contradicts the certified bundle 3",
        destination.replica.destination().inbox().divergence());
    assertEquals(2, destination.replica.destination().status().executedFinal());
    reanchor(Epoch.FIRST);
    assertRecovers();
  }

  @Test
  void aGenuineBundleThatNoLongerFitsProvesTheForgeryAndItsSenderIsNotBlamedAgain()
      throws IOException {
    forge(9, 3);
    run(3);
    send(2);
    run(2);
    assertTrue(
        destination.replica.destination().inbox().divergence().endsWith("certified bundle 4"));
    destination.faults.clear();
    run(30);
    assertEquals(List.of(), destination.faults);
  }

  @Test
  @Tag("CERT-1")
  void earlierAttestationsBindRebuiltBundles() throws IOException {
    sourceStore.commit(List.of(new StoreWrite.OutboundRewound(STREAM, 0, true))).join();
    BuiltBundle other = Blocks.bundleOf(3);
    StoreWrite contradiction = new StoreWrite.HighWater(Attestations.of(other.header()));
    CompletionException refused =
        assertThrows(
            CompletionException.class, () -> sourceStore.commit(List.of(contradiction)).join());
    assertInstanceOf(ConflictingWriteException.class, refused.getCause());
  }

  @Test
  void theIndexForgetsForgedMessagesAndFalseStages() throws IOException {
    List<OutboxEntry> entries = Blocks.bundleOf(4).entries();
    for (BridgeStore store : List.of(sourceStore, destinationStore)) {
      store.messages().onEntries(STREAM, 1, 1, entries, List.of());
      store.messages().onStage(STREAM, 1, 4, MessageStage.CERTIFIED, 7);
      store.messages().onStage(STREAM, 1, 4, MessageStage.EXECUTED, 7);
    }
    forge(4, 4);
    reanchor(Epoch.FIRST);
    new StoreRewinder(chain, sourceStore).resendAfter(STREAM, 2);
    stop(); // Closing the stores flushes their indexes.
    sourceStore = open(STREAM.source());
    destinationStore = open(STREAM.destination());
    assertEquals(Optional.empty(), destinationStore.messages().find(STREAM, 3));
    assertTrue(
        destinationStore
            .messages()
            .find(STREAM, 2)
            .orElseThrow()
            .status()
            .has(MessageStage.EXECUTED));
    MessageOutcome third = sourceStore.messages().find(STREAM, 3).orElseThrow().status();
    assertTrue(third.has(MessageStage.CERTIFIED));
    assertFalse(third.has(MessageStage.EXECUTED));
  }

  @Test
  @Tag("OUT-5")
  void aRewindUsesTheConfirmedInboxState() throws IOException {
    chain.recovery = new InboxRecovery(1, anchor.count(), 9);
    chain.corrected = Optional.of(anchor);
    StoreRewinder rewinder = new StoreRewinder(chain, sourceStore);
    assertEquals(anchor, rewinder.pending(STREAM.destination()).orElseThrow().inbox());
    chain.firstStateBlock = chain.finalized + 1;
    assertThrows(IOException.class, () -> rewinder.pending(STREAM.destination()));
  }

  @Test
  void aReplacementWithoutARewindKeepsHeldBundles() throws IOException {
    new StoreRewinder(chain, destinationStore)
        .apply(new StoreRewinder.Replacement(STREAM, new InboxRecovery(1, 0, 0), inbox));
    assertTrue(destinationStore.readInbound(STREAM, 2).isPresent());
    assertEquals(
        1, destinationStore.finalizedState().replaced(STREAM.source()).recovery().replacements());
  }
}
