package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Decides between two clusters that write the same key: the last writer by version wins. A write
 * has the version of what it replaces, and one. Between equal versions the lower chain id wins. So
 * both end with the same value, whatever crosses when. A write that loses to one that had not seen
 * it is a finding.
 *
 * <p>etcd's own versions begin anew after a deletion, so each key has a stamp below {@code
 * versions/}. Clients know nothing of it: their writes are stamped a moment later, when they are
 * sent.
 */
final class Versions {
  /** In one transaction: each is a condition, and two operations when they are read. */
  static final int KEYS_MAX = 64;

  private static final int RACES_MAX = 100;

  private final Sharing sharing;
  private final Key prefix;

  /**
   * What is known of a key.
   *
   * @param isOurs whether this version was written here
   * @param ourRevision writes here up to this revision are counted
   * @param theirRevision of the other cluster's last change that was applied
   * @param appliedAt the revision here in which that was
   */
  private record Stamp(
      long version,
      boolean isOurs,
      boolean isDeleted,
      long ourRevision,
      long theirRevision,
      long appliedAt) {
    static final Stamp NONE = new Stamp(0, false, true, 0, 0, 0);

    /** With a write of a client here; counting it again changes nothing. */
    Stamp written(long revision, boolean isDeletion) {
      return revision <= Math.max(ourRevision, appliedAt)
          ? this
          : new Stamp(version + 1, true, isDeletion, revision, theirRevision, appliedAt);
    }

    Bytes toBytes() {
      return Protos.bytes(
          SharingProto.Stamp.newBuilder()
              .setVersion(version)
              .setIsOurs(isOurs)
              .setIsDeleted(isDeleted)
              .setOurRevision(ourRevision)
              .setTheirRevision(theirRevision)
              .setAppliedAt(appliedAt));
    }

    /** One of the other side was written with its key, in a revision that nobody knew before. */
    static Stamp read(KeyValue stored) {
      SharingProto.Stamp in = Protos.parse(SharingProto.Stamp.parser(), stored.value());
      return new Stamp(
          in.getVersion(),
          in.getIsOurs(),
          in.getIsDeleted(),
          in.getOurRevision(),
          in.getTheirRevision(),
          in.getIsOurs() ? in.getAppliedAt() : stored.revision());
    }
  }

  Versions(Sharing sharing) {
    this.sharing = sharing;
    this.prefix = sharing.key("versions/");
  }

  Key prefix() {
    return prefix;
  }

  static boolean isVersioned(Rules rules, Change change) {
    return rules.wayOf(change) == Share.Way.BOTH && change.kind() != Change.Kind.REFUSED;
  }

  /**
   * Gives changes that leave their versions. Those that the other side has overwritten meanwhile
   * stay here.
   */
  List<Change> stamp(Rules rules, List<Change> changes, boolean isSnapshot) throws IOException {
    List<Change> stamped = new ArrayList<>();
    int races = 0;
    for (int from = 0; from < changes.size(); ) {
      Set<Key> stamps = new HashSet<>();
      int to = from;
      for (; to < changes.size() && stamps.size() < KEYS_MAX; to++) {
        if (isVersioned(rules, changes.get(to))) {
          stamps.add(prefix.plus(rules.keysOf(changes.get(to)).from()));
        }
      }
      List<Change> part = changes.subList(from, to);
      Optional<List<Change>> done =
          stamps.isEmpty() ? Optional.of(part) : tryStamp(rules, part, stamps, isSnapshot);
      if (done.isPresent()) {
        stamped.addAll(done.get());
        from = to;
      } else if (++races == RACES_MAX) {
        throw new IOException("the other side's changes were faster " + RACES_MAX + " times");
      }
    }
    return stamped;
  }

  private Optional<List<Change>> tryStamp(
      Rules rules, List<Change> changes, Set<Key> stamps, boolean isSnapshot) throws IOException {
    EtcdClient.Reading read = sharing.etcd().read(stamps, List.of(), EtcdClient.NOW);
    Findings findings = new Findings(sharing);
    Map<Key, Stamp> renewed = new HashMap<>();
    List<Change> stamped = new ArrayList<>();
    for (Change change : changes) {
      Key key = rules.keysOf(change).from();
      Stamp stamp = renewed.getOrDefault(key, stampOf(key, read));
      if (!isVersioned(rules, change)) {
        stamped.add(change);
      } else if (change.revision() > stamp.appliedAt()) {
        Stamp next = stamp.written(change.revision(), change.kind() == Change.Kind.DELETE);
        renewed.put(key, next);
        stamped.add(change.withVersion(next.version(), next.theirRevision()));
      } else if (!isSnapshot
          && change.revision() > stamp.ourRevision()) { // too late for resolve to see it
        findings.addConflict(key, sharing.desk().rsm(), change.revision(), valueOf(change));
      }
    }
    Transaction writes = new Transaction();
    renewed.forEach(
        (key, stamp) -> guard(writes, key, read).put(prefix.plus(key), stamp.toBytes()));
    findings.writeWith(writes);
    return sharing.etcd().commit(writes).isPresent() ? Optional.of(stamped) : Optional.empty();
  }

