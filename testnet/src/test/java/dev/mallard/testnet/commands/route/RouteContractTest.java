package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads routes on two connected chains without nodes. */
@Tag("system")
final class RouteContractTest {
  private static final RsmId A = new RsmId(7_301);
  private static final RsmId B = new RsmId(7_302);
  private static final BridgeAddress BOB = BridgeAddress.fromHex("0x" + "b0".repeat(20));

  @AutoClose private static ChainNetwork network;

  @BeforeAll
  static void connect(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
    network.deployConnected(A.value(), B.value());
  }

  @Test
  void aPairNeedsBothListingsAndTwoCorrectLinks() throws IOException {
    try (TestRoute lock = deploy(A, RouteMode.LOCK);
        TestRoute mint = deploy(B, RouteMode.ERC7802);
        TestRoute misled = deploy(A, RouteMode.LOCK);
        TestRoute wrong = deploy(B, RouteMode.ERC7802)) {
      lock.link(mint, TEN, ONE);
      assertEquals(List.of(), pairs(lock, mint), "only one side is linked");
      mint.link(lock, TEN, ONE);
      RoutePair pair = pairs(lock, mint).getFirst();
      assertEquals(
          new RouteCustody(RouteMode.LOCK, BridgeAddress.ZERO, 18), pair.source().custody());
      assertEquals(6, pair.destination().custody().decimals());
      assertEquals(List.of(), pairs(lock, wrong), "the peer is not listed");

      misled.link(wrong, TEN, ONE);
      String peer = misled.contract().address().toHex();
      wrong.send(ZERO, wrong.wrapper().link(misled.chain().number(), peer, TEN, true, TEN, ONE));
      assertEquals(List.of(), pairs(misled, wrong), "a link has the wrong decimals");
    }
  }

  @Test
  void anotherContractIsNoRoute() throws IOException {
    try (TestRoute route = deploy(A, RouteMode.LOCK)) {
      for (BridgeAddress other : List.of(route.chain().file().bridge(), BOB)) {
        assertEquals(Optional.empty(), new RouteContract(route.chain(), other).custody());
      }
    }
  }

  @Test
  void readsLimitsAndTheRecordOfATransfer() throws IOException {
    try (TestRoute lock = deploy(A, RouteMode.LOCK);
        TestRoute mint = deploy(B, RouteMode.ERC7802)) {
      lock.link(mint, TEN, TEN.pow(18));
      mint.link(lock, ZERO, ZERO);
      assertEquals(List.of(B), lock.contract().linkedChains());
      assertEquals(TEN, lock.contract().limit(B).orElseThrow().capacity());
      assertEquals(Optional.empty(), mint.contract().limit(A));

      BigInteger amount = TEN.pow(18);
      BigInteger fee = callView(lock.wrapper().quote(mint.chain().number()));
      var call =
          lock.wrapper().send(mint.chain().number(), BOB.toHex(), amount, ZERO, BOB.toHex(), ZERO);
      var sent = TokenRoute.getTransferSentEvents(lock.send(amount.add(fee), call));
      var id = new MessageId(new StreamId(A, B), sent.getFirst().index.longValueExact());
      RouteTransfer transfer = new RouteTransfer(id, amount, BOB, BOB);
      assertEquals(RouteTransfer.State.SENT, lock.contract().progress(transfer).state());
      assertEquals(RouteTransfer.State.UNKNOWN, mint.contract().progress(transfer).state());
      assertTrue(
          ChainFile.read(network.file(A.value()))
              .applications()
              .routes()
              .contains(lock.contract().address()));
    }
  }

  private static TestRoute deploy(RsmId chain, RouteMode mode) throws IOException {
    return TestRoute.deploy(network.file(chain.value()), mode, BridgeAddress.ZERO, 6);
  }

  private static List<RoutePair> pairs(TestRoute source, TestRoute destination) throws IOException {
    return RoutePair.between(listingOnly(source), listingOnly(destination));
  }

  private static EvmDeployment listingOnly(TestRoute route) {
    ListedApplications listed = ListedApplications.NONE.withRoute(route.contract().address());
    return new EvmDeployment(
        new DeployedChain(route.chain().file().with(listed), route.chain().chain()));
  }
}
