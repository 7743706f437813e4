package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.hash;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.index.IndexCorrection;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Defines a sample store with the index's records that are new in 0.5.0: a token route's transfers
 * with each kind of delay, and the list of token routes with which the index was built.
 */
final class RouteIndexSample {
  static final BridgeAddress BRIDGE = address(50);
  static final BridgeAddress ROUTE = address(51);

  /** The delays of the transfers, which are numbered from 1. */
  static final List<TransferDelay> DELAYS =
      List.of(
          TransferDelay.paidAtOnce(ROUTE),
          new TransferDelay(TransferDelay.routeId(ROUTE, 1), TransferDelay.State.LIMIT, 9_000),
          TransferDelay.forVerifier(TransferDelay.routeId(ROUTE, 2)),
          TransferDelay.forVerifier(TransferDelay.routeId(ROUTE, 3)).confirmed(),
          new TransferDelay(TransferDelay.routeId(ROUTE, 4), TransferDelay.State.CANCELLED, 0));

  private RouteIndexSample() {}

  /** Takes the arguments of {@link StoreSample#main}. */
  public static void main(String[] args) throws Exception {
    try (BridgeStore store = ReleasedStores.open(Path.of(args[0]))) {
      list(store).run(/* isLocalAssumed= */ false);
      assertTrue(store.messages().write(RouteIndexSample::index));
      Files.write(Path.of(args[1]), StoreSample.messages(store));
    }
  }

  /**
   * Tells the message index that both chains' files list the sample token route, as a node does at
   * its start.
   */
  static IndexCorrection list(BridgeStore store) {
    IndexCorrection correction = new IndexCorrection(IN.destination(), store.messages(), store);
    correction.use(
        List.of(IN),
        Map.of(IN.source(), BRIDGE),
        Set.of(IN.source()),
        Map.of(IN.source(), List.of(ROUTE), IN.destination(), List.of(ROUTE)));
    return correction;
  }

  private static void index(IndexWriter index) {
    List<OutboxEntry> entries =
        LongStream.rangeClosed(1, DELAYS.size()).mapToObj(RouteIndexSample::entry).toList();
    index.onEntries(IN, 1, 1, entries, List.of());
    IndexWriter block = index.inBlock(5);
    List<Outcome> outcomes = Collections.nCopies(entries.size(), Outcome.EXECUTED);
    block.onFinal(IN, 1, outcomes, MessageStage.EXECUTED, hash(21), 1_000);
    for (int i = 0; i < DELAYS.size(); i++) {
      block.onDelay(IN, i + 1, DELAYS.get(i), true);
    }
  }

  static OutboxEntry entry(long index) {
    Bytes route = Bytes.wrap(ROUTE.toBytes());
    Bytes payload = Bytes.repeat((byte) index, 100);
    return new OutboxEntry(index, route, route, 0, OutboxEntry.RECEIPT, 0, BigInteger.ONE, payload);
  }
}
