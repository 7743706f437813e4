package dev.mallard.node.store.index;

import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.Totals;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the {@link Position} of backfilled messages: by their time among other streams' messages,
 * but always between their neighbours in their own stream. Reads only written rows.
 */
final class RunPlacement {
  private static final long UNKNOWN = Long.MAX_VALUE;

  /** The kinds of stage records from which a message's time can be taken, best first. */
  private static final List<Integer> DATED =
      List.of(
          MessageStage.SENT.code(),
          StageTable.FINAL,
          MessageStage.CROSSED.code(),
          MessageStage.HELD.code());

  private final RunTable runs;
  private final StageTable stages;
  private final Totals totals;

  RunPlacement(StoreDatabase database, Totals totals) {
    this.runs = new RunTable(database);
    this.stages = new StageTable(database);
    this.totals = totals;
  }

  /**
   * Returns the position for backfilled messages that begin at index {@code first}. {@code
   * chainMillis} is their block time, or 0 if it is unknown.
   */
  Position place(StreamId stream, long first, long chainMillis) throws StoreException {
    Optional<MessageRun> previous = runs.atOrBelow(stream, first);
    Optional<MessageRun> next = runs.firstOverlapping(stream, first, Long.MAX_VALUE);
    long millis = chainMillis > 0 ? chainMillis : timeOf(stream, first);
    if (millis == UNKNOWN && next.isPresent()) {
      millis = timeOf(stream, next.get().first());
    }
    Position low = previous.map(run -> run.position(run.last())).orElse(Position.live(0));
    Position high = next.map(MessageRun::start).orElse(Position.live(totals.next()));
    long arrival =
        Math.min(
            Math.max(lastArrivalAt(millis), low.arrival()),
            high.isLive() ? high.arrival() - 1 : high.arrival());
    if (arrival == low.arrival()) {
      millis = Math.max(millis, low.millis());
    }
    if (arrival == high.arrival()) {
      millis = Math.min(millis, high.millis());
    }
    return Position.backfilled(arrival, millis, stream, first);
  }

  /**
   * Returns the arrival number of the newest message that was indexed as it arrived and is not
   * later than the given time. It uses a binary search.
   */
  private long lastArrivalAt(long millis) throws StoreException {
    long low = totals.oldest();
    long high = totals.next();
    // Most backfilled messages are older than all those that were indexed as they arrived, so the
    // search tests the oldest of those first.
    for (long probe = low; low < high; probe = (low + high) >>> 1) {
      Optional<MessageRun> run = runs.fromArrival(probe);
      if (run.isPresent() && timeOf(run.get().stream(), run.get().first()) <= millis) {
        low = run.get().lastArrival() + 1;
      } else {
        high = probe;
      }
    }
    return low - 1;
  }

  private long timeOf(StreamId stream, long index) throws StoreException {
    for (int kind : DATED) {
      Optional<StageRange> range = stages.find(stream, kind, index);
      if (range.isPresent()) {
        return range.get().wallMillis();
      }
    }
    return UNKNOWN;
  }
}
