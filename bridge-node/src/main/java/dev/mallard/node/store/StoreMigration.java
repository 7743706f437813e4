package dev.mallard.node.store;

import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreDatabase.Mode;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreFailures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a database of journal version 1 with a converted copy. The original is only read, and is
 * kept.
 *
 * <ol>
 *   <li>Convert {@code db} into {@code db.migrating}. After a crash this step restarts.
 *   <li>Rename {@code db} to {@code db.journal-1}. This commits the migration.
 *   <li>Rename {@code db.migrating} to {@code db}. After a crash {@link #resume} completes this
 *       step.
 * </ol>
 *
 * <p>Between the renames there is no {@code db}. Creating an empty store at that point could lead
 * to double-signing ([CERT-1]). No release does so, because each refuses a folder that has unknown
 * files and no {@code db}.
 */
final class StoreMigration {
  static final String ORIGINAL = "db.journal-1";
  private static final String COPY = "db.migrating";
  private static final int BATCH_BYTES_MAX = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(StoreMigration.class);

  private final Path folder;
  private final StoreLimits limits;
  private final Consumer<String> onStep;

  /**
   * Checks the owner and version of the database to be migrated, and returns the converter for its
   * records.
   */
  interface Source {
    JournalOne check(StoreDatabase original) throws StoreException;
  }

  StoreMigration(Path folder, StoreLimits limits, Consumer<String> onStep) {
    this.folder = folder;
    this.limits = limits;
    this.onStep = onStep;
  }

  /**
   * Completes a migration that crashed after moving the original database aside and before moving
   * the converted copy into its place. Does nothing otherwise.
   */
  void resume() throws IOException {
    if (!has(JournalFolder.DATABASE) && has(ORIGINAL) && has(COPY)) {
      install();
    }
  }

  void run(Source source) throws StoreException {
    Path database = folder.resolve(JournalFolder.DATABASE);
    // Taking RocksDB's own lock file detects a running node of any release.
    try (FileChannel file =
            FileChannel.open(
                database.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = file.tryLock()) {
      if (lock == null) {
        throw refused("Another process has it open: stop that node first");
      }
      if (has(ORIGINAL)) {
        throw refused(ORIGINAL + " exists from an earlier migration: move it out of the folder");
      }
      try (StoreDatabase original =
          StoreDatabase.open(folder, database, limits, JournalOne.FAMILIES, Mode.READ)) {
        copy(original, source.check(original));
      }
      onStep.accept("copied");
      JournalFolder.renameDurably(folder, JournalFolder.DATABASE, ORIGINAL);
      onStep.accept("committed");
      install();
    } catch (StoreException e) {
      throw e;
    } catch (IOException e) {
      throw StoreFailures.of(folder, "migrate it", e);
    }
  }

  private void copy(StoreDatabase original, JournalOne converter) throws IOException {
    LOG.info(
        "store {}: migrating from journal {} to {}",
        folder,
        JournalOne.VERSION,
        JournalColumns.VERSION);
    JournalFolder.deleteUnfinished(folder.resolve(COPY));
    try (StoreDatabase copy =
            StoreDatabase.open(
                folder, folder.resolve(COPY), limits, BridgeStore.FAMILIES, Mode.CREATE);
        RecordBatch batch = copy.newBatch()) {
      // Copying in reverse order writes the record of the store's owner last. A store cannot be
      // opened without that record, so a partial copy is never mistaken for a complete one.
      for (Family family : JournalOne.FAMILIES.reversed()) {
        original.scanAll(
            family,
            row -> {
              converter.convert(family, row.key(), row.value(), batch);
              if (batch.sizeBytes() >= BATCH_BYTES_MAX) {
                write(copy, batch);
              }
              return true;
            });
        write(copy, batch);
        onStep.accept(family.title());
      }
    }
  }

  private static void write(StoreDatabase copy, RecordBatch batch) throws StoreException {
    copy.write(batch, /* sync= */ true);
    batch.clear();
  }

  private void install() throws IOException {
    JournalFolder.renameDurably(folder, COPY, JournalFolder.DATABASE);
    LOG.info("store {}: migrated; the original is kept in {}", folder, ORIGINAL);
    onStep.accept("installed");
  }

  private boolean has(String name) {
    return Files.exists(folder.resolve(name));
  }

  private StoreException refused(String reason) {
    return new StoreException(
        "store " + folder + " cannot be migrated. " + reason + "; nothing was changed");
  }
}
