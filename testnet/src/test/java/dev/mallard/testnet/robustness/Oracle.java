package dev.mallard.testnet.robustness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdWatch;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.RecoveryPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * Records a primary's history from etcd's own watch, and checks a copy against it. It shares only
 * the etcd client with the mirror. Not thread-safe.
 */
final class Oracle {

  private final Cluster primary;
  private final Grants grants;
  private final Tally tally;

  /** The keys at the start, and then the changes of each revision that changed a mirrored key. */
  private final NavigableMap<Long, List<Entry>> history = new TreeMap<>();

  private long recorded;

  private record Entry(Key key, boolean isDeleted, String digest, Optional<Grants.Grant> grant) {}

  /** Starts the history at the primary's current revision. */
  Oracle(Cluster primary, Grants grants, Tally tally) {
    this.primary = primary;
    this.grants = grants;
    this.tally = tally;
    recorded = Retry.get("the primary's revision", primary::revision);
    history.put(recorded, readPrimary());
  }

  /** Extends the history to the present. It must be called before the primary is compacted. */
  void recordHistory() {
    Retry.run("the primary's history", () -> watchUntil(primary.revision()));
    assertEquals(
        readPrimary(), List.copyOf(stateAt(recorded).values()), "etcd's watch and its keys");
  }

  private void watchUntil(long revision) throws IOException {
    try (EtcdWatch watch = primary.client().watch(KeyRange.below(Key.EMPTY), recorded + 1)) {
      while (recorded < revision) {
        List<Entry> changes = new ArrayList<>();
        do {
          KeyValue change = watch.take();
          assertEquals(recorded + 1, change.revision(), "the next revision in etcd's watch");
          if (change.key().startsWith(Cluster.PREFIX)) {
            changes.add(entry(change));
          }
        } while (watch.hasMoreOf(recorded + 1));
        recorded++;
        if (!changes.isEmpty()) {
          history.put(recorded, changes);
        }
      }
    }
  }

  /**
   * Writes to the primary, waits until the copy reports that revision or a later one, and checks
   * its keys and values. Returns the reported revision.
   */
  long awaitReplicated(Cluster copy) {
    long marker =
        primary.commit(new Transaction().put(Cluster.PREFIX.plus("marker"), "after " + recorded));
    return Retry.get(
        "revision " + marker + " on the copy",
        () -> {
          RecoveryPoint point = copy.status().point();
          if (!point.isWhole() || point.revision() < marker) {
            throw new IOException("it is at " + point);
          }
          Map<Key, KeyValue> actual = copy.keysAt(copy.revision());
          if (!copy.status().point().equals(point)) {
            throw new IOException("it is still changing");
          }
          recordHistory();
          assertValues(stateAt(point.revision()), actual, point.revision());
          actual.forEach((key, pair) -> assertEquals(0, pair.lease(), "a copy's lease of " + key));
          return point.revision();
        });
  }

  /** The keys of a cluster, and the TTLs of their leases: 0 for one that has expired since. */
  record Contents(Map<Key, KeyValue> keys, Map<Long, Long> leaseSeconds) {

    static Contents of(Cluster cluster) {
      return Retry.get(
          "the keys and leases",
          () -> {
            Map<Key, KeyValue> keys = cluster.keysAt(cluster.revision());
            Map<Long, Long> seconds = new HashMap<>();
            for (KeyValue pair : keys.values()) {
              if (pair.lease() != 0 && !seconds.containsKey(pair.lease())) {
                seconds.put(pair.lease(), cluster.client().leaseSeconds(pair.lease()));
              }
            }
            return new Contents(keys, seconds);
          });
    }
  }

  /**
   * Asserts that a copy that has become the primary has the keys, values and leases of a recorded
   * revision. The mirror cannot know the TTL of a lease that has already ended on the old primary.
   * Such a lease may have any TTL on the copy, and so may have expired there with all its keys.
   */
  void assertPromoted(Contents actual, long revision) {
    Map<Key, Entry> expected = stateAt(revision);
    Predicate<Grants.Grant> hasExpired =
        grant -> grants.mayHaveEnded(grant) && !actual.leaseSeconds().containsKey(grant.id());
    if (expected.values().removeIf(entry -> entry.grant().filter(hasExpired).isPresent())) {
      tally.count("check: a lease expired on the promoted copy before it was read");
    }
    assertValues(expected, actual.keys(), revision);
    for (Entry entry : expected.values()) {
      long lease = actual.keys().get(entry.key()).lease();
      assertEquals(
          entry.grant().map(Grants.Grant::id).orElse(0L), lease, "the lease of " + entry.key());
      entry.grant().ifPresent(grant -> assertTtl(grant, actual.leaseSeconds().get(lease)));
    }
  }

  private void assertTtl(Grants.Grant grant, long seconds) {
    if (grant.isShort()) {
      assertTrue(seconds <= grant.seconds(), "the TTL of " + grant + " is " + seconds);
    } else if (!grants.mayHaveEnded(grant)) {
      assertEquals(grant.seconds(), seconds, "the TTL of " + grant);
      tally.count("check: a key's exact TTL");
    }
  }

  /** Asserts that a copy at revision {@code reached} lacks no change up to {@code required}. */
  void assertNothingLost(long reached, long required, String which) {
    long last = history.floorKey(required);
    assertTrue(
        last <= reached,
        "promote reported revision " + reached + ", and lost changes up to " + last + " " + which);
  }

  private static void assertValues(
      Map<Key, Entry> expected, Map<Key, KeyValue> actual, long revision) {
    Set<Key> keys = new TreeSet<>(expected.keySet());
    keys.addAll(actual.keySet());
    for (Key key : keys) {
      assertEquals(
          expected.containsKey(key) ? expected.get(key).digest() : "absent",
          actual.containsKey(key) ? digest(actual.get(key)) : "absent",
          () -> "the copy's " + key.cut(40) + " at the primary's revision " + revision);
    }
  }

  private Map<Key, Entry> stateAt(long revision) {
    assertTrue(
        history.firstKey() <= revision && revision <= recorded,
        "revision " + revision + " is in the history");
    Map<Key, Entry> state = new TreeMap<>();
    history.headMap(revision, true).values().stream()
        .flatMap(List::stream)
        .forEach(entry -> state.put(entry.key(), entry));
    state.values().removeIf(Entry::isDeleted);
    return state;
  }

  private List<Entry> readPrimary() {
    return Retry.get("the primary's keys", () -> primary.keysAt(recorded)).values().stream()
        .map(this::entry)
        .toList();
  }

  private Entry entry(KeyValue pair) {
    return new Entry(
        pair.key(),
        pair.isDeleted(),
        digest(pair),
        pair.lease() == 0 ? Optional.empty() : Optional.of(grants.of(pair)));
  }

  private static String digest(KeyValue pair) {
    CRC32C checksum = new CRC32C();
    checksum.update(pair.value().toArrayUnsafe());
    return pair.value().size() + " bytes with checksum " + checksum.getValue();
  }
}
