package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one member of a mirror's copy within its quota. A copy may have no client that compacts it,
 * as Kubernetes does for the primary. Thread-safe.
 */
final class CopySpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(CopySpaceReclaimer.class);

  /**
   * The member's status is checked again each time the quota divided by this number has been
   * written.
   */
  private static final int CHECKS_PER_QUOTA = 64;

  /**
   * Compaction is due when history has grown to the quota divided by this number, and half of the
   * quota is in use.
   */
  private static final int HISTORY_DIVISOR = 16;

  private static final int FILE_PERCENT_MAX = 95;
  private static final int DEFRAGMENTED_PERCENT_MAX = 90;

  /** The factor by which a write may grow etcd's file, whose pages are only partly filled. */
  private static final int OVERHEAD_FACTOR = 2;

  private final EtcdClient etcd;
  private long uncheckedBytes;

  /**
   * The smallest size in use since the last compaction, which estimates the data without history.
   */
  private long liveBytes;

  CopySpaceReclaimer(EtcdClient etcd) {
    this.etcd = etcd;
  }

  /**
   * Ensures capacity for a write of the given size, reclaiming space if necessary.
   *
   * @throws IOException if the write does not fit; the copy then keeps its recovery point and can
   *     still be promoted
   */
  synchronized void reserve(long bytes) throws IOException {
    if (bytes <= uncheckedBytes) {
      uncheckedBytes -= bytes;
      return;
    }
    uncheckedBytes = 0;
    Capacity capacity = reclaim(OVERHEAD_FACTOR * bytes);
    if (!capacity.isFileWithin(FILE_PERCENT_MAX, OVERHEAD_FACTOR * bytes)) {
      throw new IOException(
          "the copy is full, with " + capacity + ": raise etcd's --quota-backend-bytes");
    }
    uncheckedBytes = capacity.quota() / CHECKS_PER_QUOTA;
  }

  /**
   * Compacts, defragments and clears the {@code NOSPACE} alarm, each only if necessary. Returns the
   * resulting capacity.
   */
  synchronized Capacity reclaim(long wantedBytes) throws IOException {
    Capacity current = new Capacity(etcd.status());
    liveBytes = Math.min(liveBytes, current.inUse());
    boolean isNearlyFull =
        current.hasNoSpaceAlarm() || !current.isFileWithin(FILE_PERCENT_MAX, wantedBytes);
    if (!isNearlyFull
        && current.inUse()
            < Math.max(current.quota() / 2, liveBytes + current.quota() / HISTORY_DIVISOR)) {
      return current;
    }
    try {
      etcd.compact(current.status().revision());
      current = new Capacity(etcd.status());
      liveBytes = current.inUse();
      if (!current.isFileWithin(FILE_PERCENT_MAX, wantedBytes)
          && (current.hasNoSpaceAlarm()
              || current.isUseWithin(DEFRAGMENTED_PERCENT_MAX, wantedBytes))) {
        LOG.info("defragmenting {}, with {}", etcd.name(), current);
        etcd.defragment();
        current = new Capacity(etcd.status());
      }
      if (current.hasNoSpaceAlarm() && current.isFileWithin(FILE_PERCENT_MAX, 0)) {
        etcd.disarmNoSpace();
      }
    } catch (EtcdException refused) {
      // The health check reports a lack of space.
      LOG.debug("no space was reclaimed: {}", refused.getMessage());
      liveBytes = current.inUse();
    }
    return current;
  }
}
