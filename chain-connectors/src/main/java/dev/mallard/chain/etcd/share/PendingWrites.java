package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the remote changes that one etcd transaction will apply. A transaction may touch each
 * key only once, so a second change of a key needs a new transaction.
 */
final class PendingWrites {
  /** The maximum size of the changes, just below etcd's request limit of 1.5 MiB. */
  static final int BYTES_MAX = 1_560_000;

  /**
   * The maximum number of changes in a transaction that includes keys which both clusters may
   * write. Each such key adds a condition, and conditions count against etcd's operation limit,
   * which leaves capacity for fewer levels of nested transactions.
   */
  private static final int CHANGES_WITH_CONDITIONS_MAX = 800;

  private final Sharing sharing;
  private final Rules rules;
  private final Key leasesPrefix;
  private final List<Change> changes = new ArrayList<>();
  private final NavigableMap<Key, KeyRange> touched = new TreeMap<>();
  private final Map<Key, Change> versioned = new HashMap<>();
  private int bytes;
  private FileGrowth growth = FileGrowth.NONE;

  PendingWrites(Sharing sharing, Rules rules) {
    this.sharing = sharing;
    this.rules = rules;
    this.leasesPrefix = Leases.prefix(sharing);
  }

  /**
   * Returns whether the changes can be added to this transaction. An empty transaction always
   * accepts them, whatever their size.
   */
  boolean hasCapacityFor(List<Change> more) {
    long moreBytes = 0;
    int moreVersioned = 0;
    for (Change change : more) {
      KeyRange keys = rules.keysOf(change);
      Map.Entry<Key, KeyRange> preceding = touched.lowerEntry(keys.to());
      if (preceding != null && preceding.getValue().overlaps(keys)) {
        return false;
      }
      moreBytes += bytes(change, keys);
      moreVersioned += ConflictResolver.isVersioned(rules, change) ? 1 : 0;
    }
    int allVersioned = versioned.size() + moreVersioned;
    int changesMax = allVersioned == 0 ? Batch.CHANGES_MAX : CHANGES_WITH_CONDITIONS_MAX;
    return changes.isEmpty()
        || (bytes + moreBytes <= BYTES_MAX
            && allVersioned <= ConflictResolver.KEYS_MAX
            && changes.size() + more.size() <= changesMax);
  }

  /**
   * Returns whether an empty transaction could hold all the given changes, judging by their size in
   * bytes alone.
   */
  boolean fits(List<Change> group) {
    return group.stream().mapToLong(change -> bytes(change, rules.keysOf(change))).sum()
        <= BYTES_MAX;
  }

  /** Returns how much the collected changes may grow the database file. */
  FileGrowth growth() {
    return growth;
  }

  void add(Change change) {
    KeyRange keys = rules.keysOf(change);
    changes.add(change);
    touched.put(keys.from(), keys);
    int changeBytes = bytes(change, keys);
    bytes += changeBytes;
    growth = growth.plus(changeBytes);
    if (ConflictResolver.isVersioned(rules, change) && !isRefused(change, keys)) {
      versioned.put(keys.from(), change);
    }
  }

  /**
   * Returns an upper bound on a change's size in the request, including the extra keys that may be
   * written with it: a record of its lease, its version metadata and a problem report for the
   * operator.
   */
  int bytes(Change change, KeyRange keys) {
    int keyBytes =
        keys.from().size()
            + (change.isSingleKey() ? 0 : keys.to().size() + leasesPrefix.size())
            + 24;
    int noteBytes = keyBytes + leasesPrefix.size() + 40;
    if (ConflictResolver.isVersioned(rules, change) || isRefused(change, keys)) {
      return keyBytes + change.value().size() + 2 * noteBytes + Findings.BYTES_MAX;
    }
    return keyBytes
        + change.value().size()
        + (change.kind() == Change.Kind.DELETE || change.lease() != 0 ? noteBytes : 0);
  }

  private boolean isRefused(Change change, KeyRange keys) {
    boolean isOwn = keys.from().size() == 0 || keys.from().startsWith(sharing.ledger().prefix());
    return change.kind() == Change.Kind.REFUSED
        || (isOwn
            && (change.kind() == Change.Kind.PUT || ConflictResolver.isVersioned(rules, change)));
  }

  /**
   * Adds the collected changes to a transaction, skipping those that are too long, have a forbidden
   * key or lose a write conflict. Reports the rejected changes and the conflicts to the operator
   * through {@code findings}.
   */
  void addTo(Transaction writes, Findings findings) throws IOException {
    Set<Key> losers = new ConflictResolver(sharing).resolve(versioned, writes, findings);
    for (Change change : changes) {
      KeyRange keys = rules.keysOf(change);
      if (change.kind() == Change.Kind.REFUSED) {
        findings.addTooLong(rules, change);
      } else if (isRefused(change, keys)) {
        findings.add(keys.from(), "not written: here that key is empty, or the bridge's own");
      } else if (!losers.contains(keys.from())) {
        write(change, keys, writes);
      }
    }
  }

  private void write(Change change, KeyRange keys, Transaction writes) {
    if (change.kind() == Change.Kind.PUT) {
      writes.put(keys.from(), change.value());
      if (change.lease() != 0) {
        writes.put(leasesPrefix.plus(keys.from()), Leases.note(change));
      }
      return;
    }
    sharing.shareable(keys).forEach(writes::delete);
    if (rules.isCopy()) {
      writes.delete(keys.within(leasesPrefix));
    }
  }
}
