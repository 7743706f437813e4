package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.HexFormat;

/**
 * Changes that a copy holds below {@code staged/} because they end at no consistent revision yet: a
 * resynchronization, or a transaction in parts. Its mirrored keys stay as they are until the last
 * page has arrived, and the rest needs only the copy. So it can be promoted at every instant.
 *
 * @param snapshotAt of the pages, if they are a snapshot's
 * @param target where the pages lead, once all are there; else {@link #NO_TARGET}
 * @param pagesDone and {@code changesDone} of the next page are replayed
 */
record Staging(long snapshotAt, long pages, RecoveryPoint target, long pagesDone, int changesDone) {
  private static final RecoveryPoint NO_TARGET = new RecoveryPoint(0, 0, false, 0);
  static final Staging NONE = new Staging(0, 0, NO_TARGET, 0, 0);

  static KeyRange keys(Sharing sharing) {
    return KeyRange.below(sharing.key("staged/"));
  }

  static Key key(Sharing sharing, long page) {
    return keys(sharing).from().plus(HexFormat.of().toHexDigits(page));
  }

  boolean isOpen() {
    return !equals(NONE);
  }

  /** Whether all pages are there. */
  boolean isComplete() {
    return target.isWhole();
  }

  /** With one more batch; an empty one needs no page. */
  Staging plus(Batch batch) {
    return new Staging(
        batch.snapshotAt(),
        pages + (batch.changes().isEmpty() ? 0 : 1),
        batch.reached().isWhole() ? batch.reached() : NO_TARGET,
        0,
        0);
  }

  Staging replayed(long wholePages, int changes) {
    return new Staging(snapshotAt, pages, target, wholePages, changes);
  }

  SharingProto.Staging.Builder write() {
    return SharingProto.Staging.newBuilder()
        .setSnapshotAt(snapshotAt)
        .setPages(pages)
        .setTarget(target.write())
        .setPagesDone(pagesDone)
        .setChangesDone(changesDone);
  }

  static Staging read(SharingProto.Staging in) {
    return new Staging(
        in.getSnapshotAt(),
        in.getPages(),
        RecoveryPoint.read(in.getTarget()),
        in.getPagesDone(),
        in.getChangesDone());
  }
}
