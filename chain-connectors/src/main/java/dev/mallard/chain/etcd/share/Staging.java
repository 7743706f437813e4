package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.generated.sharing.SharingProto;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Tracks a snapshot or a large transaction that a mirror's standby cluster, the copy, receives in
 * several parts, called pages. The copy stores the pages under {@code staged/}, and replays them
 * onto the mirrored keys only after the last page has arrived. The replay needs nothing from the
 * primary, so the copy can reach a consistent state and become the primary at any time.
 *
 * <p>A staged snapshot needs space twice. Staging stores a second copy of each value that differs.
 * The replay then needs up to 6 MB for its transactions, or 16 MB with values above 64 KiB. It also
 * needs the size of each written key and value, counted up to about 2 KB, less the values that they
 * replace. The replay starts only if it has the space to finish.
 *
 * @param snapshotAt the snapshot's revision, if the pages belong to a snapshot
 * @param target the point in the primary's history that the replay will reach; {@link #NO_TARGET}
 *     until all pages have arrived
 * @param pagesDone the number of pages that are completely replayed
 * @param changesDone the number of replayed changes of the next page
 * @param growthBytes an estimate of how much more space the replayed keys need than the pages and
 *     the values that they replace
 * @param writeBytesMax half the {@link FileGrowth} of the replay's largest transaction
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

  /**
   * The size at which a stored part of the staged changes ends. It is small, because etcd copies
   * large values repeatedly ({@link FileGrowth}).
   */
  private static final int PAGE_BYTES = 32 << 10;

  /**
   * The least size that is assumed for a transaction that applies staged changes. It matters for
   * changes that an older release staged, which did not record that size.
   */
  private static final long WRITE_BYTES_MIN = 128 << 10;

  /**
   * Splits a batch into the encoded parts, or pages, that are stored until all changes have
   * arrived. An empty batch has none.
   */
  static List<Bytes> pagesOf(Batch batch) {
    List<Change> changes = batch.changes();
    List<Bytes> pages = new ArrayList<>();
    for (int from = 0, to = 0; from < changes.size(); from = to) {
      for (int bytes = 0; bytes < PAGE_BYTES && to < changes.size(); to++) {
        bytes += changes.get(to).sizeBound();
      }
      pages.add(Protos.bytes(batch.withChanges(changes.subList(from, to)).toProto()));
    }
    return pages;
  }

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
   * Returns the {@link FileGrowth}, in bytes, that is reserved for one of the transactions that
   * apply the staged changes.
   */
  long writeGrowthMax() {
    return FileGrowth.OVERHEAD_FACTOR * Math.max(writeBytesMax, WRITE_BYTES_MIN);
  }

  /** Returns the state after one more batch of changes has been staged in {@code morePages}. */
  Staging plus(Batch batch, int morePages, long moreGrowth, FileGrowth write) {
    return new Staging(
        batch.snapshotAt(),
        pages + morePages,
        batch.reached().isWhole() ? batch.reached() : NO_TARGET,
        0,
        0,
        growthBytes + moreGrowth,
        Math.max(writeBytesMax, Math.ceilDiv(write.bytes(), FileGrowth.OVERHEAD_FACTOR)));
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
