package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.RangePager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a snapshot of the keys that this cluster replicates to a remote chain, at one etcd revision
 * and page by page. A snapshot is sent after new {@link Rules} are declared, and when etcd has
 * compacted changes that were not sent yet. In the second case it omits keys that have not changed
 * since the last revision that was sent.
 *
 * <p>For a prefix that only this cluster writes, the snapshot tells the receiver to delete the key
 * ranges between the existing keys. For a prefix that both clusters write, it lists the deleted
 * keys. A contract receives no deletions from a snapshot. Not thread-safe.
 */
final class Snapshot {
  private static final int PAGE_KEYS_MIN = 4;
  private static final int PAGE_KEYS_MAX = 1_024;

  /**
   * The most keys in one batch of a mirror's snapshot. Each key adds up to two changes, its value
   * and the deletion of the range before it, and all must fit into {@link Batch#CHANGES_MAX}.
   */
  private static final int MIRROR_PAGE_KEYS_MAX = 4_096;

  /**
   * The intended size of one read of a snapshot. It is well below a batch's maximum, because keys
   * that do not fit into the batch must be read again.
   */
  private static final long PAGE_BYTES = 1 << 20;

  /**
   * The bytes reserved in each page of a snapshot for two range deletions, which tell the receiver
   * that no keys exist in a range: the range before a key, and the range after the last key.
   */
  private static final int GAPS_BYTES = 5 * Change.KEY_BYTES_MAX;

  private final Sharing sharing;
  private final ConflictResolver conflictResolver;
  private final RangePager pager;
  private int pageKeys = PAGE_KEYS_MIN;

  /**
   * A part of a snapshot that fits into one batch, and the position at which sending continues
   * after it.
   */
  record Page(List<Change> changes, Bookmark next) {}

  Snapshot(Sharing sharing) {
    this.sharing = sharing;
    this.conflictResolver = new ConflictResolver(sharing);
    this.pager = new RangePager(sharing.etcd());
  }

  /**
   * Reads the next page of the snapshot, starting at the key and revision that {@code bookmark}
   * records.
   *
   * @throws EtcdException if etcd has compacted the snapshot's revision
   */
  Page read(Rules rules, Bookmark bookmark) throws IOException {
    Optional<KeyRange> next =
        sections(rules)
            .filter(section -> bookmark.snapshotFrom().isBefore(section.to()))
            .min(Comparator.comparing(KeyRange::from));
    if (next.isEmpty()) {
      return page(List.of(), bookmark, Key.END);
    }
    KeyRange rest =
        next.get().from().isBefore(bookmark.snapshotFrom())
            ? new KeyRange(bookmark.snapshotFrom(), next.get().to())
            : next.get();
    return rest.from().startsWith(sharing.ledger().prefix())
        ? readDeletions(rules, bookmark, rest)
        : readKeys(rules, bookmark, rest);
  }

  /**
   * Returns the key ranges that a snapshot scans: the prefixes that this cluster sends and, for
   * prefixes that both clusters write, the per-key version records of {@link ConflictResolver}.
   * Under such a prefix an absent key may just not have arrived yet, so only its version record
   * shows that it was deleted.
   */
  private Stream<KeyRange> sections(Rules rules) {
    return Stream.concat(
        rules.shares().stream()
            .filter(share -> share.way() != Share.Way.IN)
            .flatMap(share -> sharing.shareable(share.keys()).stream()),
        rules.shares().stream()
            .filter(share -> share.way() == Share.Way.BOTH)
            .map(share -> share.keys().within(conflictResolver.prefix())));
  }

  private Page readDeletions(Rules rules, Bookmark bookmark, KeyRange rest) throws IOException {
    EtcdClient.Reading read = pager.read(rest, ConflictResolver.KEYS_MAX, bookmark.snapshotAt());
    List<Change> changes =
        conflictResolver.deletedSince(bookmark, read.found().values()).stream()
            .map(deleted -> Change.of(rules, deleted))
            .toList();
    return page(changes, bookmark, read.isAll() ? rest.to() : read.found().lastKey().next());
  }

  private Page readKeys(Rules rules, Bookmark bookmark, KeyRange rest) throws IOException {
    int keysMax =
        switch (rules.kind()) {
          case CONTRACT -> ContractCodec.CHANGES_MAX;
          case MIRROR -> MIRROR_PAGE_KEYS_MAX;
          default -> PAGE_KEYS_MAX;
        };
    EtcdClient.Reading read = pager.read(rest, Math.min(pageKeys, keysMax), bookmark.snapshotAt());
    long pageBytes = read.found().values().stream().mapToLong(Snapshot::sizeWithGap).sum();
    pageKeys =
        Math.clamp(
            PAGE_BYTES * read.found().size() / (pageBytes + 1),
            PAGE_KEYS_MIN,
            Math.min(4 * pageKeys, MIRROR_PAGE_KEYS_MAX));
    int shareIndex = rules.shareIndexOf(rest.from());
    int keyBytesMax = rules.shares().get(shareIndex).here().size() + Change.KEY_BYTES_MAX;
    List<Change> changes = new ArrayList<>();
    int bytes = GAPS_BYTES;
    Key from = rest.from();
    for (KeyValue pair : read.found().values()) {
      Key key = pair.key().cut(keyBytesMax + 1);
      List<Change> more = new ArrayList<>(gap(rules, shareIndex, new KeyRange(from, key)));
      if (pair.revision() > bookmark.revision()) {
        more.add(Change.of(rules, pair));
      }
      bytes += more.stream().mapToInt(Change::sizeBound).sum();
      if (bytes > Batch.BYTES_MAX && !changes.isEmpty()) {
        return page(changes, bookmark, from);
      }
      changes.addAll(more);
      from = key.size() > keyBytesMax ? key.plus(Key.END) : key.next();
    }
    if (!read.isAll() || bytes > Batch.BYTES_MAX) {
      return page(changes, bookmark, from);
    }
    changes.addAll(gap(rules, shareIndex, new KeyRange(from, rest.to())));
    return page(changes, bookmark, rest.to());
  }

  /** Estimates the size of a key's change together with the deletion of the range before it. */
  private static long sizeWithGap(KeyValue pair) {
    return 2L * Change.FIXED_BYTES + 3L * pair.key().size() + pair.value().size();
  }

  private static List<Change> gap(Rules rules, int shareIndex, KeyRange emptyRange) {
    Share share = rules.shares().get(shareIndex);
    if (!emptyRange.from().isBefore(emptyRange.to())
        || share.way() == Share.Way.BOTH
        || rules.kind() == Rules.Kind.CONTRACT) {
      return List.of();
    }
    return List.of(
        Change.of(
            Change.Kind.DELETE,
            shareIndex,
            new KeyRange(
                emptyRange.from().after(share.here()), emptyRange.to().after(share.here())),
            Bytes.EMPTY,
            0));
  }

  private static Page page(List<Change> changes, Bookmark bookmark, Key next) {
    return new Page(
        changes,
        next.equals(Key.END)
            ? bookmark.advancedTo(bookmark.snapshotAt(), 0)
            : bookmark.inSnapshot(bookmark.snapshotAt(), next));
  }
}
