package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one etcd member of a mirror's copy within its storage quota, by compacting and
 * defragmenting it. A primary is compacted by its clients, such as Kubernetes, but a copy may have
 * no such client. Thread-safe.
 */
final class CopySpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(CopySpaceReclaimer.class);

  /**
   * The etcd member's storage usage is checked again after every {@code quota / CHECKS_PER_QUOTA}
   * bytes written.
   */
  private static final int CHECKS_PER_QUOTA = 64;

  /**
   * A routine compaction is due when at least half of the storage quota is in use, and old
   * revisions take up at least {@code quota / HISTORY_DIVISOR} bytes.
   */
  private static final int HISTORY_DIVISOR = 16;

  private static final int FILE_PERCENT_MAX = 95;
  private static final int DEFRAGMENTED_PERCENT_MAX = 90;

  /**
   * A write is assumed to grow etcd's database file by this multiple of its size, because the
   * file's pages are only partly filled.
   */
  private static final int OVERHEAD_FACTOR = 2;

  private final EtcdClient etcd;
  private long uncheckedBytes;

  /**
   * An estimate of the database's size without old revisions: the lowest usage seen since this
   * instance last tried to compact, or 0 before its first attempt.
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
      // Debug level is enough: if space runs short, the health check tells the operator.
      LOG.debug("no space was reclaimed: {}", refused.getMessage());
      liveBytes = current.inUse();
    }
    return current;
  }
}
