package dev.mallard.picsou.internal.deliver;

/**
 * The size limits and timeouts of deliveries.
 *
 * @param entriesMax the maximum number of entries in one transaction
 * @param turnBundles the number of consecutive bundles that one replica submits before the next
 *     replica's turn; must be equal at all replicas
 * @param takeoverBlocks the longest time, in local blocks, for which a submitter's deliveries may
 *     be late before the next replica takes over ([DLV-2])
 * @param slotMillis on a chain that produces no empty blocks, the idle time that timeouts count as
 *     one block
 * @param stallMillis how long bundles may wait for delivery, with no progress of the Inbox, before
 *     the stream counts as stalled
 * @param receiptWaitMillis the longest {@link ReceiptWait}; 0 for none
 */
public record DeliveryLimits(
    int entriesMax,
    int turnBundles,
    int takeoverBlocks,
    long slotMillis,
    long stallMillis,
    long receiptWaitMillis) {
  /**
   * The default idle time that delivery timeouts count as one block, on a chain that produces no
   * empty blocks. It exceeds the 2 s target block time of Avalanche, which is such a chain.
   */
  public static final long SLOT_MILLIS = 3_000;

  /**
   * The default for how long bundles may wait for delivery, with no progress of the Inbox, before
   * the stream counts as stalled. It exceeds two Ethereum slots (24 s), so that one missed slot is
   * not a stall.
   */
  public static final long STALL_MILLIS = 30_000;

  /**
   * The number of blocks that one period of {@code stallMillis} stands for. It converts the timeout
   * {@code takeoverBlocks} into a time, which applies while the chain produces hardly any blocks.
   */
  private static final int STALL_BLOCKS = 6;

  /**
   * The minimum number of {@code stallMillis} periods without a delivery before the next replica
   * takes over submitting. It ensures that a short chain halt causes no takeover even if {@code
   * takeoverBlocks} is small.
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

  /** Creates limits with which no receipt waits. */
  public DeliveryLimits(
      int entriesMax, int turnBundles, int takeoverBlocks, long slotMillis, long stallMillis) {
    this(entriesMax, turnBundles, takeoverBlocks, slotMillis, stallMillis, 0);
  }

  /** Creates limits with the default slot and stall times. */
  public DeliveryLimits(int entriesMax, int turnBundles, int takeoverBlocks) {
    this(entriesMax, turnBundles, takeoverBlocks, SLOT_MILLIS, STALL_MILLIS);
  }

  /**
   * Returns the number of consecutive {@code stallMillis} periods without a delivery after which
   * the next replica takes over submitting, on a chain that has halted or produces hardly any
   * blocks.
   */
  public int takeoverStalls() {
    return Math.max(TAKEOVER_STALLS_MIN, Math.ceilDiv(takeoverBlocks, STALL_BLOCKS));
  }

  /** Returns these limits with at most the given number of entries in one transaction. */
  public DeliveryLimits withEntriesAtMost(int entries) {
    return new DeliveryLimits(
        Math.min(entriesMax, entries),
        turnBundles,
        takeoverBlocks,
        slotMillis,
        stallMillis,
        receiptWaitMillis);
  }
}
