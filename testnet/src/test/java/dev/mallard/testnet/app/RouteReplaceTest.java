package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.HolderChains.ADMIN;
import static dev.mallard.testnet.app.HolderChains.HOLDER;
import static dev.mallard.testnet.app.HolderChains.address;
import static dev.mallard.testnet.app.HolderChains.tokens;
import static dev.mallard.testnet.app.TestCli.assertContains;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.family.chain.ListingFile;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.app.HolderChains.Result;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Keys;

/** {@code mallard route replace}, on chains whose newest blocks are not final. */
@Tag("system")
final class RouteReplaceTest {
  private static HolderChains chains;
  private static String admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    chains = new HolderChains(folder);
    admin = TestCli.account(folder, "admin", ADMIN);
  }

  @AfterAll
  static void stop() {
    chains.close();
  }

  private static Result asIssuer(HolderBridge bridge, String line) {
    return chains.runWithKey(admin, line, bridge.files("--chain"));
  }

  private static List<BridgeAddress> listed(HolderBridge.Side side) throws IOException {
    return ChainFile.read(side.file()).applications().routes();
  }

  private static String audit(HolderBridge bridge) {
    return TestCli.run("audit", bridge.a.file().toString(), bridge.b.file().toString());
  }

  @Test
  void aRouteFollowsItsBridgeToNewContractsOnceNoTransferIsOpen() throws Exception {
    try (HolderBridge old = new HolderBridge(chains, false);
        HolderBridge next = new HolderBridge(chains, false)) {
      asIssuer(
              old,
              "route deploy --lock 71=native --new 72 --name N --symbol RT --limit 4 --guardian "
                  + address(HOLDER))
          .expect(0);
      String route = listed(old.a).getFirst().toHex();
      String replace =
          "route replace " + route + " --at 71 " + String.join(" ", next.files("--successor"));
      old.deliver(old.sendByRoute(tokens(3))).expect(0);
      String open = old.sendByRoute(tokens(2));

      asIssuer(old, replace + " --dry-run").expect(0);
      assertEquals(List.of(), listed(next.a));
      assertContains(
          asIssuer(old, replace).expect(75).text(), "neither paid nor refunded: " + open);
      assertContains(audit(old), open + " is in flight");
      old.deliver(open).expect(0);
      assertContains(
          asIssuer(old, replace).expect(75).text(), "neither paid nor refunded: " + open);
      asIssuer(old, "route cancel " + open).expect(0);
      assertContains(
          asIssuer(old, replace).expect(75).text(), "neither paid nor refunded: " + open);
      old.run("claim " + open).expect(0);
      assertContains(
          asIssuer(old, replace).expect(75).text(), "neither paid nor refunded: " + open);
      old.deliver(old.b.lastMessageId(old.a)).expect(0);
      assertContains(asIssuer(old, replace).expect(75).text(), "are final on chain 71");
      assertEquals(tokens(3), chains.a.client.balance(route));

      chains.finalizeBlocks();
      assertContains(old.run(replace).expect(75).text(), "Next: the issuer");
      asIssuer(old, replace).expect(0);
      asIssuer(old, replace).expect(0);
      assertEquals(List.of(), listed(old.a));
      assertEquals(1, listed(next.a).size());
      assertEquals(ZERO, chains.a.client.balance(route));
      assertContains(asIssuer(old, replace + " --abort").expect(1).text(), "handed over");

      assertContains(
          TestCli.run(next.readOnlyCommand("route", "status")),
          "RT: ok",
          "limit 4 RT",
          "its own token");
      next.deliver(next.transfer("--from 72 --to 71 --token RT --amount 1")).expect(0);
      assertEquals(tokens(2), chains.a.client.balance(listed(next.a).getFirst().toHex()));
      assertContains(audit(next), "and owes 2");
    }
  }

  @Test
  void aSuccessorRepairsAUsedLinkWithWrongDecimals() throws Exception {
    try (HolderBridge bridge = new HolderBridge(chains, false);
        TestRoute lock = TestRoute.deploy(bridge.a.file(), RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.file(), RouteMode.ERC7802, BridgeAddress.ZERO, 18)) {
      String peer = mint.contract().address().toHex();
      lock.send(ZERO, lock.wrapper().link(chains.b.id, peer, TEN, false, tokens(9), ONE));
      lock.send(ZERO, lock.wrapper().setOpen(chains.b.id, true));
      mint.link(lock, tokens(9), ONE);
      bridge.deliver(bridge.sendByRoute(tokens(3))).expect(0);
      String lost = bridge.sendByRoute(tokens(1));
      String replace = "route replace " + peer + " --at 72";

      assertContains(
          asIssuer(bridge, replace).expect(1).text(), "with 10 decimals", "--accept audit-failed");
      replace += " --accept audit-failed";
      chains.finalizeBlocks();
      asIssuer(bridge, replace).expect(75);
      asIssuer(bridge, replace + " --abandon " + lost).expect(0);

      // A holder's file still lists the predecessor.
      var both =
          ChainFile.read(bridge.b.file()).applications().withRoute(mint.contract().address());
      new ListingFile(bridge.b.file()).write(both);
      assertContains(TestCli.run(bridge.readOnlyCommand("route", "status")), "RT: ok");
      assertEquals(tokens(4), chains.a.client.balance(listed(bridge.a).getFirst().toHex()));
    }
  }

  @Test
  void aSuccessorRepairsAUsedLinkWithAWrongPeer() throws Exception {
    try (HolderBridge bridge = new HolderBridge(chains, false);
        TestRoute lock = TestRoute.deploy(bridge.a.file(), RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.file(), RouteMode.ERC7802, BridgeAddress.ZERO, 18)) {
      lock.send(ZERO, lock.wrapper().link(chains.b.id, address(9), TEN, false, tokens(9), ONE));
      lock.send(ZERO, lock.wrapper().setOpen(chains.b.id, true));
      mint.link(lock, tokens(9), ONE);
      bridge.sendByRoute(tokens(1));
      String fromLock = "route replace " + lock.contract().address().toHex() + " --at 71";
      assertContains(asIssuer(bridge, fromLock).expect(1).text(), "give its address");
      String replace =
          "route replace " + mint.contract().address().toHex() + " --at 72 --accept audit-failed";
      assertContains(asIssuer(bridge, replace).expect(1).text(), "--accept audit-incomplete");
      chains.finalizeBlocks();
      asIssuer(bridge, replace + ",audit-incomplete").expect(0);
      asIssuer(bridge, "route deploy --route RT").expect(0);
      assertContains(TestCli.run(bridge.readOnlyCommand("route", "status")), "RT: ok");
    }
  }

  @Test
  void eachIssuerTakesItsTurnOnceTheSuccessorCanMint() throws Exception {
    try (HolderBridge bridge = new HolderBridge(chains, false)) {
      var token = IssuerTokens.erc7802(bridge.b.file(), 18);
      asIssuer(
              bridge,
              "route deploy --lock 71=native --mint 72=" + token.address().toHex() + " --limit 4")
          .expect(0);
      token.allow(listed(bridge.b).getFirst(), ONE);
      bridge.deliver(bridge.sendByRoute(tokens(1))).expect(0);
      asIssuer(bridge, "route roles --at 72 --issuer " + Keys.toChecksumAddress(address(HOLDER)))
          .expect(0);
      String route = listed(bridge.a).getFirst().toHex();
      String replace = "route replace " + route + " --at 71";

      assertContains(asIssuer(bridge, replace).expect(75).text(), "so that the successor can mint");
      bridge.deliver(bridge.sendByRoute(tokens(1))).expect(0);
      token.allow(listed(bridge.b).getLast(), ONE);
      asIssuer(bridge, replace).expect(75);
      bridge.run(replace).expect(75);
      chains.finalizeBlocks();
      asIssuer(bridge, replace).expect(75);
      assertEquals(ZERO, chains.a.client.balance(route));
      asIssuer(bridge, replace + " --abort").expect(1);
      bridge.run(replace).expect(75);
      asIssuer(bridge, replace).expect(0);
      bridge.deliver(bridge.sendByRoute(tokens(1))).expect(0);
      assertContains(audit(bridge), "and owes 3");
    }
  }

  @Test
  void noRefundIsRequestedForAnAbandonedTransfer() throws Exception {
    try (HolderBridge bridge = new HolderBridge(chains, false)) {
      asIssuer(bridge, "route deploy --lock 71=native --new 72 --name N --symbol RT --limit 4")
          .expect(0);
      String route = listed(bridge.a).getFirst().toHex() + " --at 71";
      asIssuer(bridge, "route pause --at 72").expect(0);
      String cancelled = bridge.sendByRoute(tokens(2));
      bridge.deliver(cancelled).expect(0);
      asIssuer(bridge, "route cancel " + cancelled).expect(0);
      String replace = "route replace " + route + " --abandon " + cancelled;
      asIssuer(bridge, replace).expect(75);
      chains.finalizeBlocks();
      asIssuer(bridge, replace).expect(0);
      bridge.read("route list " + route).expect(0);

      BigInteger nonce = chains.b.nonce(HOLDER);
      bridge.run("claim " + cancelled).expect(1, "abandoned");
      assertEquals(nonce, chains.b.nonce(HOLDER));
    }
  }

  @Test
  void anAbortedReplacementOpensTheRouteAgain() throws Exception {
    try (HolderBridge bridge = new HolderBridge(chains, false)) {
      asIssuer(bridge, "route deploy --lock 71=native --reserve 72=5 --limit 4").expect(0);
      List<BridgeAddress> before = listed(bridge.a);
      String replace = "route replace " + before.getFirst().toHex() + " --at 71";
      bridge.sendByRoute(ONE);
      asIssuer(bridge, replace + " --without 72").expect(2);
      asIssuer(bridge, replace).expect(75);
      asIssuer(bridge, "route limit --limit 3").expect(0);
      asIssuer(bridge, replace + " --abort").expect(0);
      assertEquals(before, listed(bridge.a));
      bridge.sendByRoute(ONE);
      assertEquals(BigInteger.TWO, chains.a.client.balance(before.getFirst().toHex()));

      try (TestRoute released =
          TestRoute.deploy050(bridge.a.file(), RouteMode.LOCK, BridgeAddress.ZERO, 18)) {
        String refused = "route replace " + released.contract().address().toHex() + " --at 71";
        assertContains(asIssuer(bridge, refused).expect(1).text(), "release 0.5.0");
      }
    }
  }
}
