package dev.mallard.api.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The memory budget that all connections share ([G-4]). Not thread-safe.
 *
 * <p>When the budget is exceeded, it evicts the oldest connection whose client holds at least half
 * of an equal share. So no client can lock others out, however many connections it opens, while a
 * lone client such as a proxy may use the whole budget.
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
     * Releases all of this holder's memory immediately, by calling {@link
     * ConnectionMemoryBudget#release}.
     */
    void evict();
  }

  ConnectionMemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /**
   * Sets the number of bytes that a new or existing holder uses. This may evict any holder,
   * including the given one.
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
   * Returns the next holder to evict. One always exists, because the client that holds the most has
   * at least an equal share.
   */
  private Holder nextToEvict() {
    return holders.keySet().stream()
        .filter(holder -> 2 * shares.getOrDefault(holder.client(), 0L) * shares.size() >= bytes)
        .findFirst()
        .orElseThrow();
  }
}
