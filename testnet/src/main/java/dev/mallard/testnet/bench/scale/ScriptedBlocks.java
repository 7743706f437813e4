package dev.mallard.testnet.bench.scale;

import dev.mallard.stake.StreamId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The blocks that the benchmark has generated for all simulated chains, as stored in one host
 * process. Any thread may read it.
 */
final class ScriptedBlocks {
  private final List<StreamId> streams;
  private final List<ScriptedOutbox> outboxes;
  private final List<Runnable> headListeners = new CopyOnWriteArrayList<>();

  /**
   * Maps a block number to a list with the number of executed bundles of each stream. A list
   * applies from that block until the next key.
   */
  private final NavigableMap<Long, List<Long>> executed = new ConcurrentSkipListMap<>();

  private volatile long newest = 1;

  ScriptedBlocks(List<StreamId> streams) {
    this.streams = streams;
    this.outboxes = streams.stream().map(ScriptedOutbox::new).toList();
    executed.put(0L, Collections.nCopies(streams.size(), 0L));
  }

  /**
   * Appends the blocks and notifies the listeners; does nothing if there are no blocks. {@code
   * executedNow} gives each stream's number of executed bundles from the first new block on. Only
   * one thread may call this.
   */
  void append(List<HostCommand.Block> blocks, List<Long> executedNow) {
    if (blocks.isEmpty()) {
      return;
    }
    long number = newest;
    executed.put(number + 1, executedNow);
    for (HostCommand.Block block : blocks) {
      number++;
      for (int stream : block.streams()) {
        outboxes.get(stream).append(number, block.messages(), block.payloadBytes());
      }
    }
    newest = number;
    headListeners.forEach(Runnable::run);
  }

  long newest() {
    return newest;
  }

  ScriptedOutbox outbox(StreamId stream) {
    return outboxes.get(streams.indexOf(stream));
  }

  long executed(StreamId stream, long block) {
    return executed.floorEntry(block).getValue().get(streams.indexOf(stream));
  }

  void onBlock(Runnable listener) {
    headListeners.add(listener);
  }
}
