package dev.mallard.testnet.bench;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Hash32;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** One replica's copy of the source's log, read like a chain: each batch is a block. */
final class BatchLog {
  private final Batches batches;
  private final Goal goal;
  private final Accumulator accumulator;
  private long last;
  private Hash32 acc = Hash32.ZERO;

  BatchLog(Batches batches, Goal goal, Accumulator accumulator) {
    this.batches = batches;
    this.goal = goal;
    this.accumulator = accumulator;
  }

  /** The next blocks; none once the source has ended. */
  OutboxRead.Progress read(int blocksMax) {
    List<BlockEntries> blocks = new ArrayList<>(blocksMax);
    while (blocks.size() < blocksMax && goal.isWanted(last + 1)) {
      last++;
      List<OutboxEntry> entries = batches.entries(last);
      List<Hash32> accs = accumulator.chain(Clusters.STREAM, acc, entries);
      acc = accs.getLast();
      blocks.add(
          new BlockEntries(
              new BlockHead(block(last), block(last - 1).hash(), last),
              entries,
              entries.stream().map(BatchLog::transaction).toList(),
              accs));
    }
    return new OutboxRead.Progress(
        blocks, new OutboxCursor(block(last), batches.entriesUpTo(last), acc));
  }

  /** One for each entry, scattered as hashes are. */
  private static Hash32 transaction(OutboxEntry entry) {
    return block(new SplittableRandom(entry.index()).nextLong() >>> 1).hash();
  }

  /** A block that is known by its number. */
  static BlockRef block(long number) {
    byte[] hash = new byte[Hash32.HASH_BYTES];
    ByteBuffer.wrap(hash).putLong(number);
    return new BlockRef(number, Hash32.of(hash));
  }
}
