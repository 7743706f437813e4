package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import dev.mallard.chain.algorand.internal.app.Page;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.send.Executions.Candidate;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Finds pending entries in the node's store. It serves one pass, and keeps the last page that it
 * read.
 */
final class StoredPages {
  /** A page's base is at most one delivery before it, and each bundle has an entry. */
  private static final int BUNDLES_MAX = Page.ENTRIES + InboxClient.DELIVERY_ENTRIES_MAX;

  private final StoredEntries stored;
  private final StreamId stream;
  private final SourceBox inbox;
  private final Map<Long, OutboxEntry> entries = new HashMap<>();
  private long loadedPage = -1;
  private Bytes pageHashes = Bytes.EMPTY;

  StoredPages(StoredEntries stored, StreamId stream, SourceBox inbox) {
    this.stored = stored;
    this.stream = stream;
    this.inbox = inbox;
  }

  /** Returns an entry with its proof, or empty while the node lacks a bundle that this needs. */
  Optional<Candidate> find(Page page, long index) throws IOException {
    if (loadedPage != page.number()) {
      load(page);
    }
    // Another delivery may be accepted before the call runs.
    boolean mayNeedHashes = inbox.needsPageHashes(index - InboxClient.DELIVERY_ENTRIES_MAX);
    return Optional.ofNullable(entries.get(index))
        .filter(_ -> !pageHashes.isEmpty() || !inbox.needsPageHashes(index))
        .map(entry -> new Candidate(entry, mayNeedHashes ? pageHashes : Bytes.EMPTY));
  }

  private void load(Page page) throws IOException {
    loadedPage = -1;
    entries.clear();
    long first = Math.max(page.firstIndex(), page.base().count() + 1);
    long lastBundle = Math.min(inbox.sequence(), page.base().sequence() + BUNDLES_MAX);
    boolean isPastPage = false;
    for (long sequence = page.base().sequence() + 1;
        sequence <= lastBundle && !isPastPage;
        sequence++) {
      for (OutboxEntry entry : stored.read(stream, sequence)) {
        isPastPage = entry.index() >= page.lastIndex();
        if (entry.index() >= first && entry.index() <= page.lastIndex()) {
          entries.put(entry.index(), entry);
        }
      }
    }
    boolean isComplete = entries.size() == page.lastIndex() - first + 1;
    pageHashes =
        isComplete
            ? page.hashes(index ->
                new KeccakAccumulator()
                    .entryHash(stream, Objects.requireNonNull(entries.get(index))))
            : Bytes.EMPTY;
    loadedPage = page.number();
  }
}
