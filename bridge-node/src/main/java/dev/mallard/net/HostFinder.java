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
 * Finds the addresses of the hosts where peers are. Names are looked up without blocking a thread,
 * again and again, for their addresses change, and forgotten when no peer is there any more. Any
 * thread.
 */
final class HostFinder {
  /** Addresses of one name that count. */
  private static final int ADDRESSES_MAX = 4;

  private static final int RETRY_MILLIS_MIN = 1_000;
  private static final int LOOK_MILLIS = 60_000;

  private final Vertx vertx;
  private final Predicate<String> isWanted;
  private final BiConsumer<String, List<String>> onFound;
  private final Set<String> sought = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * For a network.
   *
   * @param isWanted whether a peer is at a host
   * @param onFound told a host and its addresses, each time that it was found; none once it is not
   *     wanted any more
   */
  HostFinder(Vertx vertx, Predicate<String> isWanted, BiConsumer<String, List<String>> onFound) {
    this.vertx = vertx;
    this.isWanted = isWanted;
    this.onFound = onFound;
  }

  /** Finds a host, and goes on finding it as long as it is wanted. */
  void find(String host) {
    if (sought.add(host)) {
      look(host, new Backoff(RETRY_MILLIS_MIN, LOOK_MILLIS, new SplittableRandom()));
    }
  }

  /** What was found before stays, should a name not be found any more. */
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
