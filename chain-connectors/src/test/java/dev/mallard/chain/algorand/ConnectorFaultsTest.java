package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.FAIL;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.SUCCEED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Fence;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.Epoch;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests lost groups, pruned blocks and long backlogs on a real algod. They are too large to record.
 */
@Tag("clients")
@ExtendWith(SharedAlgod.class)
final class ConnectorFaultsTest {
  private TestBridge bridge;
  private Deployment deployment;
  private RemoteStream remote;
  private AlgodProxy proxy;
  private AlgorandConnector connector;
  private DeliverySubmitter submitter;
  private Views views;

  @BeforeEach
  void open(DevAlgod algod) throws IOException {
    bridge = Deployment.deploy(algod);
    deployment = Deployment.connect(bridge);
    remote = new RemoteStream(deployment.inbox());
    proxy = new AlgodProxy(algod.http());
    restart();
  }

  @AfterEach
  void close() {
    proxy.close();
  }

  private void restart() {
    restart(remote);
  }

  private void restart(StoredEntries stored) {
    connector = Deployment.open(deployment.options("", proxy.url()), InstantSource.system());
    connector.useStoredEntries(stored);
    submitter = connector.submitter(INCOMING);
    views = new Views(connector);
  }

  private long message(Bytes payload) {
    return remote.message(deployment.recipientAddress(), payload);
  }

  private Map<Long, Outcome> outcomes() throws IOException {
    return views.outcomesAfter(deployment.round());
  }

  private void settleAfter(long rounds) throws IOException {
    bridge.passRounds(rounds);
    connector.settle();
  }

  private Submission.Sent sendAndLose(Delivery delivery) throws Exception {
    proxy.loses = _ -> true;
    Submission.Sent sent = new Submissions(submitter).sent(delivery);
    proxy.loses = _ -> false;
    return sent;
  }

  @Test
  void aDeliveryIsLoggedUnderTheIdThatAlgodKnows() throws Exception {
    Submission.Sent sent = new Submissions(submitter).sent(remote.delivery(1, message(SUCCEED)));
    String path = "/v2/transactions/pending/" + submitter.transactionId(sent.transaction());

    assertTrue(
        new String(bridge.algod().http().getOrThrow(path), UTF_8).contains("confirmed-round"));
  }

  @Test
  void aLostDeliveryIsSentAgain() throws Exception {
    Submission.Sent sent = sendAndLose(remote.delivery(1, message(SUCCEED)));
    assertEquals(0, views.accepted().count());
    assertTrue(new Submissions(submitter).mined(sent).success());
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  void aSuccessorKeepsTheGroupsInFlight() throws Exception {
    Submission.Sent sent = sendAndLose(remote.delivery(1, message(SUCCEED)));
    connector.dropCaches();
    assertTrue(new Submissions(submitter.successor().orElseThrow()).mined(sent).success());
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  void anAbandonedCallSendsNothingMore() throws Exception {
    Submission.Sent sent = sendAndLose(remote.delivery(1, message(SUCCEED)));
    Fence fence = new Fence();
    assertThrows(
        Fence.ClosedError.class,
        () ->
            fence.run(() -> {
              fence.close();
              return submitter.check(sent);
            }));
    assertEquals(0, views.accepted().count());
  }

  @Test
  void aLostDeliveryWhoseFeeHasBecomeTooLowIsDroppedWhenItExpires() throws Exception {
    Submission.Sent sent = sendAndLose(remote.delivery(1, message(SUCCEED)));
    proxy.isCongested = true;
    bridge.passRounds(11);

    assertEquals(new SubmissionStatus.Dropped(), submitter.check(sent));
  }

  @Test
  void aLostDeliveryThatAnotherAccountMakesIsNoFailure() throws Exception {
    Submission.Sent sent = sendAndLose(remote.delivery(1, message(SUCCEED)));
    remote.acceptOnly(bridge, 1, 1);
    assertFalse(new Submissions(submitter).mined(sent).success());
  }

  @Test
  @Tag("AVM-4")
  void aRecipientThatFailsAfterItsSimulationCannotHoldUpTheDelivery() throws Exception {
    TestRecipient recipient = new TestRecipient(bridge, deployment.recipient());
    Delivery delivery = remote.delivery(1, message(SUCCEED));
    Submission.Sent sent = sendAndLose(delivery);
    recipient.setBroken(true);
    assertEquals(new SubmissionStatus.Dropped(), submitter.check(sent));

    recipient.setBroken(false);
    sent = sendAndLose(delivery);
    recipient.setBroken(true);
    assertTrue(new Submissions(submitter).mined(sent).success());
    assertEquals(1, views.accepted().count());
  }

  @Test
  @Tag("DLV-2")
  void aDeliveryRepeatsTheHashesOfAPendingOneIfTheyFit() throws Exception {
    for (int i = 0; i < 65; i++) {
      message(SUCCEED);
    }
    Submission.Sent _ = sendAndLose(remote.delivery(1, 2));
    assertInstanceOf(Submission.NotYet.class, submitter.submit(remote.delivery(3, 65)));
    assertTrue(new Submissions(submitter).mined(remote.delivery(3, 3)).success());
    assertEquals(Map.of(3L, Outcome.EXECUTED), outcomes());
    connector.settle();
    assertEquals(3, views.settled().count());
  }

  @Test
  @Tag("AVM-4")
  void anEntryThatOnlyPassesSimulationsIsGivenUpAfterSeveralLateTries() throws Exception {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    String execute = InboxClient.EXECUTE.selector().toUnprefixedHexString();
    proxy.loses = group -> group.toUnprefixedHexString().contains(execute);
    settleAfter(Deployment.WINDOW_ROUNDS);
    settleAfter(3);
    settleAfter(3);
    assertEquals(Map.of(), outcomes());
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.FAILED), outcomes());
  }

