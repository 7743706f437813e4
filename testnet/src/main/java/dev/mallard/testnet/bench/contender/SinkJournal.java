package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.testnet.bench.cluster.Sink;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Wraps a replica's journal, and passes each inbound bundle to the replica's sink once it is
 * durable.
 */
final class SinkJournal extends ForwardingJournal {
  /**
   * The minimum number of new batches that all live destination replicas must have received before
   * the {@code progress} callback is called again.
   */
  private static final int PROGRESS_BATCHES = 32;

  private final Sink sink;
  private final LongSupplier receivedByAll;
  private final LongConsumer progress;
  private volatile long reported;

  /**
   * Wraps the journal of one replica.
   *
   * @param receivedByAll supplies the last batch that all live destination replicas have received
   *     without a gap
   * @param progress receives that batch number as it advances
   */
  SinkJournal(Journal disk, Sink sink, LongSupplier receivedByAll, LongConsumer progress) {
    super(disk);
    this.sink = sink;
    this.receivedByAll = receivedByAll;
    this.progress = progress;
  }

  @Override
  public CompletableFuture<Void> commit(List<StoreWrite> writes) {
    return super.commit(writes)
        .whenComplete((durable, failure) -> {
          if (failure == null) {
            for (StoreWrite write : writes) {
              if (write instanceof StoreWrite.Inbound(CertifiedBundle bundle)) {
                onDurable(bundle);
              }
            }
          }
        });
  }

  private void onDurable(CertifiedBundle bundle) {
    sink.accept(bundle.sequence(), bundle.body().encoded());
    long received = receivedByAll.getAsLong();
    if (received >= reported + PROGRESS_BATCHES) {
      reported = received;
      progress.accept(received);
    }
  }
}
