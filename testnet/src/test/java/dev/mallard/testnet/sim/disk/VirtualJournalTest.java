package dev.mallard.testnet.sim.disk;

import static dev.mallard.testnet.sim.disk.Records.IN;
import static dev.mallard.testnet.sim.disk.Records.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.ConflictingWriteException;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.stake.Epoch;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class VirtualJournalTest {
  private static final long SYNC_MILLIS = 5;
  private static final int SEEDS = 200;
  private static final int RESTARTS = 5;
  private static final int STEPS_MAX = 60;
  private static final int QUACK_LAG = 4;

  private final VirtualDisk disk = new VirtualDisk("virtual");
  private final Timeline timeline = new Timeline();
  private final List<String> completions = new ArrayList<>();
  private VirtualJournal journal = open();

  @BeforeEach
  void setUp() {
    journal = open();
  }

  private VirtualJournal open() {
    return new VirtualJournal(
        disk, Records.identity(), StoreLimits.defaults(), timeline, () -> SYNC_MILLIS);
  }

  /** Holds the exception of a commit that failed; empty if the commit succeeded or is pending. */
  private static final class CommitResult {
    private Optional<Throwable> failure = Optional.empty();
  }

  private CommitResult commit(String name, StoreWrite... writes) {
    CommitResult result = new CommitResult();
    CompletableFuture<Void> _ =
        journal
            .commit(List.of(writes))
            .whenComplete((nothing, failure) -> {
              result.failure = Optional.ofNullable(failure);
              String outcome = failure == null ? " durable " : " refused ";
              completions.add(name + outcome + timeline.now());
            });
    return result;
  }

  private void runUntil(long millis) {
    while (timeline.advance(millis)) {
      // Each call of advance runs one event.
    }
  }

  @Test
  @Tag("RECV-3")
  @Tag("G-3")
  void queuedCommitsShareAnFsyncAndCompleteInOrderAfterIt() {
    commit("a", Records.inbound(1));
    commit("b", Records.inbound(2));
    timeline.after(1, () -> commit("c", Records.inbound(3)));
    timeline.after(4, () -> commit("d", Records.inbound(4)));
    runUntil(4);
    assertEquals(List.of(), completions);
    runUntil(100);
    assertEquals(
        List.of("a durable 5", "b durable 5", "c durable 10", "d durable 10"), completions);
    assertEquals(2, journal.metrics().get(StoreMetrics.Counter.BATCHES));
    assertEquals(4, journal.metrics().get(StoreMetrics.Counter.COMMITS));
  }

  @Test
  void aCommitMadeWhenAnotherCompletesJoinsTheNextGroup() {
    CompletableFuture<Void> _ =
        journal.commit(List.of(Records.inbound(1))).thenRun(() -> commit("b", Records.inbound(2)));
    runUntil(100);
    assertEquals(List.of("b durable 10"), completions);
  }

  @Test
  @Tag("CERT-1")
  void onlyTheConflictingCommitOfAGroupIsRefused() throws Exception {
    commit("a", Records.built(1).toArray(StoreWrite[]::new));
    CommitResult conflicting =
        commit("conflicting", new StoreWrite.HighWater(conflictingAttestation(1)));
    commit("b", Records.built(2).toArray(StoreWrite[]::new));
    runUntil(100);
    assertEquals(List.of("a durable 5", "conflicting refused 5", "b durable 5"), completions);
    assertInstanceOf(ConflictingWriteException.class, conflicting.failure.orElseThrow());
    assertEquals(Optional.of(Records.attestation(OUT, 2)), journal.loadSource(OUT).highWater());
  }

  @Test
  @Tag("G-3")
  void aGroupInFlightAtACrashIsAtomic() throws Exception {
    for (CrashOutcome fate :
        List.of(CrashOutcome.LOST, CrashOutcome.KEPT, CrashOutcome.tornAfter(0))) {
      VirtualDisk fresh = new VirtualDisk("fresh");
      journal = open(fresh);
      completions.clear();
      long start = timeline.now();
      commit("a", Records.inbound(1));
      runUntil(start + 7);
      commit("b", Records.inbound(2));
      commit("c", Records.inbound(3));
      runUntil(start + 9);
      commit("d", Records.inbound(4));
      journal.crash(fate);
      runUntil(start + 100);
      assertEquals(1, completions.size(), "commits completed after the crash: " + completions);
      journal = open(fresh);
      List<Long> held = fate.kept(1) == 1 ? List.of(1L, 2L, 3L) : List.of(1L);
      assertEquals(held, held(journal));
      assertEquals(
          held.contains(2L) ? Optional.of(Records.inbound(2).bundle()) : Optional.empty(),
          journal.readInbound(IN, 2));
    }
  }

  private VirtualJournal open(VirtualDisk fresh) {
    return new VirtualJournal(
        fresh, Records.identity(), StoreLimits.defaults(), timeline, () -> SYNC_MILLIS);
  }

  @Test
  @Tag("CERT-1")
  void aConflictingAttestationIsRefusedAfterARestart() throws Exception {
    commit("a", Records.built(1).toArray(StoreWrite[]::new));
    runUntil(3);
    journal.crash(CrashOutcome.KEPT);
    journal = open();
    CommitResult conflicting =
        commit("conflicting", new StoreWrite.HighWater(conflictingAttestation(1)));
    commit("again", Records.built(1).toArray(StoreWrite[]::new));
    runUntil(100);
    assertInstanceOf(ConflictingWriteException.class, conflicting.failure.orElseThrow());
    assertEquals(List.of("conflicting refused 8", "again durable 8"), completions);
  }

  @Test
  void aCrashedJournalCompletesNoCommitAndRefusesReads() {
    commit("a", Records.inbound(1));
    journal.crash(CrashOutcome.KEPT);
    commit("b", Records.inbound(2));
    runUntil(100);
    assertEquals(List.of(), completions);
    assertFalse(journal.hasCapacity(1));
    assertThrows(StoreException.class, () -> journal.loadSource(OUT));
    assertThrows(StoreException.class, () -> journal.loadDestination(IN));
    assertThrows(StoreException.class, () -> journal.readInbound(IN, 1));
    assertThrows(IllegalStateException.class, () -> journal.crash(CrashOutcome.LOST));
  }

  @Test
  void aCrashInACompletionLeavesTheGroupsOtherFuturesIncomplete() throws Exception {
    CompletableFuture<Void> _ =
        journal.commit(List.of(Records.inbound(1))).thenRun(() -> journal.crash(CrashOutcome.LOST));
    commit("b", Records.inbound(2));
    runUntil(100);
    assertEquals(List.of(), completions);
    assertEquals(List.of(1L, 2L), held(open()));
  }

  @Test
  @Tag("G-3")
  void aFullDiskRefusesCommitsUntilARestart() throws Exception {
    commit("a", Records.inbound(1));
    runUntil(10);
    disk.fill();
    CommitResult full = commit("b", Records.inbound(2));
    runUntil(20);
    disk.freeSpace();
    CommitResult later = commit("c", Records.inbound(3));
    runUntil(30);
    assertEquals(List.of("a durable 5", "b refused 15", "c refused 20"), completions);
    assertTrue(
        full.failure.orElseThrow().getMessage().contains("no space"), completions.toString());
    assertInstanceOf(StoreException.class, later.failure.orElseThrow());
    assertEquals(List.of(1L), held(journal), "reads still work");
    journal.crash(CrashOutcome.LOST);
    journal = open();
    commit("d", Records.inbound(2));
    runUntil(100);
    assertEquals(List.of(1L, 2L), held(journal));
  }

  @Test
  @Tag("G-3")
  void aReadErrorDuringACommitFailsTheCommit() throws Exception {
    disk.failReads(1);
    CommitResult failed = commit("a", Records.inbound(1));
    runUntil(10);
    assertInstanceOf(StoreException.class, failed.failure.orElseThrow());
    assertTrue(disk.failure().isPresent());
    disk.failReads(1);
    assertThrows(StoreException.class, () -> journal.loadSource(OUT));
    assertEquals(List.of(), held(journal));
  }

  @Test
  @Tag("G-4")
  void aFullQueueSignalsBackpressureButStillAcceptsCommits() throws Exception {
    int max = StoreLimits.defaults().journalQueueCommitsMax();
    for (int sequence = 1; sequence <= max; sequence++) {
      assertTrue(journal.hasCapacity(1));
      commit("a", Records.inbound(sequence));
    }
    assertFalse(journal.hasCapacity(1));
    commit("b", Records.inbound(max + 1));
    runUntil(5);
    assertTrue(journal.hasCapacity(1));
    runUntil(1_000);
    assertEquals(max + 1, held(journal).size());
  }

  /**
   * Checks, over random commits and crashes, that each restart recovers a prefix of the commits
   * that includes every acknowledged commit and no partial one.
   */
  @Test
  @Tag("G-3")
  @Tag("CERT-1")
  void acknowledgedCommitsSurviveEveryCrash() throws Exception {
    int lost = 0;
    int kept = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Random random = new Random(seed);
      VirtualDisk fresh = new VirtualDisk("seed " + seed);
      long durable = 0;
      for (int restart = 0; restart < RESTARTS; restart++) {
        VirtualJournal running =
            new VirtualJournal(
                fresh,
                Records.identity(),
                StoreLimits.defaults(),
                timeline,
                () -> random.nextInt(20));
        long[] acknowledged = {durable};
        long committed = durable;
        for (int steps = random.nextInt(STEPS_MAX); steps > 0; steps--) {
          long number = ++committed;
          CompletableFuture<Void> _ =
              running.commit(step(number)).thenRun(() -> acknowledged[0] = number);
          runUntil(timeline.now() + random.nextInt(10));
        }
        running.crash(inFlight -> random.nextInt(inFlight + 1));
        VirtualJournal next = open(fresh);
        long found = next.loadSource(OUT).lastSequence();
        String where = "seed " + seed + ", restart " + restart;
        assertTrue(acknowledged[0] <= found && found <= committed, where);
        checkStep(next, found, where);
        lost += found < committed ? 1 : 0;
        kept += found > acknowledged[0] ? 1 : 0;
        durable = found;
        next.crash(CrashOutcome.LOST);
      }
    }
    assertTrue(
        lost > 0 && kept > 0,
        lost + " crashes lost commits, " + kept + " kept unacknowledged ones");
  }

  private static List<StoreWrite> step(long number) {
    List<StoreWrite> step = new ArrayList<>(Records.built(number));
    step.add(Records.inbound(number));
    if (number > QUACK_LAG) {
      long behind = number - QUACK_LAG;
      step.add(Records.frontier(behind));
      step.add(new StoreWrite.InboundExecuted(IN, behind, behind * Records.ENTRIES));
    }
    return step;
  }

  private static void checkStep(VirtualJournal journal, long last, String where)
      throws StoreException {
    long behind = Math.max(0, last - QUACK_LAG);
    RecoveredSource source = journal.loadSource(OUT);
    List<Long> pending = LongStream.rangeClosed(behind + 1, last).boxed().toList();
    assertEquals(behind, source.quacked(), where);
    assertEquals(
        pending, source.outbound().stream().map(own -> own.header().sequence()).toList(), where);
    if (last > 0) {
      assertEquals(Optional.of(Records.attestation(OUT, last)), source.highWater(), where);
    }
    RecoveredDestination destination = journal.loadDestination(IN);
    assertEquals(behind, destination.executedSequence(), where);
    assertEquals(pending, held(journal), where);
  }

  private static List<Long> held(VirtualJournal journal) throws StoreException {
    return journal.loadDestination(IN).held().stream().map(BundleHeader::sequence).toList();
  }

  private static Attestation conflictingAttestation(long sequence) {
    return new Attestation(
        OUT, Epoch.FIRST, sequence, sequence * Records.ENTRIES, Records.hash(99), Records.hash(98));
  }
}
