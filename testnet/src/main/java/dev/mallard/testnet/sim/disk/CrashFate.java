package dev.mallard.testnet.sim.disk;

/**
 * What a crash leaves of the batches that no fsync had confirmed, oldest first. RocksDB's log holds
 * batches one after the other, each behind a checksum, and its recovery cuts the log at the first
 * one that is not whole; so however the log was torn, a prefix of these batches survives and each
 * of them whole. Any other damage refuses to open and is no matter of crashes.
 */
@FunctionalInterface
public interface CrashFate {
  /** Only what was confirmed is left. */
  CrashFate LOST = inFlight -> 0;

  /** Everything had reached the disk, confirmed or not. */
  CrashFate KEPT = inFlight -> inFlight;

  /**
   * How many of the oldest survive, 0 to {@code inFlight}; not asked when nothing was in flight.
   */
  int kept(int inFlight);

  /** The log is torn behind so many batches. */
  static CrashFate tornBehind(int batches) {
    return inFlight -> Math.min(batches, inFlight);
  }
}
