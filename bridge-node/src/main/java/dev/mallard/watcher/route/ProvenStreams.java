package dev.mallard.watcher.route;

import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The streams with an unresolved proof of a forgery, among all that the watcher watches. One proof
 * stops the confirmation of a token route's payouts on all of the route's chains. That is because
 * forged tokens can travel on in genuine entries, and a source that has replaced finalized blocks
 * can do so on each of its streams. Thread-safe.
 */
public final class ProvenStreams {
  private final Set<StreamId> proven = new LinkedHashSet<>();
  private final Set<RsmId> listingRoutes = new HashSet<>();

  /**
   * The stop signal of each confirmation that is being sent, with the chains to which its route
   * contract is connected.
   */
  private final IdentityHashMap<CompletableFuture<StreamId>, List<RsmId>> running =
      new IdentityHashMap<>();

  /**
   * Records whether a stream has a proof of forgery, and whether its destination's chain file lists
   * any token route.
   */
  public synchronized void update(StreamId stream, boolean isProven, boolean listsRoutes) {
    // A chain is never removed from this set, so that deleting a route from its file cannot hide a
    // proof against that chain.
    if (listsRoutes) {
      listingRoutes.add(stream.destination());
    }
    if (isProven) {
      proven.add(stream);
    } else {
      proven.remove(stream);
    }
    running.forEach((stop, linked) -> against(linked).ifPresent(stop::complete));
  }

  /**
   * Returns a stream whose proven forgery forbids confirming the payouts of a route contract that
   * is connected to the {@code linked} chains. A route can also span chains to which this contract
   * is not connected, so a forgery is harmless only if its source has no route at all.
   */
  public synchronized Optional<StreamId> against(List<RsmId> linked) {
    return proven.stream()
        .filter(one -> linked.contains(one.source()) || listingRoutes.contains(one.source()))
        .findFirst();
  }

  /**
   * Runs a confirmation of payouts, unless a proven forgery forbids it. The function gets a stop
   * signal, which completes as soon as such a proof appears.
   */
  public boolean confirm(List<RsmId> linked, IoFunction<CompletionStage<?>, Boolean> confirmation)
      throws IOException {
    CompletableFuture<StreamId> stop = new CompletableFuture<>();
    synchronized (this) {
      if (against(linked).isPresent()) {
        return false;
      }
      running.put(stop, linked);
    }
    try {
      return confirmation.apply(stop);
    } finally {
      synchronized (this) {
        running.remove(stop);
      }
    }
  }
}
