package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A change of a shared key, in the form in which it is replicated.
 *
 * @param share the index of the key's {@link Share} in the rules
 * @param keys the affected keys without the share's prefix, so that a sender cannot address keys
 *     outside the share. The range spans several keys only when a snapshot deletes a gap between
 *     keys
 * @param value the new value; in a received change, a view of the message's bytes
 * @param revision the sender's revision; changes with the same revision belong to one transaction
 * @param lease the id of the key's lease; 0 for none. Only a mirror replicates leases
 * @param leaseSeconds the TTL with which that lease was granted; 0 for none
 * @param createRevision the creation revision of a leased key, which orders the contenders for a
 *     lock; otherwise 0
 * @param version the version that {@link ConflictResolver} assigned, if both clusters may write the
 *     key
 * @param seenRevision if both clusters may write the key: the newest of the receiver's own changes
 *     to the key that the sender had applied, as a revision of the receiver
 */
record Change(
    Kind kind,
    int share,
    KeyRange keys,
    ByteString value,
    long revision,
    long lease,
    long leaseSeconds,
    long createRevision,
    long version,
    long seenRevision) {
  /** The maximum length of a key in bytes, not counting the shared prefix. */
  static final int KEY_BYTES_MAX = 4_096;

  /**
   * The maximum length of a value. With its key and metadata it fits etcd's request limit of 1.5
   * MiB.
   */
  static final int VALUE_BYTES_MAX = 1_530_000;

  /** An upper bound on the encoded size of a change's tags, lengths and numbers. */
  static final int FIXED_BYTES = 80;

  private static final List<Kind> KINDS = List.of(Kind.PUT, Kind.DELETE, Kind.REFUSED);

  enum Kind {
    /** The key was set to the change's value. */
    PUT,
    /** The keys were deleted. */
    DELETE,
    /**
     * The key was changed, but the change cannot be replicated because the key or its value is too
     * long.
     */
    REFUSED
  }

  /**
   * Returns the change for an etcd entry or watch event. The key must lie under one of the shared
   * prefixes in {@code rules}.
   */
  static Change of(Rules rules, KeyValue pair) {
    int share = rules.shareIndexOf(pair.key());
    Key key = pair.key().after(rules.shares().get(share).here());
    int valueBytesMax =
        rules.kind() == Rules.Kind.CONTRACT
            ? ContractCodec.BYTES_MAX - key.size()
            : VALUE_BYTES_MAX;
    if (key.size() > KEY_BYTES_MAX || pair.value().size() > valueBytesMax) {
      return of(
          Kind.REFUSED, share, KeyRange.of(key.cut(KEY_BYTES_MAX)), Bytes.EMPTY, pair.revision());
    }
    long lease = rules.kind() == Rules.Kind.MIRROR ? pair.lease() : 0;
    return new Change(
        pair.isDeleted() ? Kind.DELETE : Kind.PUT,
        share,
        KeyRange.of(key),
        Protos.of(pair.value()),
        pair.revision(),
        lease,
        0,
        lease == 0 ? 0 : pair.createRevision(),
        0,
        0);
  }

  static Change of(Kind kind, int share, KeyRange keys, Bytes value, long revision) {
    return new Change(kind, share, keys, Protos.of(value), revision, 0, 0, 0, 0, 0);
  }

  Change withLeaseSeconds(long seconds) {
    return new Change(
        kind, share, keys, value, revision, lease, seconds, createRevision, version, seenRevision);
  }

  Change withVersion(long newVersion, long newSeenRevision) {
    return new Change(
        kind,
        share,
        keys,
        value,
        revision,
        lease,
        leaseSeconds,
        createRevision,
        newVersion,
        newSeenRevision);
  }

  boolean isSingleKey() {
    return keys.isSingleKey();
  }

  /** Returns an upper bound on the encoded size, in bytes. */
  int sizeBound() {
    return FIXED_BYTES + keys.from().size() + (isSingleKey() ? 0 : keys.to().size()) + value.size();
  }

  SharingProto.Change.Builder toProto() {
    boolean isOpen = keys.to().equals(Key.END);
    return SharingProto.Change.newBuilder()
        .setKind(KINDS.indexOf(kind))
        .setShare(share)
        .setFrom(Protos.of(keys.from()))
        .setTo(isSingleKey() || isOpen ? ByteString.EMPTY : Protos.of(keys.to()))
        .setIsOpen(isOpen)
        .setRevision(revision)
        .setLease(lease)
        .setLeaseSeconds(leaseSeconds)
        .setCreateRevision(createRevision)
        .setVersion(version)
        .setSeen(seenRevision)
        .setValue(value);
  }

  private static <T> T elementAt(List<T> all, long index) {
    if (index < 0 || index >= all.size()) {
      throw new IllegalArgumentException("the change violates the sharing rules");
    }
    return all.get((int) index);
  }

  /**
   * Decodes and validates an untrusted change from the other cluster.
   *
   * @throws IllegalArgumentException if the local rules do not allow the change
   */
  static Change read(SharingProto.Change in, Rules rules) {
    Share.Way way = elementAt(rules.shares(), in.getShare()).way();
    Key from = Protos.key(in.getFrom());
    Key to = in.getIsOpen() ? Key.END : Protos.key(in.getTo());
    Change change =
        new Change(
            elementAt(KINDS, in.getKind()),
            (int) in.getShare(),
            new KeyRange(from, to.size() == 0 ? from.next() : to),
            in.getValue(),
            in.getRevision(),
            in.getLease(),
            in.getLeaseSeconds(),
            in.getCreateRevision(),
            in.getVersion(),
            in.getSeen());
    boolean isValid =
        way != Share.Way.OUT
            && (change.isSingleKey()
                || (change.kind == Kind.DELETE && way == Share.Way.IN && from.isBefore(to)))
            && Math.max(from.size(), to.size()) <= KEY_BYTES_MAX + 1
            && change.value.size() <= VALUE_BYTES_MAX
            && (change.lease == 0 || rules.isCopy())
            && change.version >= 0
            && change.version < Long.MAX_VALUE / 2;
    if (!isValid) {
      throw new IllegalArgumentException("the change violates the sharing rules");
    }
    return change;
  }
}
