package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.Invariant;
import dev.mallard.picsou.internal.c3b.receive.PendingBundle.Offer;
import dev.mallard.picsou.internal.c3b.receive.PendingBundle.Stage;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.ReplicaId;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks all received bundles that are being verified or written to disk. The total size of
 * unverified copies is bounded. A copy that does not fit is dropped, and is later recovered by a
 * resend or a fetch.
 */
public final class PendingBundles {
  private final TreeMap<Long, PendingBundle> pending = new TreeMap<>();
  private final TreeMap<Long, Set<ReplicaId>> refused = new TreeMap<>();
  private final long offeredBytesMax;
  private long offeredBytes;
  private int offers;

  public PendingBundles(long offeredBytesMax) {
    this.offeredBytesMax = offeredBytesMax;
  }

  /** Returns the number of bundles being verified or written. */
  public int size() {
    return pending.size();
  }

  /** Returns the number of unverified copies. */
  public int offers() {
    return offers;
  }

  /**
   * Returns the total size of the unverified copies, in bytes. It exceeds the limit only if a
   * single copy does.
   */
  public long offeredBytes() {
    return offeredBytes;
  }

  /** Returns whether a bundle is being verified or written. */
  public boolean isPending(long sequence) {
    return pending.containsKey(sequence);
  }

  /** Returns the pending bundle with the given sequence number, or null if there is none. */
  public @Nullable PendingBundle get(long sequence) {
    return pending.get(sequence);
  }

  /**
   * Adds a copy of a bundle that a peer has sent.
   *
   * @return whether to verify the copy now; false if another copy is already pending or the byte
   *     limit is reached
   */
  public boolean offer(ReplicaId from, OfferedBundle bundle, Stage stage) {
    long sequence = bundle.header().sequence();
    Offer offer = new Offer(from, bundle);
    if (offeredBytes > 0 && offeredBytes + offer.sizeBytes() > offeredBytesMax) {
      return false;
    }
    PendingBundle existing = pending.get(sequence);
    if (existing == null) {
      pending.put(sequence, new PendingBundle(offer, stage));
      offeredBytes += offer.sizeBytes();
      offers++;
      return true;
    }
    // A peer that has sent an invalid copy must not occupy a slot that a correct peer needs.
    if (!isRefused(sequence, from) && existing.addAlternate(offer)) {
      offeredBytes += offer.sizeBytes();
      offers++;
    }
    return false;
  }

  private boolean isRefused(long sequence, ReplicaId from) {
    Set<ReplicaId> peers = refused.get(sequence);
    return peers != null && peers.contains(from);
  }

  /**
   * Records that a bundle passed verification, which releases its unverified copies. The bundle
   * stays pending until it is durable.
   */
  public void onVerified(PendingBundle bundle) {
    offeredBytes -= bundle.offeredBytes();
    offers -= bundle.offers();
    bundle.onVerified();
  }

  /**
   * Records that the current copy of a bundle failed verification.
   *
   * @param isFault whether the peer that sent the copy is at fault
   * @return the next copy to verify, or null if there is none
   */
  public @Nullable Offer onRefused(long sequence, PendingBundle bundle, boolean isFault) {
    if (isFault && bundle.stage() == Stage.VERIFYING) {
      refused.computeIfAbsent(sequence, k -> new HashSet<>()).add(bundle.from());
    }
    offeredBytes -= bundle.offeredBytes();
    offers--;
    Offer next = bundle.nextAlternate();
    if (next == null) {
      pending.remove(sequence);
    }
    offeredBytes += bundle.offeredBytes();
    return next;
  }

  /** Removes a bundle that has become durable, has been relayed, or is no longer needed. */
  public void remove(long sequence) {
    PendingBundle bundle = pending.remove(sequence);
    if (bundle != null) {
      offeredBytes -= bundle.offeredBytes();
      offers -= bundle.offers();
    }
    refused.remove(sequence);
  }

  /** Removes all bundles up to and including {@code sequence}. */
  public void removeUpTo(long sequence) {
    refused.headMap(sequence, true).clear();
    while (!pending.isEmpty() && pending.firstKey() <= sequence) {
      remove(pending.firstKey());
    }
  }

  /**
   * Checks that at most {@code bundlesMax} bundles are pending, and that the recorded size of the
   * unverified copies is not negative, and is zero if no bundle is pending.
   */
  public void checkInvariants(long bundlesMax) {
    Invariant.check(
        pending.size() <= bundlesMax, () -> pending.size() + " bundles pending of " + bundlesMax);
    Invariant.check(
        offeredBytes >= 0 && (!pending.isEmpty() || offeredBytes == 0),
        () -> offeredBytes + " unconfirmed bytes in " + pending.size() + " bundles");
  }
}