  @Test
  void aLostExecutionIsSentAgain() throws Exception {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    connector.settle();
    proxy.loses = _ -> true;
    settleAfter(3);
    proxy.loses = _ -> false;
    assertEquals(Map.of(), outcomes());
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  @Tag("AVM-3")
  void aBacklogOfSeveralPagesIsSettledAroundItsFailingEntries() throws Exception {
    Map<Long, Outcome> expected = new HashMap<>();
    for (int i = 1; i <= 200; i++) {
      expected.put(
          message(i % 50 == 7 ? FAIL : SUCCEED), i % 50 == 7 ? Outcome.FAILED : Outcome.EXECUTED);
    }
    // The deliveries do not end at the ends of pages.
    for (long first = 1; first <= 200; first += 50) {
      remote.acceptOnly(bridge, first, first + 49);
    }
    for (int i = 0; i < 4; i++) {
      settleAfter(3);
    }
    assertEquals(196, outcomes().values().stream().filter(Outcome.EXECUTED::equals).count());
    restart();
    settleAfter(2 * Deployment.WINDOW_ROUNDS);
    assertEquals(expected, outcomes());
    assertEquals(views.accepted(), views.settled());
  }

  @Test
  @Tag("AVM-4")
  void theLeastGasPaysForTheBridgesLargestOverhead() throws Exception {
    Bytes longest =
        Bytes.concatenate(
            TestRecipient.RETURN_LONGEST,
            Bytes.repeat((byte) 1, OutboxClient.PAYLOAD_BYTES_MAX - 1));
    remote.message(
        deployment.recipientAddress(), 10_000, OutboxEntry.ANSWER | OutboxEntry.RECEIPT, longest);
    for (int i = 0; i < 128; i++) {
      message(Bytes.repeat((byte) 0, InboxClient.ARGUMENT_BYTES_MAX + 1));
    }
    remote.acceptOnly(bridge, 1, 64);
    remote.acceptOnly(bridge, 65, 128);
    remote.acceptOnly(bridge, 129, 129);
    connector.settle();
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  @Tag("AVM-4")
  void aNodeSettlesEveryKindOfUndeliverableEntryAndTheStreamGoesOn() throws Exception {
    long failing = message(FAIL);
    long missing = remote.message(ShortAddresses.ofApplication(Long.MAX_VALUE), SUCCEED);
    long oversized = message(Bytes.wrap(new byte[8_192]));
    long receipt = remote.receipt(SystemPayloads.receipt(1, 0, Bytes.repeat((byte) 1, 5_000)));
    assertTrue(new Submissions(submitter).mined(remote.delivery(1, receipt)).success());
    long later = message(SUCCEED);
    assertTrue(new Submissions(submitter).mined(remote.delivery(later, later)).success());
    assertEquals(Map.of(missing, Outcome.FAILED, later, Outcome.EXECUTED), outcomes());

    for (int i = 0; i < 3; i++) {
      settleAfter(Deployment.WINDOW_ROUNDS);
    }

    assertEquals(Outcome.FAILED, outcomes().get(failing));
    assertEquals(Outcome.FAILED, outcomes().get(oversized));
    assertEquals(later, views.settled().count());
  }

  @Test
  @Tag("EPOCH-8")
  void pendingEntriesExecuteAfterTheirSetHasExpiredAndAfterItIsReplaced() throws Exception {
    message(SUCCEED);
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    bridge.passSeconds(366 * TestBridge.DAY);
    restart((stream, sequence) -> sequence == 1 ? remote.read(stream, sequence) : List.of());
    settleAfter(Deployment.WINDOW_ROUNDS);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());

    bridge.run(bridge.outbox().announceReplacement(bridge.admin(), RemoteStream.CHAIN));
    bridge.passSeconds(TestBridge.NOTICE_SECONDS);
    Bytes next = TableUpdate.write(RemoteStream.table(new Epoch(5)), bridge.now() + TestBridge.DAY);
    bridge.run(bridge.inbox().renewTable(bridge.admin(), RemoteStream.CHAIN, next));
    restart();
    assertEquals(1, connector.believed(RemoteStream.CHAIN, views.accepted()).start().bundle());
    connector.settle();
    assertEquals(Map.of(1L, Outcome.EXECUTED, 2L, Outcome.EXECUTED), outcomes());

    // The update that the replacement has overtaken is still in the stream.
    long update = remote.system(TableUpdate.write(RemoteStream.table(new Epoch(2)), 1));
    for (long index : List.of(update, message(SUCCEED))) {
      assertTrue(
          new Submissions(submitter).mined(remote.delivery(index, index, new Epoch(5))).success());
      assertEquals(Outcome.EXECUTED, outcomes().get(index));
    }
  }

  @Test
  @Tag("AVM-3")
  void anEntryIsExecutedAfterAlgodHasPrunedTheBlockThatAcceptedIt() throws Exception {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    passUntilPruned(bridge.round());
    restart();
    long round = views.round();
    assertEquals(0, views.settled().count());

    connector.settle();

    assertEquals(Map.of(1L, Outcome.EXECUTED), views.outcomesAfter(round));
    assertEquals(1, views.readAll().entries().size(), "its receipt");
  }

  @Test
  @Tag("EPOCH-7")
  void aFalseAccumulatorFarBackIsProvedInSeveralSteps() throws Exception {
    for (int i = 0; i < 140; i++) {
      Deployment.send(bridge, Bytes.of(i));
    }
    TestKey signer = Deployment.VALIDATORS.getLast();
    LieReport report =
        connector.report(
            signer.address(), List.of(deployment.statement(signer, 2, TypedData.hash("forged"))));
    for (int i = 0; i < 4; i++) {
      assertEquals(LieReport.Stage.OPEN, report.proceed(0));
    }
    assertEquals(LieReport.Stage.BOND_LOST, report.proceed(0));
  }

  @Test
  @Tag("CATCH-2")
  void prunedBlocksAreSkippedOnlyIfTheyHoldNoUnreadEntry() throws Exception {
    Deployment.send(bridge, Bytes.of(1));
    OutboxCursor first = views.readAll().end();
    Deployment.send(bridge, Bytes.of(2));
    OutboxCursor second = views.read(first).end();
    passUntilPruned(second.block().number() + 1);
    restart();
    assertEquals(new OutboxCursor(views.head().ref(), 2, second.acc()), views.read(second).end());
    assertEquals(
        views.read(second).end(),
        connector.resume(OUTGOING, second.block(), 2, second.acc(), views.head()));
    assertThrows(
        ChainUnavailableException.class,
        () -> connector.resume(OUTGOING, second.block(), 2, first.acc(), views.head()));

    Deployment.send(bridge, Bytes.of(3));
    bridge.passRounds(2);
    OutboxCursor resumed =
        connector.resume(OUTGOING, second.block(), 2, second.acc(), views.head());
    for (OutboxCursor cursor : List.of(second, resumed)) {
      assertEquals(
          List.of(Bytes.of(3)),
          views.read(cursor).entries().stream().map(OutboxEntry::payload).toList());
    }
    assertThrows(
        ChainUnavailableException.class,
        () -> connector.resume(OUTGOING, second.block(), 2, first.acc(), views.head()));

    String problem =
        String.valueOf(
            assertThrows(ChainUnavailableException.class, () -> views.read(first)).getMessage());
    assertTrue(problem.endsWith("pruned the block of entry 2"), problem);
    assertThrows(ChainUnavailableException.class, views::readAll);
  }

  private void passUntilPruned(long round) throws IOException {
    bridge.passRounds(1_000);
    while (isKept(round)) {
      bridge.passRounds(10);
    }
  }

  private boolean isKept(long round) throws IOException {
    try {
      return bridge.algod().client().block(round).round() == round;
    } catch (AlgodException.NotFound pruned) {
      return false;
    }
  }
}
