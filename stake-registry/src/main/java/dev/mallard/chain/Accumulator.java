package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;

/**
 * The hash chain over a stream's entries ([OUT-1]). The algorithm is fixed when the stream is
 * created.
 */
public interface Accumulator {
  /**
   * Returns the accumulator after {@code entry}, given the accumulator {@code acc} before it. The
   * function is pure and thread-safe.
   */
  Hash32 extend(StreamId stream, Hash32 acc, OutboxEntry entry);

  /**
   * Returns {@code before} followed by the accumulator after each entry, in the form of {@link
   * BlockEntries#accs}.
   */
  default List<Hash32> chain(StreamId stream, Hash32 before, List<OutboxEntry> entries) {
    List<Hash32> accs = new ArrayList<>(entries.size() + 1);
    accs.add(before);
    for (OutboxEntry entry : entries) {
      accs.add(extend(stream, accs.getLast(), entry));
    }
    return accs;
  }
}
