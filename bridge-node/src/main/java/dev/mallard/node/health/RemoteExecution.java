package dev.mallard.node.health;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Asks the remote chain's nodes how far they have executed the outgoing stream, when no receipt
 * shows it. A free message, which paid no fee and requested no receipt, never gets one. The
 * receipts of other messages are late if the remote chain executes but cannot certify. Confined to
 * the follower's thread, except for {@link #newestFree()} and {@link #executed()}.
 */
final class RemoteExecution {

  private static final long QUERY_INTERVAL_MILLIS = 10_000;

  /**
   * The maximum age, when it is read from the Outbox, of a message whose status is requested from
   * the remote chain's nodes. Those nodes may no longer have the status of older messages.
   */
  private static final long AGE_SECONDS_MAX = 3_600;

  private final StreamId outgoing;
  private final Consumer<MessageId> request;
  private final LongSupplier executedTo;
  private final WaitClock unreported = new WaitClock(QUERY_INTERVAL_MILLIS);
  private volatile long newestFree;

  /**
   * The index of a message whose status is requested repeatedly, until the remote chain's nodes
   * report it as executed. Asking only about the newest message would never show progress on a busy
   * stream, where the newest message is always pending.
   */
  private long awaited;

  private long nextQueryMillis = Long.MIN_VALUE;

  RemoteExecution(StreamId outgoing, Consumer<MessageId> request, LongSupplier executedTo) {
    this.outgoing = outgoing;
    this.request = request;
    this.executedTo = executedTo;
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
            .forEach(entry -> newestFree = entry.index());
      }
    }
  }

  /**
   * Sends the requests that are due. A stream whose receipts arrive promptly causes none.
   *
   * @param count supplies the number of entries that were read from the Outbox
   * @param reported the index up to which no message awaits a receipt
   */
  void onPoll(LongSupplier count, long reported, long nowMillis) {
    if (nowMillis < nextQueryMillis) {
      return;
    }
    nextQueryMillis = nowMillis + QUERY_INTERVAL_MILLIS;
    long last = count.getAsLong();
    boolean isReceiptLate = unreported.isTooLong(unreported.waited(last, reported, nowMillis));
    long newest = isReceiptLate ? last : newestFree;
    if (newest > executed()) {
      awaited = awaited > executed() ? awaited : newest;
      LongStream.of(awaited, newest)
          .distinct()
          .forEach(index -> request.accept(new MessageId(outgoing, index)));
    }
  }

  /** Returns the index of the newest message that gets no receipt, or 0 if there is none. */
  long newestFree() {
    return newestFree;
  }

  /** Returns the index up to which the remote chain's nodes have reported execution. */
  long executed() {
    return executedTo.getAsLong();
  }
}
