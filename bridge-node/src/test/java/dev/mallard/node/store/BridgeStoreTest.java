package dev.mallard.node.store;

import static dev.mallard.fixture.Waiter.waitFor;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static dev.mallard.picsou.internal.journal.StoreFixtures.failureOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BridgeStoreTest {
  @TempDir Path folder;
  private BridgeStore store;

  @BeforeEach
  void open() throws Exception {
    store = BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void reopen() throws Exception {
    store.close();
    open();
  }

  @Test
  void anEmptyStoreRecoversNoState() throws Exception {
    assertEquals(
        new RecoveredSource(Optional.empty(), 0, Optional.empty(), 0, Map.of(), List.of()),
        store.loadSource(OUT));
    assertEquals(new RecoveredDestination(0, 0, List.of()), store.loadDestination(IN));
    assertTrue(store.readInbound(IN, 1).isEmpty());
  }

  @Test
  @Tag("G-3")
  void theSourceSideIsRecoveredAsCommitted() throws Exception {
    for (long sequence = 1; sequence <= 5; sequence++) {
      await(store.commit(StoreFixtures.built(sequence)));
    }
    await(
        store.commit(List.of(new StoreWrite.OutboundCertified(StoreFixtures.certificate(OUT, 4)))));
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 3, StoreFixtures.acks(3)))));
    reopen();

    RecoveredSource source = store.loadSource(OUT);
    assertEquals(Optional.of(StoreFixtures.cursor(5)), source.cursor());
    assertEquals(5, source.lastSequence());
    assertEquals(Optional.of(StoreFixtures.attestation(OUT, 5)), source.highWater());
    assertEquals(3, source.quacked());
    assertEquals(StoreFixtures.acks(3), source.acks());
    assertEquals(
        List.of(
            new RecoveredSource.Outbound(
                StoreFixtures.header(OUT, 4),
                StoreFixtures.body(4),
                Optional.of(StoreFixtures.certificate(OUT, 4))),
            new RecoveredSource.Outbound(
                StoreFixtures.header(OUT, 5), StoreFixtures.body(5), Optional.empty())),
        source.outbound());
  }

  @Test
  @Tag("G-3")
  void theDestinationSideIsRecoveredWithItsGaps() throws Exception {
    for (long sequence : new long[] {1, 2, 3, 5, 300}) {
      await(store.commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(sequence)))));
    }
    await(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 2, 6))));
    reopen();

    RecoveredDestination destination = store.loadDestination(IN);
    assertEquals(2, destination.executedSequence());
    assertEquals(6, destination.executedCount());
    assertEquals(
        List.of(
            StoreFixtures.header(IN, 3),
            StoreFixtures.header(IN, 5),
            StoreFixtures.header(IN, 300)),
        destination.held());
    assertEquals(Optional.of(StoreFixtures.inbound(1)), store.readInbound(IN, 1));
    assertEquals(Optional.of(StoreFixtures.inbound(300)), store.readInbound(IN, 300));
    assertTrue(store.readInbound(IN, 4).isEmpty());
  }

  @Test
  @Tag("RECV-3")
  void waitingCommitsShareAnFsyncAndCompleteInOrder() throws Exception {
    List<Integer> completed = new ArrayList<>();
    List<CompletableFuture<Void>> futures = new ArrayList<>();
    for (int i = 1; i <= 500; i++) {
      int number = i;
      futures.add(
          store
              .commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(number))))
              .thenRun(() -> completed.add(number)));
    }
    for (CompletableFuture<Void> future : futures) {
      await(future);
    }
    assertEquals(IntStream.rangeClosed(1, 500).boxed().toList(), completed);
    StoreMetrics metrics = store.metrics();
    assertEquals(500, metrics.get(StoreMetrics.Counter.COMMITS));
    long batches = metrics.get(StoreMetrics.Counter.BATCHES);
    assertTrue(batches < 500, "one fsync for each commit: " + batches);
    assertEquals(500, store.loadDestination(IN).held().size());
  }

  @Test
  @Tag("CERT-1")
  void aSecondAttestationForOneCountIsRefusedAndTheStoreStaysHealthy() throws Exception {
    await(store.commit(StoreFixtures.built(1)));
    await(store.commit(StoreFixtures.built(2)));
    reopen();
    Attestation signed = StoreFixtures.attestation(OUT, 2);
    List<Attestation> conflicts =
        List.of(
            new Attestation(OUT, Epoch.FIRST, 2, 6, StoreFixtures.hash(99), signed.header()),
            new Attestation(OUT, Epoch.FIRST, 2, 6, signed.acc(), StoreFixtures.hash(99)),
            new Attestation(OUT, Epoch.FIRST, 3, 6, signed.acc(), signed.header()),
            new Attestation(OUT, Epoch.FIRST, 2, 7, signed.acc(), signed.header()),
            new Attestation(OUT, Epoch.FIRST.next(), 2, 6, signed.acc(), signed.header()),
            new Attestation(OUT, Epoch.FIRST, 1, 3, StoreFixtures.hash(99), signed.header()),
            new Attestation(OUT, Epoch.FIRST, 1, 2, signed.acc(), signed.header()));
    for (Attestation conflicting : conflicts) {
      List<StoreWrite> commit =
          List.of(
              new StoreWrite.Cursor(OUT, StoreFixtures.cursor(9), 9),
              new StoreWrite.HighWater(conflicting));
      assertInstanceOf(
          ConflictingWriteException.class, failureOf(store.commit(commit)), conflicting.toString());
    }
    assertEquals(Optional.of(StoreFixtures.cursor(2)), store.loadSource(OUT).cursor());
    assertEquals(Optional.of(signed), store.loadSource(OUT).highWater());
    assertEquals(conflicts.size(), store.metrics().get(StoreMetrics.Counter.CONTRADICTIONS));
    await(store.commit(StoreFixtures.built(3)));
    assertTrue(store.failure().isEmpty());
  }

  @Test
  @Tag("CERT-1")
  void anIdenticalAttestationMayBeSignedAgain() throws Exception {
    for (long sequence = 1; sequence <= 3; sequence++) {
      await(store.commit(StoreFixtures.built(sequence)));
    }
    reopen();
    for (long sequence = 1; sequence <= 3; sequence++) {
      await(
          store.commit(
              List.of(new StoreWrite.HighWater(StoreFixtures.attestation(OUT, sequence)))));
    }
    assertEquals(Optional.of(StoreFixtures.attestation(OUT, 3)), store.loadSource(OUT).highWater());
  }

  @Test
  @Tag("CERT-1")
  void aContradictionWithinOneGroupIsFoundToo() throws Exception {
    List<CompletableFuture<Void>> good = new ArrayList<>();
    for (long sequence = 1; sequence <= 50; sequence++) {
      good.add(store.commit(StoreFixtures.built(sequence)));
    }
    Attestation conflicting =
        new Attestation(OUT, Epoch.FIRST, 7, 21, StoreFixtures.hash(99), StoreFixtures.hash(98));
    CompletableFuture<Void> bad = store.commit(List.of(new StoreWrite.HighWater(conflicting)));
    assertInstanceOf(ConflictingWriteException.class, failureOf(bad));
    for (CompletableFuture<Void> future : good) {
      await(future);
    }
  }

  @Test
  @Tag("GC-1")
  void quackedBundlesAreNotRecoveredAndTheFrontierNeverMovesBack() throws Exception {
    for (long sequence = 1; sequence <= 5; sequence++) {
      await(store.commit(StoreFixtures.built(sequence)));
    }
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 4, StoreFixtures.acks(4)))));
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 2, StoreFixtures.acks(2)))));
    await(
        store.commit(
            List.of(new StoreWrite.Outbound(StoreFixtures.header(OUT, 3), StoreFixtures.body(3)))));
    reopen();
    RecoveredSource source = store.loadSource(OUT);
    assertEquals(4, source.quacked());
    assertEquals(StoreFixtures.acks(4), source.acks());
    assertEquals(
        List.of(5L), source.outbound().stream().map(own -> own.header().sequence()).toList());
  }

  @Test
  @Tag("GC-1")
  void aLongStepOfTheFrontierDropsEverythingBehindIt() throws Exception {
    List<CompletableFuture<Void>> futures = new ArrayList<>();
    for (long sequence = 1; sequence <= 3_000; sequence++) {
      futures.add(store.commit(StoreFixtures.built(sequence)));
    }
    for (CompletableFuture<Void> future : futures) {
      await(future);
    }
    await(
        store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 2_999, StoreFixtures.acks(2_999)))));
    reopen();
    assertEquals(
        List.of(3_000L),
        store.loadSource(OUT).outbound().stream().map(own -> own.header().sequence()).toList());
  }

  /**
   * The source keeps recent bundles after they are quacked, because a destination that has lost
   * them may request them again.
   */
  @Test
  @Tag("EPOCH-4")
  void quackedBundlesCanBeReadForAWhile() throws Exception {
    await(store.commit(StoreFixtures.built(1)));
    assertEquals(Optional.empty(), store.readOutbound(OUT, 1), "without a certificate");
    StoreWrite.OutboundCertified certified =
        new StoreWrite.OutboundCertified(StoreFixtures.certificate(OUT, 1));
    await(store.commit(List.of(certified)));
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 1, StoreFixtures.acks(1)))));
    reopen();
    assertEquals(certified.certificate(), store.readOutbound(OUT, 1).orElseThrow().proof());
    long far = C3bParameters.HELD_AHEAD_MAX + 1;
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, far, StoreFixtures.acks(far)))));
    assertTrue(store.readOutbound(OUT, 1).isPresent(), "acks of unbuilt bundles may be false");
    await(store.commit(StoreFixtures.built(far)));
    assertEquals(Optional.empty(), store.readOutbound(OUT, 1));
  }

  @Test
  @Tag("GC-1")
  void droppedInboundBundlesCannotBeStoredAgain() throws Exception {
    for (long sequence = 1; sequence <= 4; sequence++) {
      await(store.commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(sequence)))));
    }
    await(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 3, 9))));
    await(store.commit(List.of(new StoreWrite.InboundDropped(IN, 2))));
    await(store.commit(List.of(new StoreWrite.InboundDropped(IN, 1))));
    await(store.commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(2)))));
    reopen();
    assertTrue(store.readInbound(IN, 2).isEmpty());
    assertTrue(store.readInbound(IN, 3).isPresent());
    assertEquals(List.of(StoreFixtures.header(IN, 4)), store.loadDestination(IN).held());
  }

  @Test
  @Tag("GC-3")
  void theExecutionFrontierNeverMovesBackAndRejectsConflicts() throws Exception {
    await(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 5, 15))));
    await(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 4, 12))));
    await(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 5, 15))));
    assertInstanceOf(
        ConflictingWriteException.class,
        failureOf(store.commit(List.of(new StoreWrite.InboundExecuted(IN, 6, 14)))));
    reopen();
    assertEquals(new RecoveredDestination(5, 15, List.of()), store.loadDestination(IN));
  }

  @Test
  @Tag("CATCH-1")
  void recoveryReadsOnlyPendingBundlesHoweverLongTheHistory() throws Exception {
    CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    for (long sequence = 1; sequence <= 5_000; sequence++) {
      List<StoreWrite> step = new ArrayList<>(StoreFixtures.built(sequence));
      step.add(new StoreWrite.QuackFrontier(OUT, sequence - 1, StoreFixtures.acks(sequence - 1)));
      step.add(new StoreWrite.Inbound(StoreFixtures.inbound(sequence)));
      step.add(new StoreWrite.InboundExecuted(IN, sequence, sequence * StoreFixtures.ENTRIES));
      last = store.commit(step);
    }
    await(last);
    reopen();
    assertEquals(1, store.loadSource(OUT).outbound().size());
    assertEquals(5_000, store.loadSource(OUT).lastSequence());
    assertEquals(List.of(), store.loadDestination(IN).held());
    assertTrue(store.readInbound(IN, 17).isPresent(), "executed, but not dropped");
  }

  @Test
  @Tag("G-4")
  void aFullJournalSignalsBackpressureButStillAcceptsCommits() throws Exception {
    store.close();
    StoreLimits d = StoreLimits.defaults();
    StoreLimits narrow =
        new StoreLimits(
            2,
            d.journalQueueBytesMax(),
            d.groupCommitsMax(),
            d.groupBytesMax(),
            d.commitBytesMax(),
            d.indexQueueMessagesMax(),
            d.messagesMax(),
            d.searchScanMax(),
            d.blockCacheBytes(),
            d.writeBuffersBytes(),
            d.walBytesMax(),
            d.openFilesMax());
    store = BridgeStore.open(folder, StoreFixtures.identity(), narrow);
    List<CompletableFuture<Void>> accepted = new ArrayList<>();
    for (long sequence = 1; sequence < 100_000 && store.hasCapacity(1_000); sequence++) {
      accepted.add(store.commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(sequence)))));
    }
    assertEquals(1, store.metrics().get(StoreMetrics.Counter.OVERFLOWS));
    accepted.add(
        store.commit(List.of(new StoreWrite.Inbound(StoreFixtures.inbound(accepted.size() + 1)))));
    for (CompletableFuture<Void> future : accepted) {
      await(future);
    }
    assertEquals(accepted.size(), store.loadDestination(IN).held().size());
    waitFor("the queue has capacity again", () -> store.hasCapacity(1_000));
    assertFalse(store.hasCapacity(d.journalQueueBytesMax() + 1));
    assertTrue(store.failure().isEmpty());
  }

  @Test
  @Tag("G-4")
  void aCommitAboveItsLimitIsRefused() throws Exception {
    StoreWrite huge =
        new StoreWrite.Outbound(
            StoreFixtures.header(OUT, 1),
            StoreFixtures.body(1, StoreLimits.defaults().commitBytesMax()));
    Throwable failure = failureOf(store.commit(List.of(huge)));
    assertInstanceOf(IllegalArgumentException.class, failure);
    assertTrue(failure.getMessage().contains("commitBytesMax"), failure.getMessage());
    await(store.commit(StoreFixtures.built(1)));
  }

  @Test
  void aWriteForAnUnknownStreamIsRefused() throws Exception {
    StoreWrite unknownStreamWrite = new StoreWrite.InboundExecuted(StreamId.parse("1-77"), 1, 1);
    assertInstanceOf(
        IllegalArgumentException.class, failureOf(store.commit(List.of(unknownStreamWrite))));
  }

  @Test
  void validatorSetsAreRecoveredExactly() throws Exception {
    Stake whale = new Stake(BigInteger.TWO.pow(255));
    StakeTable table =
        new StakeTable(
            IN.source(),
            new Epoch(3),
            List.of(
                new Validator(0, StoreFixtures.address(1), whale),
                new Validator(1, StoreFixtures.address(2), Stake.ZERO)),
            FaultModel.bft(whale));
    EpochStart start = new EpochStart(table, 17);
    await(store.commit(List.of(new StoreWrite.Stakes(IN, start))));
    reopen();
    assertEquals(List.of(start), store.loadStakes(IN));
    assertEquals(List.of(), store.loadStakes(OUT));
    await(store.commit(List.of(new StoreWrite.StakesDropped(IN, new Epoch(3)))));
    assertEquals(List.of(start), store.loadStakes(IN));
    await(store.commit(List.of(new StoreWrite.StakesDropped(IN, new Epoch(4)))));
    assertEquals(List.of(), store.loadStakes(IN));
  }

  @Test
  @Tag("G-3")
  void closingCommitsQueuedWritesAndRefusesLaterOnes() throws Exception {
    List<CompletableFuture<Void>> futures = new ArrayList<>();
    for (long sequence = 1; sequence <= 200; sequence++) {
      futures.add(store.commit(StoreFixtures.built(sequence)));
    }
    store.close();
    for (CompletableFuture<Void> future : futures) {
      await(future);
    }
    assertInstanceOf(StoreException.class, failureOf(store.commit(StoreFixtures.built(201))));
    open();
    assertEquals(200, store.loadSource(OUT).lastSequence());
  }

  @Test
  @Tag("CERT-1")
  void attestationsBehindTheQuackFrontierAreRetained() throws Exception {
    for (long sequence = 1; sequence <= 5; sequence++) {
      await(store.commit(StoreFixtures.built(sequence)));
    }
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, 5, StoreFixtures.acks(5)))));
    reopen();
    await(store.commit(List.of(new StoreWrite.HighWater(StoreFixtures.attestation(OUT, 2)))));
    Attestation conflicting =
        new Attestation(OUT, Epoch.FIRST, 2, 6, StoreFixtures.hash(99), StoreFixtures.hash(98));
    assertInstanceOf(
        ConflictingWriteException.class,
        failureOf(store.commit(List.of(new StoreWrite.HighWater(conflicting)))));
  }

  @Test
  @Tag("CERT-1")
  @Tag("G-4")
  void attestationsFarBehindTheQuackFrontierArePrunedAndNotSignedAgain() throws Exception {
    await(store.commit(StoreFixtures.built(1)));
    long far = C3bParameters.HELD_AHEAD_MAX + 10;
    await(store.commit(StoreFixtures.built(far)));
    await(store.commit(List.of(new StoreWrite.QuackFrontier(OUT, far, StoreFixtures.acks(far)))));
    assertInstanceOf(
        ConflictingWriteException.class,
        failureOf(
            store.commit(List.of(new StoreWrite.HighWater(StoreFixtures.attestation(OUT, 1))))));
    await(store.commit(List.of(new StoreWrite.HighWater(StoreFixtures.attestation(OUT, far)))));
  }

  @Test
  @Tag("CERT-3")
  void theNewestEvidenceAgainstEachEquivocatorIsKept() throws Exception {
    StoreWrite.Evidence older = evidence(3, 7);
    StoreWrite.Evidence newer = evidence(3, 8);
    StoreWrite.Evidence other = evidence(0, 8);
    await(store.commit(List.of(older)));
    await(store.commit(List.of(newer, other)));
    reopen();
    assertEquals(List.of(newer, other), store.readEvidence(OUT));
    assertEquals(List.of(), store.readEvidence(IN));
    await(store.commit(List.of(newer.settled())));
    reopen();
    assertEquals(List.of(newer.settled(), other), store.readEvidence(OUT));
  }

  private static StoreWrite.Evidence evidence(int replica, long sequence) {
    Attestation one = StoreFixtures.attestation(OUT, sequence);
    Attestation other =
        new Attestation(
            OUT, one.epoch(), one.sequence(), one.count(), StoreFixtures.hash(99), one.header());
    return new StoreWrite.Evidence(
        OUT,
        StoreFixtures.replica(OUT.source(), replica),
        new SignedAttestation(one, StoreFixtures.signature(1)),
        new SignedAttestation(other, StoreFixtures.signature(2)));
  }
}
