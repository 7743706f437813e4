package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.client.NodeApi;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.StreamEvidence;
import dev.mallard.testnet.demo.SupplyEvidence;
import dev.mallard.testnet.demo.TokenBridgeClient;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the README's first transfer, between two chains with one node process each. */
final class FirstTransferTest {
  @Test
  void itArrivesOnce(@TempDir Path temp) throws IOException {
    String dir = temp.resolve("net").toString();
    try {
      Typed.run("testnet", "up", "--stakes", "1/1", "--dir", dir);
      String sent = Typed.run("transfer", "--amount", "1", "--wait", "--dir", dir);
      assertTrue(sent.contains("sent 31337-31338-1"), sent);

      NetworkState state = LocalNetwork.view(new NetworkFolder(Path.of(dir))).state();
      try (TokenBridgeClient desk = TokenBridgeClient.open(state)) {
        assertARepeatedDeliveryLosesTheRace(desk, state.sides().getLast());
        SupplyEvidence nativeToken = desk.supplies().getFirst();
        assertEquals(BigInteger.TEN.pow(18), nativeToken.locked());
        assertEquals(BigInteger.TEN.pow(18), nativeToken.wrapped());
      }
      NetworkFolder folder = new NetworkFolder(Path.of(dir));
      Typed.run("audit", folder.chainFile(31337).toString(), folder.chainFile(31338).toString());
      String audit = Typed.run("audit", "--dir", dir);
      assertFalse(audit.contains("ot checked"), audit);
      Typed.assertSays(Typed.run("price", "--dir", dir), "recent deliveries: 1,");
      Typed.run("gateway", "status", "--dir", dir);
      assertTheNodeReadsBothChainsGovernance(state.sides().getFirst().nodes().getFirst());
    } finally {
      Typed.run("testnet", "down", "--dir", dir);
    }
  }

  private static void assertTheNodeReadsBothChainsGovernance(NetworkState.Node node) {
    try (HttpClient http = NodeApi.newHttpClient()) {
      NodeApi api = new NodeApi(node.restUrl(), http);
      Supplier<String> status = () -> api.statusText().orElse("");
      Pattern both = Pattern.compile("(?s)(governance 3133[78] +nothing is pending.*){2}");
      assertTrue(
          Await.until(Duration.ofMinutes(2), () -> both.matcher(status.get()).find()), status);
      Pattern fees = Pattern.compile("fees 31338-31337 +no recent delivery carried a message");
      assertTrue(
          Await.until(Duration.ofMinutes(2), () -> fees.matcher(status.get()).find()), status);
    }
  }

  private static void assertARepeatedDeliveryLosesTheRace(
      TokenBridgeClient desk, NetworkState.Side there) throws IOException {
    try (ChainClient chain = ChainClient.open(there.chainId(), there.rpcUrl())) {
      StreamId stream = desk.streams().getFirst();
      String won = desk.deliveries(stream).getFirst().hash();
      var winner = chain.web3j().ethGetTransactionByHash(won).send().getResult();
      Wallet rival = Wallet.open(chain, NetworkPlan.USER);
      String lost = chain.send(rival, winner.getTo(), BigInteger.ZERO, winner.getInput(), 500_000);
      assertThrows(IOException.class, () -> chain.awaitReceipt(lost));

      StreamEvidence seen =
          new StreamEvidence(stream, List.of(), desk.deliveries(stream), List.of());
      assertEquals(List.of(lost), seen.lostRaces().stream().map(race -> race.hash()).toList());
    }
  }
}
