package dev.mallard.testnet.convergence;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Two chains that keep making blocks, and their validators, set up with the operators' commands.
 * The second chain's clock is far ahead, so that a message to it can expire at once.
 */
final class TwoChains implements AutoCloseable {
  private static final RsmId FIRST = new RsmId(71);
  private static final RsmId SECOND = new RsmId(72);
  private static final long BLOCK_MILLIS = 500;

  final List<TestChain> chains = new ArrayList<>();
  final List<TestNode> nodes = new ArrayList<>();
  final Oracle oracle = new Oracle(chains);
  private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
  private final Path folder;

  TwoChains(Path folder) {
    this.folder = folder;
  }

  void startAnvils() throws IOException {
    chains.add(new EvmTestChain(new StreamId(FIRST, SECOND), folder));
    EvmTestChain second = new EvmTestChain(new StreamId(SECOND, FIRST), folder);
    chains.add(second);
    second.advanceTime(Duration.ofMinutes(30));
  }

  void startAnvilAndAlgod() throws IOException {
    chains.add(new EvmTestChain(new StreamId(FIRST, AlgorandTestChain.ID), folder));
    chains.add(new AlgorandTestChain(FIRST, folder));
  }

  /**
   * Deploys, registers each chain's validators with the given stakes, and connects. No node runs
   * yet.
   */
  void connect(List<List<Integer>> stakes) throws IOException {
    String admin = Story.key(folder, "admin", 0);
    for (int side = 0; side < 2; side++) {
      mallard("deploy --out " + file(side) + " " + chains.get(side).deployOptions() + admin)
          .succeeds();
    }
    var _ = miner.scheduleWithFixedDelay(this::makeBlocks, 0, BLOCK_MILLIS, TimeUnit.MILLISECONDS);
    int port = FreePorts.range(2 * stakes.stream().mapToInt(List::size).sum());
    for (int side = 0; side < 2; side++) {
      for (int i = 0; i < stakes.get(side).size(); i++, port += 2) {
        Path home = folder.resolve("node-" + chains.get(side).outgoing().source() + "-" + i);
        Story.key(home, "bridge-key", 10 + nodes.size());
        mallard(
                ("validator setup --dir "
                        + home
                        + " --chain "
                        + file(side)
                        + " --remote "
                        + file(1 - side))
                    + (" --endpoint 127.0.0.1:" + port + " --api-port " + (port + 1))
                    + (" " + Choices.rpc(file(side)))
                    + " --listen-host 127.0.0.1 --set chain.head-age-seconds-max=86400"
                    + (" --fund 1000 --bond " + stakes.get(side).get(i) + admin))
            .succeeds();
        nodes.add(new TestNode(home));
      }
    }
    int coinValue = chains.getLast() instanceof AlgorandTestChain ? 10_000 : 1;
    mallard(
            "connect "
                + file(0)
                + " "
                + file(1)
                + " --no-limit --coin-value "
                + coinValue
                + Choices.admit(IntStream.range(10, 10 + nodes.size()).toArray())
                + admin)
        .succeeds();
    for (int side = 0; side < 2; side++) {
      chains.get(side).open(file(side));
      chains.get(side).limit(true);
    }
  }

  void finalizeBlocks() {
    makeBlocks();
    makeBlocks();
  }

  private void makeBlocks() {
    for (TestChain chain : chains) {
      try {
        chain.makeBlock();
      } catch (IOException e) {
        log("chain " + chain.outgoing().source() + " made no block: " + e);
      }
    }
  }

  private Path file(int side) {
    return folder.resolve(chains.get(side).outgoing().source() + ".toml");
  }

  TestChain chain(RsmId id) {
    return chains.stream()
        .filter(chain -> chain.outgoing().source().equals(id))
        .findAny()
        .orElseThrow();
  }

  List<TestNode> nodesOf(TestChain chain) {
    return nodes.stream().filter(node -> node.chain().equals(chain.outgoing().source())).toList();
  }

  /** Runs a command on both chains with an account that has no role. */
  void runAsThirdParty(String command) throws IOException {
    String key = Story.key(Files.createTempDirectory(folder, "key"), "third-party", 1);
    mallard(command + " --chain " + file(0) + " --chain " + file(1) + key).succeeds();
  }

  /** Prints a step of the test among the nodes' warnings. */
  static void log(String step) {
    System.out.println(Instant.now() + " " + step);
  }

  @Override
  public void close() {
    try {
      nodes.forEach(TestNode::close);
    } finally {
      miner.close();
      chains.forEach(TestChain::close);
    }
  }
}
