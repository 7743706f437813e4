package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.price.PriceHistory;
import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs a bridge under traffic for more than 30 days of chain time. No node restarts, and operators
 * only connect a third chain and change an RPC URL. A council of two validators administers chain
 * A. The third chain, C, is connected to B.
 */
@Tag("system")
@Tag("daily")
final class MonthTest {
  private static final long A = 7_121;
  private static final long B = 7_122;
  private static final long C = 7_123;
  private static final long GWEI = 1_000_000_000;

  /** An amount of native tokens above the rate limit. */
  private static final int LARGE = 1_200;

  /** The blocks after each move of the clocks, in which the nodes do their routine work. */
  private static final int BLOCKS_PER_STEP = 4;

  @AutoClose private ChainNetwork network;
  private final Map<Long, List<ValidatorNode>> nodes = new HashMap<>();
  private final List<Route> routes = new ArrayList<>(List.of(new Route(A, B), new Route(B, A)));
  private final List<Transfer> transfers = new ArrayList<>();
  private final Map<Long, SeenEpoch> epochs = new HashMap<>();
  private int day;

  private record SeenEpoch(long number, int day) {}

  private record Route(long from, long to) {}

  private record Transfer(Route route, String id, int amount) {}

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void everyTransferIsPaidAndEveryAnswerIsTrue(@TempDir Path folder) throws Exception {
    network = new ChainNetwork(folder);
    network.deploy(A, B, C);
    DialectProxy retired = network.newRpc(B);
    start(retired);
    liveUntil(() -> day >= 2);

    sendLarge(new Route(A, B));
    network.holdBaseFee(B, 9 * GWEI); // With anvil's tip, gas goes from 2 to 10 gwei.
    liveUntil(() -> priceOfA() >= 9 * GWEI);
    assertTrue(priceOfA() <= 11 * GWEI, "the price stops near the cost");

    network.connect(B, C);
    ValidatorNode b = nodes.get(B).getFirst();
    nodes.get(C).getFirst().start();
    mallard(b.command("remote", "add", network.file(C))).succeeds();
    routes.addAll(List.of(new Route(B, C), new Route(C, B)));
    sendLarge(new Route(B, C));
    liveFor(3);

    retired.setRules(
        List.of(_ -> {
          throw new DialectProxy.HttpRefusal(410, "retired");
        }));
    b.edit(retired.url(), network.newRpc(B).url());
    mallard(b.command("reload")).succeeds();
    network.holdBaseFee(B, GWEI);
    sendLarge(new Route(B, A));
    liveUntil(() -> priceOfA() <= 2.3 * GWEI && day > 30);

    for (Route route : routes) {
      liveWithoutTrafficUntil(() -> paid(route).equals(sent(route)));
    }
    for (Transfer transfer : transfers) {
      for (ValidatorNode node : nodesOf(transfer.route())) {
        node.awaitStatus(transfer.id(), "delivered");
        assertEquals(
            Accounts.tokens(transfer.amount()).toString(),
            node.get("/v1/messages/" + transfer.id()).path("transfer").path("amount").asString());
      }
    }
    for (ValidatorNode node : nodes.values().stream().flatMap(List::stream).toList()) {
      node.await("a healthy node", () -> node.view().unhealthy().isEmpty());
    }
    mallard("audit", "--chain", network.file(A), "--chain", network.file(B)).succeeds();
    IO.println(transfers.size() + " transfers in " + day + " days");
  }

  private void start(DialectProxy rpcOfB) throws Exception {
    nodes.put(A, List.of(network.join(A, B), network.join(A, B)));
    nodes.put(B, List.of(network.join(B, A, rpcOfB.url())));
    nodes.put(C, List.of(network.join(C, B)));
    network.connect(A, B, "--wei-per-gas=" + 2 * GWEI);
    try (ChainClient client = client(A)) {
      WritableChain chain =
          new WritableChain(ChainFile.read(network.file(A)), client, Wallet.open(client, 0));
      Unrecorded.run(CouncilClient.handOver(chain).remaining());
    }
    network.holdBaseFee(A, GWEI);
    network.holdBaseFee(B, GWEI);
    for (ValidatorNode node : nodes.get(A)) {
      node.edit("\\[routine]", "[routine]\nprice-budget = 0.1");
      node.edit(
          "\\[\\[remote]]",
          "[[remote]]\ncoin-value = 1\nprice-rpc-urls = [\"" + network.newRpc(B).url() + "\"]");
      node.start();
    }
    nodes.get(B).getFirst().start();
  }

