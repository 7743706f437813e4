package dev.mallard.testnet.fork;

import static dev.mallard.testnet.fork.ForkBridge.ANVIL;
import static dev.mallard.testnet.fork.ForkBridge.GETH;
import static dev.mallard.testnet.fork.ForkBridge.LIMIT;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Runs a bridge through geth's Amsterdam fork with transfers in flight, and checks on the chains
 * that each of them ends up paid or refunded.
 */
@Tag("system")
final class ForkTest {
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final int ABOVE_LIMIT = LIMIT + 10;

  /** Creates a contract that accepts a gateway's message, and logs it under topic 0. */
  private static final String GATEWAY_RECIPIENT = "6c5f5f5fa160045f5f3760205ff35f52600d6013f3";

  private final List<Expected> expected = new ArrayList<>();
  private final Map<Long, String> gatewayRecipients = new HashMap<>();
  private ForkBridge bridge;
  private int accounts;

  /** The whole tokens that an account must hold in the end. */
  private record Expected(
      String reason, long chain, BridgeAddress token, BridgeAddress account, int tokens) {}

  /** The two accounts of a transfer. Neither exists before it, so every payout adds state. */
  private record Parties(BridgeAddress recipient, BridgeAddress refundTo) {}

  @Test
  void nothingIsStrandedWhenABridgeCrossesTheFork(@TempDir Path folder) throws Exception {
    try (ForkBridge started = new ForkBridge(folder)) {
      bridge = started;
      bridge.setUp();
      for (long chain : List.of(ANVIL, GETH)) {
        gatewayRecipients.put(
            chain,
            bridge.chain(chain).chain().deploy(bridge.user(chain), GATEWAY_RECIPIENT, List.of()));
      }
      transferBeforeTheFork();

      bridge.nodes.forEach(ValidatorNode::stop);
      String failedOnRoute = sendWithTheOldArrivalGas();
      List<String> expired = sendTransfersThatExpire();
      scheduleTheFork();
      raiseTheArrivalGas();
      sendWithTheNewArrivalGas();
      crossTheFork();

      recoverRefunds(failedOnRoute, expired);
      sendFromTheForkedChain();
      letTheWatcherPause(folder);
      List<ValidatorNode> joined = List.of(join(ANVIL), join(GETH));
      // This time skip ends all payouts' delays, and the wait until the new validators' bonds count
      // as stake.
      bridge.skip(Duration.ofHours(12));
      bridge.asUser("release");
      changeValidators(joined);
      assertNothingIsStranded();
    }
  }

  private void transferBeforeTheFork() throws Exception {
    startNodes();
    bridge.asUser("transfer --amount 2 --from " + ANVIL);
    bridge.asUser("transfer --amount 2 --from " + GETH);
    bridge.awaitIdle();
    assertFalse(hasArrivalGasAlert());
  }

  /**
   * Sends a TokenBridge transfer, a purchase of gas and a route's transfer, each with too little
   * gas to execute after the fork. Returns the ID of the route's transfer.
   */
  private String sendWithTheOldArrivalGas() throws IOException {
    Parties mint = send(ANVIL, NATIVE, 1, ZERO);
    expect("refund of a first mint", ANVIL, NATIVE, mint.refundTo(), 1);
    expect("refunded gas", GETH, NATIVE, buyGas(), 0);
    expect("refund of a route", ANVIL, NATIVE, sendOnRoute(1).refundTo(), 1);
    return bridge.lastMessage(ANVIL);
  }

  /** Sends transfers from geth whose refunds arrive after the fork, and returns their IDs. */
  private List<String> sendTransfersThatExpire() throws IOException {
    long now = bridge.geth.rpc().block("latest").orElseThrow().timestampSeconds();
    BigInteger deadline = BigInteger.valueOf(now + Duration.ofMinutes(30).toSeconds());
    BridgeAddress wrapped = bridge.wrapped(ANVIL);
    Parties burned = send(GETH, wrapped, 2, deadline);
    expect("refund to an empty balance", GETH, wrapped, burned.refundTo(), 2);
    String first = bridge.lastMessage(GETH);
    Parties large = send(GETH, NATIVE, ABOVE_LIMIT, deadline);
    expect("delayed refund", GETH, NATIVE, large.refundTo(), ABOVE_LIMIT);
    return List.of(first, bridge.lastMessage(GETH));
  }

