package dev.mallard.chain.algorand;

import static dev.mallard.chain.algorand.RemoteStream.INCOMING;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.FAIL;
import static dev.mallard.chain.algorand.internal.app.TestRecipient.SUCCEED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.Submission;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.fixture.StubHttpServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that one entry, one error or one response cannot stop or drain a node, on a real algod. */
@Tag("clients")
@Tag("AVM-4")
@ExtendWith(SharedAlgod.class)
final class SettlerFaultsTest {
  /** The proxy fails every execution that contains these bytes. */
  private static final Bytes POISON = Bytes.wrap("no simulation".getBytes(UTF_8));

  private static final Pattern BOX_VALUE = Pattern.compile("(?<=\"value\":\")[^\"]*");
  private static final long TIMEOUT_SECONDS = 20;
  private static final String SEND_PATH = "/v2/transactions";

  /** A group is no longer valid after this many rounds. */
  private static final long EXPIRY_ROUNDS = 11;

  private volatile Fault fault = (_, _) -> false;
  private volatile UnaryOperator<String> editsJson = json -> json;
  private TestBridge bridge;
  private Deployment deployment;
  private RemoteStream remote;
  private StubHttpServer proxy;
  private AlgorandConnector connector;
  private DeliverySubmitter submitter;

  /** Runs before the proxy forwards a request, and returns whether it responds with 503 instead. */
  private interface Fault {
    boolean fails(String path, byte[] body) throws IOException;
  }

  @BeforeEach
  void open(DevAlgod algod) throws IOException {
    bridge = Deployment.deploy(algod);
    deployment = Deployment.connect(bridge);
    remote = new RemoteStream(deployment.inbox());
    proxy = StubHttpServer.start("/", exchange -> forward(algod.http(), exchange));
    connect(InstantSource.system());
  }

  @AfterEach
  void close() {
    connector.close();
    proxy.close();
  }

  private void connect(InstantSource clock) {
    connector = Deployment.open(deployment.options("", URI.create(proxy.url())), clock);
    connector.useStoredEntries(remote);
    submitter = connector.submitter(INCOMING);
  }

