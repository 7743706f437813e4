package dev.mallard.testnet.sim.world;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.Arrays;
import java.util.function.BiConsumer;

/**
 * Tracks which nodes are connected; both ends see the same state. A killed process is noticed after
 * one network delay, a partition only after {@code SILENCE_MILLIS} without messages, and a new
 * connection takes a round trip.
 */
final class Connections {
  /**
   * The time without messages after which a connection counts as lost. A real node waits 35 s; this
   * is shorter so that simulated partitions outlast it.
   */
  private static final int SILENCE_MILLIS = 1_500;

  private static final class Link {
    private boolean isUp;
    private long connectedAt;
    private boolean willBeUp;
    private int changes;
  }

  private final Timeline time;
  private final long delayMillis;
  private final int nodes;
  private final Link[] links;
  private final BiConsumer<Integer, Integer> onUp;

  /**
   * Creates a tracker in which no nodes are connected.
   *
   * @param delayMillis the one-way network delay
   * @param onUp called with the two nodes of each new connection
   */
  Connections(Timeline time, long delayMillis, int nodes, BiConsumer<Integer, Integer> onUp) {
    this.time = time;
    this.delayMillis = delayMillis;
    this.nodes = nodes;
    this.onUp = onUp;
    this.links = new Link[nodes * nodes];
    Arrays.setAll(links, _ -> new Link());
  }

  private Link link(int one, int other) {
    return links[Math.min(one, other) * nodes + Math.max(one, other)];
  }

  boolean isUp(int one, int other) {
    return link(one, other).isUp;
  }

  /**
   * Returns the last time at which two nodes were disconnected, which is the current time if they
   * still are.
   */
  long lastDisconnectedAt(int one, int other) {
    Link link = link(one, other);
    return link.isUp ? link.connectedAt : time.now();
  }

  /** Resets all connections of a node whose process has just started. */
  void onStart(int node) {
    for (int other = 0; other < nodes; other++) {
      onClosed(node, other);
    }
  }

  /** Closes the connection between two nodes immediately. */
  void onClosed(int one, int other) {
    Link link = link(one, other);
    link.changes++;
    link.willBeUp = false;
    link.isUp = false;
  }

  /**
   * Called when messages can pass in both directions between two nodes; connects them after one
   * round trip.
   */
  void onReachable(int one, int other) {
    change(one, other, /* willBeUp= */ true, 2 * delayMillis);
  }

  /** Closes the connection after one network delay, because the process at one end was killed. */
  void onKilled(int one, int other) {
    change(one, other, /* willBeUp= */ false, delayMillis);
  }

  /**
   * Closes the connection after {@code SILENCE_MILLIS}, because a partition blocks at least one
   * direction.
   */
  void onPartitioned(int one, int other) {
    change(one, other, /* willBeUp= */ false, SILENCE_MILLIS);
  }

  private void change(int one, int other, boolean willBeUp, long millis) {
    Link link = link(one, other);
    if (link.willBeUp == willBeUp) {
      return;
    }
    link.willBeUp = willBeUp;
    int change = ++link.changes;
    time.after(
        millis,
        () -> {
          if (change != link.changes) {
            return;
          }
          boolean isNew = willBeUp && !link.isUp;
          link.isUp = willBeUp;
          if (isNew) {
            link.connectedAt = time.now();
            onUp.accept(one, other);
          }
        });
  }
}
