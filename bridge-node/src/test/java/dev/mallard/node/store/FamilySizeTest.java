package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static dev.mallard.picsou.internal.journal.StoreFixtures.bytes;
import static dev.mallard.picsou.internal.journal.StoreFixtures.identity;
import static dev.mallard.picsou.internal.journal.StoreFixtures.inbound;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FamilySizeTest {
  @Test
  void countsUnflushedRecordsButNotDeletedOnes(@TempDir Path folder) throws Exception {
    try (BridgeStore store = BridgeStore.open(folder, identity(), StoreLimits.defaults())) {
      await(
          store.commit(
              List.of(new StoreWrite.Inbound(inbound(1)), new StoreWrite.Inbound(inbound(2)))));
      await(store.commit(List.of(new StoreWrite.InboundDropped(IN, 1))));
      assertEquals(
          new FamilySize(
              1, StoreKeys.SEQUENCE_BYTES + bytes(JournalColumns.INBOUND, inbound(2)).length),
          FamilySize.readAll(folder).get("inbound"));
    }
  }
}
