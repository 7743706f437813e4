package dev.mallard.api.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The memory that all connections share ([G-4]). When it runs out, the oldest connection is
 * evicted, unless its client holds less than half of an equal share. So no client locks others out,
 * however many connections it opens; and a lone client, such as a proxy, may use it all. One
 * thread.
 */
final class ConnectionMemoryBudget {
  private final long bytesMax;
  private final Map<Holder, Integer> holders = new LinkedHashMap<>();
  private final Map<Client, Long> shares = new HashMap<>();
  private long bytes;

  /** Holds some of the memory. */
  interface Holder {
    Client client();

    /** Gives back all of it at once, by {@link ConnectionMemoryBudget#leave}. */
    void evict();
  }

  ConnectionMemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** A holder, new or known, now holds so much; this may evict any holder, itself included. */
  void hold(Holder holder, int held) {
    Integer before = holders.put(holder, held);
    add(holder.client(), held - (before == null ? 0 : before));
    while (bytes > bytesMax) {
      nextToGo().evict();
    }
  }

  void leave(Holder holder) {
    Integer held = holders.remove(holder);
    add(holder.client(), held == null ? 0 : -held);
  }

  private void add(Client client, long change) {
    bytes += change;
    if (shares.merge(client, change, Long::sum) == 0) {
      shares.remove(client);
    }
  }

  /** There always is one: the greediest client holds an equal part at least. */
  private Holder nextToGo() {
    return holders.keySet().stream()
        .filter(holder -> 2 * shares.getOrDefault(holder.client(), 0L) * shares.size() >= bytes)
        .findFirst()
        .orElseThrow();
  }
}
