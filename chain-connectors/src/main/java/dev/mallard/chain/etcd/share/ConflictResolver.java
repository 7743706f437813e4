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
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Resolves conflicts between two clusters that write the same key: the last writer wins, by
 * version. A write's version is one more than that of the value it replaces, and the lower chain id
 * wins a tie. So both clusters converge, whatever the timing of replication. A write that loses to
 * a concurrent write is reported to the operator ({@link Findings}).
 *
 * <p>etcd's own versions restart after a deletion, so each key has a version stamp under {@code
 * versions/}. Clients are unaware of the stamps: their writes are stamped shortly afterwards, when
 * they are sent.
 */
final class ConflictResolver {
  /**
   * The maximum number of keys whose conflicts are resolved in one etcd transaction, which is
   * limited to 128 operations. Each key needs two reads (the key and its version record), and one
   * condition when it is written.
   */
  static final int KEYS_MAX = 64;

  private static final int ATTEMPTS_MAX = 100;

  private final Sharing sharing;
  private final Key prefix;

  /**
   * The version metadata of one key.
   *
   * @param isLocal whether this version was written in the local cluster
   * @param localRevision the local revision up to which local writes are counted in the version
   * @param remoteRevision the other cluster's revision for the latest of its changes to this key
   *     that was applied locally
   * @param appliedAt the local revision in which that change was applied
   */
  private record Stamp(
      long version,
      boolean isLocal,
      boolean isDeleted,
      long localRevision,
      long remoteRevision,
      long appliedAt) {
    static final Stamp NONE = new Stamp(0, false, true, 0, 0, 0);

    /**
     * Returns this stamp with its version incremented for a local client's write in the given
     * revision. Returns it unchanged if it already reflects that revision or a later one.
     */
    Stamp afterLocalWrite(long revision, boolean isDeletion) {
      return revision <= Math.max(localRevision, appliedAt)
          ? this
          : new Stamp(version + 1, true, isDeletion, revision, remoteRevision, appliedAt);
    }

    Bytes toBytes() {
      return Protos.bytes(
          SharingProto.Stamp.newBuilder()
              .setVersion(version)
              .setIsOurs(isLocal)
              .setIsDeleted(isDeleted)
              .setOurRevision(localRevision)
              .setTheirRevision(remoteRevision)
              .setAppliedAt(appliedAt));
    }

    /**
     * Decodes a key's version metadata. For a remote change, {@code appliedAt} cannot be stored,
     * because the metadata is written in the very transaction that applies the change. It is taken
     * from the revision of {@code stored} instead.
     */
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

  ConflictResolver(Sharing sharing) {
    this.sharing = sharing;
    this.prefix = sharing.key("versions/");
  }

  Key prefix() {
    return prefix;
  }

  static boolean isVersioned(Rules rules, Change change) {
    return rules.directionOf(change) == Share.Way.BOTH && change.kind() != Change.Kind.REFUSED;
  }

  /**
   * Assigns a version to each outgoing change of a key that both clusters may write. Drops such a
   * change if its value came from the other cluster, or a remote change has since overwritten it.
   * Other changes are returned as they are.
   */
  List<Change> stamp(Rules rules, List<Change> changes, boolean isSnapshot) throws IOException {
    List<Change> stamped = new ArrayList<>();
    int failedAttempts = 0;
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
      } else if (++failedAttempts == ATTEMPTS_MAX) {
        throw new IOException(
            "gave up after " + ATTEMPTS_MAX + " conflicts with the other cluster's changes");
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
        Stamp next = stamp.afterLocalWrite(change.revision(), change.kind() == Change.Kind.DELETE);
        renewed.put(key, next);
        stamped.add(change.withVersion(next.version(), next.remoteRevision()));
      } else if (!isSnapshot && change.revision() > stamp.localRevision()) {
        // A remote change overwrote this local write without resolve() detecting the conflict,
        // so the conflict is reported now.
        findings.addConflict(key, sharing.desk().rsm(), change.revision(), valueOf(change));
      }
    }
    Transaction writes = new Transaction();
    renewed.forEach(
        (key, stamp) -> guard(writes, key, read).put(prefix.plus(key), stamp.toBytes()));
    findings.addTo(writes);
    return sharing.etcd().commit(writes).isPresent() ? Optional.of(stamped) : Optional.empty();
  }

  /**
   * Returns the deletions that a snapshot must include. Of the keys whose version records are in
   * {@code stamps}, it selects those that do not exist at the snapshot's revision and whose local
   * deletion may not have been sent yet.
   */
  List<KeyValue> deletedSince(Bookmark bookmark, Collection<KeyValue> stamps) throws IOException {
    EtcdClient.Reading alive =
        sharing
            .etcd()
            .read(
                List.of(),
                stamps.stream().map(stamp -> stamp.key().after(prefix)).toList(),
                bookmark.snapshotAt());
    List<KeyValue> deleted = new ArrayList<>();
    for (KeyValue stored : stamps) {
      Key key = stored.key().after(prefix);
      Stamp stamp = Stamp.read(stored);
      if (alive.get(key).isEmpty()
          && (!stamp.isDeleted()
              || (stamp.isLocal() && stamp.localRevision() > bookmark.revision()))) {
        deleted.add(
            new KeyValue(
                key,
                Bytes.EMPTY,
                stamp.isDeleted() ? stamp.localRevision() : bookmark.snapshotAt(),
                0,
                0));
      }
    }
    return deleted;
  }

  /**
   * Resolves incoming changes against the local versions, and adds the updated version records to
   * the transaction that will apply the changes.
   *
   * @param incoming at most {@link #KEYS_MAX} changes, by their local keys
   * @return the keys of the changes that must not be applied
   */
  Set<Key> resolve(Map<Key, Change> incoming, Transaction writes, Findings findings)
      throws IOException {
    if (incoming.isEmpty()) {
      return Set.of();
    }
    EtcdClient.Reading read =
        sharing
            .etcd()
            .read(
                incoming.keySet().stream().map(prefix::plus).toList(),
                incoming.keySet(),
                EtcdClient.NOW);
    Set<Key> losers = new HashSet<>();
    for (Map.Entry<Key, Change> each : incoming.entrySet()) {
      Key key = each.getKey();
      Change remote = each.getValue();
      Stamp local = currentStamp(key, read);
      if (remote.revision() <= local.remoteRevision()) {
        // A snapshot has repeated a change that was already applied.
        losers.add(key);
        continue;
      }
      boolean hasRemoteLost = isRemoteLoser(remote, local);
      if (local.isLocal() && (hasRemoteLost || local.localRevision() > remote.seenRevision())) {
        Optional<Bytes> value =
            sharing
                .etcd()
                .range(KeyRange.of(key), 1, read.revision())
                .get(key)
                .map(KeyValue::value);
        boolean isDifferent = !value.equals(valueOf(remote));
        if (isDifferent && hasRemoteLost) {
          findings.addConflict(key, sharing.other(), remote.revision(), valueOf(remote));
        } else if (isDifferent) {
          findings.addConflict(key, sharing.desk().rsm(), local.localRevision(), value);
        }
      }
      Stamp next =
          hasRemoteLost
              ? local
              : new Stamp(
                  remote.version(),
                  false,
                  remote.kind() == Change.Kind.DELETE,
                  local.localRevision(),
                  remote.revision(),
                  0);
      guard(writes, key, read).put(prefix.plus(key), next.toBytes());
      if (hasRemoteLost) {
        losers.add(key);
      }
    }
    return Collections.unmodifiableSet(losers);
  }

  private boolean isRemoteLoser(Change remote, Stamp local) {
    boolean isTieWonLocally = sharing.desk().rsm().compareTo(sharing.other()) < 0;
    return local.isLocal()
        && (local.version() > remote.version()
            || (local.version() == remote.version() && isTieWonLocally));
  }

  /**
   * Returns the key's current version metadata. If local clients have changed the key since the
   * metadata was stored, the version is incremented once, however many writes they made.
   */
  private Stamp currentStamp(Key key, EtcdClient.Reading read) {
    Stamp stamp = stampOf(key, read);
    if (read.get(key).isPresent()) {
      return stamp.afterLocalWrite(read.revisionOf(key), /* isDeletion= */ false);
    }
    return stamp.isDeleted()
        ? stamp
        : stamp.afterLocalWrite(read.revision(), /* isDeletion= */ true);
  }

  private Stamp stampOf(Key key, EtcdClient.Reading read) {
    return read.get(prefix.plus(key)).map(Stamp::read).orElse(Stamp.NONE);
  }

  private Transaction guard(Transaction writes, Key key, EtcdClient.Reading read) {
    return writes.ifUnchanged(prefix.plus(key), read.revisionOf(prefix.plus(key)));
  }

  private static Optional<Bytes> valueOf(Change change) {
    return change.kind() == Change.Kind.DELETE
        ? Optional.empty()
        : Optional.of(Protos.bytes(change.value()));
  }
}
