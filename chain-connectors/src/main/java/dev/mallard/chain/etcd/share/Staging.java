package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.HexFormat;

/**
 * Tracks a snapshot or a large transaction that a mirror's copy receives in several parts, called
 * pages. The copy stores the pages under {@code staged/}, and replays them onto the mirrored keys
 * only after the last page has arrived. The replay needs nothing from the primary, so the copy can
 * reach a consistent state and be promoted at any time.
 *
 * @param snapshotAt the snapshot's revision, if the pages belong to a snapshot
 * @param target the point in the primary's history that the replay will reach; {@link #NO_TARGET}
 *     until all pages have arrived
 * @param pagesDone the number of pages that are completely replayed
 * @param changesDone the number of replayed changes of the next page
 * @param growthBytes an estimate of how much more space the replayed keys need than the pages and
 *     the values that they replace
 * @param writeBytesMax the size of the replay's largest transaction
 */
record Staging(
    long snapshotAt,
    long pages,
    RecoveryPoint target,
    long pagesDone,
    int changesDone,
    long growthBytes,
    long writeBytesMax) {
  private static final RecoveryPoint NO_TARGET = new RecoveryPoint(0, 0, false, 0);
  static final Staging NONE = new Staging(0, 0, NO_TARGET, 0, 0, 0, 0);

  static KeyRange keys(Sharing sharing) {
    return KeyRange.below(sharing.key("staged/"));
  }

  static Key key(Sharing sharing, long page) {
    return keys(sharing).from().plus(HexFormat.of().toHexDigits(page));
  }

  boolean isOpen() {
    return !equals(NONE);
  }

  /** Returns whether all parts of the staged snapshot or transaction have arrived. */
  boolean isComplete() {
    return target.isWhole();
  }

  /**
   * Returns the state after one more batch of changes has been staged. The page count grows by one
   * unless the batch is empty.
   */
  Staging plus(Batch batch, long moreGrowth, long writeBytes) {
    return new Staging(
        batch.snapshotAt(),
        pages + (batch.changes().isEmpty() ? 0 : 1),
        batch.reached().isWhole() ? batch.reached() : NO_TARGET,
        0,
        0,
        growthBytes + moreGrowth,
        Math.max(writeBytesMax, writeBytes));
  }

  Staging replayed(long wholePages, int changes) {
    return new Staging(snapshotAt, pages, target, wholePages, changes, growthBytes, writeBytesMax);
  }

  SharingProto.Staging.Builder toProto() {
    return SharingProto.Staging.newBuilder()
        .setSnapshotAt(snapshotAt)
        .setPages(pages)
        .setTarget(target.toProto())
        .setPagesDone(pagesDone)
        .setChangesDone(changesDone)
        .setGrowthBytes(growthBytes)
        .setWriteBytesMax(writeBytesMax);
  }

  static Staging read(SharingProto.Staging in) {
    return new Staging(
        in.getSnapshotAt(),
        in.getPages(),
        RecoveryPoint.read(in.getTarget()),
        in.getPagesDone(),
        in.getChangesDone(),
        in.getGrowthBytes(),
        in.getWriteBytesMax());
  }
}
