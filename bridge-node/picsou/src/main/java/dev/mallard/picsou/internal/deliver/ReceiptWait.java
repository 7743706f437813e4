package dev.mallard.picsou.internal.deliver;

import java.time.Duration;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Holds back bundles that have only {@linkplain SuccessReceipt receipts of successes}, so that one
 * transaction delivers several ([DLV-4]). Any other bundle ends the wait, as do its time limit and
 * {@link #MESSAGES_MAX}. Each replica decides this alone. One that does not wait takes over the
 * delivery as from any late submitter. It is a pure state machine.
 */
public final class ReceiptWait {
  /** The longest wait that a node may be configured for. Quotes rely on it. */
  public static final Duration LIMIT = Duration.ofHours(1);

  /** The number of reported messages that ends a wait, long before the source raises its price. */
  public static final int MESSAGES_MAX = 64;

  private final long waitMillis;

  /** The bundles after {@link #due} that may wait. The receive window bounds their number. */
  private final NavigableMap<Long, SuccessReceipt> receipts = new TreeMap<>();

  private long due;
  private OptionalLong sinceMillis = OptionalLong.empty();
  private long reportedIndex;

  /** Creates a wait of at most {@code waitMillis}; with 0, every bundle is due at once. */
  public ReceiptWait(long waitMillis) {
    this.waitMillis = waitMillis;
  }

  /** Notes a verified bundle that may wait. Any other is due, as is each after a restart. */
  public void onReceipts(long sequence, SuccessReceipt receipt) {
    if (waitMillis > 0 && sequence > due) {
      receipts.put(sequence, receipt);
    }
  }

  /**
   * Returns the last bundle that is due for delivery. The result never decreases.
   *
   * @param held the number up to which all bundles are stored
   * @param accepted the last bundle that the Inbox has accepted
   */
  public long due(long held, long accepted, long nowMillis) {
    due = Math.max(due, Math.min(held, accepted));
    Collection<SuccessReceipt> waiting =
        receipts.subMap(due, false, Math.max(due, held), true).values();
    waiting.forEach(receipt -> reportedIndex = Math.max(reportedIndex, receipt.lastIndex()));
    long since = sinceMillis.orElse(nowMillis);
    if (waiting.size() < held - due
        || waiting.stream().mapToLong(SuccessReceipt::messages).sum() >= MESSAGES_MAX
        || nowMillis - since >= waitMillis) {
      due = Math.max(due, held);
    }
    sinceMillis = held > due ? OptionalLong.of(since) : OptionalLong.empty();
    receipts.headMap(due, true).clear();
    return due;
  }

  /** Returns the last message of the reverse stream whose receipt has been able to wait, or 0. */
  public long reportedIndex() {
    return reportedIndex;
  }
}
