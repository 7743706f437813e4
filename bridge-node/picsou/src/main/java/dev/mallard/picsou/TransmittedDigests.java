package dev.mallard.picsou;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoredJournal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.Hash32;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a repeated entry with the one that was transmitted under its index. The other cluster's
 * acks name only indexes, so they would also count for different content. Not thread-safe.
 */
final class TransmittedDigests {
  /** Covers the entries that the journal has yet to store, and as many as it keeps after that. */
  private static final int RECENT_MAX = 2 * C3bParameters.HELD_AHEAD_MAX;

  private final Journal journal;
  private final Map<Long, Hash32> recent = BoundedMap.fifo(RECENT_MAX);

  TransmittedDigests(Journal journal) {
    this.journal = journal;
  }

  void add(BundleHeader entry) {
    recent.put(entry.sequence(), entry.blockHash());
  }

  /** Throws unless the entry is known to equal the one that was transmitted. */
  void requireSame(BundleHeader repeat) {
    long index = repeat.sequence();
    Optional<Hash32> digest = Optional.ofNullable(recent.get(index)).or(() -> stored(repeat));
    if (digest.isEmpty()) {
      throw new IllegalArgumentException(
          ("entry " + index + " was transmitted, and is too old to compare with this one")
              + ": skip the entries below nextIndex()");
    }
    if (!digest.get().equals(repeat.blockHash())) {
      throw new IllegalArgumentException(
          ("entry " + index + " was transmitted with other content")
              + ": give a new entry the index nextIndex()");
    }
  }

  private Optional<Hash32> stored(BundleHeader repeat) {
    try {
      return journal instanceof StoredJournal disk
          ? disk.readHeaderIfContiguous(repeat.stream(), repeat.sequence(), repeat.sequence())
              .map(BundleHeader::blockHash)
          : Optional.empty();
    } catch (StoreException e) {
      throw new UncheckedIOException(e);
    }
  }
}
