package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.generated.sharing.SharingProto;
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
    return Protos.bytes(
        SharingProto.Bookmark.newBuilder()
            .setTerm(term)
            .setTheirTerm(theirTerm)
            .setRevision(revision)
            .setPartSent(partSent)
            .setSnapshotAt(snapshotAt)
            .setSnapshotFrom(Protos.of(snapshotFrom)));
  }

  static Bookmark read(Bytes bytes) {
    SharingProto.Bookmark in = Protos.parse(SharingProto.Bookmark.parser(), bytes);
    return new Bookmark(
        in.getTerm(),
        in.getTheirTerm(),
        in.getRevision(),
        in.getPartSent(),
        in.getSnapshotAt(),
        Protos.key(in.getSnapshotFrom()));
  }
}
