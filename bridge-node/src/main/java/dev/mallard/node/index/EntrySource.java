package dev.mallard.node.index;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;

/** Adds entries that the message index lacks. Called only on the backfill's thread. */
@FunctionalInterface
public interface EntrySource {
  /** A source that has no entries. */
  EntrySource NONE = (missing, nowMillis) -> Result.PRUNED;

  /**
   * A range of missing entries, and the finalized state against which to verify them.
   *
   * @param last the last missing index, at most {@code count}
   * @param count the number of entries in the local Inbox or Outbox
   * @param acc the accumulator after {@code count} entries
   */
  record Missing(StreamId stream, long first, long last, long count, Hash32 acc) {}

  /** The result of one step. */
  enum Result {
    /** The step made progress, or a request is in flight. */
    WORKING,
    /** No source has the range. The backfill asks again much later. */
    PRUNED
  }

  /**
   * Takes one step, of about one request, towards adding the range to the index. The backfill
   * passes a stream's newest missing range until that range is filled or pruned.
   *
   * @param nowMillis a monotonic time
   * @throws IOException if the step failed and should be repeated after a pause
   */
  Result fill(Missing missing, long nowMillis) throws IOException;
}
