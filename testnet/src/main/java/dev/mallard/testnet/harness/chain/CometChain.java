package dev.mallard.testnet.harness.chain;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A local CometBFT chain that runs the application of docs/integrate/COMETBFT.md, with one chain
 * node per validator.
 */
public final class CometChain extends LocalChain {
  /** The build recipe of the application, whose executable is also its command-line client. */
  public static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("abci", "the ABCI chain", "up to 4 minutes");

  private final Path program;
  private final List<BigInteger> stakes;

  public CometChain(
      Path program, RsmId id, List<BigInteger> stakes, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.program = program;
    this.stakes = List.copyOf(stakes);
  }

  @Override
  public void launch() throws IOException {
    Path homes = folder.chains().resolve("chain-" + id());
    int port = FreePorts.range(BftChain.PORTS_PER_NODE * stakes.size());
    CommandResult.runOrThrow(
        program.toString(),
        "init",
        homes.toString(),
        "--chain=" + id(),
        "--powers=" + StakeSpec.text(stakes),
        "--base-port=" + port);
    for (int i = 0; i < stakes.size(); i++, port += BftChain.PORTS_PER_NODE) {
      List<String> command = List.of(program.toString(), "start", homes + "/node" + i);
      nodes.add(
          new ChainNode("http://" + LOOPBACK + port, "", command, start(name(i), command, homes)));
    }
  }

  /** Returns a validator's folder, which holds its keys and its {@code member.json}. */
  public static Path home(ChainNode node) {
    return Path.of(node.command().getLast());
  }

  /**
   * Returns the two ports of a validator's bridge node: the peer port, which the genesis file
   * names, and the REST port.
   */
  public static List<Integer> bridgePorts(ChainNode node) {
    int rpc = URI.create(node.rpcUrl()).getPort();
    return List.of(rpc + 2, rpc + 3);
  }

  /** Returns a client command line that uses the given validator's chain node and key. */
  public static List<String> command(ChainNode node, String... arguments) {
    String key = "--key=" + home(node).resolve("bridge-key.hex");
    List<String> command =
        new ArrayList<>(List.of(node.command().getFirst(), "--rpc=" + node.rpcUrl(), key));
    command.addAll(List.of(arguments));
    return command;
  }

  /**
   * Runs a client command with the given validator's chain node and key, and returns its output.
   *
   * @throws IOException if the command fails
   */
  public static String run(ChainNode node, String... arguments) throws IOException {
    return CommandResult.run(command(node, arguments)).orThrow();
  }

  /**
   * Runs the given client command, which casts a vote, with the key of one validator after another,
   * until more than 2/3 of the initial stake has voted.
   */
  public static void vote(Side side, String... arguments) throws IOException {
    List<Long> stakes = side.nodes().stream().map(node -> Long.valueOf(node.stake())).toList();
    long total = stakes.stream().mapToLong(Long::longValue).sum();
    long voted = 0;
    for (int i = 0; 3 * voted <= 2 * total; i++) {
      run(side.chainNodeOf(i), arguments);
      voted += stakes.get(i);
    }
  }

  public static OptionalLong height(ChainNode node) {
    CommandResult head = CommandResult.run(command(node, "head"));
    return head.isSuccess()
        ? OptionalLong.of(Long.parseLong(head.output().split(":", 2)[0]))
        : OptionalLong.empty();
  }

  @Override
  public void awaitUp() throws IOException {
    await("commits no block", node -> height(node).isPresent());
  }
}
