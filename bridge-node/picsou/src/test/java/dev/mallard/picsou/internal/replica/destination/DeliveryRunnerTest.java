package dev.mallard.picsou.internal.replica.destination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.certify.Attestations;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.deliver.DeliveryPlan;
import dev.mallard.picsou.internal.deliver.DeliveryTurns;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.FakeJournal;
import dev.mallard.picsou.internal.replica.ManualLoop;
import dev.mallard.picsou.internal.replica.ManualWorkers;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests deliveries by a replica that is always the submitter, on a loop and workers that the test
 * runs manually.
 */
class DeliveryRunnerTest {
  private static final int BUNDLES = 3;
  private static final int T = 5;

  private final ManualLoop loop = new ManualLoop();
  private final ManualWorkers workers = new ManualWorkers();
  private final FakeJournal journal = new FakeJournal();
  private final ScriptedSubmitter chain = new ScriptedSubmitter();
  private final DeliveryLimits limits = new DeliveryLimits(256, 64, T);
  private final Validators sources = Validators.ofSource(Blocks.STREAM, 10);
  private final EpochTables tables = new EpochTables(sources.table());
  private final List<PeerMessage> requests = new ArrayList<>();
  private final CertificateRenewal renewal =
      new CertificateRenewal(
          Blocks.STREAM,
          tables,
          sources.digests(),
          new SignerCheck(SignatureSchemes.fastest()),
          peers(),
          workers,
          loop);
  private final DeliveryRunner runner = runner();
  private Epoch trustedEpoch = Epoch.FIRST;
  private long block = 100;

  /**
   * A submitter with scripted responses. By default it accepts every submission and reports it as
   * pending.
   */
  private static final class ScriptedSubmitter implements DeliverySubmitter {
    private final List<Long> submitted = new ArrayList<>();
    private Epoch certifiedIn = Epoch.FIRST;
    private int entriesMax = Integer.MAX_VALUE;
    private ScriptedResponse<Submission> onSubmit = () -> new Submission.Sent(Blocks.hash(1), 1);
    private ScriptedResponse<SubmissionStatus> onCheck = ScriptedSubmitter::pending;

    private static SubmissionStatus pending() {
      return new SubmissionStatus.Pending(new Submission.Sent(Blocks.hash(2), 1));
    }

    @Override
    public Submission submit(Delivery delivery) throws ChainUnavailableException {
      submitted.add(delivery.sequence());
      certifiedIn = delivery.epoch();
      return onSubmit.get();
    }

    @Override
    public int entriesMax() {
      return entriesMax;
    }

    @Override
    public SubmissionStatus check(Submission.Sent submission) throws ChainUnavailableException {
      return onCheck.get();
    }
  }

  private interface ScriptedResponse<T> {
    T get() throws ChainUnavailableException;
  }

  private PeerTransport peers() {
    return new PeerTransport() {
      @Override
      public boolean send(ReplicaId to, PeerMessage message) {
        return requests.add(message);
      }

      @Override
      public boolean isConnected(ReplicaId peer) {
        return true;
      }
    };
  }

  private DeliveryRunner runner() {
    StakeTable alone = Validators.ofDestination(Blocks.STREAM, 10).table();
    for (BuiltBundle built : Blocks.bundles(BUNDLES)) {
      CertifiedBundle bundle =
          new CertifiedBundle(built.header(), built.body(), sources.certificate(built, 0));
      journal.inbound.put(bundle.sequence(), bundle);
    }
    return new DeliveryRunner(
        Blocks.STREAM,
        loop,
        new DeliveryPlan(
            new DeliveryTurns(StakeTables.only(alone), 100, 64), limits, alone.replica(0), 0, 0),
        limits,
        renewal,
        chain,
        journal,
        workers);
  }

  /**
   * Produces a block in which the Inbox has executed {@code executed} bundles, and runs all
   * resulting work.
   */
  private void block(long executed) {
    block++;
    reportInbox(executed);
    settle();
  }

  private void reportInbox(long executed) {
    BlockRef at = new BlockRef(block, Blocks.hash(block));
    runner.onInbox(new InboxState(at, executed, executed, trustedEpoch, Blocks.hash(9)));
  }

  private void settle() {
    while (workers.waiting() > 0 || loop.waiting() > 0) {
      workers.runPending();
      loop.runPending();
    }
    assertNull(loop.haltCause);
  }

  private void hold() {
    reportInbox(0);
    runner.onHeld(BUNDLES);
    settle();
  }

  @Test
  void aNewSubmitterSendsAPendingDeliveryAgain() {
    hold();
    block(0);
    assertEquals(List.of((long) BUNDLES), chain.submitted);
    runner.onSubmitterReplaced();
    block(0);
    block(0);
    block(0);
    assertEquals(List.of((long) BUNDLES, (long) BUNDLES), chain.submitted);
  }

  private static SubmissionStatus mined(boolean success) {
    return new SubmissionStatus.Mined(
        Blocks.hash(1), new BlockRef(101, Blocks.hash(101)), success, 21_000);
  }

