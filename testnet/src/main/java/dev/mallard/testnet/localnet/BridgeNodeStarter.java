package dev.mallard.testnet.localnet;

import dev.mallard.client.NodeApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Starts the node processes of a network: a few at a time until each answers, since starting a
 * program costs the most of its processor time, then all until they are ready, which they are only
 * together.
 */
final class BridgeNodeStarter {
  /** Programs that start at once. */
  private static final int STARTING_MAX = 4;

  private final LocalNetwork network;
  private final Progress progress;
  private final Duration patience;
  private final List<Started> started = new ArrayList<>();

  BridgeNodeStarter(LocalNetwork network, Progress progress) {
    this.network = network;
    this.progress = progress;
    int nodes = network.state().sides().stream().mapToInt(side -> side.nodes().size()).sum();
    this.patience = Duration.ofSeconds(60 + 5L * nodes);
  }

  private record Started(ChildProcess process, NodeApi api) {}

  /** Starts the nodes of some sides, whose folders are written, and returns when all answer. */
  void start(List<NetworkState.Side> sides) throws StartFailedException, IOException {
    if (sides.isEmpty()) {
      return;
    }
    progress.onStep(
        "starting " + sides.stream().mapToInt(side -> side.nodes().size()).sum() + " bridge nodes");
    for (NetworkState.Side side : sides) {
      int place = network.state().sides().indexOf(side);
      for (NetworkState.Node node : side.nodes()) {
        awaitFewerStarting(STARTING_MAX);
        network.restartNode(place, node.index());
        started.add(new Started(network.process(place, node.index()), network.api(node)));
      }
    }
    awaitFewerStarting(1);
  }

  private void awaitFewerStarting(int limit) throws StartFailedException {
    boolean room =
        Await.until(
            patience, () -> anyDead() || started.stream().filter(this::isStarting).count() < limit);
    refuseDead();
    if (!room) {
      throw late(started.stream().filter(this::isStarting).toList());
    }
  }

  private boolean isStarting(Started node) {
    return !node.api().isLive();
  }

  void awaitReady() throws StartFailedException {
    int[] shown = {-1};
    boolean ready =
        Await.until(
            patience,
            () -> {
              int count = (int) started.stream().filter(node -> node.api().isReady()).count();
              if (count != shown[0]) {
                shown[0] = count;
                progress.onStep("nodes ready: " + count + " of " + started.size());
              }
              return count == started.size() || anyDead() || network.isClosed();
            });
    refuseDead();
    if (!ready) {
      throw late(started.stream().filter(node -> !node.api().isReady()).toList());
    }
  }

  private boolean anyDead() {
    return started.stream().anyMatch(node -> !node.process().isAlive());
  }

  private void refuseDead() throws StartFailedException {
    if (network.isClosed()) {
      throw new StartFailedException("stopped");
    }
    for (Started node : started) {
      if (!node.process().isAlive()) {
        throw new StartFailedException(
            String.format(
                Locale.ROOT,
                "%s ended while starting; its log is %s, which ends:\n%s",
                node.process().name(),
                node.process().log(),
                node.process().logTail()));
      }
    }
  }

  private StartFailedException late(List<Started> nodes) {
    StringBuilder message = new StringBuilder();
    for (Started node : nodes) {
      message.append(
          String.format(
              Locale.ROOT,
              "%s is not ready after %d s: %s; its log is %s%n",
              node.process().name(),
              patience.toSeconds(),
              node.api().unready(),
              node.process().log()));
    }
    if (!nodes.isEmpty()) {
      message
          .append("the first of these logs ends:\n")
          .append(nodes.getFirst().process().logTail());
    }
    return new StartFailedException(message.toString());
  }
}
