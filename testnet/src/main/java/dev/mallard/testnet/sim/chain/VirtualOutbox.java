package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A model of one stream's Outbox ([OUT-1]). It holds every entry that was sent and not removed by a
 * reorg.
 */
public final class VirtualOutbox {
  private final StreamId stream;
  private final Accumulator accumulator;
  private final List<OutboxEntry> entries = new ArrayList<>();
  private final List<Hash32> transactions = new ArrayList<>();

  /** The accumulator after entry i, at index i. */
  private final List<Hash32> accs = new ArrayList<>(List.of(Hash32.ZERO));

  private final List<BlockEntries> finalized = new ArrayList<>();

  /** At index i, the position in {@link #finalized} of the block that holds entry i + 1. */
  private final List<Integer> blockOfEntry = new ArrayList<>();

  VirtualOutbox(StreamId stream, Accumulator accumulator) {
    this.stream = stream;
    this.accumulator = accumulator;
  }

  /** Returns the epoch of the last announced validator set ([EPOCH-1]). */
  Epoch epoch() {
    return currentTable().map(StakeTable::epoch).orElse(Epoch.FIRST);
  }

  /**
   * Returns this chain's validator set as last announced on the stream, or empty in the first
   * epoch.
   */
  public Optional<StakeTable> currentTable() {
    return lastTable(count());
  }

  /**
   * Returns this chain's validator set as last announced in a finalized block, or empty if no
   * finalized block announces one. The simulator uses it in place of the StakeRegistry's current
   * set.
   */
  public Optional<StakeTable> finalizedTable() {
    return lastTable(finalizedCount());
  }

  private Optional<StakeTable> lastTable(int count) {
    return entries.subList(0, count).reversed().stream()
        .flatMap(entry -> TableUpdate.read(stream.source(), entry).stream())
        .findFirst();
  }

  /** Returns the number of entries sent. */
  public int count() {
    return entries.size();
  }

  Hash32 accAt(long count) {
    return accs.get((int) count);
  }

  /** Returns the entry with the given index, starting at 1. */
  public OutboxEntry entry(long index) {
    return entries.get((int) index - 1);
  }

  void append(OutboxEntry entry, Hash32 transaction) {
    accs.add(accumulator.extend(stream, accs.getLast(), entry));
    entries.add(entry);
    transactions.add(transaction);
  }

  void undoTo(int count) {
    while (entries.size() > count) {
      entries.removeLast();
      transactions.removeLast();
      accs.removeLast();
    }
  }

  /**
   * Records that the next block has become final. {@code count} is the total number of entries sent
   * up to the end of that block.
   */
  void onFinalized(BlockHead head, int count) {
    int from = blockOfEntry.size();
    if (count > from) {
      finalized.add(
          new BlockEntries(head, entries.subList(from, count), transactions.subList(from, count)));
      blockOfEntry.addAll(Collections.nCopies(count - from, finalized.size() - 1));
    }
  }

  /** Returns a read-only view of the finalized blocks that have entries, in order. */
  public List<BlockEntries> finalized() {
    return Collections.unmodifiableList(finalized);
  }

  /** Returns the number of entries in finalized blocks. */
  public int finalizedCount() {
    return blockOfEntry.size();
  }

  /**
   * Returns the finalized blocks that contain the entries from just after the cursor up to entry
   * number {@code count}. The result is a view, limited to the first {@code blocksMax} of these
   * blocks.
   */
  List<BlockEntries> after(OutboxCursor cursor, long count, int blocksMax) {
    if (cursor.count() >= count) {
      return List.of();
    }
    int from = blockOfEntry.get((int) cursor.count());
    int to = blockOfEntry.get((int) count - 1) + 1;
    return finalized.subList(from, Math.min(to, from + blocksMax));
  }
}
