package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.FAIL;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.SUCCEED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxEvent.AnswerReceived;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.LieReport.Stage;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.registry.RegistryDuties;
import dev.mallard.chain.algorand.internal.registry.RegistryReport;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the connector. {@link ConnectorRecordingTest} and {@link ConnectorReplayTest} run these
 * tests.
 */
abstract class ConnectorScenario extends TransferScenario {
  private static final long WINDOW = Deployment.WINDOW_ROUNDS;
  private static final TestKey BYZANTINE = Deployment.VALIDATORS.getLast();

  private TestRecipient recipient() {
    return new TestRecipient(bridge, deployment.recipient());
  }

  /** Lets rounds pass, and then the node settle what is due. */
  private void settleAfter(long rounds) throws IOException {
    onChain(() -> bridge.passRounds(rounds));
    connector.settle();
  }

  private Map<Long, Outcome> outcomes() throws IOException {
    return views.outcomesAfter(startRound);
  }

  private long message(Bytes payload) {
    return remote.message(deployment.recipientAddress(), payload);
  }

  // --- Outbox ---

  @Test
  @Tag("OUT-2")
  final void entriesAreReadFromTopLevelAndInnerCallsOfThisOutboxOnly() throws IOException {
    Bytes longest = Bytes.repeat((byte) 0xff, OutboxClient.PAYLOAD_BYTES_MAX);
    Bytes inner = Bytes.repeat((byte) 0xfe, 100);
    onChain(() -> {
      Deployment.send(bridge, Bytes.EMPTY);
      Deployment.send(bridge, longest);
      List<Bytes> arguments =
          List.of(
              Bytes.wrap("send".getBytes(StandardCharsets.US_ASCII)),
              Bytes.ofUnsignedLong(RemoteStream.CHAIN.value()),
              Bytes.concatenate(Bytes.ofUnsignedShort(inner.size()), inner));
      bridge.run(Transaction.call(bridge.user(), deployment.recipient(), arguments));
    });
    Views.Read read = views.readAll();
    assertEquals(
        List.of(Bytes.EMPTY, longest, inner),
        read.entries().stream().map(OutboxEntry::payload).toList());
    assertEquals(
        Bytes.wrap(deployment.recipientAddress().toBytes()), read.entries().getLast().sender());
    assertEquals(
        new KeccakAccumulator().chain(OUTGOING, Hash32.ZERO, read.entries()).getLast(),
        read.end().acc());
    assertEquals(OptionalLong.of(3), connector.sentCount(OUTGOING, views.head().ref()));
    assertFalse(connector.isAllReported(OUTGOING));

    // To a connector of other applications, these logs are a third party's.
    BridgeApps others =
        BridgeApps.of(deployment.recipient(), deployment.inbox(), deployment.registry());
    AlgodPool pool =
        new AlgodPool(
            TestBridge.CHAIN, deployment.genesisHash(), List.of(server.client()), () -> now);
    assertEquals(List.of(), new BlockReader(pool, others).get(views.round()).events());
  }

  @Test
  @Tag("OUT-2")
  final void aWrongCursorOrAnAlteredBlockGivesNoEntry() throws IOException {
    Bytes payload = Bytes.repeat((byte) 0x5a, 20);
    OutboxCursor start = connector.start(OUTGOING);
    onChain(() -> Deployment.send(bridge, payload));
    server.tamper((path, body) ->
        Bytes.fromHexString(
            body.toUnprefixedHexString()
                .replace(payload.toUnprefixedHexString(), "5b".repeat(20))));
    String problem =
        String.valueOf(assertThrows(ChainUnavailableException.class, views::head).getMessage());
    assertTrue(problem.contains("do not match its header"), problem);

    server.tamper((path, body) -> body);
    BlockHead head = views.head();
    OutboxCursor forked =
        new OutboxCursor(
            new BlockRef(start.block().number(), TypedData.hash("fork")), 0, Hash32.ZERO);
    assertEquals(
        new OutboxRead.FinalityBroken(forked.block(), start.block()),
        connector.readOutbox(OUTGOING, forked, head, 32));
    for (OutboxCursor wrong :
        List.of(
            new OutboxCursor(start.block(), 0, TypedData.hash("other")),
            new OutboxCursor(start.block(), 1, TypedData.hash("other")),
            new OutboxCursor(start.block(), 2, Hash32.ZERO))) {
      assertInstanceOf(OutboxRead.Suspect.class, connector.readOutbox(OUTGOING, wrong, head, 32));
    }
    assertEquals(3, connector.health().suspectReads());
    assertEquals(1, views.readAll().entries().size());
  }

