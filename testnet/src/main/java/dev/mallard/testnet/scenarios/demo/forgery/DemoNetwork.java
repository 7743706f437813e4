package dev.mallard.testnet.scenarios.demo.forgery;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Chains;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs commands on a local network, and selects validators that together have enough stake to forge
 * a certificate.
 */
record DemoNetwork(LocalNetwork network) {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(500);

  /** Opens a chain's contracts, at the addresses that its chain file currently lists. */
  EvmDeployment open(Chains chains, int side) throws IOException {
    return EvmDeployment.in(chains, ChainFile.read(network.folder().chainFile(id(side))));
  }

  List<Path> chainFiles() {
    return network.state().sides().stream()
        .map(side -> network.folder().chainFile(side.chainId()))
        .toList();
  }

  long id(int side) {
    return network.state().sides().get(side).chainId();
  }

  /** Stops the nodes of over two thirds of a chain's stake, and returns their keys. */
  List<BridgeKey> stopForgers(int side) throws IOException {
    List<BridgeKey> keys = new ArrayList<>();
    for (NetworkState.Node node : twoThirds(id(side))) {
      network.killNode(side, node.index());
      keys.add(ValidatorKeys.load(network.folder().node(node.name())).bridge());
    }
    return keys;
  }

  /** Returns the first validators that hold over two thirds of a chain's stake. */
  List<NetworkState.Node> twoThirds(long chain) {
    List<BigInteger> stakes = network.state().side(chain).stakes();
    BigInteger missing =
        stakes.stream()
            .reduce(BigInteger.ZERO, BigInteger::add)
            .shiftLeft(1)
            .divide(BigInteger.valueOf(3));
    int count = 0;
    while (missing.signum() >= 0) {
      missing = missing.subtract(stakes.get(count++));
    }
    return network.state().side(chain).nodes().subList(0, count);
  }

  List<NetworkState.Node> nodes(EvmDeployment chain) {
    return network.state().side(chain.id().value()).nodes();
  }

  /**
   * Runs a {@code mallard} command that sends transactions with the given key, and throws if it
   * fails. {@code command} holds the arguments, separated by spaces.
   */
  void mallard(String command, Path key) throws IOException {
    Stream<String> options = Stream.of("--yes", "--key=" + key, "--dir=" + network.folder().root());
    CommandResult.mallard(Stream.concat(Stream.of(command.split(" ", -1)), options).toArray())
        .orThrow();
  }

  void await(String description, Await.Condition condition) throws IOException {
    network.await(description, TIMEOUT, POLL, condition);
  }
}
