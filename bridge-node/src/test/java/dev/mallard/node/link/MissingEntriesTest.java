package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.index.entries.MissingEntries;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a real replica fetches an entry that its message index lacks from a peer. */
class MissingEntriesTest {
  private static final StreamId STREAM = Blocks.STREAM;

  private final Validators source = Validators.ofSource(STREAM, 25, 25, 25, 25);
  private final StakeTable destination = Validators.ofDestination(STREAM, 25, 25, 25, 25).table();
  private final BuiltBundle built = Blocks.bundles(1).getFirst();
  private final Hash32 acc = built.header().accAfter();

  @TempDir Path folder;

  @Test
  void anIncomingEntryComesFromASibling() throws Exception {
    try (BridgeStore store = open()) {
      ManualReplica node = new ManualReplica(destination, source.table(), store);
      InboxState inbox = new InboxState(built.block().ref(), 1, 1, Epoch.FIRST, acc);
      node.replica.destination().onInbox(inbox, inbox);
      assertRecovers(node, store.messages(), destination.replica(1));
    }
  }

  @Test
  void anOutgoingEntryComesFromTheDestination() throws Exception {
    try (BridgeStore store = open()) {
      store
          .commit(
              List.of(
                  new StoreWrite.Cursor(STREAM, new OutboxCursor(built.block().ref(), 1, acc), 1)))
          .join();
      assertRecovers(
          new ManualReplica(source.table(), destination, store),
          store.messages(),
          destination.replica(0));
    }
  }

  private BridgeStore open() throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(
            STREAM.source(), source.table().keyOf(0), List.of(STREAM, STREAM.reverse())),
        StoreLimits.defaults(),
        UnaryOperator.identity(),
        Map.of(),
        Map.of());
  }

  private void assertRecovers(ManualReplica node, MessageIndex index, ReplicaId holder)
      throws IOException {
    node.advance(1_000);
    EntrySource entries = new MissingEntries(node.replica, index, Optional.empty());
    EntrySource.Missing missing = new EntrySource.Missing(STREAM, 1, 1, 1, acc);
    PeerMessage response =
        new PeerMessage.BundleMessage(
            new OfferedBundle(built.header(), built.body(), source.certificate(built, 0, 1, 2)),
            0,
            0);

    assertEquals(EntrySource.Result.WORKING, entries.fill(missing, 0));
    node.receive(holder, response);
    assertEquals(EntrySource.Result.WORKING, entries.fill(missing, 1));
    assertEquals(1, index.find(STREAM, 1).orElseThrow().sequence());

    node.receive(holder, response);
    assertEquals(List.of(), node.faults, "a late copy is no fault");
  }
}