  /** Stops geth's blocks, so that deliveries that were estimated before the fork run after it. */
  private void scheduleTheFork() throws Exception {
    bridge.geth.scheduleFork();
    bridge.geth.setMining(false);
    bridge.network.advanceTime(Duration.ofHours(1));
    startNodes();
    bridge.await("the alert", this::hasArrivalGasAlert);
    // The refunds must arrive before the next mint. After that mint they would need less gas, and
    // would not fail as this test requires.
    bridge.awaitDeliveriesFrom(GETH);
  }

  private void raiseTheArrivalGas() {
    bridge.asAdmin("token arrival-gas");
    bridge.asAdmin("route arrival-gas");
    bridge.asAdmin("gas-pool arrival-gas");
  }

  private void sendWithTheNewArrivalGas() throws IOException {
    BridgeAddress wrapped = bridge.wrapped(ANVIL);
    expect("first mint", GETH, wrapped, send(ANVIL, NATIVE, 1, ZERO).recipient(), 1);
    Parties large = send(ANVIL, NATIVE, ABOVE_LIMIT, ZERO);
    expect("delayed mint", GETH, wrapped, large.recipient(), ABOVE_LIMIT);
    Parties home = send(ANVIL, bridge.wrapped(GETH), 1, ZERO);
    expect("payment to a new account", GETH, NATIVE, home.recipient(), 1);
    expect("route's mint", GETH, routeToken(), sendOnRoute(1).recipient(), 1);
    Parties routed = sendOnRoute(ABOVE_LIMIT);
    expect("route's delayed mint", GETH, routeToken(), routed.recipient(), ABOVE_LIMIT);
    expect("bought gas", GETH, NATIVE, buyGas(), 1);
    sendThroughGateway(ANVIL);
  }

  private void crossTheFork() throws IOException {
    bridge.await("a delivery in geth's pool", bridge.geth::hasPendingTransactions);
    assertFalse(bridge.geth.rpc().stateGas().isRepriced());
    bridge.geth.crossFork();
    assertTrue(bridge.geth.rpc().stateGas().isRepriced());
    bridge.geth.setMining(true);
    bridge.awaitIdle();
    assertEquals(1, waitingPayouts(), "the mint above the limit waits");
  }

  /**
   * Retries the refunds that ran out of gas, and claims the route's failed transfer. The Inbox
   * gives a refund a fixed amount of gas, and stores it for a retry if it needs more.
   */
  private void recoverRefunds(String failedOnRoute, List<String> expired) throws IOException {
    DeployedChain geth = bridge.chain(GETH);
    List<String> kept =
        geth.events(geth.file().inbox(), Inbox.ANSWERRECEIVED_EVENT).all().stream()
            .map(Inbox::getAnswerReceivedEventFromLog)
            .filter(response -> !response.handled)
            .map(response -> GETH + "-" + ANVIL + "-" + response.index)
            .toList();
    assertEquals(expired, kept);
    kept.forEach(id -> bridge.asUser("retry " + id));
    assertEquals(2, waitingPayouts(), "the refund above the limit waits too");
    bridge.asUser("claim " + failedOnRoute);
  }

  private void sendFromTheForkedChain() throws IOException {
    BridgeAddress recipient = newAccount();
    bridge.asUser("transfer --amount 1 --from " + GETH + " --recipient " + recipient.toHex());
    expect("transfer from geth", ANVIL, bridge.wrapped(GETH), recipient, 1);
    sendThroughGateway(GETH);
  }

