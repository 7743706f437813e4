package dev.mallard.deliver;

/**
 * The size limits and timeouts of deliveries.
 *
 * @param entriesMax the maximum number of entries in one transaction
 * @param turnBundles the number of consecutive bundles that one replica submits before the next
 *     replica's turn; must be equal at all replicas
 * @param takeoverBlocks T, the most local blocks that a submitter may lag before the next replica
 *     takes over ([DLV-2])
 * @param slotMillis the time without a block that counts as one block, on a chain without empty
 *     blocks
 * @param stallMillis the time after which a stream is stalled if a delivery is due and none arrives
 */
public record DeliveryLimits(
    int entriesMax, int turnBundles, int takeoverBlocks, long slotMillis, long stallMillis) {
  /**
   * The default time without a block that counts as one block. It exceeds Avalanche's target block
   * time of 2 s.
   */
  public static final long SLOT_MILLIS = 3_000;

  /**
   * The default time without a due delivery after which a stream is stalled. It exceeds two
   * Ethereum slots.
   */
  public static final long STALL_MILLIS = 30_000;

  /**
   * The number of blocks that one {@code stallMillis} period counts as, when {@code takeoverBlocks}
   * is converted to stall periods.
   */
  private static final int STALL_BLOCKS = 6;

  /**
   * The minimum number of stall periods before the next replica takes over submitting, so that a
   * short chain halt causes no takeover even if {@code takeoverBlocks} is small.
   */
  private static final int TAKEOVER_STALLS_MIN = 2;

  /**
   * The number of consecutive bundles that one replica submits before the next replica's turn, in
   * version 1 of the protocol.
   */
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
              + " bundles (at least 1), takeover after "
              + takeoverBlocks
              + " blocks (at least 1)");
    }
  }

  /** Creates limits with the default slot and stall times. */
  public DeliveryLimits(int entriesMax, int turnBundles, int takeoverBlocks) {
    this(entriesMax, turnBundles, takeoverBlocks, SLOT_MILLIS, STALL_MILLIS);
  }

  /**
   * Returns the number of consecutive {@code stallMillis} periods without a delivery after which
   * the next replica takes over.
   */
  public int takeoverStalls() {
    return Math.max(TAKEOVER_STALLS_MIN, Math.ceilDiv(takeoverBlocks, STALL_BLOCKS));
  }
}
