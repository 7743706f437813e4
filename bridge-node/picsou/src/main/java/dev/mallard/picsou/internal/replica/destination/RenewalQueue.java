package dev.mallard.picsou.internal.replica.destination;

import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.stake.ReplicaId;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds received bundles until they have a new certificate ([EPOCH-8]), if the Inbox has already
 * accepted them. The windows of their entries are running ([AVM-4]), so they cannot wait for a
 * resend. They still count as unverified, which bounds their number and size ([G-4]). Confined to
 * the stream's event loop.
 */
final class RenewalQueue {
  /** If no bundle is renewed for this long, all are dropped to make way for other copies. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private final NavigableMap<Long, Effect.VerifyBundle> waiting = new TreeMap<>();
  private final Predicate<Effect.VerifyBundle> tryRenew;
  private final Consumer<Effect.VerifyBundle> refuse;
  private long progressAtMillis;

  /**
   * Creates an empty queue.
   *
   * @param tryRenew requests a bundle's certificate, and returns whether it has arrived and the
   *     bundle is being verified with it
   * @param refuse ends the verification of a dropped bundle
   */
  RenewalQueue(Predicate<Effect.VerifyBundle> tryRenew, Consumer<Effect.VerifyBundle> refuse) {
    this.tryRenew = tryRenew;
    this.refuse = refuse;
  }

  void add(Effect.VerifyBundle verify, long nowMillis) {
    if (waiting.isEmpty()) {
      progressAtMillis = nowMillis;
    }
    waiting.put(verify.bundle().header().sequence(), verify);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /**
   * Drops a peer's copy of a bundle, which that peer is replacing. Another peer's copy stays,
   * because the replacement is unverified.
   */
  void dropCopyOf(ReplicaId peer, long sequence) {
    Effect.VerifyBundle copy = waiting.get(sequence);
    if (copy != null && copy.from().equals(peer)) {
      drop(sequence);
    }
  }

  private void drop(long sequence) {
    Effect.VerifyBundle dropped = waiting.remove(sequence);
    if (dropped != null) {
      refuse.accept(dropped);
    }
  }

  void dropUpTo(long sequence) {
    List.copyOf(waiting.headMap(sequence, true).keySet()).forEach(this::drop);
  }

  /** Renews the oldest bundles, as many at a time as a source replica signs. */
  void onTick(long nowMillis) {
    if (waiting.isEmpty()) {
      return;
    }
    for (Effect.VerifyBundle verify :
        waiting.values().stream().limit(ServeBudget.BURST_REQUESTS).toList()) {
      if (tryRenew.test(verify)) {
        waiting.remove(verify.bundle().header().sequence());
        progressAtMillis = nowMillis;
      }
    }
    if (nowMillis - progressAtMillis >= TIMEOUT_MILLIS) {
      dropUpTo(Long.MAX_VALUE);
    }
  }
}
