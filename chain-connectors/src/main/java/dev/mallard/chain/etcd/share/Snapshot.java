package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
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
 * Reads all shared keys at one revision, page by page. A snapshot starts each term, and replaces
 * changes that etcd compacted before they were sent. Keys that the other side already has are
 * omitted. Deletions are sent as the gaps between existing keys. Not thread-safe.
 */
final class Snapshot {
  private static final int PAGE_KEYS_MIN = 4;
  private static final int PAGE_KEYS_MAX = 1_024;

  /** The bytes reserved in a page for two gaps: one before a key, and one after the last key. */
  private static final int GAPS_BYTES = 5 * Change.KEY_BYTES_MAX;

  private final Sharing sharing;
  private final Versions versions;
  private final RangePager pager;
  private int pageKeys = PAGE_KEYS_MIN;

  /** Changes that fit one batch, and the bookmark after them. */
  record Page(List<Change> changes, Bookmark next) {}

  Snapshot(Sharing sharing) {
    this.sharing = sharing;
    this.versions = new Versions(sharing);
    this.pager = new RangePager(sharing.etcd());
  }

  /**
   * Reads the page that starts at the bookmark.
   *
   * @throws EtcdException if etcd has compacted the snapshot's revision
   */
  Page read(Rules rules, Bookmark at) throws IOException {
    Optional<KeyRange> next =
        sections(rules)
            .filter(section -> at.snapshotFrom().isBefore(section.to()))
            .min(Comparator.comparing(KeyRange::from));
    if (next.isEmpty()) {
      return page(List.of(), at, Key.END);
    }
    KeyRange rest =
        next.get().from().isBefore(at.snapshotFrom())
            ? new KeyRange(at.snapshotFrom(), next.get().to())
            : next.get();
    return rest.from().startsWith(sharing.ledger().prefix())
        ? deletions(rules, at, rest)
        : keys(rules, at, rest);
  }

  /**
   * Returns the ranges that a snapshot scans. They include the version stamps of shares that both
   * sides write: in those shares a gap does not imply a deletion, so the stamps identify deleted
   * keys.
   */
  private Stream<KeyRange> sections(Rules rules) {
    return Stream.concat(
        rules.shares().stream()
            .filter(share -> share.way() != Share.Way.IN)
            .flatMap(share -> sharing.shareable(share.keys()).stream()),
        rules.shares().stream()
            .filter(share -> share.way() == Share.Way.BOTH)
            .map(share -> share.keys().within(versions.prefix())));
  }

  private Page deletions(Rules rules, Bookmark at, KeyRange rest) throws IOException {
    EtcdClient.Reading read = pager.read(rest, Versions.KEYS_MAX, at.snapshotAt());
    List<Change> changes =
        versions.deletedSince(at, read.found().values()).stream()
            .map(gone -> Change.of(rules, gone))
            .toList();
    return page(changes, at, read.isAll() ? rest.to() : read.found().lastKey().next());
  }

  private Page keys(Rules rules, Bookmark at, KeyRange rest) throws IOException {
    int keysMax = rules.kind() == Rules.Kind.CONTRACT ? ContractCodec.CHANGES_MAX : PAGE_KEYS_MAX;
    EtcdClient.Reading read = pager.read(rest, Math.min(pageKeys, keysMax), at.snapshotAt());
    long valueBytes = read.found().values().stream().mapToLong(pair -> pair.value().size()).sum();
    pageKeys =
        Math.clamp(
            (long) Batch.BYTES_FULL * read.found().size() / (valueBytes + 1),
            PAGE_KEYS_MIN,
            Math.min(4 * pageKeys, PAGE_KEYS_MAX));
    int place = rules.placeOf(rest.from());
    int keyBytesMax = rules.shares().get(place).here().size() + Change.KEY_BYTES_MAX;
    List<Change> changes = new ArrayList<>();
    int bytes = GAPS_BYTES;
    Key from = rest.from();
    for (KeyValue pair : read.found().values()) {
      Key key = pair.key().cut(keyBytesMax + 1);
      List<Change> more = new ArrayList<>(gap(rules, place, new KeyRange(from, key)));
      if (pair.revision() > at.revision()) {
        more.add(Change.of(rules, pair));
      }
      bytes += more.stream().mapToInt(Change::bytes).sum();
      if (bytes > Batch.BYTES_MAX && !changes.isEmpty()) {
        return page(changes, at, from);
      }
      changes.addAll(more);
      from = key.size() > keyBytesMax ? key.plus(Key.END) : key.next();
    }
    if (!read.isAll() || bytes > Batch.BYTES_MAX) {
      return page(changes, at, from);
    }
    changes.addAll(gap(rules, place, new KeyRange(from, rest.to())));
    return page(changes, at, rest.to());
  }

  private static List<Change> gap(Rules rules, int place, KeyRange none) {
    Share share = rules.shares().get(place);
    if (!none.from().isBefore(none.to())
        || share.way() == Share.Way.BOTH
        || rules.kind() == Rules.Kind.CONTRACT) {
      return List.of();
    }
    return List.of(
        Change.of(
            Change.Kind.DELETE,
            place,
            new KeyRange(none.from().after(share.here()), none.to().after(share.here())),
            Bytes.EMPTY,
            0));
  }

  private static Page page(List<Change> changes, Bookmark at, Key next) {
    return new Page(
        changes,
        next.equals(Key.END) ? at.at(at.snapshotAt(), 0) : at.inSnapshot(at.snapshotAt(), next));
  }
}
