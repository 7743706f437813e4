package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a transport's idle connections for reuse. Each request in flight has its own connection and
 * a thread that waits for it, which bounds their number. Vert.x's own pool is not used, because it
 * resolves names itself and ignores the JVM's settings for that. Confined to the {@link
 * ClientLoop}.
 */
final class ConnectionPool {
  /** The maximum number of idle connections, over all routes ([G-4]). */
  private static final int IDLE_MAX = 128;

  /** An idle connection is closed after one to two of these periods, before a NAT forgets it. */
  private static final Duration SWEEP_PERIOD = Duration.ofSeconds(15);

  private final ContextEngine tls;
  private final Duration connectTimeout;
  private final Set<Connection> open = new HashSet<>();

  /** When each idle connection was last used, oldest first. */
  private final SequencedMap<Connection, Long> idleSinceNanos = new LinkedHashMap<>();

  private boolean isSweepScheduled;
  private boolean isClosed;

  ConnectionPool(ContextEngine tls, Duration connectTimeout) {
    this.tls = tls;
    this.connectTimeout = connectTimeout;
  }

  /** Returns an idle connection of the route, or a new one. */
  Connection acquire(Route route) {
    if (isClosed) {
      throw new IllegalStateException(HttpTransport.CLOSED);
    }
    for (Connection idle : idleSinceNanos.sequencedKeySet().reversed()) {
      if (idle.route().equals(route)) {
        idleSinceNanos.remove(idle);
        return idle;
      }
    }
    Connection added = new Connection(route, tls, connectTimeout, this::forget);
    open.add(added);
    return added;
  }

  private void forget(Connection closed) {
    open.remove(closed);
    idleSinceNanos.remove(closed);
  }

  /** Keeps a connection whose response has been read completely. */
  void release(Connection connection) {
    if (connection.isClosed()) {
      return;
    }
    connection.onIdle();
    idleSinceNanos.put(connection, System.nanoTime());
    if (idleSinceNanos.size() > IDLE_MAX) {
      idleSinceNanos.sequencedKeySet().getFirst().close();
    }
    scheduleSweep();
  }

  /** Closes a route's idle connections, which may have died like the one that has just failed. */
  void onFailed(Route route) {
    closeIdle(idle -> idle.route().equals(route));
  }

  private void scheduleSweep() {
    if (!isSweepScheduled && !idleSinceNanos.isEmpty()) {
      isSweepScheduled = true;
      long _ = ClientLoop.vertx().setTimer(SWEEP_PERIOD.toMillis(), _ -> sweep());
    }
  }

  private void sweep() {
    isSweepScheduled = false;
    long now = System.nanoTime();
    closeIdle(idle -> now - idleSinceNanos.getOrDefault(idle, now) >= SWEEP_PERIOD.toNanos());
    scheduleSweep();
  }

  private void closeIdle(Predicate<Connection> isChosen) {
    idleSinceNanos.keySet().stream().filter(isChosen).toList().forEach(Connection::close);
  }

  /** Closes all connections, including those in use. */
  void close() {
    isClosed = true;
    List.copyOf(open).forEach(Connection::close);
  }
}
