package dev.mallard.chain.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Tries the IP addresses of a URL's host name in turn, and keeps using the first one that responds.
 * Thread-safe.
 *
 * @deprecated use {@link HttpEndpoint}, which tries the addresses itself
 */
@Deprecated
public final class AddressFailover {
  /** The maximum number of a host name's addresses that are tried. */
  private static final int ADDRESSES_MAX = 16;

  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  /**
   * How long an address is used before the name is resolved again. This matches the JDK's DNS
   * cache.
   */
  private static final Duration ADDRESS_LIFETIME = Duration.ofSeconds(30);

  private final URI url;
  private final HttpClient base;
  private final Duration budget;

  /**
   * The IP address to try first. Null means connecting by host name, which reaches the host's first
   * address.
   */
  private volatile @Nullable Preferred preferred;

  /**
   * The client for connections by IP address, created on first use. The JDK closes it when it is
   * garbage collected.
   */
  private @Nullable HttpClient addressClient;

  private record Preferred(InetAddress address, long resolvedNanos) {}

  /** One attempt to send a request over a route. It must be safe to repeat. */
  @FunctionalInterface
  public interface Attempt<T> {
    /** Sends the request over the given route. Throws only if no response arrived. */
    T on(HostRoute route) throws IOException;
  }

  /**
   * Creates the failover without resolving the host name.
   *
   * @param budget the time after which a call starts no further attempt; the next call continues
   *     with the next address
   */
  public AddressFailover(URI url, HttpClient client, Duration budget) {
    this.url = url;
    this.base = client;
    this.budget = budget;
  }

  /**
   * Runs the attempt on one address after another, and returns the first successful result. Stops
   * early if the time budget is used up, or if another address would not help. Makes only one
   * attempt if the request goes through a proxy.
   *
   * @throws IOException if no attempt succeeds; an error from a server that accepted the connection
   *     takes precedence
   */
  public <T> T call(Attempt<T> attempt) throws IOException {
    long start = System.nanoTime();
    Optional<InetAddress> first = preferredAddress();
    try {
      return attempt.on(route(first));
    } catch (IOException failure) {
      if (!mayDependOnAddress(failure) || !canChooseAddress()) {
        throw failure;
      }
      return callOthers(attempt, first, failure, start);
    }
  }

  private <T> T callOthers(
      Attempt<T> attempt, Optional<InetAddress> tried, IOException firstFailure, long start)
      throws IOException {
    List<InetAddress> all = resolve();
    int triedAt = tried.map(all::indexOf).orElse(0);
    IOException failure = firstFailure;
    preferred = null;
    for (int step = 1; step <= all.size(); step++) {
      int next = (triedAt + step) % all.size();
      Optional<InetAddress> address = next == 0 ? Optional.empty() : Optional.of(all.get(next));
      preferred = address.map(one -> new Preferred(one, System.nanoTime())).orElse(null);
      if (next == triedAt || System.nanoTime() - start >= budget.toNanos()) {
        break;
      }
      try {
        return attempt.on(route(address));
      } catch (IOException another) {
        if (!mayDependOnAddress(another)) {
          throw another;
        }
        if (ConnectionFailure.isNotConnected(failure)
            && !ConnectionFailure.isNotConnected(another)) {
          failure = another;
        }
      }
    }
    throw failure;
  }

  private Optional<InetAddress> preferredAddress() throws InterruptedIOException {
    Preferred last = preferred;
    if (last == null || base.isTerminated()) {
      return Optional.empty();
    }
    if (System.nanoTime() - last.resolvedNanos() >= ADDRESS_LIFETIME.toNanos()) {
      if (!resolve().contains(last.address())) {
        preferred = null;
        return Optional.empty();
      }
      preferred = new Preferred(last.address(), System.nanoTime());
    }
    return Optional.of(last.address());
  }

  private static boolean mayDependOnAddress(IOException failure) {
    return !(failure instanceof HttpEndpoint.TooLongException)
        && !Thread.currentThread().isInterrupted()
        && !ConnectionFailure.isUnresolved(failure);
  }

  private boolean canChooseAddress() {
    return isHostName(url.getHost())
        && !base.isTerminated()
        && !isProxied()
        && HostRoute.isHostHeaderAllowed();
  }

  private static boolean isHostName(String host) {
    try {
      InetAddress _ = InetAddress.ofLiteral(host);
      return false;
    } catch (IllegalArgumentException notAnAddress) {
      return true;
    }
  }

  /**
   * Returns whether requests go through a proxy. A proxy resolves the name itself, and must not be
   * bypassed.
   */
  private boolean isProxied() {
    URI asHttp = URI.create(url.toString().replaceFirst("(?i)^ws", "http"));
    return base.proxy().or(() -> Optional.ofNullable(ProxySelector.getDefault())).stream()
        .flatMap(selector -> selector.select(asHttp).stream())
        .anyMatch(proxy -> proxy.type() != Proxy.Type.DIRECT);
  }

  /**
   * Returns the host's addresses, or an empty list if the lookup fails or times out. The lookup
   * runs on its own thread, because it cannot be interrupted.
   */
  private List<InetAddress> resolve() throws InterruptedIOException {
    FutureTask<List<InetAddress>> lookup =
        new FutureTask<>(() -> List.of(InetAddress.getAllByName(url.getHost())));
    Thread.ofPlatform().daemon().name("host-lookup").start(lookup);
    try {
      return lookup.get(LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
          .distinct()
          .limit(ADDRESSES_MAX)
          .toList();
    } catch (ExecutionException | TimeoutException unresolved) {
      return List.of();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private HostRoute route(Optional<InetAddress> address) {
    return new HostRoute(address.isEmpty() ? base : addressClient(), address);
  }

  private synchronized HttpClient addressClient() {
    if (addressClient == null) {
      addressClient = HostRoute.clientFor(url.getHost(), base);
    }
    return addressClient;
  }
}
