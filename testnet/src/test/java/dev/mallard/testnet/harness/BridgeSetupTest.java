package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.DemoTransferRequest;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the contract setup on two real chains. No bridge nodes run, so sent messages stay in the
 * Outbox.
 */
@Tag("system")
final class BridgeSetupTest {
  private static final BigInteger AMOUNT = BigInteger.valueOf(12_345);

  @TempDir private Path temp = Path.of("");

  @Test
  void contractsAreDeployedConnectedAndAcceptTransfers() throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 71, 10, 11, 12)) {
      NetworkState state = network.state();
      network.startClocks();
      try (TokenBridgeClient client = TokenBridgeClient.open(state)) {
        client.approve(List.of(Asset.TOKEN));
        String token = state.sides().get(1).contracts().orElseThrow().token();
        assertEquals(
            1, index(client, request(new Route(0, 1), DemoTransferRequest.NATIVE, client.user())));
        assertEquals(
            2, index(client, request(new Route(0, 1), DemoTransferRequest.NATIVE, client.user())));
        assertEquals(1, index(client, request(new Route(1, 0), token, client.user())));
        assertEquals(List.of(1L, 2L), client.sent(client.streams().get(0)));
        assertEquals(List.of(1L), client.sent(client.streams().get(1)));
        assertEquals(List.of(), client.executions(client.streams().get(0)));
        assertEquals(List.of(), client.deliveries(client.streams().get(0)));
        SupplyEvidence nativeSupply = client.supplies().getFirst();
        assertEquals(AMOUNT.multiply(BigInteger.TWO), nativeSupply.locked());
        assertEquals(
            nativeSupply.before().subtract(nativeSupply.locked()), nativeSupply.circulating());
      }
    }
  }

  @Test
  void blockTimestampsFollowTheSystemClock() throws IOException {
    try (DevChain chain = chain(73);
        ChainClient client = ChainClient.open(73, chain.rpcUrl().toString())) {
      chain.localChain().startClock();
      long before = client.latestBlock();
      waitForProcess("two new blocks", Duration.ofSeconds(10), () -> newest(client) > before + 1);
      long timestamp = client.timeOf(client.latestBlock());
      assertEquals(System.currentTimeMillis() / 1000.0, (double) timestamp, 2.5);
    }
  }

  private static long newest(ChainClient client) {
    try {
      return client.latestBlock();
    } catch (IOException e) {
      return -1;
    }
  }

  private static DemoTransferRequest request(Route route, String token, String recipient) {
    return new DemoTransferRequest(route, token, AMOUNT, recipient, 0, "0x");
  }

  private static long index(TokenBridgeClient client, DemoTransferRequest request)
      throws IOException {
    return client.awaitIndex(request.route().from(), client.send(request));
  }

  private DevChain chain(long id) throws IOException {
    return DevChain.start(temp, id, 1, 6);
  }
}
