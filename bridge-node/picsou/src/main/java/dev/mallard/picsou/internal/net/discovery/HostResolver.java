package dev.mallard.picsou.internal.net.discovery;

import dev.mallard.picsou.internal.net.vertx.VertxInternals;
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
public final class HostResolver {
  /** The maximum number of addresses reported for one name. */
  private static final int ADDRESSES_MAX = 4;

  private static final int RETRY_MILLIS_MIN = 1_000;
  private static final int REFRESH_MILLIS = 60_000;

  private final Vertx vertx;
  private final Predicate<String> isWanted;
  private final BiConsumer<String, List<String>> onResolved;
  private final Set<String> tracked = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * Creates a resolver.
   *
   * @param isWanted tests whether any peer still uses a host
   * @param onResolved receives a host and its addresses after each successful lookup, and an empty
   *     list once no peer uses the host
   */
  public HostResolver(
      Vertx vertx, Predicate<String> isWanted, BiConsumer<String, List<String>> onResolved) {
    this.vertx = vertx;
    this.isWanted = isWanted;
    this.onResolved = onResolved;
  }

  /** Starts resolving a host, and repeats the lookup for as long as a peer uses the host. */
  public void track(String host) {
    if (tracked.add(host)) {
      refresh(host, new JitteredBackoff(RETRY_MILLIS_MIN, REFRESH_MILLIS, new SplittableRandom()));
    }
  }

  /**
   * Resolves a host and schedules the next lookup. If the lookup fails, the previous addresses stay
   * in effect.
   */
  private void refresh(String host, JitteredBackoff backoff) {
    if (!isWanted.test(host)) {
      tracked.remove(host);
      onResolved.accept(host, List.of());
      return;
    }
    try {
      publish(host, List.of(InetAddress.ofLiteral(host)));
      scheduleRefresh(host, backoff, REFRESH_MILLIS);
    } catch (IllegalArgumentException notALiteral) {
      resolve(host, backoff);
    }
  }

  private void scheduleRefresh(String host, JitteredBackoff backoff, long millis) {
    if (!closed) {
      var _ = vertx.setTimer(millis, ignored -> refresh(host, backoff));
    }
  }

  private void resolve(String name, JitteredBackoff backoff) {
    VertxInternals.resolveAll(
        vertx,
        name,
        lookup -> {
          if (lookup.succeeded()) {
            publish(name, lookup.result().stream().map(InetSocketAddress::getAddress).toList());
          }
          scheduleRefresh(
              name, backoff, lookup.succeeded() ? REFRESH_MILLIS : backoff.nextMillis());
        });
  }

  private void publish(String host, List<InetAddress> addresses) {
    onResolved.accept(
        host,
        addresses.stream()
            .map(InetAddress::getHostAddress)
            .distinct()
            .sorted()
            .limit(ADDRESSES_MAX)
            .toList());
  }

  public void close() {
    closed = true;
  }
}
