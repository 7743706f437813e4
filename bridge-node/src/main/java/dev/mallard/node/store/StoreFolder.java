package dev.mallard.node.store;

import dev.mallard.node.store.index.IndexColumns;
import dev.mallard.picsou.internal.journal.FolderPrivacy;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreFailures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A node's data folder: a {@link JournalFolder} whose database also holds the message index.
 * Opening it migrates a database of an older format.
 */
final class StoreFolder {
  private final Path folder;
  private final StoreLimits limits;
  private final JournalFolder journal;

  StoreFolder(Path folder, StoreIdentity identity, StoreLimits limits) {
    this.folder = folder.toAbsolutePath().normalize();
    this.limits = limits;
    this.journal = new JournalFolder(folder, identity, limits, BridgeStore.FAMILIES);
  }

  /**
   * Opens the database for writing, after creating or migrating it if necessary.
   *
   * @param inboxes the remote chains' Inboxes, which {@link JournalOne} needs for a migration
   * @param onStep called after each step of a migration
   */
  StoreDatabase open(Map<RsmId, BridgeAddress> inboxes, Consumer<String> onStep)
      throws StoreException {
    StoreMigration migration = new StoreMigration(folder, limits, onStep);
    try {
      migration.resume();
    } catch (IOException e) {
      throw e instanceof StoreException known
          ? known
          : StoreFailures.of(folder, "create or read it", e);
    }
    journal.createIfAbsent();
    if (journal.hasFamilies(JournalOne.FAMILIES)) {
      migration.run(
          old -> new JournalOne(old, journal.checkOwner(old, JournalOne.VERSION), inboxes));
    }
    StoreDatabase database = journal.open();
    FolderPrivacy.restrictDatabase(folder.resolve(StoreMigration.ORIGINAL));
    return database;
  }

  /**
   * Deletes the message index of an existing store, without checking to which bridge key the store
   * belongs.
   */
  void clearIndex() throws IOException {
    try (StoreDatabase database = journal.openForAnyKey()) {
      IndexColumns.clear(database);
    }
  }
}
