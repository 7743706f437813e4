package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one etcd member of a mirror's standby cluster, the copy, within its storage quota, by
 * compacting and defragmenting it. A primary is compacted by its clients, such as Kubernetes, but a
 * copy may have no such client. Thread-safe.
 *
 * <p>A write is preceded by a reservation of its estimated {@link FileGrowth}. The file size that
 * etcd reports omits buffered writes, so near the quota etcd is first made to commit them. Nothing
 * is reserved for other clients' writes, for the tombstones of keys that a snapshot removes, or for
 * older pages that a compaction copies. These can still raise the {@code NOSPACE} alarm, and so can
 * another member with a larger file.
 */
final class CopySpaceReclaimer {
  private static final Logger LOG = LoggerFactory.getLogger(CopySpaceReclaimer.class);

  /**
   * The etcd member's storage usage is checked again after every {@code quota / CHECKS_PER_QUOTA}
   * bytes of estimated growth. Each bridge node of the cluster counts only its own writes.
   */
  private static final int CHECKS_PER_QUOTA = 256;

  /**
   * A routine compaction is due when at least half of the storage quota is in use, and old
   * revisions take up at least {@code quota / HISTORY_DIVISOR} bytes.
   */
  private static final int HISTORY_DIVISOR = 16;

  /**
   * The limit for newly arriving changes. It is lower than {@link #FINISHING}, to leave space for
   * finishing staged changes ({@link Staging}) or a failover.
   */
  private static final Limit NEW_CHANGES = new Limit(95, 90);

  private static final Limit FINISHING = new Limit(99, 99);

  /** A margin for other bridge nodes' writes that etcd has not yet committed to its file. */
  private static final long OTHERS_UNFLUSHED_BYTES = 64 << 20;

  /**
   * How long another member's defragmentation may take before its lock counts as abandoned: this
   * time plus a second for each MiB in use, up to {@link #TURN_MAX}.
   */
  private static final Duration TURN_MIN = Duration.ofSeconds(30);

  private static final Duration TURN_MAX = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final EtcdClient etcd;
  private final DefragmentLock lock;
  private long uncheckedBytes;
  private boolean isAwaitingTurn;
  private long defragmentedBytes;

  /** The growth from this instance's writes that the reported file size may not include yet. */
  private long unflushedBytes;

  /**
   * The bytes by which the next compaction is expected to grow the file, because it copies the B+
   * tree leaves that hold large values.
   */
  private long compactionBytes;

  private FileGrowth lastWrite = FileGrowth.NONE;

  /** Whether the last attempt to reclaim space failed because the user lacks role root. */
  private boolean isDenied;

  /**
   * An estimate of the database's size without old revisions: the lowest usage seen since this
   * instance last tried to compact, or 0 before its first attempt.
   */
  private long liveBytes;

  /**
   * How much of the quota a write may use.
   *
   * @param filePercent the largest database file
   * @param usePercent the largest usage at which defragmentation is worth its cost
   */
  private record Limit(int filePercent, int usePercent) {}

  CopySpaceReclaimer(EtcdLedger ledger) {
    this.etcd = ledger.member();
    this.lock = new DefragmentLock(ledger, System::nanoTime);
  }

  /**
   * Ensures capacity for a write of the given size, reclaiming space if necessary.
   *
   * @throws IOException if the write does not fit; the cluster then keeps its present state, and
   *     can still take over as the primary
   */
  synchronized void reserve(FileGrowth write) throws IOException {
    if (write.bytes() <= uncheckedBytes) {
      uncheckedBytes -= write.bytes();
    } else {
      uncheckedBytes = 0;
      uncheckedBytes = require(bytesFor(write), NEW_CHANGES).quota() / CHECKS_PER_QUOTA;
    }
    record(write);
  }

  /**
   * Ensures that there is space to apply all staged changes ({@link Staging}). Call it before their
   * last pages are stored, after which applying them cannot be stopped.
   */
  synchronized void reserveReplay(Staging staging, FileGrowth lastPages) throws IOException {
    require(staging.growthBytes() + lastPages.bytes() + staging.writeGrowthMax(), NEW_CHANGES);
  }

  /**
   * Reclaims space for a write that a failover needs. The caller attempts the write even if it
   * seems not to fit, because the standby cluster is unusable until that work has finished.
   */
  synchronized void makeRoomToFinish(FileGrowth write) throws IOException {
    uncheckedBytes = 0;
    reclaimInTurn(bytesFor(write), FINISHING);
    record(write);
  }

  /**
   * Reclaims space for a write that applies staged changes ({@link Staging}). If the etcd user may
   * not compact, this throws before the quota is reached, and leaves the rest to {@code mallard
   * mirror promote}. That command could clear a full cluster's alarm on only one member.
   */
  synchronized void makeRoomToReplay(FileGrowth write) throws IOException {
    long bytes = bytesFor(write);
    uncheckedBytes = 0;
    reclaimInTurn(bytes, FINISHING);
    if (isDenied && write.bytes() > 0) {
      require(bytes, NEW_CHANGES);
    }
    record(write);
  }

