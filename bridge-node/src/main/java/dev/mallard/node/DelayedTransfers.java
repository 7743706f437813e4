package dev.mallard.node;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.limit.BoundedMap;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.kv.StoreException;
import java.util.List;
import java.util.Map;

/**
 * Tokens that wait on this chain. When they are paid, the TokenBridge names only their number; this
 * knows whose they are. As the newest block says, or as the final ones do: who asks for the other
 * chain hears only that. On the follower's thread.
 */
final class DelayedTransfers {
  /** Older ones are shown as waiting for ever ([G-4]). */
  static final int OPEN_MAX = 4_096;

  private final MessageIndex index;
  private final boolean isFinal;
  private final Map<Long, Waiting> open = BoundedMap.fifo(OPEN_MAX);

  private record Waiting(MessageId message, TransferDelay delay) {}

  /** Loads what the index remembers of these streams; blocks. */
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

  /** Of whichever stream of the chain: those of others are passed over. */
  void onEnded(long id, TransferDelay.State end) {
    Waiting done = open.remove(id);
    if (done != null) {
      MessageId message = done.message();
      index.onDelay(message.stream(), message.index(), done.delay().ended(end), isFinal);
    }
  }
}
