package dev.mallard.testnet.harness;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.node.NodeProgram;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Starts the bridge node processes of a network. Startup is CPU-intensive, so only a few nodes
 * start at a time: another is launched when one of them responds. Readiness is awaited only after
 * all have started, because a node needs its peers to become ready.
 */
final class BridgeNodeStarter {
  /** The maximum number of nodes that start concurrently. */
  private static final int STARTING_MAX = 4;

  private final LocalNetwork network;
  private final NodeProgram program;
  private final Progress progress;
  private final Duration timeout;
  private final List<Node> started = new ArrayList<>();
  private int shownReady = -1;

  BridgeNodeStarter(LocalNetwork network, NodeProgram program, Progress progress) {
    this.program = program;
    this.network = network;
    this.progress = progress;
    this.timeout = network.scaled(Duration.ofSeconds(60 + 5L * network.state().nodes().size()));
  }

  /**
   * Starts the nodes of the given chains, whose folders must exist, and returns when all respond.
   */
  void start(List<Side> sides) throws IOException {
    if (sides.isEmpty()) {
      return;
    }
    progress.onStep(
        "starting " + sides.stream().mapToInt(side -> side.nodes().size()).sum() + " bridge nodes");
    if (started.isEmpty() && program instanceof NodeProgram.MainClass(String main)) {
      JvmOptions.ofNode(main).notice("the nodes").ifPresent(progress::onStep);
    }
    for (Side side : sides) {
      int sideIndex = network.state().sides().indexOf(side);
      for (Node node : side.nodes()) {
        await(NodeApi::isLive, pending -> pending < STARTING_MAX);
        network.restartNode(sideIndex, node.index(), program);
        started.add(network.state().node(node.name()));
      }
    }
    await(NodeApi::isLive, late -> late == 0);
  }

  void awaitReady() throws IOException {
    await(
        NodeApi::isReady,
        pending -> {
          if (shownReady != started.size() - pending) {
            shownReady = started.size() - pending;
            progress.onStep("nodes ready: " + shownReady + " of " + started.size());
          }
          return pending == 0;
        });
  }

  /**
   * Waits until {@code areFewEnough} accepts the number of started nodes that do not yet satisfy
   * {@code state}. Fails immediately if a node exits.
   */
  private void await(Predicate<NodeApi> state, IntPredicate areFewEnough) throws IOException {
    boolean held =
        Await.until(
            timeout,
            () ->
                areFewEnough.test(lacking(state).size())
                    || exitedProcess().isPresent()
                    || network.isClosed());
    if (network.isClosed()) {
      throw new StartFailedException("stopped");
    }
    if (exitedProcess().isPresent()) {
      throw exitedProcess().get().startFailure("exited during start-up");
    }
    if (!held) {
      throw timeoutError(lacking(state));
    }
  }

  private List<Node> lacking(Predicate<NodeApi> state) {
    return started.stream().filter(node -> !state.test(network.api(node))).toList();
  }

  private Optional<Running> exitedProcess() {
    return started.stream()
        .map(Node::process)
        .filter(process -> process.attach().isEmpty())
        .findFirst();
  }

  private StartFailedException timeoutError(List<Node> nodes) {
    StringBuilder message = new StringBuilder();
    for (Node node : nodes) {
      message.append(node.name() + " is not ready after " + timeout.toSeconds() + " s: ");
      message.append(
          network.api(node).notReadyReason() + "; its log is " + node.process().log() + "\n");
    }
    if (!nodes.isEmpty()) {
      message.append("the first of these logs ends with:\n" + nodes.getFirst().process().logTail());
    }
    return new StartFailedException(message.toString());
  }
}
