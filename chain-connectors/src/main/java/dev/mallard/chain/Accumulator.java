package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;

/** The hash chain over a stream's entries ([OUT-1]); fixed for a stream at its creation. */
public interface Accumulator {
  /** {@code acc_i} from {@code acc_(i-1)} and entry i. Pure; safe for any thread. */
  Hash32 extend(StreamId stream, Hash32 acc, OutboxEntry entry);

  /** {@code before} and the accumulator after each entry, as {@link BlockEntries#accs} has them. */
  default List<Hash32> chain(StreamId stream, Hash32 before, List<OutboxEntry> entries) {
    List<Hash32> accs = new ArrayList<>(entries.size() + 1);
    accs.add(before);
    for (OutboxEntry entry : entries) {
      accs.add(extend(stream, accs.getLast(), entry));
    }
    return accs;
  }
}
