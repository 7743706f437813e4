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
 * The streams on which a proof of a forgery stands, across all of a watcher's connections. A proof
 * stops the confirmations of a whole route: forged tokens travel on in genuine entries, and a
 * source that has replaced finalized blocks can do so on each of its streams. Thread-safe.
 */
public final class ProvenStreams {
  private final Set<StreamId> proven = new LinkedHashSet<>();
  private final Set<RsmId> listingRoutes = new HashSet<>();

  /** The confirmations that are being sent, each with the chains that its contract links. */
  private final IdentityHashMap<CompletableFuture<StreamId>, List<RsmId>> running =
      new IdentityHashMap<>();

  /** Notes whether a stream has a proof, and whether its destination's file lists any route. */
  public synchronized void update(StreamId stream, boolean isProven, boolean listsRoutes) {
    // Unlisting a route must not hide a proof against its chain.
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
   * Returns a stream whose proof stops the confirmations of a contract with these links. A route
   * can reach further than one contract's links, so only a source without any route is harmless.
   */
  public synchronized Optional<StreamId> against(List<RsmId> linked) {
    return proven.stream()
        .filter(one -> linked.contains(one.source()) || listingRoutes.contains(one.source()))
        .findFirst();
  }

  /** Runs a confirmation, whose argument completes as soon as a proof stands against it. */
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
