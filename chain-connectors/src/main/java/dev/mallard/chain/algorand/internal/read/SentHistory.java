package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The hashes and accumulators of the newest outgoing entries that this node has read. A
 * misbehaviour report needs them, also after algod has pruned their blocks. Thread-safe.
 */
public final class SentHistory {
  /** How many entries of each stream are remembered. */
  public static final int ENTRIES_MAX = 8_192;

  private final Map<StreamId, NavigableMap<Long, Hash32>> accs = new HashMap<>();
  private final Map<StreamId, NavigableMap<Long, Hash32>> hashes = new HashMap<>();

  /** Returns the accumulator after a number of entries, if it is known. */
  public synchronized Optional<Hash32> acc(StreamId stream, long count) {
    return count == 0 ? Optional.of(Hash32.ZERO) : Optional.ofNullable(of(accs, stream).get(count));
  }

  /** Returns the hashes of the entries after {@code count} up to {@code last}, if all are known. */
  public synchronized Optional<List<Hash32>> hashes(StreamId stream, long count, long last) {
    List<Hash32> known = List.copyOf(of(hashes, stream).subMap(count, false, last, true).values());
    return Optional.of(known).filter(all -> all.size() == last - count);
  }

  synchronized void onSent(StreamId stream, List<BridgeBlock.Sent> entries) {
    for (BridgeBlock.Sent sent : entries) {
      put(
          of(hashes, stream),
          sent.entry().index(),
          new KeccakAccumulator().entryHash(stream, sent.entry()));
      onAccumulator(stream, sent.entry().index(), sent.acc());
    }
  }

  synchronized void onAccumulator(StreamId stream, long count, Hash32 acc) {
    put(of(accs, stream), count, acc);
  }

  private static NavigableMap<Long, Hash32> of(
      Map<StreamId, NavigableMap<Long, Hash32>> all, StreamId stream) {
    return all.computeIfAbsent(stream, _ -> new TreeMap<>());
  }

  private static void put(NavigableMap<Long, Hash32> values, long index, Hash32 value) {
    values.put(index, value);
    if (values.size() > ENTRIES_MAX) {
      values.pollFirstEntry();
    }
  }
}
