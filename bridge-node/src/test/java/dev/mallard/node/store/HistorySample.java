package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Defines a sample store with the index's records that are new in 0.4.0: backfilled messages, the
 * blocks that were read, a reader's progress, refunds and delays by ID.
 */
final class HistorySample {
  static final String READER = "sample";
  static final Bytes PROGRESS = Bytes.of(1, 2, 3);
  static final TransferDelay DELAY = new TransferDelay(4, TransferDelay.State.LIMIT, 9_000);

  private HistorySample() {}

  /** Takes the arguments of {@link StoreSample#main}. */
  public static void main(String[] args) throws Exception {
    try (BridgeStore store = ReleasedStores.open(Path.of(args[0]))) {
      assertTrue(store.messages().write(HistorySample::index));
      Files.write(Path.of(args[1]), StoreSample.messages(store));
    }
  }

  /**
   * Indexes entry 4 as a running node does, and then adds the older entries 1 and 2. Entry 3 stays
   * missing.
   */
  private static void index(IndexWriter index) {
    index.onEntries(OUT, 3, 1, List.of(entry(4)), List.of(hash(23)));
    index.onOlderEntries(
        OUT, 1, 1, List.of(entry(1), entry(2)), List.of(hash(21), hash(22)), 1_000);
    IndexWriter block = index.inBlock(15);
    block.onFinal(
        OUT, 1, List.of(Outcome.FAILED, Outcome.EXPIRED), MessageStage.RECEIPT, hash(24), 2_000);
    block.onRefund(OUT, 1, EntryFact.Refund.PAID, 0);
    block.onDelay(OUT, 2, DELAY, true);
    index.onBlocksRead(OUT, 10, 20);
    index.onBlocksRead(OUT, 30, 40);
    index.onProgress(OUT, READER, PROGRESS);
  }

  private static OutboxEntry entry(int index) {
    Bytes account = Bytes.wrap(StoreFixtures.address(index).toBytes());
    return new OutboxEntry(
        index, account, account, 50_000, OutboxEntry.REFUND, 0, BigInteger.TEN, Bytes.of(index));
  }
}
