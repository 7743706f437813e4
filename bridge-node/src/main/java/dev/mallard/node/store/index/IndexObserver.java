package dev.mallard.node.store.index;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.stake.StreamId;
import java.util.List;

/** Records the progress of a replica's bundles in the message index. */
public record IndexObserver(MessageIndex index) implements StreamObserver {
  @Override
  public void onBuilt(BuiltBundle bundle, boolean isQuacked, long wallMillis) {
    BundleHeader header = bundle.header();
    StreamId stream = header.stream();
    long first = header.firstIndex();
    long last = header.lastIndex();
    long epoch = header.epoch().number();
    // Queue the entries and their stages as one update. If the queue refuses it, the backfill adds
    // the missing entries later, but it would not add stages to entries that are already stored.
    boolean _ =
        index.offer(facts -> {
          facts.onEntries(
              stream, header.sequence(), epoch, bundle.entries(), bundle.transactions());
          facts.onStage(
              stream, first, last, MessageStage.SENT, 1000 * bundle.block().timestampSeconds());
          facts.onStage(stream, first, last, MessageStage.FINALIZED, wallMillis);
          if (isQuacked) {
            facts.onStage(stream, first, last, MessageStage.QUACKED, wallMillis);
          }
        });
  }

  @Override
  public void onReceived(BundleHeader header, List<OutboxEntry> entries) {
    index.onEntries(
        header.stream(), header.sequence(), header.epoch().number(), entries, List.of());
  }

  @Override
  public void onStage(BundleHeader header, Stage stage, long wallMillis) {
    MessageStage reached =
        switch (stage) {
          case CERTIFIED -> MessageStage.CERTIFIED;
          case CROSSED -> MessageStage.CROSSED;
          case HELD -> MessageStage.HELD;
          case QUACKED -> MessageStage.QUACKED;
        };
    index.onStage(header.stream(), header.firstIndex(), header.lastIndex(), reached, wallMillis);
  }
}
