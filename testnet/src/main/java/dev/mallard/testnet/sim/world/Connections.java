package dev.mallard.testnet.sim.world;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.Arrays;
import java.util.function.BiConsumer;

/**
 * Which nodes have a connection, as both ends see it. That a process was killed is known once the
 * news has travelled; a partition shows by silence only; a new connection takes a round trip.
 */
final class Connections {
  /** A node's own limit is 35 s; shorter here, so that partitions outlast it. */
  private static final int SILENCE_MILLIS = 1_500;

  private static final class Link {
    private boolean isUp;
    private long goneUntil;
    private boolean willBeUp;
    private int changes;
  }

  private final Timeline time;
  private final long delayMillis;
  private final int nodes;
  private final Link[] links;
  private final BiConsumer<Integer, Integer> onUp;

  /**
   * @param delayMillis that news travel
   * @param onUp hears which two nodes have a new connection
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

  /** When the two last had no connection; now if they have none. */
  long lastGone(int one, int other) {
    Link link = link(one, other);
    return link.isUp ? link.goneUntil : time.now();
  }

  /** A process begins without any. */
  void onStart(int node) {
    for (int other = 0; other < nodes; other++) {
      onHungUp(node, other);
    }
  }

  /** One of the two has ended the connection. */
  void onHungUp(int one, int other) {
    Link link = link(one, other);
    link.changes++;
    link.willBeUp = false;
    link.isUp = false;
  }

  /** Messages between the two arrive now, both ways. */
  void onReachable(int one, int other) {
    change(one, other, /* willBeUp= */ true, 2 * delayMillis);
  }

  /** A process of the two is gone. */
  void onKilled(int one, int other) {
    change(one, other, /* willBeUp= */ false, delayMillis);
  }

  /** Messages of one of the two get lost. */
  void onCut(int one, int other) {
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
            link.goneUntil = time.now();
            onUp.accept(one, other);
          }
        });
  }
}
