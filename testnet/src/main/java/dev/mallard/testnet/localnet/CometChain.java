package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** CometBFT with the application of docs/COMETBFT.md: a chain node for each validator. */
public record CometChain(RsmId id, List<ChainNode> nodes, NetworkFolder folder)
    implements LocalChain {
  /** The application, which is also its own client. */
  public static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("abci", "the ABCI chain", "up to 4 minutes");

  /** The application takes twice as much, so that a validator's power can still grow. */
  private static final BigInteger POWER_MAX = BigInteger.TWO.pow(39);

  /** IllegalArgumentException says what fits. */
  static void checkStakes(List<BigInteger> stakes) {
    if (stakes.size() > BftChain.VALIDATORS_MAX
        || stakes.stream().anyMatch(stake -> stake.compareTo(POWER_MAX) > 0)) {
      throw new IllegalArgumentException(
          ("--stakes: a cometbft chain has at most " + BftChain.VALIDATORS_MAX)
              + (" validators, each with a stake of at most " + POWER_MAX));
    }
  }

  /** Starts the validators and does not wait for them. */
  static CometChain launch(Path program, NetworkPlan plan, int side, OnStarted onStarted)
      throws IOException, StartFailedException {
    List<BigInteger> stakes = plan.stakes(side);
    NetworkFolder folder = plan.folder();
    String stem = "chain-" + plan.id(side);
    Path homes = folder.chains().resolve(stem).toAbsolutePath();
    int port = FreePorts.range(BftChain.PORTS_PER_NODE * stakes.size());
    CommandResult.must(
        program.toString(),
        "init",
        homes.toString(),
        "--chain=" + plan.id(side),
        stakes.stream().map(String::valueOf).collect(Collectors.joining(",", "--powers=", "")),
        "--base-port=" + port);
    List<ChainNode> nodes = new ArrayList<>();
    for (int i = 0; i < stakes.size(); i++, port += BftChain.PORTS_PER_NODE) {
      String name = stem + "-" + i;
      List<String> command = List.of(program.toString(), "start", homes + "/node" + i);
      ChildProcess process = ChildProcess.start(name, command, homes, folder.log(name));
      onStarted.onStarted(process);
      nodes.add(
          new ChainNode("http://127.0.0.1:" + port, "", command, NetworkState.Running.of(process)));
    }
    return new CometChain(plan.id(side), List.copyOf(nodes), folder);
  }

  /** A validator's folder, with its keys and its {@code member.json}. */
  public static Path home(ChainNode node) {
    return Path.of(node.command().getLast());
  }

  /** Of a validator's bridge node: for peers, as the genesis file names it, and for REST. */
  static List<Integer> bridgePorts(ChainNode node) {
    int rpc = URI.create(node.rpcUrl()).getPort();
    return List.of(rpc + 2, rpc + 3);
  }

  /** The client's command line, through a validator's node and with its key. */
  public static List<String> command(ChainNode node, String... words) {
    String key = "--key=" + home(node).resolve("bridge-key.hex");
    List<String> command =
        new ArrayList<>(List.of(node.command().getFirst(), "--rpc=" + node.rpcUrl(), key));
    command.addAll(List.of(words));
    return command;
  }

  /** The output of such a command, which must succeed. */
  public static String run(ChainNode node, String... words) throws IOException {
    return CommandResult.run(command(node, words)).orThrow();
  }

  /** Validators vote in turn until more than 2/3 of their first stakes have. */
  public static void vote(Side side, String... words) throws IOException {
    List<Long> stakes = side.nodes().stream().map(node -> Long.valueOf(node.stake())).toList();
    long total = stakes.stream().mapToLong(Long::longValue).sum();
    long voted = 0;
    for (int i = 0; 3 * voted <= 2 * total; i++) {
      run(side.chainNodeOf(i), words);
      voted += stakes.get(i);
    }
  }

  static OptionalLong height(ChainNode node) {
    CommandResult head = CommandResult.run(command(node, "head"));
    return head.isDone()
        ? OptionalLong.of(Long.parseLong(head.output().split(":", 2)[0]))
        : OptionalLong.empty();
  }

  @Override
  public void awaitUp() throws StartFailedException {
    StartupWait.until(
        this,
        folder,
        "commits no block",
        () -> nodes.stream().allMatch(node -> height(node).isPresent()));
  }
}
