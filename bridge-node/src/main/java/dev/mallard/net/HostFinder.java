package dev.mallard.net;

import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Resolves the host names of peers to IP addresses without blocking. Addresses change, so each name
 * is resolved again periodically until no peer uses it. Thread-safe.
 */
final class HostFinder {
  /** The maximum number of addresses reported for one name. */
  private static final int ADDRESSES_MAX = 4;

  private static final int RETRY_MILLIS_MIN = 1_000;
  private static final int LOOK_MILLIS = 60_000;

  private final Vertx vertx;
  private final Predicate<String> isWanted;
  private final BiConsumer<String, List<String>> onFound;
  private final Set<String> sought = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Creates a resolver.
   *
   * @param isWanted tests whether any peer still uses a host
   * @param onFound receives a host and its addresses after each successful lookup, and an empty
   *     list once no peer uses the host
   */
  HostFinder(Vertx vertx, Predicate<String> isWanted, BiConsumer<String, List<String>> onFound) {
    this.vertx = vertx;
    this.isWanted = isWanted;
    this.onFound = onFound;
  }

  /** Starts resolving a host, and repeats the lookup for as long as a peer uses the host. */
  void find(String host) {
    if (sought.add(host)) {
      look(host, new Backoff(RETRY_MILLIS_MIN, LOOK_MILLIS, new SplittableRandom()));
    }
  }

  /**
   * Resolves a host and schedules the next lookup. If the lookup fails, the previous addresses stay
   * in effect.
   */
  private void look(String host, Backoff backoff) {
    if (!isWanted.test(host)) {
      sought.remove(host);
      onFound.accept(host, List.of());
      return;
    }
    try {
      found(host, List.of(InetAddress.ofLiteral(host)));
      lookAgain(host, backoff, LOOK_MILLIS);
    } catch (IllegalArgumentException aName) {
      resolve(host, backoff);
    }
  }

  private void lookAgain(String host, Backoff backoff, long millis) {
    if (!closed) {
      var _ = vertx.setTimer(millis, ignored -> look(host, backoff));
    }
  }

  private void resolve(String name, Backoff backoff) {
    VertxInternals.resolveAll(
        vertx,
        name,
        looked -> {
          if (looked.succeeded()) {
            found(name, looked.result().stream().map(InetSocketAddress::getAddress).toList());
          }
          lookAgain(name, backoff, looked.succeeded() ? LOOK_MILLIS : backoff.nextMillis());
        });
  }

  private void found(String host, List<InetAddress> addresses) {
    onFound.accept(
        host,
        addresses.stream()
            .map(InetAddress::getHostAddress)
            .distinct()
            .sorted()
            .limit(ADDRESSES_MAX)
            .toList());
  }

  void close() {
    closed = true;
  }
}
