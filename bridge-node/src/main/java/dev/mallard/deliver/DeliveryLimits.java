package dev.mallard.deliver;

/**
 * Limits of deliveries.
 *
 * @param entriesMax entries that a transaction carries
 * @param turnBundles bundles after which the next replica's turn comes, the same at all replicas
 * @param takeoverBlocks T: local blocks after which the next replica steps in ([DLV-2])
 * @param slotMillis time without a block that counts as one, on a chain without empty blocks
 * @param stallMillis time without a delivery, while one is due, after which a stream is stalled
 */
public record DeliveryLimits(
    int entriesMax, int turnBundles, int takeoverBlocks, long slotMillis, long stallMillis) {
  /** Above Avalanche's target of 2 s a block. */
  public static final long SLOT_MILLIS = 3_000;

  /** Above two Ethereum slots. */
  public static final long STALL_MILLIS = 30_000;

  /** So many of the T blocks count as one stall. */
  private static final int STALL_BLOCKS = 6;

  /** A short halt causes no takeover, whatever T is. */
  private static final int TAKEOVER_STALLS_MIN = 2;

  /** Bundles of a turn in version 1 of the protocol. */
  public static final int TURN_BUNDLES = 64;

  public DeliveryLimits {
    if (slotMillis < 1 || stallMillis < slotMillis) {
      throw new IllegalArgumentException(
          "delivery limits: a slot of "
              + slotMillis
              + " ms (at least 1), a stall of "
              + stallMillis
              + " ms (at least a slot)");
    }
    if (entriesMax < 1 || turnBundles < 1 || takeoverBlocks < 1) {
      throw new IllegalArgumentException(
          "delivery limits: entries "
              + entriesMax
              + " (at least 1), a turn of "
              + turnBundles
              + " bundles (at least 1), take-over after "
              + takeoverBlocks
              + " blocks (at least 1)");
    }
  }

  /** With the protocol's times. */
  public DeliveryLimits(int entriesMax, int turnBundles, int takeoverBlocks) {
    this(entriesMax, turnBundles, takeoverBlocks, SLOT_MILLIS, STALL_MILLIS);
  }

  /** Consecutive stalls after which the next replica takes over. */
  public int takeoverStalls() {
    return Math.max(TAKEOVER_STALLS_MIN, Math.ceilDiv(takeoverBlocks, STALL_BLOCKS));
  }
}
