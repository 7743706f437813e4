package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * What has happened to a key, as it crosses.
 *
 * @param share the place of its {@link Share} in the rules
 * @param keys without that one's prefix, so that a sender can name nothing outside of it. Several
 *     only where a snapshot says that there are none
 * @param revision of the sender; changes with the same one were one transaction
 * @param lease with which the key ends, and the seconds that it was granted for; 0 for none
 * @param createRevision of a key with a lease, by which locks are ordered; else 0
 * @param version and {@code seen}: as in {@link Versions}, for keys that both sides write
 */
record Change(
    Kind kind,
    int share,
    KeyRange keys,
    Bytes value,
    long revision,
    long lease,
    long leaseSeconds,
    long createRevision,
    long version,
    long seen) {
  /** Of a key, without its share's prefix. */
  static final int KEY_BYTES_MAX = 4_096;

  /** With all that goes along with it, it fits the 1.5 MiB that etcd takes in a request. */
  static final int VALUE_BYTES_MAX = 1_530_000;

  /** Tags, lengths and numbers at their longest. */
  private static final int FIXED_BYTES = 80;

  private static final List<Kind> KINDS = List.of(Kind.PUT, Kind.DELETE, Kind.REFUSED);

  enum Kind {
    /** It has this value now. */
    PUT,
    /** They exist no more. */
    DELETE,
    /** It has changed, and is too long to be sent. */
    REFUSED
  }

  /** Of a key that lies in one of the shares. */
  static Change of(Rules rules, KeyValue pair) {
    int share = rules.placeOf(pair.key());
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
        pair.value(),
        pair.revision(),
        lease,
        0,
        lease == 0 ? 0 : pair.createRevision(),
        0,
        0);
  }

  static Change of(Kind kind, int share, KeyRange keys, Bytes value, long revision) {
    return new Change(kind, share, keys, value, revision, 0, 0, 0, 0, 0);
  }

  Change withLeaseSeconds(long seconds) {
    return new Change(
        kind, share, keys, value, revision, lease, seconds, createRevision, version, seen);
  }

  Change withVersion(long stamped, long seenThen) {
    return new Change(
        kind, share, keys, value, revision, lease, leaseSeconds, createRevision, stamped, seenThen);
  }

  boolean isSingle() {
    return keys.to().equals(keys.from().next());
  }

  /** Written, at the most. */
  int bytes() {
    return FIXED_BYTES + keys.from().size() + (isSingle() ? 0 : keys.to().size()) + value.size();
  }

  SharingProto.Change.Builder write() {
    boolean isOpen = keys.to().equals(Key.END);
    return SharingProto.Change.newBuilder()
        .setKind(KINDS.indexOf(kind))
        .setShare(share)
        .setFrom(Protos.of(keys.from()))
        .setTo(isSingle() || isOpen ? ByteString.EMPTY : Protos.of(keys.to()))
        .setIsOpen(isOpen)
        .setRevision(revision)
        .setLease(lease)
        .setLeaseSeconds(leaseSeconds)
        .setCreateRevision(createRevision)
        .setVersion(version)
        .setSeen(seen)
        .setValue(Protos.of(value));
  }

  private static <T> T oneOf(List<T> all, long place) {
    if (place < 0 || place >= all.size()) {
      throw new IllegalArgumentException("a change against the rules");
    }
    return all.get((int) place);
  }

  /**
   * Reads what the other side says, which may be false.
   *
   * @throws IllegalArgumentException unless these rules of ours allow it
   */
  static Change read(SharingProto.Change in, Rules rules) {
    Share.Way way = oneOf(rules.shares(), in.getShare()).way();
    Key from = Protos.key(in.getFrom());
    Key to = in.getIsOpen() ? Key.END : Protos.key(in.getTo());
    Change change =
        new Change(
            oneOf(KINDS, in.getKind()),
            (int) in.getShare(),
            new KeyRange(from, to.size() == 0 ? from.next() : to),
            Protos.bytes(in.getValue()),
            in.getRevision(),
            in.getLease(),
            in.getLeaseSeconds(),
            in.getCreateRevision(),
            in.getVersion(),
            in.getSeen());
    boolean isSound =
        way != Share.Way.OUT
            && (change.isSingle()
                || (change.kind == Kind.DELETE && way == Share.Way.IN && from.isBefore(to)))
            && Math.max(from.size(), to.size()) <= KEY_BYTES_MAX + 1
            && change.value.size() <= VALUE_BYTES_MAX
            && (change.lease == 0 || rules.isCopy())
            && change.version >= 0
            && change.version < Long.MAX_VALUE / 2;
    if (!isSound) {
      throw new IllegalArgumentException("a change against the rules");
    }
    return change;
  }
}