  @Test
  @Tag("OUT-2")
  final void aDeploymentBlockAfterTheFirstEntryIsNoticed() throws IOException {
    onChain(() -> {
      Deployment.send(bridge, Bytes.of(1));
      bridge.passRounds(1);
    });
    BlockHead head = views.head();
    OutboxCursor late =
        new OutboxCursor(new BlockRef(head.ref().number() - 1, head.parentHash()), 0, Hash32.ZERO);
    String reason =
        assertInstanceOf(OutboxRead.Suspect.class, connector.readOutbox(OUTGOING, late, head, 32))
            .reason();
    assertTrue(reason.contains("chain.deployment-block"), reason);
  }

  @Test
  @Tag("CATCH-2")
  final void readingResumesFromATrueCheckpointInsideABlock() throws IOException {
    onChain(() ->
        bridge.run(
            Stream.of(1, 2)
                .flatMap(i ->
                    bridge
                        .outbox()
                        .send(
                            bridge.user(),
                            TestBridge.ALGO + i,
                            new OutboxClient.Message(
                                RemoteStream.CHAIN, TestRemote.DAPP, 50_000, 0, 0, Bytes.of(i)))
                        .stream())
                .toList()));
    List<OutboxEntry> entries = views.readAll().entries();
    Hash32 acc = new KeccakAccumulator().extend(OUTGOING, Hash32.ZERO, entries.getFirst());
    BlockHead head = views.head();
    assertEquals(
        entries.subList(1, 2),
        views.read(connector.resume(OUTGOING, head.ref(), 1, acc, head)).entries());
    assertThrows(
        ChainUnavailableException.class,
        () -> connector.resume(OUTGOING, head.ref(), 2, acc, head));
  }

  // --- Inbox ---

  @Test
  @Tag("AVM-4")
  final void aDeliveryExecutesWhatPassesAndAFailingEntryIsRetried() throws Exception {
    List.of(SUCCEED, FAIL, SUCCEED).forEach(this::message);
    BlockRef before = views.head().ref();
    SubmissionStatus.Mined mined = submissions.mined(remote.delivery(1, 3));
    assertEquals(Map.of(1L, Outcome.EXECUTED, 3L, Outcome.EXECUTED), outcomes());
    assertEquals(mined.block(), views.head().ref());
    assertEquals(List.of(3L, 0L), List.of(views.accepted().count(), views.settled().count()));
    assertEquals(0, connector.inbox(INCOMING, before).count());

    onChain(() -> recipient().setBroken(true));
    submissions.mined(remote.delivery(4, message(SUCCEED)));
    connector.settle();
    assertFalse(outcomes().containsKey(4L));
    onChain(() -> recipient().setBroken(false));
    connector.settle();
    assertEquals(Outcome.EXECUTED, outcomes().get(4L));
  }

  @Test
  @Tag("AVM-4")
  final void anEntryIsGivenUpOnlyAfterItsWindowAndALastTry() throws Exception {
    message(FAIL);
    message(Bytes.repeat((byte) 0, InboxClient.ARGUMENT_BYTES_MAX + 1));
    message(SUCCEED);
    onChain(() -> recipient().setBroken(true));
    submissions.mined(remote.delivery(1, 3));
    connector.settle();
    settleAfter(WINDOW - 1);
    assertEquals(Map.of(), outcomes());

    onChain(() -> recipient().setBroken(false));
    connector.settle();
    assertEquals(Map.of(1L, Outcome.FAILED, 3L, Outcome.EXECUTED), outcomes());
    assertTrue(
        views.eventsAfter(startRound).stream()
            .anyMatch(event ->
                event instanceof InboxEvent.EntryFailed failed
                    && failed.index() == 1
                    && new String(failed.reason().toArray(), StandardCharsets.US_ASCII)
                        .contains("window")));

    settleAfter(WINDOW / 2);
    assertEquals(0, views.settled().count());
    settleAfter(WINDOW / 2);
    assertEquals(Outcome.FAILED, outcomes().get(2L));
    assertEquals(views.accepted(), views.settled());
  }

