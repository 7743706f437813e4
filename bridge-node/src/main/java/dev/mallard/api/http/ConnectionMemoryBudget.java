package dev.mallard.api.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The memory that all connections share ([G-4]). When it runs out, the oldest connection goes,
 * unless its client holds less than half of an equal part. So nobody keeps others out, however many
 * connections he opens; and whoever is alone, such as a proxy, may have it all. One thread.
 */
final class ConnectionMemoryBudget {
  private final long bytesMax;
  private final Map<Guest, Integer> guests = new LinkedHashMap<>();
  private final Map<Client, Long> shares = new HashMap<>();
  private long bytes;

  /** Holds some of the room. */
  interface Guest {
    Client client();

    /** Gives back all of it at once, by {@link ConnectionMemoryBudget#leave}. */
    void evict();
  }

  ConnectionMemoryBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** A guest, new or known, now holds so much; somebody else, or he himself, may have to go. */
  void hold(Guest guest, int held) {
    Integer before = guests.put(guest, held);
    add(guest.client(), held - (before == null ? 0 : before));
    while (bytes > bytesMax) {
      nextToGo().evict();
    }
  }

  void leave(Guest guest) {
    Integer held = guests.remove(guest);
    add(guest.client(), held == null ? 0 : -held);
  }

  private void add(Client client, long change) {
    bytes += change;
    if (shares.merge(client, change, Long::sum) == 0) {
      shares.remove(client);
    }
  }

  /** There always is one: the greediest client holds an equal part at least. */
  private Guest nextToGo() {
    return guests.keySet().stream()
        .filter(guest -> 2 * shares.getOrDefault(guest.client(), 0L) * shares.size() >= bytes)
        .findFirst()
        .orElseThrow();
  }
}
