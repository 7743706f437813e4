package dev.mallard.picsou;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.JournalColumns;
import dev.mallard.picsou.internal.journal.JournalFolder;
import dev.mallard.picsou.internal.journal.RocksJournal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Opens a replica's journal, and brings it up to the position from which the replica resumes. */
final class Journals {
  private static final byte[] LINK_KEY = "log-link".getBytes(StandardCharsets.UTF_8);

  private Journals() {}

  static RocksJournal open(Path folder, Settings settings, StoreLimits limits) throws IOException {
    StoreIdentity identity =
        new StoreIdentity(
            settings.outgoing().source(),
            settings.key().signer().address(),
            List.of(settings.outgoing(), settings.incoming()));
    JournalFolder store = new JournalFolder(folder, identity, limits, JournalColumns.FAMILIES);
    store.createIfAbsent();
    StoreDatabase database = store.open();
    try {
      requireSameLink(database, settings);
    } catch (IOException | RuntimeException refused) {
      database.close();
      throw refused;
    }
    RocksJournal journal = new RocksJournal(database, database, identity, limits);
    journal.start();
    return journal;
  }

  /** Peers would refuse stored bundles whose digests and certificates are of the other kind. */
  private static void requireSameLink(StoreDatabase database, Settings settings)
      throws IOException {
    String link =
        (settings.protection().isSigned() ? "signed" : "unsigned")
            + " link to cluster "
            + settings.remote().id();
    Optional<String> stored =
        database
            .get(JournalColumns.META, LINK_KEY)
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    if (stored.isPresent() && !stored.get().equals(link)) {
      throw new IOException(
          ("the data folder " + database.folder() + " belongs to the " + stored.get())
              + (", not to the " + link + ": restore the setting, or choose another folder"));
    }
    database.putDurably(JournalColumns.META, LINK_KEY, link.getBytes(StandardCharsets.UTF_8));
  }

  /** Stores the given members, and skips what the application's snapshot has left behind. */
  static void resume(Journal journal, Settings settings) throws IOException {
    StreamId outgoing = settings.outgoing();
    List<StoreWrite> writes = new ArrayList<>();
    writes.add(members(journal, outgoing, settings.local()));
    writes.add(members(journal, settings.incoming(), settings.remote()));
    long quacked = settings.quacked();
    if (quacked > journal.loadSource(outgoing).lastSequence()) {
      OutboxCursor cursor =
          new OutboxCursor(new BlockRef(quacked, Hash32.ZERO), quacked, Hash32.ZERO);
      writes.add(new StoreWrite.Cursor(outgoing, cursor, quacked));
    }
    if (quacked > 0) {
      writes.add(new StoreWrite.QuackFrontier(outgoing, quacked, Map.of()));
    }
    writes.add(
        new StoreWrite.InboundExecuted(
            settings.incoming(), settings.applied(), settings.applied()));
    try {
      journal.commit(writes).join();
    } catch (CompletionException e) {
      throw new IOException("the journal cannot be written: " + e.getMessage(), e);
    }
  }

  private static StoreWrite members(Journal journal, StreamId stream, Cluster given)
      throws IOException {
    EpochStart start = given.start();
    for (EpochStart stored : journal.loadStakes(stream)) {
      if (stored.bundle() == start.bundle() && !stored.equals(start)) {
        throw new IllegalArgumentException(
            ("the members of cluster " + given.id() + " at index " + given.index())
                + " differ from those in the data folder: give the same ones at each start, and"
                + " change them with transmitMembers()");
      }
    }
    return new StoreWrite.Stakes(stream, start);
  }
}
