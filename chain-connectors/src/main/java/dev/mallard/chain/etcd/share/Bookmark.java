package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.generated.sharing.SharingProto;
import org.apache.tuweni.bytes.Bytes;

/**
 * The position up to which a cluster's changes have been sent. It is stored in the ledger block
 * that sends them, so the two are updated atomically.
 *
 * @param term the id ({@link Rules#term}) of the local sharing rules for which this position is
 *     valid
 * @param remoteTerm the id of the other cluster's sharing rules for which this position is valid
 * @param revision the last revision that was sent completely; 0 until the first snapshot is
 *     complete
 * @param partSent the number of changes already sent of the next revision, if that is sent in parts
 * @param snapshotAt the revision of the snapshot in progress; 0 for none
 * @param snapshotFrom the key at which that snapshot continues
 */
record Bookmark(
    long term, long remoteTerm, long revision, long partSent, long snapshotAt, Key snapshotFrom) {
  static Bookmark first(long term, long remoteTerm) {
    return new Bookmark(term, remoteTerm, 0, 0, 0, Key.EMPTY);
  }

  Bookmark advancedTo(long sentRevision, long part) {
    return new Bookmark(term, remoteTerm, sentRevision, part, 0, Key.EMPTY);
  }

  Bookmark inSnapshot(long at, Key from) {
    return new Bookmark(term, remoteTerm, revision, 0, at, from);
  }

  boolean isInSnapshot() {
    return snapshotAt != 0;
  }

  RecoveryPoint toPoint(long asOfMillis) {
    return new RecoveryPoint(remoteTerm, revision, !isInSnapshot() && partSent == 0, asOfMillis);
  }

  Bytes toBytes() {
    return Protos.bytes(
        SharingProto.Bookmark.newBuilder()
            .setTerm(term)
            .setTheirTerm(remoteTerm)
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
