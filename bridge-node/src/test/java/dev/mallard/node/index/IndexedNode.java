package dev.mallard.node.index;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.status.MessageReport;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;

/**
 * A node's message index for the messages of a {@link ForkingChain}, with the status reports that
 * the node derives from it.
 */
final class IndexedNode implements AutoCloseable {
  private static final BridgeAddress BRIDGE = StoreFixtures.address(50);

  IndexStatus gaps = IndexStatus.UNTRACKED;
  NodeView.PeerReports peers = NodeView.PeerReports.NONE;
  private final Path folder;
  private BridgeStore store;
  private EventLog log;

  IndexedNode(Path folder) throws IOException {
    this.folder = folder;
    open();
    EntryFact failure =
        new EntryFact(Hash32.ZERO, 1, Optional.of(Outcome.FAILED), Bytes.EMPTY, Optional.empty());
    for (long at = 1; at <= ForkingChain.MESSAGES; at++) {
      index().onEntries(IN, at, 1, List.of(entry(at, at % 2 == 1)), List.of());
      index().onEntries(OUT, at, 1, List.of(entry(at, true)), List.of(Hash32.ZERO));
      index().onStage(OUT, at, at, MessageStage.SENT, 1);
      index().onFact(OUT, at, MessageStage.EXECUTED, failure);
    }
  }

  private static OutboxEntry entry(long index, boolean isTransfer) {
    Bytes sender = isTransfer ? Bytes.wrap(BRIDGE.toBytes()) : Bytes.of(1);
    int flags = isTransfer ? OutboxEntry.REFUND : OutboxEntry.KEEP;
    return new OutboxEntry(
        index,
        sender,
        sender,
        50_000,
        flags | (index == 3 ? OutboxEntry.RECEIPT : 0),
        0,
        BigInteger.ONE,
        Bytes.repeat((byte) 1, 100));
  }

  private void open() throws IOException {
    store =
        BridgeStore.open(
            folder,
            StoreFixtures.identity(),
            StoreLimits.defaults(),
            UnaryOperator.identity(),
            Map.of(OUT.source(), BRIDGE, IN.source(), BRIDGE),
            Map.of());
    log = LinkIndex.withoutBackfill(index(), IN, ChainTraits.DEFAULT, () -> 0).events();
  }

  void restart() throws IOException {
    close();
    open();
  }

  MessageIndex index() {
    return store.messages();
  }

  EventLog log() {
    return log;
  }

  /**
   * Waits until the index has written all queued updates, and returns the node's status report of a
   * message.
   */
  MessageReport report(StreamId stream, long index) throws IOException {
    assertTrue(index().write(_ -> {}));
    InvocationHandler handler =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "messages" -> index();
              case "indexStatus" -> gaps;
              case "peerReports" -> peers;
              case "isSource" -> arguments[0].equals(OUT);
              case "waitsOn" -> Wait.NONE;
              default -> InvocationHandler.invokeDefault(proxy, method, arguments);
            };
    NodeView view =
        (NodeView)
            Proxy.newProxyInstance(
                NodeView.class.getClassLoader(), new Class<?>[] {NodeView.class}, handler);
    return new MessageReader(view, false).find(new MessageId(stream, index)).report().orElseThrow();
  }

  @Override
  public void close() {
    store.close();
  }
}
