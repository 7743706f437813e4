package dev.mallard.testnet.bench.cluster;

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

/** One replica's copy of the source's log, presented as a chain in which each batch is a block. */
public final class BatchLog {
  private final Batches batches;
  private final SourceLimit limit;
  private final Accumulator accumulator;
  private long last;
  private Hash32 acc = Hash32.ZERO;

  public BatchLog(Batches batches, SourceLimit limit, Accumulator accumulator) {
    this.batches = batches;
    this.limit = limit;
    this.accumulator = accumulator;
  }

  /**
   * Returns the next blocks of the log, at most {@code blocksMax}. The result has no blocks once
   * the end that {@link SourceLimit} sets is reached. If the source is paced, this waits for the
   * first block only.
   */
  public OutboxRead.Progress read(int blocksMax) {
    List<BlockEntries> blocks = new ArrayList<>(blocksMax);
    while (blocks.size() < blocksMax
        && (blocks.isEmpty() || limit.isDue(last + 1))
        && limit.mayEmit(last + 1)) {
      last++;
      List<OutboxEntry> entries = batches.entries(last);
      List<Hash32> accs = accumulator.chain(Clusters.STREAM, acc, entries);
      acc = accs.getLast();
      List<Hash32> transactions = entries.stream().map(BatchLog::transaction).toList();
      blocks.add(new BlockEntries(head(last), entries, transactions, accs));
    }
    return new OutboxRead.Progress(
        blocks, new OutboxCursor(head(last).ref(), batches.entriesUpTo(last), acc));
  }

  /**
   * Returns a pseudo-random transaction hash derived from the entry's index, so that keys are
   * scattered as real hashes are.
   */
  private static Hash32 transaction(OutboxEntry entry) {
    return hash(new SplittableRandom(entry.index()).nextLong() >>> 1);
  }

  /** Returns a synthetic block header that depends only on the block number. */
  public static BlockHead head(long number) {
    return new BlockHead(new BlockRef(number, hash(number)), hash(number - 1), number);
  }

  private static Hash32 hash(long number) {
    return Hash32.of(ByteBuffer.allocate(Hash32.HASH_BYTES).putLong(number).array());
  }
}