  /**
   * Makes the watcher pause geth's payouts, by cutting off the RPC through which it checks the
   * source chain.
   */
  private void letTheWatcherPause(Path folder) throws IOException {
    DeployedChain geth = bridge.chain(GETH);
    BridgeAddress wrapped = bridge.wrapped(ANVIL);
    DialectProxy source = bridge.network.newRpc(ANVIL);
    List<String> options =
        List.of(
            bridge.network.file(ANVIL).toString(),
            bridge.network.file(GETH).toString(),
            "--rpc=" + ANVIL + "=" + source.url(),
            "--key=" + bridge.adminKey(),
            "--at=" + GETH,
            // The chains' clocks have jumped to the fork.
            "--clock-margin=" + Duration.ofHours(2).toSeconds(),
            "--grace=5",
            "--pause-unchecked=5");
    bridge.awaitIdle();
    try (WatcherProcess watcher =
        WatcherProcess.start(
            folder.resolve("watcher"),
            List.of(bridge.network.file(GETH)),
            options,
            command ->
                ChildProcess.start("watcher", command, folder, folder.resolve("watch.log")))) {
      bridge.await("the watcher's first audit", watcher::isUpToDate);
      source.setRules(List.of(DialectRules.http(_ -> true, 503, "down")));
      expect("unchecked mint", GETH, wrapped, send(ANVIL, NATIVE, 1, ZERO).recipient(), 1);
      bridge.await("the pause", () -> callView(geth.bridge().isPaused(BigInteger.valueOf(ANVIL))));
      bridge.await(
          "the route's pause",
          () -> route(GETH).link(bridge.chain(ANVIL).id()).orElseThrow().isPaused());
    }
    int waiting = waitingPayouts();
    expect("paused mint", GETH, wrapped, send(ANVIL, NATIVE, 1, ZERO).recipient(), 1);
    bridge.awaitIdle();
    assertEquals(waiting + 1, waitingPayouts());
    bridge.asAdmin("resume --accept no-evidence");
    bridge.asAdmin("route resume --accept no-evidence");
  }

  private ValidatorNode join(long chain) throws IOException {
    String rpc = bridge.chain(chain).file().rpc().toString();
    return bridge.network.join(chain, bridge.otherThan(chain).id().value(), rpc);
  }

  private void changeValidators(List<ValidatorNode> joined) throws Exception {
    for (ValidatorNode node : joined) {
      node.start();
    }
    for (long chain : List.of(ANVIL, GETH)) {
      bridge.await("the new validator set of " + chain, () -> trustedValidators(chain) == 2);
    }
    Parties last = send(ANVIL, bridge.wrapped(GETH), 1, ZERO);
    expect("transfer under the new set", GETH, NATIVE, last.recipient(), 1);
    bridge.awaitIdle();
  }

  private void assertNothingIsStranded() throws IOException {
    for (Expected end : expected) {
      BigInteger balance = bridge.chain(end.chain()).balance(end.token(), end.account());
      assertEquals(tokens(end.tokens()), balance, end.reason());
    }
    assertEquals(0, waitingPayouts());
    for (long id : List.of(ANVIL, GETH)) {
      DeployedChain origin = bridge.chain(id);
      DeployedChain other = bridge.otherThan(id);
      BigInteger supply = callView(other.token(bridge.wrapped(id)).totalSupply());
      assertEquals(supply, callView(origin.bridge().escrowed(NATIVE.toHex(), other.number())));
      assertEquals(supply, origin.balance(NATIVE, origin.file().bridge()));
      String topic = "0x" + "00".repeat(32);
      assertEquals(1, origin.chain().logs(gatewayRecipients.get(id), topic, 0).size(), "gateway");
    }
    DeployedChain anvil = bridge.chain(ANVIL);
    assertEquals(
        callView(bridge.chain(GETH).token(routeToken()).totalSupply()),
        anvil.balance(NATIVE, route(ANVIL).address()));
    BridgeAddress pool = anvil.file().applications().gasPools().getFirst();
    assertEquals(tokens(1), anvil.balance(NATIVE, pool), "the price of the one delivered purchase");
    bridge.run("audit");
  }