  /** Does a node's routine maintenance, without waiting for another member's defragmentation. */
  synchronized void maintain() throws IOException {
    lock.refill();
    reclaim(0, NEW_CHANGES);
  }

  private long bytesFor(FileGrowth write) {
    return write.bytes() + lastWrite.laterBytes();
  }

  private void record(FileGrowth write) {
    unflushedBytes += write.bytes();
    compactionBytes += write.leafBytes();
    lastWrite = write;
  }

  /**
   * Reads the member's storage usage. If its buffered writes could decide whether the wanted bytes
   * fit, it first makes etcd commit them to the file.
   */
  private Capacity measure(long wantedBytes, Limit limit) throws IOException {
    Capacity reported = new Capacity(etcd.status());
    long worstCaseBytes = wantedBytes + compactionBytes + unflushedBytes + OTHERS_UNFLUSHED_BYTES;
    if (wantedBytes == 0
        || reported.hasNoSpaceAlarm()
        || !reported.isFileWithin(limit.filePercent(), wantedBytes)
        || reported.isFileWithin(limit.filePercent(), worstCaseBytes)) {
      return reported;
    }
    etcd.flush();
    unflushedBytes = 0;
    return new Capacity(etcd.status());
  }

  private Capacity require(long bytes, Limit limit) throws IOException {
    Capacity capacity = reclaimInTurn(bytes, limit);
    if (!capacity.isFileWithin(limit.filePercent(), bytes)) {
      throw new IOException(
          "the copy is full, with "
              + capacity
              + ", and needs "
              + Math.ceilDiv(bytes, 1 << 20)
              + " MiB more: raise etcd's --quota-backend-bytes");
    }
    return capacity;
  }

  private Capacity reclaimInTurn(long bytes, Limit limit) throws IOException {
    long begin = System.nanoTime();
    Capacity capacity = reclaim(bytes, limit);
    while (isAwaitingTurn) {
      if (System.nanoTime() - begin > 2 * TURN_MAX.toNanos()) {
        throw new IOException("other members of the copy are still defragmenting: try again");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      capacity = reclaim(bytes, limit);
    }
    return capacity;
  }

  /**
   * Compacts, defragments and clears the {@code NOSPACE} alarm, each only if necessary. Returns the
   * resulting capacity.
   */
  private Capacity reclaim(long wantedBytes, Limit limit) throws IOException {
    isAwaitingTurn = false;
    lock.release();
    Capacity current = measure(wantedBytes, limit);
    liveBytes = Math.min(liveBytes, current.inUse());
    boolean isNearlyFull =
        current.hasNoSpaceAlarm()
            || !current.isFileWithin(limit.filePercent(), wantedBytes + compactionBytes);
    if (!isNearlyFull
        && current.inUse()
            < Math.max(current.quota() / 2, liveBytes + current.quota() / HISTORY_DIVISOR)) {
      return current;
    }
    isDenied = false;
    compactionBytes = 0;
    try {
      etcd.compact(current.status().revision());
      current = new Capacity(etcd.status());
      liveBytes = current.inUse();
      if (needsDefragmenting(current, wantedBytes, limit)) {
        current = defragment(current);
      }
      if (current.hasNoSpaceAlarm() && current.isFileWithin(FINISHING.filePercent(), 0)) {
        etcd.disarmNoSpace();
      }
    } catch (EtcdException refused) {
      // Debug level is enough: if space runs short, the health check tells the operator.
      LOG.debug("no space was reclaimed: {}", refused.getMessage());
      isDenied = refused.says("permission denied");
      liveBytes = current.inUse();
    }
    return current;
  }

  private boolean needsDefragmenting(Capacity current, long wantedBytes, Limit limit) {
    long unavoidableBytes = limit.equals(FINISHING) ? wantedBytes : lastWrite.leafBytes();
    boolean isUrgent =
        current.hasNoSpaceAlarm()
            || !current.isFileWithin(FINISHING.filePercent(), unavoidableBytes);
    return !current.isFileWithin(limit.filePercent(), wantedBytes)
        && (current.isUseWithin(limit.usePercent(), wantedBytes)
            || (isUrgent && !isDefragmented(current)));
  }

  /** Returns whether the database is about as the last defragmentation left it. */
  private boolean isDefragmented(Capacity current) {
    long tolerance = current.quota() / 200;
    return Math.abs(current.status().dbBytes() - defragmentedBytes) < tolerance
        && defragmentedBytes - current.inUse() < tolerance;
  }

  private Capacity defragment(Capacity before) throws IOException {
    long seconds = Math.min(TURN_MIN.toSeconds() + (before.inUse() >> 20), TURN_MAX.toSeconds());
    if (!lock.tryAcquire(Duration.ofSeconds(seconds))) {
      isAwaitingTurn = true;
      return before;
    }
    LOG.info("defragmenting {}, with {}", etcd.name(), before);
    lock.releaseAfter(etcd::defragment);
    Capacity after = new Capacity(etcd.status());
    defragmentedBytes = after.status().dbBytes();
    return after;
  }
}