  private void forward(HttpEndpoint algod, HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      byte[] body = exchange.getRequestBody().readAllBytes();
      int status = 200;
      byte[] response;
      try {
        if (fault.fails(path, body)
            || (Bytes.wrap(body).toHexString().contains(POISON.toUnprefixedHexString())
                && isExecution(body))) {
          status = 503;
          response = POISON.toArray();
        } else if (exchange.getRequestMethod().equals("POST")) {
          response = algod.post(path, exchange.getRequestHeaders().getFirst("content-type"), body);
        } else {
          response = algod.getOrThrow(path);
          if (response.length > 0 && response[0] == '{') {
            response = editsJson.apply(new String(response, UTF_8)).getBytes(UTF_8);
          }
        }
      } catch (HttpStatusException e) {
        status = e.status();
        response = e.body().getBytes(UTF_8);
      }
      exchange.sendResponseHeaders(status, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private static boolean isExecution(byte[] request) {
    return Bytes.wrap(request)
        .toHexString()
        .contains(InboxClient.EXECUTE.selector().toUnprefixedHexString());
  }

  private long message(Bytes payload) {
    return remote.message(deployment.recipientAddress(), payload);
  }

  private Map<Long, Outcome> outcomes() throws IOException {
    return new Views(connector).outcomesAfter(deployment.round());
  }

  private void settleAfter(long rounds) throws IOException {
    bridge.passRounds(rounds);
    connector.settle();
  }

  @Test
  void anEntryThatCannotBePlannedStopsNoOtherAndIsGivenUpInTheEnd() throws Exception {
    message(Bytes.concatenate(SUCCEED, POISON));
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    connector.settle();
    settleAfter(3);
    settleAfter(1);
    assertEquals(Map.of(2L, Outcome.EXECUTED), outcomes());
    for (int i = 0; i < 5; i++) {
      settleAfter(Deployment.WINDOW_ROUNDS);
    }
    assertEquals(Map.of(1L, Outcome.FAILED, 2L, Outcome.EXECUTED), outcomes());
  }

  @Test
  void anEntryThatCannotBePlannedIsStillAccepted() throws Exception {
    long index = message(Bytes.concatenate(SUCCEED, POISON));
    assertTrue(new Submissions(submitter).mined(remote.delivery(1, index)).success());
    assertEquals(1, new Views(connector).accepted().count());
  }

  @Test
  void aSimulationThatFailsAfterManyRoundsDoesNotLetTheAcceptanceExpire() throws Exception {
    connect(InstantSource.fixed(Instant.EPOCH));
    fault =
        (_, body) -> {
          if (isExecution(body)) {
            bridge.passRounds(EXPIRY_ROUNDS);
          }
          return isExecution(body);
        };
    assertTrue(new Submissions(submitter).mined(remote.delivery(1, message(SUCCEED))).success());
    assertEquals(1, new Views(connector).accepted().count());
  }

  @Test
  void slowRecipientsEndTheBisectionAndDoNotLetTheAcceptanceExpire() throws Exception {
    AtomicInteger simulations = new AtomicInteger();
    connect(() -> Instant.EPOCH.plusSeconds(30L * simulations.get()));
    fault =
        (_, body) -> {
          if (isExecution(body) && simulations.incrementAndGet() == 1) {
            bridge.passRounds(EXPIRY_ROUNDS);
          }
          return false;
        };
    List.of(FAIL, FAIL, FAIL, FAIL).forEach(this::message);
    assertTrue(new Submissions(submitter).mined(remote.delivery(1, 4)).success());
    assertEquals(4, new Views(connector).accepted().count());
    assertEquals(1, simulations.get());
  }

  @Test
  void anEntryThatABisectionDidNotReachIsTriedBeforeThoseThatFailedAlone() throws Exception {
    List.of(FAIL, FAIL, FAIL, FAIL, FAIL, FAIL).forEach(this::message);
    remote.acceptOnly(bridge, 1, 6);
    connector.settle();
    settleAfter(3);

    message(FAIL);
    long index = message(SUCCEED);
    remote.acceptOnly(bridge, 7, index);
    connector.settle(Duration.ZERO);
    bridge.passRounds(3);
    connector.settle(Duration.ZERO);
    assertFalse(outcomes().containsKey(index));
    bridge.passRounds(1);
    connector.settle(Duration.ZERO);
    assertEquals(Outcome.EXECUTED, outcomes().get(index));
  }

  @Test
  void anOutageOfSimulationsDoesNotCountTowardsGivingUp() throws Exception {
    acceptAndTryLateDuring((path, _) -> path.contains("simulate"));
    fault = (_, body) -> isExecution(body);
    settleAfter(Deployment.WINDOW_ROUNDS * 4);
    assertEquals(Map.of(), outcomes());
    fault = (_, _) -> false;
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  void anOutageOfSendingDoesNotCountTowardsGivingUp() throws Exception {
    acceptAndTryLateDuring((path, _) -> path.equals(SEND_PATH));
    // The recipient passes the simulation, and then algod refuses the execution once.
    TestRecipient recipient = new TestRecipient(bridge, deployment.recipient());
    fault =
        (path, body) -> {
          if (path.equals(SEND_PATH) && isExecution(body)) {
            recipient.setBroken(true);
          }
          return false;
        };
    settleAfter(3);
    assertEquals(Map.of(), outcomes());
    fault = (_, _) -> false;
    recipient.setBroken(false);
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  /** Accepts a sound entry, and lets the node try it four times after its window. */
  private void acceptAndTryLateDuring(Fault outage) throws IOException {
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    fault = outage;
    for (int i = 0; i < 4; i++) {
      settleAfter(Deployment.WINDOW_ROUNDS);
    }
    assertEquals(Map.of(), outcomes());
  }

  @Test
  void aPassWithoutTimeSendsOneGroupAndLeavesTheRestToTheNext() throws Exception {
    for (int i = 0; i < 15; i++) {
      message(SUCCEED);
    }
    remote.acceptOnly(bridge, 1, 15);
    connector.settle();
    bridge.passRounds(3);
    connector.settle(Duration.ZERO);
    int executed = outcomes().size();
    assertTrue(executed > 0 && executed < 15, executed + " entries were executed");
    settleAfter(1);
    assertEquals(15, outcomes().values().stream().filter(Outcome.EXECUTED::equals).count());
  }

  @Test
  void noGroupIsPlannedWithMoreThanTheLargestFee() throws Exception {
    // Three times a fee that passes is still below the planner's own limit of 1 ALGO.
    showPrice(200);
    assertTrue(submitter.hasRecovered());
    showPrice(600);
    assertFalse(submitter.hasRecovered());
  }

  @Test
  void aCongestedPoolIsPaidOnlyUpToAPriceWhichIsLowerForDeliveries() throws Exception {
    long index = remote.message(deployment.recipientAddress(), 10_000, 0, SUCCEED);
    long balance = bridge.balance(Deployment.NODE.account().address());
    Submissions submissions = new Submissions(submitter);
    showPrice(17);
    String problem =
        assertThrows(
                ChainUnavailableException.class, () -> submitter.submit(remote.delivery(1, index)))
            .toString();
    assertTrue(problem.contains("congested"), problem);
    assertEquals(balance, bridge.balance(Deployment.NODE.account().address()));
    showPrice(16);
    assertTrue(submissions.mined(remote.delivery(1, index)).success());

    showPrice(65);
    settleAfter(2 * Deployment.WINDOW_ROUNDS);
    assertEquals(Map.of(), outcomes());
    showPrice(64);
    settleAfter(3);
    assertEquals(Map.of(1L, Outcome.EXECUTED), outcomes());
  }

  @Test
  void aDeliveryIsPlannedAgainIfAnExecutionDeletesItsPage() throws Exception {
    showPrice(1);
    remote.acceptOnly(bridge, 1, message(SUCCEED));
    String accept = InboxClient.ACCEPT.selector().toUnprefixedHexString();
    fault =
        (path, body) -> {
          if (path.equals(SEND_PATH) && Bytes.wrap(body).toHexString().contains(accept)) {
            fault = (_, _) -> false;
            bridge.run(
                bridge
                    .inbox()
                    .execute(
                        bridge.user(),
                        RemoteStream.CHAIN,
                        Deployment.NODE.address(),
                        remote.read(INCOMING, 1).getFirst(),
                        Bytes.EMPTY));
          }
          return false;
        };

    assertInstanceOf(
        Submission.NotYet.class, submitter.submit(remote.delivery(2, message(SUCCEED))));
    assertTrue(new Submissions(submitter).mined(remote.delivery(2, 2)).success());
  }

  @Test
  void congestionBuysARecipientNoMoreBudget() throws Exception {
    remote.message(deployment.recipientAddress(), 10_000, 0, TestRecipient.burn(5));
    remote.acceptOnly(bridge, 1, remote.message(deployment.recipientAddress(), 10_000, 0, SUCCEED));
    showPrice(16);
    connector.settle();
    settleAfter(3);

    assertEquals(Map.of(2L, Outcome.EXECUTED), outcomes());
  }

  private void showPrice(long feePerByte) {
    editsJson = json -> json.replace("\"fee\":0", "\"fee\":" + feePerByte);
  }

  @Test
  void theSettlersThreadSurvivesAnInternalError() throws Exception {
    CountDownLatch errors = new CountDownLatch(2);
    connect(() -> {
      if (Thread.currentThread().getName().equals("settler")) {
        errors.countDown();
        throw new IllegalStateException("an injected error");
      }
      return Instant.EPOCH;
    });
    connector.onHeadHint(() -> {});
    assertTrue(errors.await(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  void theHeadWatcherSurvivesAnErrorOfItsListener() throws Exception {
    Semaphore hints = new Semaphore(0);
    connector.onHeadHint(() -> {
      hints.release();
      throw new IllegalStateException("an injected error");
    });
    assertTrue(hints.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    bridge.passRounds(1);
    assertTrue(hints.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  @Test
  @Tag("AVM-5")
  void aReserveThatPaysForNoKeptEntryCausesAWarning() throws Exception {
    showReserve(Deposits.KEPT_ENTRY - 1);
    assertEquals(1, connector.warnings().size());
    assertTrue(connector.warnings().getFirst().remedy().contains("add_reserve"));
    showReserve(Deposits.KEPT_ENTRY);
    assertEquals(List.of(), connector.warnings());
  }

  /** Lets the connector read a new round, in which the stream's first reserve is replaced. */
  private void showReserve(long microAlgos) throws IOException {
    String first = Bytes.ofUnsignedLong(16 * Deposits.KEPT_ENTRY).toUnprefixedHexString();
    String shown = Bytes.ofUnsignedLong(microAlgos).toUnprefixedHexString();
    editsJson =
        json ->
            BOX_VALUE
                .matcher(json)
                .replaceAll(value -> {
                  String box = Bytes.wrap(Base64.getDecoder().decode(value.group())).toHexString();
                  return Bytes.fromHexString(box.replace(first, shown)).toBase64String();
                });
    bridge.awake(List.of(Deployment.NODE)); // Only a call makes the connector read the state.
    var _ = connector.heads();
  }
}
