package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.setup.ChainClient;
import dev.mallard.setup.Wallet;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.BridgeDesk;
import dev.mallard.testnet.demo.StreamEvidence;
import dev.mallard.testnet.demo.SupplyEvidence;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's transfer, between two chains with one node process each. */
final class FirstTransferTest {
  @Test
  void itArrivesOnce(@TempDir Path temp) throws IOException {
    String dir = temp.resolve("net").toString();
    try {
      Typed.run("testnet", "up", "--stakes", "1/1", "--dir", dir);
      String sent = Typed.run("transfer", "--amount", "1", "--wait", "--dir", dir);
      assertTrue(sent.contains("sent 31337-31338-1"), sent);

      NetworkState state = LocalNetwork.view(new NetworkFolder(Path.of(dir))).state();
      try (BridgeDesk desk = BridgeDesk.open(state)) {
        assertARepeatedDeliveryLosesTheRace(desk, state.sides().getLast());
        SupplyEvidence nativeToken = desk.supplies().getFirst();
        assertEquals(BigInteger.TEN.pow(18), nativeToken.locked());
        assertEquals(BigInteger.TEN.pow(18), nativeToken.wrapped());
      }
    } finally {
      Typed.run("testnet", "down", "--dir", dir);
    }
  }

  private static void assertARepeatedDeliveryLosesTheRace(BridgeDesk desk, NetworkState.Side there)
      throws IOException {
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
