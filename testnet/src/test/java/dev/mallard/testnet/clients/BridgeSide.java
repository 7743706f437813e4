package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ClientNetwork.VALIDATORS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.node.NodeLauncher;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One chain's half of a bridge: its contracts, and a bridge node for each of its validators. It is
 * set up only with the commands of docs/operate/STAKE.md, whose output goes to {@code
 * logs/commands.log}.
 */
final class BridgeSide implements AutoCloseable {
  static final int ADMIN = 0;
  static final int USER = 1;

  private static final int FIRST_OWNER = 2;

  private final ClientNetwork network;
  private final NetworkFolder folder;
  private final int firstPort;
  private final List<ValidatorKeys> bridgeKeys =
      ValidatorKeys.generate(VALIDATORS.size(), new SecureRandom());
  private final List<ChildProcess> nodes = new ArrayList<>();

  BridgeSide(ClientNetwork network) throws IOException {
    this.network = network;
    this.folder = new NetworkFolder(network.folder().resolve("bridge"));
    this.firstPort = FreePorts.range(2 * VALIDATORS.size());
    Files.createDirectories(folder.logs());
  }

  ClientNetwork network() {
    return network;
  }

  Path file() {
    return folder.root().resolve("chain.toml");
  }

  DeployedChain open() throws IOException {
    ChainFile chain = ChainFile.read(file());
    return new DeployedChain(chain, ChainClient.connect(chain));
  }

  /** Runs a {@code mallard} command, asserts that it succeeds, and returns its output. */
  String run(Object... arguments) throws IOException {
    CommandResult result = CommandResult.mallard(arguments);
    String transcript =
        Stream.of(arguments)
            .map(String::valueOf)
            .collect(Collectors.joining(" ", "$ mallard ", "\n" + result.output()));
    Files.writeString(folder.log("commands"), transcript, CREATE, APPEND);
    assertTrue(result.isSuccess(), transcript);
    return result.output();
  }

  /** Runs a command for which a test account pays. */
  String runAs(int account, Object... arguments) throws IOException {
    Path key = folder.root().resolve("account" + account + ".json");
    if (Files.notExists(key)) {
      Path password = key.resolveSibling("account" + account + ".password");
      ValidatorKeys.ofTestAccount(account).save(key, password, new SecureRandom());
    }
    return run(Stream.concat(Stream.of(arguments), Stream.of("--key", key, "--yes")).toArray());
  }

  String probe() throws IOException {
    return run("probe", "--rpc", network.rpc(0));
  }

  /** Deploys the contracts with the chain's own validators. */
  String deploy(String... options) throws IOException {
    Stream<Object> command =
        Stream.of("deploy", "--stake=chain", "--rpc=" + network.rpc(0), "--out=" + file());
    return runAs(ADMIN, Stream.concat(command, Stream.of(options)).toArray());
  }

  /** Makes each validator create a node, authorize an owner, and join through that owner. */
  void joinAll(Path remoteFile) throws IOException {
    Parallel.forEach(VALIDATORS, validator -> join(validator, remoteFile));
  }

  private void join(int validator, Path remoteFile) throws IOException {
    Path home = Files.createDirectories(config(validator).resolveSibling(""));
    // `init` keeps an existing key. One that it made itself would take seconds to decrypt.
    bridgeKeys.get(validator).save(home, new SecureRandom());
    run(
        "init",
        "--dir=" + home,
        "--chain=" + file(),
        "--remote=" + remoteFile,
        "--rpc=" + network.rpc(validator),
        "--endpoint=127.0.0.1:" + (firstPort + validator),
        "--listen-host=127.0.0.1",
        "--api-port=" + apiPort(validator));
    int owner = FIRST_OWNER + validator;
    Path authorization = home.resolve("authorization.json");
    run(
        "validator",
        "authorize",
        file(),
        "--owner=" + Accounts.address(owner),
        "--key=" + network.keyFile(validator),
        "--out=" + authorization);
    runAs(
        owner,
        "validator",
        "join",
        "--config=" + config(validator),
        "--authorization=" + authorization,
        "--fund=100");
  }

  private Path config(int validator) {
    return folder.node("node" + validator).resolve("node.toml");
  }

  private int apiPort(int validator) {
    return firstPort + VALIDATORS.size() + validator;
  }

  /** Configures the nodes for a remote test network, as {@code docs/operate/CHAINS.md} advises. */
  void acceptShortTrustingPeriod() throws IOException {
    for (int validator : VALIDATORS) {
      Files.writeString(
          config(validator), "\n[delivery]\ntrust-hours-min = 72\n", StandardOpenOption.APPEND);
    }
  }

  void startNodes() throws IOException {
    for (int validator : VALIDATORS) {
      nodes.add(NodeLauncher.start("node" + validator, config(validator), folder));
    }
  }

  String checkLive() throws IOException {
    return run("check", "--live", "--config=" + config(0));
  }

  NodeApi api(int validator) {
    return new NodeApi("http://127.0.0.1:" + apiPort(validator));
  }

  /** Returns the weights that the chain's client reports, by the validators' bridge keys. */
  Map<String, BigInteger> consensusWeights() throws IOException {
    Map<String, BigInteger> weights = network.weights();
    Map<String, BigInteger> byKey = new HashMap<>();
    for (int validator : VALIDATORS) {
      BigInteger weight = weights.get(network.address(validator));
      if (weight != null) {
        byKey.put(bridgeKeys.get(validator).address(), weight);
      }
    }
    return byKey;
  }

  /** Returns the ends of the nodes' logs, for a failure message. */
  String logTails() {
    return nodes.stream()
        .map(node -> node.log() + ":\n" + node.logTail() + "\n")
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    nodes.forEach(ChildProcess::requestStop);
    nodes.forEach(ChildProcess::close);
  }
}
