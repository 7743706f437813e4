package dev.mallard.node.metrics;

import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.picsou.internal.kv.StoreMetrics.Counter;

/** Exports the store's counters, which it reads at each scrape. */
public record StoreSamples(StoreMetrics store) implements MetricSource {

  @Override
  public void writeTo(Samples samples) {
    samples
        .counter("mallard_store_commits_total", "Commits made durable.", store.get(Counter.COMMITS))
        .counter(
            "mallard_store_syncs_total",
            "Synced batch writes of commits.",
            store.get(Counter.BATCHES))
        .counter(
            "mallard_store_written_bytes_total",
            "Bytes written in synced batches.",
            store.get(Counter.BYTES))
        .counter(
            "mallard_store_sync_seconds_total",
            "Time spent writing batches, including fsync.",
            store.get(Counter.SYNC_MICROS) / 1e6)
        .counter(
            "mallard_store_contradictions_total",
            "Commits refused because they conflict with stored data.",
            store.get(Counter.CONTRADICTIONS))
        .counter(
            "mallard_store_overflows_total",
            "Times that work was refused because the disk was behind.",
            store.get(Counter.OVERFLOWS))
        .counter("mallard_store_failures_total", "Failed disk writes.", store.get(Counter.FAILURES))
        .counter(
            "mallard_index_batches_total",
            "Writes of the message index.",
            store.get(Counter.INDEX_BATCHES))
        .counter(
            "mallard_index_lost_messages_total",
            "Messages whose update the index lost.",
            store.get(Counter.INDEX_LOST_MESSAGES));
  }
}
