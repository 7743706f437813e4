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
 * instance follows either the newest blocks or the finalized blocks; queries from the remote
 * chain's nodes see only the finalized view. Confined to the chain follower's thread.
 */
final class DelayedTransfers {
  /**
   * The maximum number of tracked transfers ([G-4]). An older transfer is evicted, and its status
   * then remains "waiting" permanently.
   */
  static final int OPEN_MAX = 4_096;

  private final MessageIndex index;
  private final boolean isFinal;
  private final Map<Long, Waiting> open = BoundedMap.fifo(OPEN_MAX);

  private record Waiting(MessageId message, TransferDelay delay) {}

  /** Loads the delayed transfers of the given streams from the message index. Blocks. */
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
   * Records that a delay has ended. The id may belong to any stream of the chain; ids that this
   * instance does not track are ignored.
   */
  void onEnded(long id, TransferDelay.State end) {
    Waiting done = open.remove(id);
    if (done != null) {
      MessageId message = done.message();
      index.onDelay(message.stream(), message.index(), done.delay().ended(end), isFinal);
    }
  }
}
