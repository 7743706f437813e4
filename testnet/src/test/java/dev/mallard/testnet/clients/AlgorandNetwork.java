package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Controls an {@link AlgodChain} that is not part of a local network. */
final class AlgorandNetwork implements AutoCloseable {
  /** The only node whose stake is small enough for rounds to continue without it. */
  static final int SMALLEST = AlgodChain.NODES - 1;

  static final Signer FAUCET = AlgodChain.testAccount(0);

  private final NetworkFolder folder;
  private final List<ChildProcess> processes = new ArrayList<>();
  private final AlgodChain chain;

  AlgorandNetwork(RsmId id, Path root) {
    this.folder = new NetworkFolder(root);
    this.chain = new AlgodChain(id, /* isShortLived= */ true, folder, processes::add);
  }

  /** Creates the network, and returns when every node has a block. */
  void start() throws IOException {
    folder.create();
    chain.launch();
    chain.awaitUp();
  }

  /** Kills a node with SIGKILL. */
  void kill(int node) {
    processes.get(node).killNow();
  }

  /** Starts a killed node, and waits until it has the blocks that it has missed. */
  void restart(int node) throws IOException {
    ChildProcess killed = processes.get(node);
    processes.set(
        node,
        ChildProcess.start(killed.name(), node(node).command(), folder.chains(), killed.log()));
    long round = round();
    waitForProcess(
        killed.name() + " to reach round " + round,
        Duration.ofMinutes(3),
        () -> AlgodChain.round(node(node)).orElse(0) >= round);
  }

  /** Returns the last round of the first node. */
  long round() throws IOException {
    return AlgodChain.client(node(0)).status().lastRound();
  }

  ChainNode node(int node) {
    return chain.nodes().get(node);
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::killNow);
  }
}
