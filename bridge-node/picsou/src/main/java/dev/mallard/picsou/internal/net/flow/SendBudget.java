package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Bounds the memory of all send queues ([G-4]). A message in several queues, such as a broadcast,
 * counts once. When the budget is exhausted, the longest queue drops its newest messages, so peers
 * that do not read cannot block peers that do. This object's monitor guards all queues.
 */
public final class SendBudget {
  /**
   * The bytes that a queue may hold even when the budget is exhausted, so that acks still pass
   * while bundles fill the memory.
   */
  static final int RESERVE_BYTES = 16 << 10;

  private final long bytesMax;
  private final long stallNanos;
  private final Set<OutboundQueue> queues = new HashSet<>();
  private final IdentityHashMap<PeerMessage, Integer> references = new IdentityHashMap<>();
  private long bytes;

  /**
   * Creates an unused budget.
   *
   * @param stallNanos how long a frame may stay partly written before its connection can be closed
   *     to free memory
   */
  public SendBudget(long bytesMax, long stallNanos) {
    this.bytesMax = bytesMax;
    this.stallNanos = stallNanos;
  }

  synchronized void join(OutboundQueue queue) {
    queues.add(queue);
  }

  synchronized void leave(OutboundQueue queue) {
    queues.remove(queue);
  }

  /**
   * Charges a message to the budget, evicting messages from longer queues if necessary. Returns
   * false if the message does not fit.
   */
  synchronized boolean take(OutboundQueue requester, PeerMessage message, int sizeBytes) {
    if (!references.containsKey(message)) {
      if (requester.queuedBytes() + sizeBytes > RESERVE_BYTES && !tryFree(requester, sizeBytes)) {
        return false;
      }
      bytes += sizeBytes;
    }
    references.merge(message, 1, Integer::sum);
    return true;
  }

  synchronized void release(PeerMessage message, int sizeBytes) {
    if (references.computeIfPresent(message, (same, count) -> count == 1 ? null : count - 1)
        == null) {
      bytes -= sizeBytes;
    }
  }

  private boolean tryFree(OutboundQueue requester, int sizeBytes) {
    while (bytes + sizeBytes > bytesMax) {
      OutboundQueue longest =
          Collections.max(queues, Comparator.comparingLong(OutboundQueue::queuedBytes));
      if (longest.queuedBytes() <= Math.max(RESERVE_BYTES, requester.queuedBytes())) {
        long stalledSince = System.nanoTime() - stallNanos;
        queues.forEach(queue -> queue.disconnectIfStalled(stalledSince));
        return false;
      }
      longest.dropNewest();
    }
    return true;
  }

  synchronized long bytes() {
    return bytes;
  }
}
