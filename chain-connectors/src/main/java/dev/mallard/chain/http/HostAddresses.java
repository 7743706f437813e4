package dev.mallard.chain.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The IP addresses of a host, and the one to try first. A look-up runs on its own thread, because
 * it cannot be interrupted. Only the first one delays a request, and a failed one leaves the known
 * addresses in use. Thread-safe.
 */
final class HostAddresses {
  /** The maximum number of a host name's addresses that are tried. */
  private static final int ADDRESSES_MAX = 16;

  /** How long a look-up's result is used. This matches the JDK's DNS cache. */
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  private final Origin origin;
  private List<InetAddress> known;
  private long lookedUpNanos;

  /** The newest look-up. At most one runs at a time. */
  private @Nullable CompletableFuture<List<InetAddress>> lookup;

  HostAddresses(Origin origin) {
    this.origin = origin;
    this.known = origin.literal().stream().toList();
  }

  /** Returns the addresses in the order in which to try them. */
  List<InetAddress> ordered(Deadline deadline) throws IOException {
    return deadline.await(
        current(),
        unresolved ->
            new NoResponseException(
                NoResponseException.Reason.MISCONFIGURED,
                ConnectionFailure.UNRESOLVED,
                unresolved));
  }

  private synchronized CompletableFuture<List<InetAddress>> current() {
    if (origin.literal().isPresent()) {
      return CompletableFuture.completedFuture(known);
    }
    boolean isStale = known.isEmpty() || System.nanoTime() - lookedUpNanos >= LIFETIME.toNanos();
    if (lookup == null || (isStale && lookup.isDone())) {
      CompletableFuture<List<InetAddress>> started = new CompletableFuture<>();
      Thread.ofPlatform().daemon().name("host-lookup").start(() -> lookUp(started));
      lookup = started;
      lookedUpNanos = System.nanoTime();
    }
    return known.isEmpty() ? lookup.copy() : CompletableFuture.completedFuture(known);
  }

  private void lookUp(CompletableFuture<List<InetAddress>> result) {
    try {
      InetAddress[] found = InetAddress.getAllByName(origin.host());
      result.complete(update(Stream.of(found).distinct().limit(ADDRESSES_MAX).toList()));
    } catch (UnknownHostException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  private synchronized List<InetAddress> update(List<InetAddress> found) {
    int inUse = known.isEmpty() ? -1 : found.indexOf(known.getFirst());
    known = startingAt(found, Math.max(0, inUse));
    return known;
  }

  /**
   * Makes the next address the first one to try, unless that has happened already. The next request
   * also starts a look-up, because the host may have moved.
   */
  synchronized void onFailed(InetAddress address) {
    lookedUpNanos = System.nanoTime() - LIFETIME.toNanos();
    if (known.getFirst().equals(address)) {
      known = startingAt(known, 1);
    }
  }

  private static List<InetAddress> startingAt(List<InetAddress> addresses, int first) {
    List<InetAddress> rotated = new ArrayList<>(addresses);
    Collections.rotate(rotated, -first);
    return List.copyOf(rotated);
  }
}