  @Test
  @Tag("AVM-3")
  final void entriesThatAnotherAccountOnlyAcceptedExecuteOnceTheNodeHasThem() throws Exception {
    List.of(SUCCEED, SUCCEED).forEach(this::message);
    remote.isStored = false;
    onChain(() -> remote.acceptOnly(bridge, 1, 2));
    connector.settle();
    settleAfter(4);
    assertEquals(Map.of(), outcomes());
    assertEquals(List.of(2L, 0L), List.of(views.accepted().sequence(), views.settled().sequence()));

    remote.isStored = true;
    restart();
    connector.settle();
    assertEquals(Map.of(), outcomes(), "the submitter has the first turn");
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED, 2L, Outcome.EXECUTED), outcomes());
    assertEquals(views.accepted(), views.settled());
  }

  @Test
  @Tag("AVM-4")
  final void aMessageGetsOnlyTheTransactionsThatItsGasLimitPaysFor() throws Exception {
    // 12,000 opcodes take about 17 transactions.
    remote.message(deployment.recipientAddress(), 50_000, 0, TestRecipient.burn(3));
    submissions.mined(remote.delivery(1, 1));
    connector.settle();
    assertEquals(Map.of(), outcomes());

    remote.message(deployment.recipientAddress(), 200_000, 0, TestRecipient.burn(3));
    submissions.mined(remote.delivery(2, 2));
    assertEquals(Map.of(2L, Outcome.EXECUTED), outcomes());
  }

  @Test
  @Tag("AVM-5")
  final void receiptsAndAnswersAreReportedAndAFailingCallbackIsKept() throws Exception {
    onChain(() -> Deployment.send(bridge, Bytes.of(1)));
    OutboxEntry sent = views.readAll().entries().getFirst();
    OutboxEntry byApplication =
        new OutboxEntry(
            7,
            Bytes.wrap(deployment.recipientAddress().toBytes()),
            sent.recipient(),
            0,
            0,
            0,
            BigInteger.ZERO,
            Bytes.EMPTY);
    remote.system(SystemPayloads.receipt(Outcome.FAILED, List.of(sent)));
    remote.system(SystemPayloads.answer(sent, Outcome.FAILED, Bytes.of(9)));
    remote.system(SystemPayloads.answer(byApplication, Outcome.EXECUTED, Bytes.of(8)));
    onChain(() -> recipient().setBroken(true));
    submissions.mined(remote.delivery(1, 3));
    connector.settle();
    settleAfter(WINDOW);

    List<String> reported =
        views.eventsAfter(startRound).stream()
            .map(event ->
                switch (event) {
                  case InboxEvent.ReceiptReceived receipt ->
                      "receipt " + receipt.firstIndex() + receipt.outcomes();
                  case AnswerReceived answer ->
                      "answer "
                          + List.of(
                              answer.index(),
                              answer.outcome(),
                              answer.answer(),
                              answer.handled(),
                              answer.entry());
                  default -> "";
                })
            .filter(text -> !text.isEmpty())
            .toList();
    assertEquals(
        List.of(
            "receipt 1[FAILED]",
            "answer [1, FAILED, 0x09, true, 2]",
            "answer [7, EXECUTED, 0x08, false, 3]"),
        reported);
    assertEquals(1, connector.receipted(OUTGOING, views.head().ref()));
    assertTrue(connector.isAllReported(OUTGOING));
  }

  /** Returns a key that the scenario funds. Subclasses that share an algod need different ones. */
  TestKey unfundedKey() {
    return TestKey.of("poor");
  }

  @Test
  final void aNodeWithoutFundsSaysWhereToSendThemAndGivesNothingUp() throws Exception {
    TestKey poor = unfundedKey();
    AlgorandConnector unfunded =
        new AlgorandConnector(
            TestBridge.CHAIN,
            deployment.options("", server.url()),
            poor.address(),
            poor::sign,
            Duration.ofSeconds(1),
            () -> now);
    unfunded.useStoredEntries(remote);
    String account = poor.account().address().toString();
    Submission refused =
        unfunded.submitter(INCOMING).submit(remote.delivery(1, message(TestRecipient.burn(1))));
    assertTrue(assertInstanceOf(Submission.CannotPay.class, refused).reason().contains(account));
    assertTrue(
        unfunded
            .funds(poor.address(), 1)
            .orElseThrow()
            .remedy(unfunded.payee(poor.address()))
            .startsWith("send 2.4 native tokens or more to " + account));

    onChain(() -> {
      remote.acceptOnly(bridge, 1, 1);
      // This pays for giving up, but not for the execution.
      bridge.algod().fund(poor.account().address(), 106_000);
      bridge.passRounds(WINDOW);
    });
    unfunded.settle();
    assertEquals(Map.of(), outcomes());
    assertTrue(unfunded.sendingProblem().orElseThrow().remedy().contains(account));
  }

  // --- Validators ---

  @Test
  @Tag("EPOCH-1")
  final void dutiesSendHeartbeatsEndEpochsInTurnAndDeleteExpiredSets() throws IOException {
    ValidatorList validators = connector.validators().orElseThrow();
    ValidatorDuties duties = connector.duties();
    for (long epoch = 1; epoch <= 2; epoch++) {
      onChain(() -> {
        bridge.passSeconds(8 * TestBridge.DAY);
        bridge.awake(List.of(BYZANTINE));
      });
      duties.perform(1);
      duties.perform(1);
      assertEquals(
          epoch, validators.read().table().epoch().number(), "another node has the first turn");
      onChain(() -> bridge.passSeconds(RegistryDuties.TURN_SECONDS));
      duties.perform(1);
      assertEquals(epoch + 1, validators.read().table().epoch().number());
    }
    assertEquals(
        List.of(true, true), views.readAll().entries().stream().map(TableUpdate::isIn).toList());
    assertEquals("node.example:7000", validators.read().entry(0).endpoint());

    onChain(() -> bridge.passSeconds(31 * TestBridge.DAY));
    for (int i = 0; i < 3; i++) {
      duties.perform(0);
    }
    assertEquals(Optional.empty(), validators.trustedUntil(new Epoch(2)));
    assertEquals(Epoch.FIRST, validators.table(connector.firstEpoch(OUTGOING)).epoch());
  }

  @Test
  final void aPauseStopsSettlingAndItsEndRestartsTheClock() throws Exception {
    connector.duties().perform(0);
    message(FAIL);
    submissions.mined(remote.delivery(1, 1));
    onChain(() -> bridge.run(bridge.inbox().pause(bridge.guardian(), RemoteStream.CHAIN)));
    assertEquals(
        "Inbox: the stream is paused", submissions.refusal(remote.delivery(2, message(SUCCEED))));
    settleAfter(WINDOW);

    onChain(() -> {
      bridge.passSeconds(7 * TestBridge.DAY);
      bridge.awake(List.of(Deployment.NODE));
    });
    connector.duties().perform(0);
    connector.settle();
    assertEquals(Map.of(), outcomes());
    settleAfter(WINDOW);
    assertEquals(Map.of(1L, Outcome.FAILED), outcomes());
  }

  @Test
  @Tag("EPOCH-7")
  final void aFalseAccumulatorIsProvedAndSlashed() throws IOException {
    onChain(() -> {
      for (int i = 0; i < 3; i++) {
        Deployment.send(bridge, Bytes.of(i));
      }
    });
    Hash32 acc =
        new KeccakAccumulator().extend(OUTGOING, Hash32.ZERO, views.readAll().entries().getFirst());
    restart();
    assertEquals(Stage.NO_LIE, report(BYZANTINE, 1, acc).proceed(0));
    assertEquals(Stage.NO_BOND, report(TestKey.of("outsider"), 1, Hash32.ZERO).proceed(0));

    LieReport report = report(BYZANTINE, 1, TypedData.hash("forged"));
    long round = views.round();
    assertEquals(Stage.OPEN, report.proceed(1));
    assertEquals(round, views.round(), "another node has the first turn");
    now = now.plusSeconds(RegistryReport.TURN_SECONDS);
    List<Stage> stages =
        List.of(report.proceed(1), report.proceed(1), report.proceed(1), report.proceed(1));
    assertEquals(List.of(Stage.OPEN, Stage.OPEN, Stage.OPEN, Stage.BOND_LOST), stages);
    assertFalse(connector.validators().orElseThrow().isBonded(BYZANTINE.address()));
  }

  @Test
  @Tag("EPOCH-7")
  final void anUnsentEntryIsReportedOnlyAfterANewerBlock() throws IOException {
    LieReport report = report(BYZANTINE, 1, TypedData.hash("forged"));
    assertEquals(List.of(Stage.OPEN, Stage.OPEN), List.of(report.proceed(0), report.proceed(0)));
    onChain(() -> bridge.passSeconds(61));
    assertEquals(
        List.of(Stage.OPEN, Stage.BOND_LOST), List.of(report.proceed(0), report.proceed(0)));
  }

  private LieReport report(TestKey signer, long count, Hash32 acc) {
    return connector.report(signer.address(), List.of(deployment.statement(signer, count, acc)));
  }

  // --- Configuration ---

  @Test
  final void theConnectionsTermsAreRead() throws IOException {
    assertEquals(BundleLimits.V1, connector.bundleLimits(OUTGOING));
    assertEquals(
        Optional.of(
            new NamedOutboxes(
                ShortAddresses.ofApplication(deployment.outbox()), TestRemote.OUTBOX)),
        connector.namedOutboxes(OUTGOING));
    assertEquals(
        RemoteStream.table(),
        connector.believed(RemoteStream.CHAIN, views.accepted()).start().table());
    assertEquals(
        Optional.of(now.plus(Duration.ofDays(365))),
        connector.believesUntil(RemoteStream.CHAIN, views.head().ref()));
    assertEquals(InboxRecovery.NONE, connector.recovery(INCOMING, views.head().ref()));
    StreamId unknown = new StreamId(TestBridge.CHAIN, new RsmId(5));
    assertTrue(
        String.valueOf(
                assertThrows(ChainUnavailableException.class, () -> connector.firstEpoch(unknown))
                    .getMessage())
            .contains("mallard connect"));
  }

  @Test
  final void wrongApplicationsAreNamed() throws IOException {
    assertEquals(List.of(), connector.mistakes(OUTGOING));
    assertTrue(
        new DeploymentCheck(deployment.options("", server.url())).liveChecks(1).getFirst().ok());
    List<URI> urls = List.of(server.url());
    AlgorandOptions swapped =
        new AlgorandOptions(
            urls,
            "",
            deployment.genesisHash(),
            deployment.outbox(),
            /* inbox= */ deployment.registry(),
            /* registry= */ deployment.inbox(),
            Long.MAX_VALUE);
    assertEquals(
        List.of("inbox-app", "registry-app", "deployment-block"),
        open(swapped).mistakes(OUTGOING).stream().map(Mistake::key).toList());
    AlgorandOptions noOutbox =
        new AlgorandOptions(urls, "", deployment.genesisHash(), deployment.recipient(), 1, 2, 0);
    assertEquals(
        List.of("outbox-app"),
        open(noOutbox).mistakes(OUTGOING).stream().map(Mistake::key).toList());
    assertFalse(new DeploymentCheck(noOutbox).liveChecks(1).getFirst().ok());
  }

  @Test
  final void anotherNetworkIsRefused() {
    AlgorandOptions options =
        new AlgorandOptions(
            List.of(server.url()),
            "",
            Bytes32.ZERO,
            deployment.outbox(),
            deployment.inbox(),
            deployment.registry(),
            0);
    AlgorandConnector lost = open(options);
    String problem =
        String.valueOf(assertThrows(ChainUnavailableException.class, lost::heads).getMessage());
    assertTrue(problem.contains(deployment.genesisHash().toBase64String()), problem);
    assertEquals(EndpointStatus.State.WRONG_CHAIN, lost.endpoints().getFirst().state());
    assertFalse(new DeploymentCheck(options).liveChecks(1).getFirst().ok());
  }

  @Test
  final void aFailingAlgodIsPassedOverAndTheTokenIsNeverShown() throws IOException {
    String token = "secret-token";
    try (StubHttpServer echo =
        StubHttpServer.start(
            "/",
            exchange -> {
              try (exchange) {
                byte[] body =
                    ("no: " + exchange.getRequestHeaders().getFirst("X-Algo-API-Token"))
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(500, body.length);
                exchange.getResponseBody().write(body);
              }
            })) {
      AlgorandOptions options = deployment.options(token, URI.create(echo.url()), server.url());
      AlgorandConnector both = open(options);
      assertEquals(views.head(), both.heads().finalized());
      assertEquals(
          List.of(EndpointStatus.State.FAILING, EndpointStatus.State.HEALTHY),
          both.endpoints().stream().map(EndpointStatus::state).toList());
      assertTrue(both.endpoints().getLast().isInUse());
      String shown =
          List.of(
                  both.endpoints(),
                  both.health(),
                  options,
                  new DeploymentCheck(options).liveChecks(1))
              .toString();
      assertTrue(shown.contains("HTTP status 500: no") && !shown.contains(token), shown);
    }
  }
}
