package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyCursor;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of comparing the keys, values and leases of a mirror's standby cluster, the copy, with
 * the primary's, at the primary's revision up to which the copy has applied changes. Both clusters
 * may be written during the comparison.
 *
 * @param revision the primary's revision that was compared
 * @param keys the number of keys that exist in at least one of the two clusters
 * @param differences the number of keys that differ
 * @param first descriptions of the first differences, by their keys on the primary
 */
public record Verification(
    long revision, long keys, long differences, SortedMap<Key, String> first) {
  private static final int SHOWN_MAX = 100;

  /**
   * Compares the two clusters, reading one page at a time.
   *
   * @param isRestored whether a cluster was restored from a backup. If so, the copy is compared
   *     with the primary's latest revision, because the revision that the copy last applied no
   *     longer identifies a state of the primary
   */
  public static Verification of(Sharing primary, Sharing copy, boolean isRestored)
      throws IOException {
    Sharing.State state = copy.state();
    if (!state.rules().isCopy()) {
      throw new IOException(
          "chain "
              + primary.other()
              + " is not a copy of chain "
              + copy.other()
              + ": name the primary first");
    }
    if (!state.isConsistent() && !isRestored) {
      throw new IOException(
          "the copy is still applying a snapshot: run this again when it is done");
    }
    Comparison tally =
        new Comparison(
            primary,
            isRestored ? primary.state().revision() : state.applied().point().revision(),
            copy,
            state.revision());
    try {
      for (Share share : state.rules().shares()) {
        tally.compare(share);
      }
    } catch (EtcdException e) {
      throw e.isCompacted()
          ? new IOException(
              "etcd has compacted the revision to compare: run this again when `mallard mirror"
                  + " status` shows no lag",
              e)
          : e;
    }
    return new Verification(tally.primaryRevision, tally.keys, tally.differences, tally.first);
  }

  private static final class Comparison {
    private final Sharing primary;
    private final long primaryRevision;
    private final Sharing copy;
    private final long copyRevision;
    private final SortedMap<Key, String> first = new TreeMap<>();
    private final LeaseTtls ttls;
    private long keys;
    private long differences;

    Comparison(Sharing primary, long primaryRevision, Sharing copy, long copyRevision) {
      this.primary = primary;
      this.primaryRevision = primaryRevision;
      this.copy = copy;
      this.copyRevision = copyRevision;
      this.ttls = new LeaseTtls(primary.etcd());
    }

    /**
     * Compares the primary's and the copy's keys under one mirrored prefix. {@code share} must come
     * from the copy's rules, so that {@code share.here()} is the prefix on the copy.
     */
    void compare(Share share) throws IOException {
      Key leases = Leases.prefix(copy);
      KeyCursor primaryKeys =
          new KeyCursor(
              primary.etcd(), primary.shareable(share.mirrored().keys()), primaryRevision);
      KeyCursor copyKeys = new KeyCursor(copy.etcd(), copy.shareable(share.keys()), copyRevision);
      KeyCursor notes =
          new KeyCursor(copy.etcd(), List.of(share.keys().within(leases)), copyRevision);
      while (primaryKeys.hasNext() || copyKeys.hasNext()) {
        Key primaryKey = next(primaryKeys, share.there());
        Key copyKey = next(copyKeys, share.here());
        keys++;
        if (primaryKey.isBefore(copyKey)) {
          addDifference(primaryKeys.take().key(), "missing on the copy");
        } else if (copyKey.isBefore(primaryKey)) {
          addDifference(
              share.there().plus(copyKeys.take().key().after(share.here())), "only on the copy");
        } else {
          KeyValue original = primaryKeys.take();
          KeyValue copied = copyKeys.take();
          if (!original.value().equals(copied.value())) {
            addDifference(original.key(), "the values differ");
          } else {
            compareLeases(original, leaseOf(copied, notes, leases));
          }
        }
      }
    }

    private static Key next(KeyCursor cursor, Key prefix) throws IOException {
      return cursor.peek().map(pair -> pair.key().after(prefix)).orElse(Key.END);
    }

    /**
     * Compares a key's lease id and TTL on the two clusters. etcd keeps no history of leases, so a
     * different TTL counts only if the key is still unchanged on the primary.
     */
    private void compareLeases(KeyValue original, SharingProto.LeaseNote copied)
        throws IOException {
      if (original.lease() != copied.getLease()) {
        addDifference(original.key(), "the leases differ");
      } else if (original.lease() != 0) {
        long seconds =
            ttls.seconds(original.key(), original.lease(), original.revision(), primaryRevision);
        if (seconds != copied.getSeconds()
            && ttls.isUnchanged(original.key(), original.revision())) {
          addDifference(
              original.key(),
              "the lease's TTL is "
                  + seconds
                  + " s, but "
                  + copied.getSeconds()
                  + " s on the copy");
        }
      }
    }

    private static SharingProto.LeaseNote leaseOf(KeyValue pair, KeyCursor notes, Key leases)
        throws IOException {
      while (next(notes, leases).isBefore(pair.key())) {
        notes.take();
      }
      return notes
          .peek()
          .filter(note ->
              note.key().equals(leases.plus(pair.key())) && note.revision() == pair.revision())
          .map(Leases::read)
          .orElseGet(() -> SharingProto.LeaseNote.newBuilder().setLease(pair.lease()).build());
    }

    private void addDifference(Key key, String description) {
      if (++differences <= SHOWN_MAX) {
        first.put(key, description);
      }
    }
  }
}
