package dev.mallard.node.api.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The memory budget that all HTTP connections share ([G-4]). Not thread-safe.
 *
 * <p>When the budget is exceeded, it closes the oldest connection whose client uses at least half
 * of the average memory per client. A client therefore cannot lock others out by opening many
 * connections, while a lone client such as a proxy may use the whole budget. The server uses a
 * second instance to limit event streams, counting each as one byte.
 */
final class ConnectionMemoryBudget {
  private final long bytesMax;
  private final Map<Holder, Integer> holders = new LinkedHashMap<>();
  private final Map<Client, Long> shares = new HashMap<>();
  private long bytes;

  /** A connection that holds part of the budget. */
  interface Holder {
    Client client();

    /**
     * Closes this connection to free its memory. It must call {@link
     * ConnectionMemoryBudget#release} before it returns.
     */
    void evict();
  }

  ConnectionMemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Records that a connection now uses {@code held} bytes in total. If that exceeds the budget,
   * connections are closed until it no longer does, possibly including the given one.
   */
  void hold(Holder holder, int held) {
    Integer before = holders.put(holder, held);
    add(holder.client(), held - (before == null ? 0 : before));
    while (bytes > bytesMax) {
      nextToEvict().evict();
    }
  }

  void release(Holder holder) {
    Integer held = holders.remove(holder);
    add(holder.client(), held == null ? 0 : -held);
  }

  private void add(Client client, long change) {
    bytes += change;
    if (shares.merge(client, change, Long::sum) == 0) {
      shares.remove(client);
    }
  }

  /**
   * Returns the oldest connection whose client uses at least half of the average memory per client.
   * One always exists, because the client that uses the most is at or above the average.
   */
  private Holder nextToEvict() {
    return holders.keySet().stream()
        .filter(holder -> 2 * shares.getOrDefault(holder.client(), 0L) * shares.size() >= bytes)
        .findFirst()
        .orElseThrow();
  }
}
