package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.proto.ProtoMessage;
import dev.mallard.chain.proto.ProtoWriter;
import org.apache.tuweni.bytes.Bytes;

/**
 * How much of a cluster's changes has been sent. It stands in the block that sends them.
 *
 * @param term of the rules here, and {@code theirTerm} of those there, for which it counts
 * @param revision all up to this one; 0 before the first snapshot is done
 * @param partSent so many changes of the next revision, if that crosses in parts
 * @param snapshotAt the revision of the snapshot that is being sent; 0 for none
 * @param snapshotFrom the key with which that goes on
 */
record Bookmark(
    long term, long theirTerm, long revision, long partSent, long snapshotAt, Key snapshotFrom) {
  static Bookmark first(long term, long theirTerm) {
    return new Bookmark(term, theirTerm, 0, 0, 0, Key.EMPTY);
  }

  Bookmark at(long done, long part) {
    return new Bookmark(term, theirTerm, done, part, 0, Key.EMPTY);
  }

  Bookmark inSnapshot(long at, Key from) {
    return new Bookmark(term, theirTerm, revision, 0, at, from);
  }

  boolean isInSnapshot() {
    return snapshotAt != 0;
  }

  RecoveryPoint toPoint(long asOfMillis) {
    return new RecoveryPoint(theirTerm, revision, !isInSnapshot() && partSent == 0, asOfMillis);
  }

  Bytes toBytes() {
    return new ProtoWriter()
        .number(1, term)
        .number(2, theirTerm)
        .number(3, revision)
        .number(4, partSent)
        .number(5, snapshotAt)
        .bytes(6, snapshotFrom.toBytes())
        .toBytes();
  }

  static Bookmark read(Bytes bytes) {
    ProtoMessage in = new ProtoMessage(bytes);
    return new Bookmark(
        in.number(1), in.number(2), in.number(3), in.number(4), in.number(5), Key.of(in.bytes(6)));
  }
}