  private void liveFor(int days) throws Exception {
    int end = day + days;
    liveUntil(() -> day >= end);
  }

  /** Sends a transfer twice a day, and waits until the destination has executed it. */
  private void liveUntil(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      assertTrue(
          day < 200,
          () -> "the month does not end: " + nodes.get(A).getFirst().view().status().health());
      for (int half = 0; half < 2; half++) {
        network.advanceTime(Duration.ofHours(12));
        awaitExecution(send(routes.get(transfers.size() % routes.size()), 1));
        network.awaitBlocks(A, BLOCKS_PER_STEP);
      }
      day++;
      awaitNewSets();
    }
  }

  /**
   * Waits for a new validator set on each chain whose epoch is overdue. Nodes schedule their checks
   * for an epoch's end by the wall clock, which runs far slower than the chains' clocks in this
   * test.
   */
  private void awaitNewSets() {
    for (long chain : routes.stream().map(Route::from).distinct().toList()) {
      ValidatorNode node = nodes.get(chain).getFirst();
      SeenEpoch seen = epochs.getOrDefault(chain, new SeenEpoch(0, day));
      if (day - seen.day() > DefaultRules.EPOCH_MAX.toDays()) {
        node.await("a new validator set", () -> epochOf(node) > seen.number());
      }
      epochs.put(chain, epochOf(node) > seen.number() ? new SeenEpoch(epochOf(node), day) : seen);
    }
  }

  private static long epochOf(ValidatorNode node) {
    return node.view().status().identity().epoch().number();
  }

  private void liveWithoutTrafficUntil(Callable<Boolean> condition) {
    nodes
        .get(B)
        .getFirst()
        .await(
            "all payouts",
            () -> {
              network.advanceTime(Duration.ofMinutes(1));
              return condition.call();
            });
  }

  private Transfer send(Route route, int amount) {
    transfers.add(new Transfer(route, network.transfer(route.from(), route.to(), amount), amount));
    return transfers.getLast();
  }

  private void awaitExecution(Transfer transfer) {
    ValidatorNode node = nodes.get(transfer.route().to()).getFirst();
    node.await(
        "the execution of " + transfer.id(),
        () -> {
          JsonNode message = node.get("/v1/messages/" + transfer.id());
          return message.path("outcome").asString("").equals("executed");
        });
  }

  /** Sends a transfer that the rate limit delays, and checks that every node says so. */
  private void sendLarge(Route route) throws Exception {
    Transfer large = send(route, LARGE);
    for (ValidatorNode node : nodesOf(route)) {
      node.awaitStatus(large.id(), "payout-delayed");
    }
    assertNotEquals(sent(route), paid(route));
  }

  private List<ValidatorNode> nodesOf(Route route) {
    List<ValidatorNode> both = new ArrayList<>(nodes.get(route.to()));
    both.addAll(nodes.get(route.from()));
    return both;
  }

  private BigInteger sent(Route route) {
    return Accounts.tokens(
        transfers.stream()
            .filter(transfer -> transfer.route().equals(route))
            .mapToLong(Transfer::amount)
            .sum());
  }

  /** Returns the sender's balance of the source's wrapped native token. */
  private BigInteger paid(Route route) throws Exception {
    try (ChainClient client = client(route.to())) {
      TokenBridge bridge =
          client.load(TokenBridge::load, ChainFile.read(network.file(route.to())).bridge().toHex());
      String token =
          bridge.bridged(BigInteger.valueOf(route.from()), BridgeAddress.ZERO.toHex()).send();
      return client.load(TestToken::load, token).balanceOf(Accounts.address(0)).send();
    }
  }

  private long priceOfA() throws IOException {
    try (ChainClient client = client(A)) {
      String outbox = ChainFile.read(network.file(A)).outbox().toHex();
      return PriceHistory.priceIn(client.logs(outbox, Outbox.PRICESET_EVENT, 0).getLast())
          .weiPerGas()
          .longValueExact();
    }
  }

  private ChainClient client(long chain) throws IOException {
    return ChainClient.open(chain, ChainFile.read(network.file(chain)).rpc().toString());
  }
}
