package dev.mallard.testnet.sim.disk;

/**
 * Decides how many of the unsynced batches survive a crash. RocksDB's write-ahead log stores
 * batches in sequence, each with a checksum, and recovery truncates the log at the first incomplete
 * batch. So however the log is torn, the survivors are a prefix of whole batches. Other kinds of
 * disk damage are not simulated.
 */
@FunctionalInterface
public interface CrashOutcome {
  /** No unsynced batch survives. */
  CrashOutcome LOST = inFlight -> 0;

  /** Every unsynced batch survives. */
  CrashOutcome KEPT = inFlight -> inFlight;

  /**
   * Returns how many of the oldest unsynced batches survive, from 0 to {@code inFlight}. It is not
   * called if there are none.
   */
  int kept(int inFlight);

  /** Returns an outcome in which the log is torn after the given number of batches. */
  static CrashOutcome tornAfter(int batches) {
    return inFlight -> Math.min(batches, inFlight);
  }
}
