package dev.mallard.node;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.replica.RemoteStatusQuery;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Follows outgoing messages that get no receipt, because they paid no fee and requested none. Only
 * the other chain's nodes know whether those were executed, so they are asked. On the follower's
 * thread, except for the two positions.
 */
final class FreeMessages {

  private static final long ASK_MILLIS = 10_000;

  /** The other chain's nodes may have dropped older messages from their index. */
  private static final long AGE_SECONDS_MAX = 3_600;

  private final StreamId outgoing;
  private final RemoteStatusQuery remote;
  private volatile long newest;

  /** A message that is asked about until it is executed, while newer ones keep coming. */
  private long awaited;

  private long askAtMillis = Long.MIN_VALUE;

  FreeMessages(StreamId outgoing, RemoteStatusQuery remote) {
    this.outgoing = outgoing;
    this.remote = remote;
  }

  /** The Outbox was read on, and the finalized head has this timestamp. */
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
    if (newest > executed() && nowMillis >= askAtMillis) {
      askAtMillis = nowMillis + ASK_MILLIS;
      awaited = awaited > executed() ? awaited : newest;
      LongStream.of(awaited, newest)
          .distinct()
          .forEach(index -> remote.ask(new MessageId(outgoing, index)));
    }
  }

  /** The index of the newest such message; 0 if there is none. */
  long newest() {
    return newest;
  }

  /** The index up to which the other chain's nodes have reported execution. */
  long executed() {
    return remote.executedTo();
  }
}
