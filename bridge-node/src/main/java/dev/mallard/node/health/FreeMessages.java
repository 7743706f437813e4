package dev.mallard.node.health;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.replica.RemoteStatusQuery;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Tracks outgoing messages that get no receipt, because they paid no fee and requested none. Only
 * the remote chain's nodes know whether such messages were executed, so this class queries them.
 * Confined to the follower's thread, except for {@link #newest()} and {@link #executed()}.
 */
final class FreeMessages {

  private static final long QUERY_INTERVAL_MILLIS = 10_000;

  /**
   * The maximum age, when it is read from the Outbox, of a message whose status is requested from
   * the remote chain's nodes. Those nodes may no longer have the status of older messages.
   */
  private static final long AGE_SECONDS_MAX = 3_600;

  private final StreamId outgoing;
  private final RemoteStatusQuery remote;
  private volatile long newest;

  /**
   * The index of a message whose status is requested repeatedly, until the remote chain's nodes
   * report it as executed. Asking only about the newest message would never show progress on a busy
   * stream, where the newest message is always pending.
   */
  private long awaited;

  private long nextQueryMillis = Long.MIN_VALUE;

  FreeMessages(StreamId outgoing, RemoteStatusQuery remote) {
    this.outgoing = outgoing;
    this.remote = remote;
  }

  /**
   * Records the index of the newest message in the given blocks that paid no fee and requested no
   * receipt. Blocks more than {@link #AGE_SECONDS_MAX} older than the finalized head are ignored.
   *
   * @param finalizedSeconds the timestamp of the finalized head
   */
  void onRead(List<BlockEntries> blocks, long finalizedSeconds) {
    for (BlockEntries block : blocks) {
      if (finalizedSeconds - block.block().timestampSeconds() <= AGE_SECONDS_MAX) {
        block.entries().stream()
            .filter(entry -> entry.fee().signum() == 0)
            .filter(entry -> (entry.flags() & (OutboxEntry.RECEIPT | OutboxEntry.SYSTEM)) == 0)
            .forEach(entry -> newest = entry.index());
      }
    }
  }

  void onPoll(long nowMillis) {
    if (newest > executed() && nowMillis >= nextQueryMillis) {
      nextQueryMillis = nowMillis + QUERY_INTERVAL_MILLIS;
      awaited = awaited > executed() ? awaited : newest;
      LongStream.of(awaited, newest)
          .distinct()
          .forEach(index -> remote.request(new MessageId(outgoing, index)));
    }
  }

  /** Returns the index of the newest message that gets no receipt, or 0 if there is none. */
  long newest() {
    return newest;
  }

  /** Returns the index up to which the remote chain's nodes have reported execution. */
  long executed() {
    return remote.executedTo();
  }
}
