package dev.mallard.testnet.bench.scale;

import dev.mallard.stake.StreamId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** One process's copy of the scripted blocks of all chains. Any thread may read it. */
final class ScriptedBlocks {
  private final List<StreamId> streams;
  private final List<ScriptedOutbox> outboxes;
  private final List<Runnable> headListeners = new CopyOnWriteArrayList<>();

  /**
   * The number of executed bundles of each stream, keyed by the block from which the numbers apply.
   */
  private final NavigableMap<Long, List<Long>> executed = new ConcurrentSkipListMap<>();

  private volatile long newest = 1;

  ScriptedBlocks(List<StreamId> streams) {
    this.streams = streams;
    this.outboxes = streams.stream().map(ScriptedOutbox::new).toList();
    executed.put(0L, Collections.nCopies(streams.size(), 0L));
  }

  /**
   * Appends blocks, records the executed bundles as of the first of them, and notifies the
   * listeners. Only one thread may call this.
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
