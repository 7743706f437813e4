package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A received bundle that is being verified or written to disk. It keeps a few copies from other
 * peers in case the first copy is invalid ([RECV-1]).
 */
public final class PendingBundle {
  /** The processing stage of a pending bundle. */
  public enum Stage {
    /** The bundle is being verified. */
    VERIFYING,
    /**
     * The bundle is already held, and this copy is being verified only so that it can be broadcast
     * again ([RECV-2]).
     */
    VERIFYING_TO_RELAY,
    /** The bundle is verified, and its write to disk has not completed yet ([RECV-3]). */
    JOURNALING
  }

  /** The maximum number of copies from other peers that wait while one copy is verified. */
  public static final int ALTERNATES_MAX = 3;

  /** An unverified copy of a bundle, and the peer that sent it. */
  public record Offer(ReplicaId from, OfferedBundle bundle) {
    int sizeBytes() {
      return bundle.body().sizeBytes();
    }
  }

  private final Queue<Offer> alternates = new ArrayDeque<>();
  private @Nullable Offer offer;
  private ReplicaId from;
  private Stage stage;

  public PendingBundle(Offer offer, Stage stage) {
    this.offer = offer;
    this.from = offer.from();
    this.stage = stage;
  }

  public Stage stage() {
    return stage;
  }

  /** Returns the peer that sent the copy being processed. */
  public ReplicaId from() {
    return from;
  }

  /** Returns whether the copy being verified is the one from the given peer. */
  public boolean isVerifying(ReplicaId other) {
    return stage != Stage.JOURNALING && from.equals(other);
  }

  /** Returns the total size of the unverified copies, in bytes. */
  public long offeredBytes() {
    Offer current = offer;
    return (current == null ? 0 : current.sizeBytes())
        + alternates.stream().mapToLong(Offer::sizeBytes).sum();
  }

  /** Returns the number of unverified copies. */
  int offers() {
    return (offer == null ? 0 : 1) + alternates.size();
  }

  /**
   * Keeps a copy as a fallback and returns true, unless the bundle is already verified, a copy from
   * the same peer is being verified or kept, or {@link #ALTERNATES_MAX} fallbacks are already kept.
   */
  public boolean addAlternate(Offer other) {
    boolean isKept =
        stage != Stage.JOURNALING
            && alternates.size() < ALTERNATES_MAX
            && !from.equals(other.from())
            && alternates.stream().noneMatch(kept -> kept.from().equals(other.from()));
    if (isKept) {
      alternates.add(other);
    }
    return isKept;
  }

  /**
   * Discards the current copy after it failed verification, and returns the next copy to verify, or
   * null if there is none.
   */
  public @Nullable Offer nextAlternate() {
    Offer next = alternates.poll();
    offer = next;
    if (next != null) {
      from = next.from();
    }
    return next;
  }

  /** Marks the bundle as verified and being written to disk, and discards all unverified copies. */
  public void onVerified() {
    stage = Stage.JOURNALING;
    offer = null;
    alternates.clear();
  }
}
