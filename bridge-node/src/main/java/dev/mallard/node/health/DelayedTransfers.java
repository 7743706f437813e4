package dev.mallard.node.health;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.kv.StoreException;
import java.util.List;
import java.util.Map;

/**
 * Tracks the token transfers whose payout is delayed on the local chain. When a delay ends, the
 * TokenBridge's event has only the delay's id, which this class maps back to the message. An
 * instance processes the events of either the newest blocks or the finalized blocks. Status queries
 * from the remote chain's nodes are answered from finalized events only. Confined to the event
 * worker.
 */
final class DelayedTransfers {
  /**
   * The maximum number of tracked transfers ([G-4]). Beyond it, the oldest transfer is forgotten,
   * and its message shows as delayed even after the delay has ended.
   */
  static final int OPEN_MAX = 4_096;

  private final MessageIndex index;
  private final boolean isFinal;
  private final Map<Long, Waiting> open = BoundedMap.fifo(OPEN_MAX);

  private record Waiting(MessageId message, TransferDelay delay) {}

  /** Loads the delayed transfers of the given streams from the message index, with blocking I/O. */
  DelayedTransfers(MessageIndex index, List<StreamId> streams, boolean isFinal)
      throws StoreException {
    this.index = index;
    this.isFinal = isFinal;
    for (StreamId stream : streams) {
      index
          .delayed(stream, isFinal)
          .forEach((message, delay) ->
              open.put(delay.id(), new Waiting(new MessageId(stream, message), delay)));
    }
  }

  boolean isAnyOpen() {
    return !open.isEmpty();
  }

  void onDelayed(MessageId message, TransferDelay delay) {
    open.put(delay.id(), new Waiting(message, delay));
    index.onDelay(message.stream(), message.index(), delay, isFinal);
  }

  /**
   * Records that a delayed transfer was released or cancelled. Unknown ids, such as those of
   * transfers on other streams, are ignored.
   */
  void onEnded(long id, TransferDelay.State end) {
    Waiting done = open.remove(id);
    if (done != null) {
      MessageId message = done.message();
      index.onDelay(message.stream(), message.index(), done.delay().ended(end), isFinal);
    }
  }
}
