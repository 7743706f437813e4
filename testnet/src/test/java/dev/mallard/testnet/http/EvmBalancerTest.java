package dev.mallard.testnet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.RealContracts;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.Submissions;
import dev.mallard.contracts.Outbox;
import dev.mallard.fixture.ScriptedServer.Exchange;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.TransactionDecoder;
import tools.jackson.databind.json.JsonMapper;

/** Runs a node's connector and the commands' client behind a balancer in front of anvil. */
@Tag("system")
final class EvmBalancerTest extends BalancerConformance {
  private static final Credentials KEY = Wallet.testCredentials(1);
  private static final int FINALITY_DEPTH = 2;

  @AutoClose private Anvil anvil;
  private RealContracts contracts;

  @BeforeAll
  void startChain(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, OUTGOING.source().value());
    contracts = new RealContracts(anvil, new RsmId(7002));
    contracts.connect(OUTGOING.destination(), remote().firstSet());
    anvil.stopMining();
  }

  @Override
  HttpEndpoint node() {
    return new HttpEndpoint(anvil.url(), Duration.ofMinutes(1), 1 << 22);
  }

  /** The connector's clock stands still, so that only blocks end its waits. */
  @Override
  ChainConnector connect(URI url) {
    EvmOptions options =
        new EvmOptions(
            OUTGOING.source(),
            List.of(url),
            Optional.empty(),
            contracts.outbox(),
            contracts.inbox(),
            contracts.registry(),
            Optional.empty(),
            0,
            Duration.ofHours(1),
            RpcLimits.DEFAULT,
            FeeOptions.DEFAULT);
    return new EvmConnector(
        options,
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        new CredentialsSigner(KEY),
        InstantSource.fixed(Instant.now()));
  }

  @Override
  RemoteChain remote() {
    return new RemoteChain(INCOMING, contracts.inbox());
  }

  @Override
  Balancer.Backend freeze() {
    long head = anvil.blockNumber();
    return new LaggingEvmNode(balancer, head, head - FINALITY_DEPTH);
  }

  @Override
  void sendMessage() {
    contracts.send(OUTGOING.destination(), 0, 0, new byte[1]);
  }

  @Override
  void finalizeBlocks() {
    anvil.mine(FINALITY_DEPTH + 1);
  }

  @Override
  Optional<String> broadcastIn(Exchange request) {
    return Optional.of(JsonMapper.shared().readTree(request.body()))
        .filter(call -> call.path("method").asString("").equals("eth_sendRawTransaction"))
        .map(call ->
            TransactionDecoder.decode(call.at("/params/0").asString()).getNonce().toString());
  }

  @Test
  void aDeliveryIsNotDroppedWhileOnlyTheLaggingBackendIsAskedForIt() throws Exception {
    DeliverySubmitter submitter = connector.submitter(INCOMING);
    Submission.Sent sent = new Submissions(submitter).sent(nextDelivery());
    balancer.lagIf(request -> request.body().contains("eth_getTransactionByHash"));
    for (int i = 0; i < 2; i++) {
      finalizeBlocks();
      attempt(() -> submitter.check(sent))
          .ifPresent(status -> assertTrue(isPendingOrSuccessful(status), status::toString));
    }
    balancer.route("C");
    assertTrue(new Submissions(submitter).mined(sent).success());
  }

  @Test
  void aRepeatedDeliveryKeepsItsNonceWhicheverPoolIsAsked() throws Exception {
    Submissions submissions = new Submissions(connector.submitter(INCOMING));
    Delivery delivery = nextDelivery();
    Submission.Sent sent = submissions.sent(delivery);
    for (String route : List.of("L", "C")) {
      balancer.route(route);
      sent = submissions.sent(delivery);
    }
    finalizeBlocks();
    assertTrue(submissions.mined(sent).success());
    assertOneTransactionWasSent();
  }

  @Test
  void aCommandDoesNotSkipTheLogsOfAMissingBlock() throws IOException {
    long from = anvil.blockNumber();
    sendMessage();
    finalizeBlocks();
    try (ChainClient client = ChainClient.connect(balancer.url())) {
      EventQuery query =
          client.events(contracts.outbox().toHex(), Outbox.SENT_EVENT, List.of()).since(from);
      balancer.route("CLLC");
      assertEquals(1, query.all().size());
      balancer.route("CLLC");
      assertTrue(query.newest().isPresent());
    }
  }

  /**
   * The balancer repeats the broadcast after it was mined, so the command is told "nonce too low".
   */
  @ParameterizedTest
  @ValueSource(strings = {"LLLC", "LCCCLC", "CLC", "CCLC"})
  void aCommandPaysOnceAlthoughABackendLacksItsTransaction(String route) throws IOException {
    Balancer.Backend frozen = freeze();
    balancer.lagIf(request -> broadcastIn(request).isPresent());
    balancer.setLagging(request -> {
      Balancer.Reply _ = balancer.forward(request);
      finalizeBlocks();
      balancer.setLagging(frozen);
      balancer.route(route);
      return balancer.forward(request);
    });
    try (ChainClient client = ChainClient.connect(balancer.url())) {
      assertTrue(
          client
              .transact(Wallet.open(client, 0), KEY.getAddress(), BigInteger.ONE, "0x")
              .isStatusOK());
    }
    assertOneTransactionWasSent();
  }
}