  /** Calls the TokenBridge as a wallet does, without the checks of {@code mallard transfer}. */
  private Parties send(long source, BridgeAddress token, int tokens, BigInteger deadline)
      throws IOException {
    Parties parties = new Parties(newAccount(), newAccount());
    TokenBridge contract = bridge.chain(source).bridge();
    BigInteger to = bridge.otherThan(source).number();
    BigInteger fee = callView(contract.quote(to, ZERO, ZERO));
    var call =
        contract.send(
            token.toHex(),
            to,
            parties.recipient().toHex(),
            tokens(tokens),
            deadline,
            ZERO,
            new byte[0],
            parties.refundTo().toHex(),
            ZERO);
    var _ =
        bridge
            .user(source)
            .send(contract, token.equals(NATIVE) ? fee.add(tokens(tokens)) : fee, call);
    return parties;
  }

  private Parties sendOnRoute(int tokens) throws IOException {
    Parties parties = new Parties(newAccount(), newAccount());
    TokenRoute route = route(ANVIL).chain().load(TokenRoute::load, route(ANVIL).address());
    BigInteger to = BigInteger.valueOf(GETH);
    var call =
        route.send(
            to,
            parties.recipient().toHex(),
            tokens(tokens),
            ZERO,
            parties.refundTo().toHex(),
            ZERO);
    var _ = bridge.user(ANVIL).send(route, tokens(tokens).add(callView(route.quote(to))), call);
    return parties;
  }

  private BridgeAddress buyGas() {
    BridgeAddress recipient = newAccount();
    bridge.asUser("transfer --only-gas 1 --from " + ANVIL + " --recipient " + recipient.toHex());
    return recipient;
  }

  private void sendThroughGateway(long source) throws IOException {
    DeployedChain chain = bridge.chain(source);
    long destination = bridge.otherThan(source).id().value();
    String recipient =
        String.format(
            Locale.ROOT,
            "0001000002%04x14%s",
            destination,
            gatewayRecipients.get(destination).substring(2));
    Gateway gateway = chain.load(Gateway::load, chain.file().gateway().orElseThrow());
    Wallet user = bridge.user(source);
    var call =
        gateway.sendMessage(Numeric.hexStringToByteArray(recipient), new byte[1], List.of(), ZERO);
    bridge.asUser("gateway pay " + user.send(gateway, ZERO, call).getTransactionHash());
  }

  private void startNodes() throws Exception {
    for (ValidatorNode node : bridge.nodes) {
      node.start();
    }
  }

  private boolean hasArrivalGasAlert() {
    return bridge.nodes.stream()
        .flatMap(node -> node.view().status().health().stream())
        .anyMatch(check -> check.code().equals("arrival-gas") && check.isNotice());
  }

  /** Counts the payouts and refunds that wait in geth's TokenBridge. */
  private int waitingPayouts() throws IOException {
    DeployedChain geth = bridge.chain(GETH);
    return geth.events(geth.file().bridge(), TokenBridge.TRANSFERDELAYED_EVENT).all().size()
        - geth.events(geth.file().bridge(), TokenBridge.DELAYEDRELEASED_EVENT).all().size();
  }

  /** Counts the validators of a chain that the other chain trusts. */
  private int trustedValidators(long chain) throws IOException {
    Inbox inbox = bridge.otherThan(chain).inbox();
    BigInteger source = BigInteger.valueOf(chain);
    BigInteger epoch = callView(inbox.stream(source)).component3();
    return callView(inbox.stakeTable(source, epoch)).component1().size();
  }

  private RouteContract route(long chain) {
    return RouteContract.listed(bridge.chain(chain)).getFirst();
  }

  private BridgeAddress routeToken() {
    return RouteContract.createdToken(route(GETH).address());
  }

  private void expect(
      String reason, long chain, BridgeAddress token, BridgeAddress account, int tokens) {
    expected.add(new Expected(reason, chain, token, account, tokens));
  }

  private BridgeAddress newAccount() {
    return BridgeAddress.fromHex(String.format(Locale.ROOT, "0xacc0%036x", ++accounts));
  }
}