  @Test
  @Tag("DLV-2")
  void oneTransactionCarriesAllHeldBundlesAndIsNotRepeatedWhilePending() {
    hold();
    for (int i = 0; i < 4 * T; i++) {
      block(0);
    }
    assertEquals(List.of(3L), chain.submitted);
    assertEquals(1, runner.submitted());
  }

  @Test
  @Tag("AVM-3")
  void aDeliveryHasAtMostTheEntriesThatTheSubmitterAllows() {
    chain.entriesMax = 2;
    hold();
    assertEquals(List.of(2L, 3L), chain.submitted);
  }

  @Test
  @Tag("DLV-2")
  void aMinedDeliveryIsFollowedByTheNextAtOnce() {
    journal.inbound.keySet().removeIf(sequence -> sequence > 1);
    hold();
    Validators sources = Validators.ofSource(Blocks.STREAM, 10);
    BuiltBundle second = Blocks.bundles(2).getLast();
    journal.inbound.put(
        2L, new CertifiedBundle(second.header(), second.body(), sources.certificate(second, 0)));
    chain.onCheck = () -> mined(true);
    block(1);
    assertEquals(List.of(1L, 2L), chain.submitted);
    assertEquals("", runner.lastError());
  }

  /**
   * An unreachable chain, a refusal and an internal error are each reported, and retried after a
   * back-off counted in blocks.
   */
  @Test
  @Tag("DLV-2")
  void everyKindOfSubmissionFailureIsReportedAndRetried() {
    List<ScriptedResponse<Submission>> failures =
        List.of(
            () -> {
              throw new ChainUnavailableException("away, as the test wants it");
            },
            () -> new Submission.Refused("WrongEpoch"),
            () -> {
              throw new IllegalStateException("a bug, as the test wants it");
            },
            () -> {
              throw new NoClassDefFoundError("a bug of another kind");
            });
    for (ScriptedResponse<Submission> failure : failures) {
      DeliveryRunnerTest fresh = new DeliveryRunnerTest();
      fresh.chain.onSubmit = failure;
      fresh.hold();
      assertTrue(!fresh.runner.lastError().isEmpty());
      assertEquals(1, fresh.chain.submitted.size());
      fresh.block(0);
      assertEquals(1, fresh.chain.submitted.size(), "not at once");
      fresh.block(0);
      assertEquals(2, fresh.chain.submitted.size());
    }
  }

  @Test
  @Tag("DLV-2")
  void anUnaffordableDeliveryIsSentInSmallerParts() {
    chain.onSubmit =
        () ->
            chain.submitted.size() == 1
                ? new Submission.CannotPay("too little for so much")
                : new Submission.Sent(Blocks.hash(1), 1);
    hold();
    assertEquals(List.of(3L, 1L, 3L), chain.submitted);
    assertEquals("", runner.lastError());
  }

  @Test
  @Tag("DLV-2")
  void anUnreadableStoreAndBusyWorkersOnlyDelayADelivery() {
    workers.capacity = 0;
    hold();
    assertEquals("the workers are busy", runner.lastError());
    workers.capacity = 1;
    journal.isFailing = true;
    block(0);
    block(0);
    assertTrue(runner.lastError().contains("store"), runner.lastError());
    journal.isFailing = false;
    for (int i = 0; i < 4; i++) {
      block(0);
    }
    assertEquals(List.of(3L), chain.submitted);
  }

  @Test
  @Tag("DLV-2")
  void aDeliveryByAnotherReplicaClearsTheError() {
    chain.onSubmit = () -> new Submission.CannotPay("no funds");
    hold();
    assertEquals("no funds", runner.lastError());
    block(1);
    assertEquals("", runner.lastError());
  }

  @Test
  @Tag("DLV-2")
  void bundlesThatAreNoLongerStoredAreLeftToTheInbox() {
    journal.inbound.clear();
    hold();
    block(0);
    block(BUNDLES);
    assertEquals(List.of(), chain.submitted);
    assertEquals("", runner.lastError());
    assertEquals(Optional.empty(), runner.turn());
  }

  @Test
  @Tag("DLV-2")
  void anRpcThatRejectsAllTransactionsIsReportedUntilOneIsAccepted() {
    chain.onSubmit =
        () -> {
          throw new ChainUnavailableException("method not allowed");
        };
    hold();
    assertEquals("", runner.persistentError(), "a single failure may be transient");
    for (int i = 0; i < 8 * T; i++) {
      block(0);
    }
    assertEquals("method not allowed", runner.persistentError());
    chain.onSubmit = () -> new Submission.Sent(Blocks.hash(1), 1);
    for (int i = 0; i < 40; i++) {
      block(0);
    }
    assertEquals("", runner.persistentError());
  }

