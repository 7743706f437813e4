package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An accumulator ([OUT-1]) that caches the last result for each index of a stream. When the chains
 * and all replicas share one instance, a run hashes each entry once instead of once per
 * participant. Results always equal those of {@link KeccakAccumulator}, because any difference in
 * the input is a cache miss. Not thread-safe.
 */
public final class CachingAccumulator implements Accumulator {
  /**
   * How far an entry's index may lie beyond the end of the cache and still be cached. The limit
   * keeps a huge index, which a Byzantine replica could invent, from exhausting memory.
   */
  private static final int AHEAD_MAX = 4096;

  private record Link(OutboxEntry entry, Hash32 before, Hash32 after) {}

  private final Accumulator keccak = new KeccakAccumulator();

  /**
   * The cached results, by stream and then by index. The map is never iterated, so its order cannot
   * affect a run.
   */
  private final Map<StreamId, List<@Nullable Link>> links = new HashMap<>();

  @Override
  public Hash32 extend(StreamId stream, Hash32 before, OutboxEntry entry) {
    List<@Nullable Link> streamLinks = links.computeIfAbsent(stream, any -> new ArrayList<>());
    long at = entry.index();
    if (at < 0 || at > streamLinks.size() + AHEAD_MAX) {
      return keccak.extend(stream, before, entry);
    }
    while (streamLinks.size() <= at) {
      streamLinks.add(null);
    }
    Link cached = streamLinks.get((int) at);
    if (cached != null && cached.before().equals(before) && isSame(cached.entry(), entry)) {
      return cached.after();
    }
    Hash32 after = keccak.extend(stream, before, entry);
    streamLinks.set((int) at, new Link(entry, before, after));
    return after;
  }

  /**
   * Returns whether two entries are equal. Unlike {@code equals}, compares the payloads as arrays,
   * which is faster.
   */
  private static boolean isSame(OutboxEntry a, OutboxEntry b) {
    return a.index() == b.index()
        && a.gasLimit() == b.gasLimit()
        && a.flags() == b.flags()
        && a.deadlineSeconds() == b.deadlineSeconds()
        && a.fee().equals(b.fee())
        && a.sender().equals(b.sender())
        && a.recipient().equals(b.recipient())
        && Arrays.equals(a.payload().toArrayUnsafe(), b.payload().toArrayUnsafe());
  }
}
