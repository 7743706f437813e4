package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;

/**
 * The accumulator that nodes and ledgers use. It matches {@link KeccakAccumulator}, except for
 * entries whose flags select another {@link PayloadHash} ([OUT-4]). Outbox contracts never send
 * such entries.
 */
public final class StreamAccumulator implements Accumulator {
  @Override
  public Hash32 extend(StreamId stream, Hash32 acc, OutboxEntry entry) {
    return KeccakAccumulator.extend(
        acc, KeccakAccumulator.entryHash(stream, entry, PayloadHash.digestOf(entry)));
  }
}