  /**
   * Of the keys that these stamps are of, those that clients had deleted when a snapshot was taken,
   * and that may not have been sent.
   */
  List<KeyValue> deletedSince(Bookmark at, Collection<KeyValue> stamps) throws IOException {
    EtcdClient.Reading alive =
        sharing
            .etcd()
            .read(
                List.of(),
                stamps.stream().map(stamp -> stamp.key().after(prefix)).toList(),
                at.snapshotAt());
    List<KeyValue> deleted = new ArrayList<>();
    for (KeyValue stored : stamps) {
      Key key = stored.key().after(prefix);
      Stamp stamp = Stamp.read(stored);
      if (alive.get(key).isEmpty()
          && (!stamp.isDeleted() || (stamp.isOurs() && stamp.ourRevision() > at.revision()))) {
        deleted.add(
            new KeyValue(
                key, Bytes.EMPTY, stamp.isDeleted() ? stamp.ourRevision() : at.snapshotAt(), 0, 0));
      }
    }
    return deleted;
  }

  /**
   * Judges changes that arrive, and adds their stamps to the transaction that is to apply them.
   *
   * @param arriving up to {@link #KEYS_MAX}, by their keys here
   * @return the keys of those that lose
   */
  Set<Key> resolve(Map<Key, Change> arriving, Transaction writes, Findings findings)
      throws IOException {
    if (arriving.isEmpty()) {
      return Set.of();
    }
    EtcdClient.Reading read =
        sharing
            .etcd()
            .read(
                arriving.keySet().stream().map(prefix::plus).toList(),
                arriving.keySet(),
                EtcdClient.NOW);
    Set<Key> losers = new HashSet<>();
    for (Map.Entry<Key, Change> each : arriving.entrySet()) {
      Key key = each.getKey();
      Change theirs = each.getValue();
      Stamp ours = withUnstamped(key, read);
      if (theirs.revision() <= ours.theirRevision()) { // a snapshot brings it again
        losers.add(key);
        continue;
      }
      boolean isLost = isLost(theirs, ours);
      if (ours.isOurs() && (isLost || ours.ourRevision() > theirs.seen())) {
        Optional<Bytes> value =
            sharing
                .etcd()
                .range(KeyRange.of(key), 1, read.revision())
                .get(key)
                .map(KeyValue::value);
        boolean isDifferent = !value.equals(valueOf(theirs));
        if (isDifferent && isLost) {
          findings.addConflict(key, sharing.other(), theirs.revision(), valueOf(theirs));
        } else if (isDifferent) {
          findings.addConflict(key, sharing.desk().rsm(), ours.ourRevision(), value);
        }
      }
      Stamp next =
          isLost
              ? ours
              : new Stamp(
                  theirs.version(),
                  false,
                  theirs.kind() == Change.Kind.DELETE,
                  ours.ourRevision(),
                  theirs.revision(),
                  0);
      guard(writes, key, read).put(prefix.plus(key), next.toBytes());
      if (isLost) {
        losers.add(key);
      }
    }
    return losers;
  }

  private boolean isLost(Change theirs, Stamp ours) {
    boolean isTieOurs = sharing.desk().rsm().compareTo(sharing.other()) < 0;
    return ours.isOurs()
        && (ours.version() > theirs.version() || (ours.version() == theirs.version() && isTieOurs));
  }

  /** What clients have done since the key was stamped counts as one write. */
  private Stamp withUnstamped(Key key, EtcdClient.Reading read) {
    Stamp stamp = stampOf(key, read);
    if (read.get(key).isPresent()) {
      return stamp.written(read.revisionOf(key), /* isDeletion= */ false);
    }
    return stamp.isDeleted() ? stamp : stamp.written(read.revision(), /* isDeletion= */ true);
  }

  private Stamp stampOf(Key key, EtcdClient.Reading read) {
    return read.get(prefix.plus(key)).map(Stamp::read).orElse(Stamp.NONE);
  }

  private Transaction guard(Transaction writes, Key key, EtcdClient.Reading read) {
    return writes.ifUnchanged(prefix.plus(key), read.revisionOf(prefix.plus(key)));
  }

  private static Optional<Bytes> valueOf(Change change) {
    return change.kind() == Change.Kind.DELETE ? Optional.empty() : Optional.of(change.value());
  }
}
