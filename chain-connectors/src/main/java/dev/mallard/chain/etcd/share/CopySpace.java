package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one member of a copy within its quota. No client may be there to compact it, as Kubernetes
 * does for the primary. Thread-safe.
 */
final class CopySpace {
  private static final Logger LOG = LoggerFactory.getLogger(CopySpace.class);

  /** etcd is asked again after so many parts of the quota were written. */
  private static final int CHECKS_PER_QUOTA = 64;

  /** History is kept until it takes this part of the quota, and half of that is in use. */
  private static final int HISTORY_PARTS = 16;

  private static final int FILE_PERCENT_MAX = 95;
  private static final int DEFRAGMENTED_PERCENT_MAX = 90;

  /** Pages of etcd's file are not full. */
  private static final int OVERHEAD = 2;

  private final EtcdClient etcd;
  private long uncheckedBytes;

  /** The least that was in use since the last compaction. */
  private long liveBytes;

  CopySpace(EtcdClient etcd) {
    this.etcd = etcd;
  }

  /**
   * Makes room for a write.
   *
   * @throws IOException if there is none; the copy then keeps its recovery point, and takes a
   *     promotion
   */
  synchronized void reserve(long bytes) throws IOException {
    if (bytes <= uncheckedBytes) {
      uncheckedBytes -= bytes;
      return;
    }
    uncheckedBytes = 0;
    Capacity capacity = reclaim(OVERHEAD * bytes);
    if (!capacity.isFileWithin(FILE_PERCENT_MAX, OVERHEAD * bytes)) {
      throw new IOException(
          "the copy is full, with " + capacity + ": raise etcd's --quota-backend-bytes");
    }
    uncheckedBytes = capacity.quota() / CHECKS_PER_QUOTA;
  }

  /** Compacts, defragments and clears the alarm, as far as each is due. */
  synchronized Capacity reclaim(long wantedBytes) throws IOException {
    Capacity now = new Capacity(etcd.status());
    liveBytes = Math.min(liveBytes, now.inUse());
    boolean isShort = now.hasNoSpace() || !now.isFileWithin(FILE_PERCENT_MAX, wantedBytes);
    if (!isShort
        && now.inUse() < Math.max(now.quota() / 2, liveBytes + now.quota() / HISTORY_PARTS)) {
      return now;
    }
    try {
      etcd.compact(now.status().revision());
      now = new Capacity(etcd.status());
      liveBytes = now.inUse();
      if (!now.isFileWithin(FILE_PERCENT_MAX, wantedBytes)
          && (now.hasNoSpace() || now.isUseWithin(DEFRAGMENTED_PERCENT_MAX, wantedBytes))) {
        LOG.info("defragmenting {}, with {}", etcd.name(), now);
        etcd.defragment();
        now = new Capacity(etcd.status());
      }
      if (now.hasNoSpace() && now.isFileWithin(FILE_PERCENT_MAX, 0)) {
        etcd.disarmNoSpace();
      }
    } catch (EtcdException refused) {
      LOG.debug(
          "no space was reclaimed: {}", refused.getMessage()); // health tells when it is short
      liveBytes = now.inUse();
    }
    return now;
  }
}
