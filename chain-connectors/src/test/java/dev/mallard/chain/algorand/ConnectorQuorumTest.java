package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.RemoteStream.OUTGOING;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.SUCCEED;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.stake.Epoch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a connector that needs two of three proxies of a real algod. The first is the faulty one.
 */
@Tag("clients")
@Tag("OUT-5")
@ExtendWith(SharedAlgod.class)
final class ConnectorQuorumTest {
  @AutoClose private AlgodProxy first;
  @AutoClose private AlgodProxy second;
  @AutoClose private AlgodProxy third;
  @AutoClose private AlgorandConnector connector;
  private TestBridge bridge;
  private Deployment apps;
  private Views views;
  private RemoteStream remote;
  private DeliverySubmitter submitter;

  /** A way in which an algod can make an executable message look as if it failed. */
  enum Sabotage {
    FAILED_SIMULATION,
    HIDDEN_REFERENCES,
    INFLATED_BUDGET,
    SWALLOWED_GROUP
  }

  @BeforeEach
  void open(DevAlgod algod) throws IOException {
    first = new AlgodProxy(algod.http());
    second = new AlgodProxy(algod.http());
    third = new AlgodProxy(algod.http());
    bridge = Deployment.deploy(algod);
    apps = Deployment.connect(bridge);
    connector =
        Deployment.open(
            new AlgorandOptions(
                List.of(first.url(), second.url(), third.url()),
                "",
                apps.genesisHash(),
                apps.outbox(),
                apps.inbox(),
                apps.registry(),
                apps.round()),
            2,
            InstantSource.system());
    views = new Views(connector);
    remote = new RemoteStream(apps.inbox());
    connector.useStoredEntries(remote);
    submitter = connector.submitter(INCOMING);
  }