  @Test
  void repeatedFailuresAndTheirRecoveryAreEachLoggedOnce() {
    try (LogLines log = new LogLines(DeliveryRunner.class)) {
      chain.onSubmit = () -> new Submission.CannotPay("no funds");
      hold();
      for (int i = 0; i < 40; i++) {
        block(0);
      }
      assertEquals(1, log.written().size(), log.written()::toString);
      assertTrue(log.written().getFirst().startsWith("WARN"), log.written()::toString);

      chain.onSubmit = () -> new Submission.Sent(Blocks.hash(1), 1);
      chain.onCheck = () -> mined(true);
      for (int i = 0; i < 40 && chain.submitted.size() < 40; i++) {
        block(0);
      }
      assertEquals(
          1,
          log.written().stream()
              .filter(line -> line.contains("deliveries have recovered"))
              .count());
    }
  }

  @Test
  @Tag("DLV-2")
  void anUnreachableRpcOnlyDelaysACheck() {
    hold();
    chain.onCheck =
        () -> {
          throw new ChainUnavailableException("away, as the test wants it");
        };
    for (int i = 0; i < 4 * T; i++) {
      block(0);
    }
    chain.onCheck = () -> mined(true);
    block(BUNDLES);
    assertEquals(List.of(3L), chain.submitted);
    assertEquals(0, runner.failed());
    assertEquals("", runner.lastError());
  }

  /**
   * A transaction must stay pending while no worker is free to check its status. Giving up on it
   * would submit the same bundles twice.
   */
  @Test
  @Tag("DLV-2")
  void workersThatAreBusyDuringACheckOnlyDelayIt() {
    hold();
    workers.capacity = 0;
    for (int i = 0; i < 4 * T; i++) {
      block(0);
    }
    workers.capacity = 1;
    block(0);
    assertEquals(List.of(3L), chain.submitted);
    assertEquals("", runner.lastError());
  }

  @Test
  @Tag("DLV-2")
  void aTransactionIsReplacedAfterARevertADropOrAnInternalError() {
    List<ScriptedResponse<SubmissionStatus>> ends =
        List.of(
            () -> mined(false),
            SubmissionStatus.Dropped::new,
            () -> {
              throw new IllegalStateException("a bug, as the test wants it");
            });
    for (ScriptedResponse<SubmissionStatus> end : ends) {
      DeliveryRunnerTest fresh = new DeliveryRunnerTest();
      fresh.hold();
      fresh.chain.onCheck = end;
      fresh.block(0);
      assertTrue(!fresh.runner.lastError().isEmpty());
      fresh.chain.onCheck = ScriptedSubmitter::pending;
      fresh.block(0);
      assertEquals(1, fresh.chain.submitted.size(), "not at once");
      fresh.block(0);
      assertEquals(2, fresh.chain.submitted.size());
    }
  }

  @Test
  @Tag("DLV-3")
  void aDeliveryRemovedByAReorgIsSubmittedAgain() {
    hold();
    chain.onCheck = () -> mined(true);
    block(BUNDLES);
    chain.onCheck = ScriptedSubmitter::pending;
    assertEquals(Optional.empty(), runner.turn());
    block(0);
    assertEquals(List.of(3L, 3L), chain.submitted);
  }

  @Test
  @Tag("DLV-3")
  void aReorgDuringACheckLeavesOneTransaction() {
    hold();
    block++;
    reportInbox(BUNDLES); // This queues a check of the transaction, which does not run yet.
    block++;
    reportInbox(0); // A reorg removes the delivery before its transaction is checked.
    settle();
    block(0);
    assertEquals(List.of(3L), chain.submitted, "the first one is still pending");
    chain.onCheck = SubmissionStatus.Dropped::new;
    block(0);
    chain.onCheck = ScriptedSubmitter::pending;
    block(0);
    block(0);
    assertEquals(List.of(3L, 3L), chain.submitted);
  }

  @Test
  void aPendingTransactionIsCheckedEvenWithoutNewBlocks() {
    hold();
    chain.onCheck = () -> mined(false);
    runner.onTick(loop.now);
    settle();
    assertEquals(0, runner.failed());
    loop.now += 5_000;
    runner.onTick(loop.now);
    settle();
    assertEquals(1, runner.failed());
  }

  /**
   * After the council has replaced an expired validator set in the Inbox, the old set's bundles are
   * delivered only once the new set has certified them.
   */
  @Test
  @Tag("EPOCH-8")
  void theTrustedSetRecertifiesBundlesOfAnExpiredSet() {
    trustedEpoch = Epoch.FIRST.next();
    tables.settle(
        new BelievedTable(new EpochStart(sources.inEpoch(trustedEpoch), 1), Optional.empty()));
    hold();
    assertEquals(List.of(), chain.submitted);
    assertEquals(
        List.of(new PeerMessage.RenewMessage(Blocks.STREAM, trustedEpoch, BUNDLES)), requests);

    Attestation attestation =
        Attestations.of(Blocks.bundles(BUNDLES).getLast().header()).withEpoch(trustedEpoch);
    renewal.onAttestation(sources.replica(0), sources.attest(0, attestation));
    settle();
    block(0);
    assertEquals(List.of((long) BUNDLES), chain.submitted);
    assertEquals(trustedEpoch, chain.certifiedIn);
  }
}
