package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/**
 * The positions of one stream that never decrease, except in a rewind ([EPOCH-9]).
 *
 * @param quacked the last bundle quacked without a gap
 * @param highWater the highest attestation signed
 * @param executedSequence the last bundle that the local Inbox executed
 * @param executedCount the number of entries up to and including that bundle
 * @param dropped the last inbound bundle that was pruned
 */
record StreamWatermarks(
    long quacked,
    Optional<Attestation> highWater,
    long executedSequence,
    long executedCount,
    long dropped) {
  static StreamWatermarks read(RecordStore store, StreamId stream) throws StoreException {
    JournalColumns.Executed executed = JournalColumns.executedOf(store, stream);
    return new StreamWatermarks(
        JournalColumns.frontierOf(store, stream).quacked(),
        JournalColumns.HIGH_WATER.get(store, StoreKeys.stream(stream)),
        executed.sequence(),
        executed.count(),
        executed.dropped());
  }

  StreamWatermarks withQuacked(long value) {
    return new StreamWatermarks(value, highWater, executedSequence, executedCount, dropped);
  }

  StreamWatermarks withHighWater(Attestation value) {
    return new StreamWatermarks(
        quacked, Optional.of(value), executedSequence, executedCount, dropped);
  }

  StreamWatermarks withoutHighWater() {
    return new StreamWatermarks(
        quacked, Optional.empty(), executedSequence, executedCount, dropped);
  }

  StreamWatermarks withExecuted(long sequence, long count) {
    return new StreamWatermarks(quacked, highWater, sequence, count, dropped);
  }

  StreamWatermarks withDropped(long sequence) {
    return new StreamWatermarks(quacked, highWater, executedSequence, executedCount, sequence);
  }
}