  @Test
  void theConnectorReadsTheRoundThatAQuorumHas() throws Exception {
    assertEquals(List.of(), connector.mistakes(OUTGOING));
    assertEquals(RemoteStream.table(), connector.remoteStakeTable(RemoteStream.CHAIN, Epoch.FIRST));
    assertEquals(2, connector.validators().orElseThrow().read().table().validators().size());
    assertEquals(Optional.empty(), connector.validators().orElseThrow().trustedUntil(new Epoch(2)));

    Submissions submissions = new Submissions(submitter);
    second.lastRound = bridge.round();
    third.lastRound = bridge.round();
    Deployment.send(bridge, Bytes.of(1));
    Submission.Sent sent = submissions.sent(remote.delivery(1, message(SUCCEED)));
    assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent));
    assertEquals(0, views.accepted().count());
    assertEquals(List.of(), views.readAll().entries());

    second.lastRound = 0;
    third.lastRound = 0;
    assertTrue(submissions.mined(sent).success());
    assertEquals(1, views.settled().count());
    assertEquals(Bytes.of(1), views.readAll().entries().getFirst().payload());
    connector.duties().perform(0);
    connector.health().endpoints().forEach(each -> assertEquals(0, each.failures()));

    second.isDown = true;
    third.isDown = true;
    assertThrows(ChainUnavailableException.class, views::head);
  }

  @ParameterizedTest
  @EnumSource
  void oneAlgodCannotHaveAMessageGivenUp(Sabotage sabotage) throws Exception {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    switch (sabotage) {
      case FAILED_SIMULATION -> first.failsSimulation = ConnectorQuorumTest::isExecution;
      case HIDDEN_REFERENCES ->
          editSimulations(
              group -> group.without("unnamed-resources-accessed").without("failure-message"));
      case INFLATED_BUDGET -> editSimulations(group -> group.with("app-budget-consumed", 70_000));
      case SWALLOWED_GROUP -> first.loses = ConnectorQuorumTest::isExecution;
    }
    assertEquals(Map.of(1L, Outcome.EXECUTED), settleLate());
  }

  @Test
  void aDisputedMessageWaitsAndAFailingOneIsGivenUp() throws Exception {
    message(SUCCEED);
    remote.acceptOnly(bridge, 1, message(TestRecipient.FAIL));
    first.failsSimulation = ConnectorQuorumTest::isExecution;
    third.isDown = true;
    assertEquals(Map.of(2L, Outcome.FAILED), settleLate());
    third.isDown = false;
    assertEquals(Map.of(1L, Outcome.EXECUTED, 2L, Outcome.FAILED), settleLate());
  }

  @ParameterizedTest
  @ValueSource(longs = {-9, 1_000})
  void noGroupIsSentThatIsAboutToExpireOrValidOnlyLater(long error) throws Exception {
    long round = bridge.round();
    first.edits =
        (path, response) ->
            path.endsWith("/params")
                ? new String(response, StandardCharsets.UTF_8)
                    .replaceFirst("(\"last-round\":) *[0-9]+", "$1 " + (round + error))
                    .getBytes(StandardCharsets.UTF_8)
                : response;
    AtomicLong firstValid = new AtomicLong();
    second.edits =
        (path, response) -> {
          if (path.contains("/pending/")) {
            firstValid.set(
                MsgpackValue.parse(response)
                    .map()
                    .get("txn")
                    .map()
                    .get("txn")
                    .map()
                    .get("fv")
                    .uint64());
          }
          return response;
        };
    assertTrue(new Submissions(submitter).mined(remote.delivery(1, message(SUCCEED))).success());
    assertEquals(round, firstValid.get());
  }

  @Test
  void anAlgodThatPlansAnExecutionTooSlowlyDoesNotGetItsGroupSent() throws Exception {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    AtomicLong stalledUntil = new AtomicLong(-1);
    first.edits =
        (path, response) -> {
          if (path.contains("/simulate")
              && isExecution(Bytes.wrap(response))
              && stalledUntil.get() < 0) {
            assertDoesNotThrow(() -> {
              bridge.passRounds(7);
              views.head();
              stalledUntil.set(bridge.round());
            });
          }
          return response;
        };
    // The last group that the second algod simulates is the one that is sent.
    AtomicLong firstValid = new AtomicLong();
    second.edits =
        (path, response) -> {
          if (path.contains("/simulate") && isExecution(Bytes.wrap(response))) {
            MsgpackMap field = MsgpackValue.parse(response).map();
            for (String name : List.of("txn-groups", "txn-results")) {
              field = field.get(name).list(MsgpackValue::map).getFirst();
            }
            for (String name : List.of("txn-result", "txn", "txn")) {
              field = field.get(name).map();
            }
            firstValid.set(field.get("fv").uint64());
          }
          return response;
        };
    assertEquals(Map.of(1L, Outcome.EXECUTED), settleLate());
    assertEquals(stalledUntil.get(), firstValid.get());
  }

  @Test
  void anInclusionNeedsAQuorumAndADisputeEndsWithTheGroupsValidity() throws Exception {
    first.edits =
        (path, response) ->
            path.contains("/pending/")
                ? MsgpackValue.parse(response)
                    .map()
                    .with("confirmed-round", apps.round())
                    .encoded()
                    .toArray()
                : response;
    Submissions submissions = new Submissions(submitter);
    Submission.Sent sent = submissions.sent(remote.delivery(1, message(SUCCEED)));
    assertEquals(views.head().ref(), submissions.mined(sent).block());
    third.isDown = true;
    assertInstanceOf(SubmissionStatus.Pending.class, submitter.check(sent));
    bridge.passRounds(20);
    assertEquals(1, views.accepted().count());
    assertFalse(submissions.mined(sent).success());
  }

  private long message(Bytes payload) {
    return remote.message(apps.recipientAddress(), payload);
  }

  /** Tries the entries after their window, more often than any rule for giving up needs. */
  private Map<Long, Outcome> settleLate() throws IOException {
    for (int i = 0; i < 9 && views.settled().count() < views.accepted().count(); i++) {
      bridge.passRounds(Deployment.WINDOW_ROUNDS + 1);
      connector.settle();
    }
    return views.outcomesAfter(apps.round());
  }

  private void editSimulations(UnaryOperator<MsgpackMap> edit) {
    first.edits =
        (path, response) -> {
          if (!path.contains("/simulate") || !isExecution(Bytes.wrap(response))) {
            return response;
          }
          MsgpackMap result = MsgpackValue.parse(response).map();
          return result
              .withList(
                  "txn-groups",
                  result.get("txn-groups").list(MsgpackValue::map),
                  group -> edit.apply(group).toValue())
              .encoded()
              .toArray();
        };
  }

  private static boolean isExecution(Bytes encoded) {
    return encoded.toHexString().contains(InboxClient.EXECUTE.selector().toUnprefixedHexString());
  }
}
