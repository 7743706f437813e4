package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Keys;

/** {@code mallard route replace}, on chains whose newest blocks are not final. */
@Tag("system")
final class RouteReplaceTest {
  @AutoClose private static ChainPair chains;
  private static String admin;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    chains = new ChainPair(folder);
    admin = Accounts.keystore(folder, "admin", ADMIN);
  }

  private static Result asIssuer(TestBridge bridge, String line) {
    return chains.runWithKey(admin, line, bridge.files("--chain"));
  }

  private static List<BridgeAddress> listed(BridgedChain side) throws IOException {
    return side.file().applications().routes();
  }

  private static Result audit(TestBridge bridge) {
    return mallard("audit", bridge.a.path, bridge.b.path).succeeds();
  }

  @Test
  void aRouteFollowsItsBridgeToNewContractsOnceNoTransferIsOpen() throws Exception {
    try (TestBridge old = chains.newBridge(2);
        TestBridge next = chains.newBridge(2)) {
      asIssuer(
              old,
              "route deploy --lock 71=native --new 72 --name N --symbol RT --limit 4 --guardian "
                  + address(HOLDER))
          .succeeds();
      String route = listed(old.a).getFirst().toHex();
      String replace =
          "route replace " + route + " --at 71 " + String.join(" ", next.files("--successor"));
      old.deliver(old.sendByRoute(tokens(3))).succeeds();
      String open = old.sendByRoute(tokens(2));

      asIssuer(old, replace + " --dry-run").succeeds();
      assertEquals(List.of(), listed(next.a));
      asIssuer(old, replace).isUnfinished("neither paid nor refunded: " + open);
      audit(old).prints(open + " is in flight");
      old.deliver(open).succeeds();
      asIssuer(old, replace).isUnfinished("neither paid nor refunded: " + open);
      asIssuer(old, "route cancel " + open).succeeds();
      asIssuer(old, replace).isUnfinished("neither paid nor refunded: " + open);
      old.run("claim " + open).succeeds();
      asIssuer(old, replace).isUnfinished("neither paid nor refunded: " + open);
      old.deliver(old.b.lastMessageId(old.a)).succeeds();
      asIssuer(old, replace).isUnfinished("are final on chain 71");
      assertEquals(tokens(3), chains.a.client.balance(route));

      chains.finalizeBlocks();
      old.run(replace).isUnfinished("Next: the issuer");
      asIssuer(old, replace).succeeds();
      asIssuer(old, replace).succeeds();
      assertEquals(List.of(), listed(old.a));
      assertEquals(1, listed(next.a).size());
      assertEquals(ZERO, chains.a.client.balance(route));
      asIssuer(old, replace + " --abort").fails("handed over");

      mallard(next.readOnlyCommand("route", "status"))
          .succeeds("RT: ok", "limit 4 RT", "its own token");
      next.deliver(next.transfer("--from 72 --to 71 --token RT --amount 1")).succeeds();
      assertEquals(tokens(2), chains.a.client.balance(listed(next.a).getFirst().toHex()));
      audit(next).prints("and owes 2");
    }
  }

  @Test
  void aSuccessorRepairsAUsedLinkWithWrongDecimals() throws Exception {
    try (TestBridge bridge = chains.newBridge(2);
        TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 18)) {
      String peer = mint.contract().address().toHex();
      lock.send(ZERO, lock.wrapper().link(chains.b.id, peer, TEN, false, tokens(9), ONE));
      lock.send(ZERO, lock.wrapper().setOpen(chains.b.id, true));
      mint.link(lock, tokens(9), ONE);
      bridge.deliver(bridge.sendByRoute(tokens(3))).succeeds();
      String lost = bridge.sendByRoute(tokens(1));
      String replace = "route replace " + peer + " --at 72";

      asIssuer(bridge, replace).fails("with 10 decimals", "--accept audit-failed");
      replace += " --accept audit-failed";
      chains.finalizeBlocks();
      asIssuer(bridge, replace).isUnfinished();
      asIssuer(bridge, replace + " --abandon " + lost).succeeds();

      // A holder's chain file still lists the route that was replaced.
      var both = bridge.b.file().applications().withRoute(mint.contract().address());
      new ListingFile(bridge.b.path).write(both);
      bridge.read("route status --json").succeeds().hasItem("/routes", "/symbol='RT'", "/ok=true");
      assertEquals(tokens(4), chains.a.client.balance(listed(bridge.a).getFirst().toHex()));
    }
  }

  @Test
  void aSuccessorRepairsAUsedLinkWithAWrongPeer() throws Exception {
    try (TestBridge bridge = chains.newBridge(2);
        TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 18)) {
      lock.send(ZERO, lock.wrapper().link(chains.b.id, address(9), TEN, false, tokens(9), ONE));
      lock.send(ZERO, lock.wrapper().setOpen(chains.b.id, true));
      mint.link(lock, tokens(9), ONE);
      bridge.sendByRoute(tokens(1));
      String fromLock = "route replace " + lock.contract().address().toHex() + " --at 71";
      asIssuer(bridge, fromLock).fails("give its address");
      String replace =
          "route replace " + mint.contract().address().toHex() + " --at 72 --accept audit-failed";
      asIssuer(bridge, replace).fails("--accept audit-incomplete");
      chains.finalizeBlocks();
      asIssuer(bridge, replace + ",audit-incomplete").succeeds();
      asIssuer(bridge, "route deploy --route RT").succeeds();
      bridge.read("route status --json").succeeds().hasItem("/routes", "/symbol='RT'", "/ok=true");
    }
  }

  @Test
  void eachIssuerTakesItsTurnOnceTheSuccessorCanMint() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      var token = IssuerTokens.erc7802(bridge.b.path, 18);
      asIssuer(
              bridge,
              "route deploy --lock 71=native --mint 72=" + token.address().toHex() + " --limit 4")
          .succeeds();
      token.allow(listed(bridge.b).getFirst(), ONE);
      bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
      asIssuer(bridge, "route roles --at 72 --issuer " + Keys.toChecksumAddress(address(HOLDER)))
          .succeeds();
      String route = listed(bridge.a).getFirst().toHex();
      String replace = "route replace " + route + " --at 71";

      asIssuer(bridge, replace).isUnfinished("so that the successor can mint");
      bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
      token.allow(listed(bridge.b).getLast(), ONE);
      asIssuer(bridge, replace).isUnfinished();
      bridge.run(replace).isUnfinished();
      chains.finalizeBlocks();
      asIssuer(bridge, replace).isUnfinished();
      assertEquals(ZERO, chains.a.client.balance(route));
      asIssuer(bridge, replace + " --abort").fails();
      bridge.run(replace).isUnfinished();
      asIssuer(bridge, replace).succeeds();
      bridge.deliver(bridge.sendByRoute(tokens(1))).succeeds();
      audit(bridge).prints("and owes 3");
    }
  }

  @Test
  void noRefundIsRequestedForAnAbandonedTransfer() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      asIssuer(bridge, "route deploy --lock 71=native --new 72 --name N --symbol RT --limit 4")
          .succeeds();
      String route = listed(bridge.a).getFirst().toHex() + " --at 71";
      asIssuer(bridge, "route pause --at 72").succeeds();
      String cancelled = bridge.sendByRoute(tokens(2));
      bridge.deliver(cancelled).succeeds();
      asIssuer(bridge, "route cancel " + cancelled).succeeds();
      String replace = "route replace " + route + " --abandon " + cancelled;
      asIssuer(bridge, replace).isUnfinished();
      chains.finalizeBlocks();
      asIssuer(bridge, replace).succeeds();
      bridge.read("route list " + route).succeeds();

      BigInteger nonce = chains.b.nonce(HOLDER);
      bridge.run("claim " + cancelled).fails("abandoned");
      assertEquals(nonce, chains.b.nonce(HOLDER));
    }
  }

  @Test
  void anAbortedReplacementOpensTheRouteAgain() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      asIssuer(bridge, "route deploy --lock 71=native --reserve 72=5 --limit 4").succeeds();
      List<BridgeAddress> before = listed(bridge.a);
      String replace = "route replace " + before.getFirst().toHex() + " --at 71";
      bridge.sendByRoute(ONE);
      asIssuer(bridge, replace + " --without 72").expect(2);
      asIssuer(bridge, replace).isUnfinished();
      asIssuer(bridge, "route limit --limit 3").succeeds();
      asIssuer(bridge, replace + " --abort").succeeds();
      assertEquals(before, listed(bridge.a));
      bridge.sendByRoute(ONE);
      assertEquals(BigInteger.TWO, chains.a.client.balance(before.getFirst().toHex()));

      try (TestRoute released =
          TestRoute.deploy050(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18)) {
        String refused = "route replace " + released.contract().address().toHex() + " --at 71";
        asIssuer(bridge, refused).fails("release 0.5.0");
      }
    }
  }
}
