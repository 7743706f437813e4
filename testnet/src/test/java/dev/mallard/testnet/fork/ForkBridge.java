package dev.mallard.testnet.fork;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ZERO;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.chain.Geth;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A bridge with default settings between anvil and a geth that does not know of Amsterdam yet. It
 * has one node on each chain, rate limits, and a route and a gas pool towards geth.
 */
final class ForkBridge implements AutoCloseable {
  static final long ANVIL = 31_901;
  static final long GETH = 31_902;

  /** The capacity and the daily refill of each rate limit, in whole tokens. */
  static final int LIMIT = 100;

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  final Geth geth;
  final ChainNetwork network;
  final List<ValidatorNode> nodes = new ArrayList<>();
  private final List<DeployedChain> chains = new ArrayList<>();
  private final String userKey;

  ForkBridge(Path folder) throws IOException {
    network = new ChainNetwork(folder);
    userKey = Accounts.keystore(folder, "user", 1);
    geth = Geth.start(folder, GETH, Geth.Fork.UNSCHEDULED);
  }

  void setUp() throws IOException {
    network.deploy(ANVIL);
    network.asAdmin("deploy", "--rpc", geth.url(), "--out", network.file(GETH));
    nodes.add(network.join(ANVIL, GETH));
    nodes.add(network.join(GETH, ANVIL, geth.url().toString()));
    network.connect(ANVIL, GETH, "--limit=" + LIMIT);
    asAdmin(
        ("route deploy --lock " + ANVIL + "=native --new " + GETH)
            + (" --name Routed --symbol RT --limit " + LIMIT));
    asAdmin(
        ("gas-pool deploy --from " + ANVIL + " --to " + GETH)
            + " --rate 1 --purchase-max 1 --daily-max 10 --fund 10");
    for (long id : List.of(ANVIL, GETH)) {
      ChainFile file = ChainFile.read(network.file(id));
      chains.add(new DeployedChain(file, ChainClient.connect(file)));
      for (ValidatorNode node : nodes) {
        Path copy = node.home.resolve("chain-" + id + ".toml");
        ChainFile.read(copy).with(file.applications()).write(copy);
      }
    }
    for (ValidatorNode node : nodes) {
      // Otherwise the nodes would race with the test's own releases.
      node.edit("(?m)^release-budget = .*$", "release-budget = 0");
    }
  }

  DeployedChain chain(long id) {
    return chains.get(id == ANVIL ? 0 : 1);
  }

  DeployedChain otherThan(long id) {
    return chain(id == ANVIL ? GETH : ANVIL);
  }

  /** Returns the account with which the user's commands pay. */
  Wallet user(long id) throws IOException {
    return Wallet.open(chain(id).chain(), 1);
  }

  /** Runs a command that must succeed on both chain files. Its words are separated by spaces. */
  String run(String command, Object... more) {
    return mallard(command, "--chain", network.file(ANVIL), "--chain", network.file(GETH), more)
        .succeeds()
        .text();
  }

  String asUser(String command) {
    return run(command, "--key", userKey, "--yes");
  }

  String asAdmin(String command) {
    return run(command, "--key", adminKey(), "--yes");
  }

  Path adminKey() {
    return Path.of(userKey).resolveSibling("admin.json");
  }

  /** Returns the ID of the newest message from a chain. */
  String lastMessage(long source) throws IOException {
    return source + "-" + otherThan(source).id() + "-" + sent(source);
  }

  /** Returns the token that stands for a chain's native token on the other chain. */
  BridgeAddress wrapped(long origin) throws IOException {
    return otherThan(origin).wrapped(chain(origin).number(), BridgeAddress.ZERO).orElseThrow();
  }

  /** Moves both chains' clocks forward. */
  void skip(Duration time) throws IOException {
    network.advanceTime(time);
    geth.skip(time);
  }

  /** Waits until every message, and every response that it causes, has been delivered. */
  void awaitIdle() {
    await(
        "all deliveries",
        () -> {
          List<Long> accepted =
              List.of(
                  chain(GETH).acceptedFrom(chain(ANVIL)), chain(ANVIL).acceptedFrom(chain(GETH)));
          return accepted.equals(List.of(sent(ANVIL), sent(GETH)))
              && feesHeld(ANVIL).add(feesHeld(GETH)).equals(ZERO);
        });
  }

  /** Waits until the other chain has accepted all that a chain has sent. */
  void awaitDeliveriesFrom(long source) {
    await(
        "the deliveries from " + source,
        () -> otherThan(source).acceptedFrom(chain(source)) == sent(source));
  }

  void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () ->
            description + ": " + nodes.stream().map(node -> node.view().status().health()).toList(),
        TIMEOUT,
        Duration.ofMillis(200),
        condition);
  }

  private long sent(long source) throws IOException {
    return callView(chain(source).outbox().stream(otherThan(source).number()))
        .component1()
        .longValueExact();
  }

  private BigInteger feesHeld(long source) throws IOException {
    return callView(chain(source).outbox().feesHeld(otherThan(source).number()));
  }

  @Override
  public void close() throws IOException {
    network.close();
    chains.forEach(DeployedChain::close);
    geth.close();
  }
}
