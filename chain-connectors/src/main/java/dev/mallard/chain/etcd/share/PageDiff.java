package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares a snapshot page with the copy's current keys. Most changes in a page delete key ranges
 * that are already empty on the copy, or set values that the copy already has. Skipping them saves
 * time and quota.
 *
 * @param isNeeded selects the changes that may alter the copy
 * @param replacedBytes the size of the keys and values that those changes overwrite
 */
record PageDiff(Predicate<Change> isNeeded, long replacedBytes) {
  /** The result for changes that were not compared. */
  static final PageDiff UNKNOWN = new PageDiff(change -> true, 0);

  /**
   * Compares a page. Writes of leased keys and refused changes are always selected. The page must
   * be in ascending key order, and all its keys must lie under one shared prefix.
   */
  static PageDiff of(Sharing sharing, Rules rules, List<Change> page) throws IOException {
    NavigableMap<Key, Change> byKey = new TreeMap<>();
    page.forEach(change -> byKey.put(rules.keysOf(change).from(), change));
    if (byKey.isEmpty() || byKey.size() < page.size()) {
      return UNKNOWN;
    }
    KeyRange covered =
        new KeyRange(byKey.firstKey(), rules.keysOf(byKey.lastEntry().getValue()).to());
    Set<Change> found = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<Change> same = Collections.newSetFromMap(new IdentityHashMap<>());
    long replacedBytes = 0;
    KeyCursor keys = new KeyCursor(sharing.etcd(), sharing.shareable(covered), EtcdClient.NOW);
    while (keys.hasNext()) {
      KeyValue pair = keys.take();
      Change change = Objects.requireNonNull(byKey.floorEntry(pair.key())).getValue();
      if (pair.key().isBefore(rules.keysOf(change).to())) {
        found.add(change);
        if (change.lease() == 0
            && pair.lease() == 0
            && Protos.of(pair.value()).equals(change.value())) {
          same.add(change);
        } else if (change.kind() == Change.Kind.PUT) {
          replacedBytes += pair.key().size() + pair.value().size();
        }
      }
    }
    Key leases = Leases.prefix(sharing);
    KeyCursor notes =
        new KeyCursor(
            sharing.etcd(),
            same.isEmpty() ? List.of() : List.of(covered.within(leases)),
            EtcdClient.NOW);
    while (notes.hasNext()) {
      // The copy has recorded a lease for this key, but the snapshot's key has none. The key must
      // be rewritten despite its equal value, because only a write invalidates that record.
      same.remove(byKey.get(notes.take().key().after(leases)));
    }
    return new PageDiff(
        change ->
            switch (change.kind()) {
              case PUT -> !same.contains(change);
              case DELETE -> found.contains(change);
              case REFUSED -> true;
            },
        replacedBytes);
  }
}
