package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;

/**
 * Keeps a replica's ack close to what its application has confirmed ([LOG-2]). The replica accepts
 * bundles beyond that ack, so the senders see it lag, and can wait, before it must drop any. Until
 * {@link #enable} is called, the replica acknowledges all bundles that it holds.
 */
public final class AckLimit {
  private final HeldBundles held;
  private final int windowBundles;
  private final long bundlesMax;
  private long bytesMax;

  /** A ring with the sizes of the unexecuted bundles. Those recovered from disk count as empty. */
  private int[] sizes = new int[0];

  private long executed;
  private long acked;

  /** The size of the bundles after {@code executed}, up to {@code acked}. */
  private long bytes;

  public AckLimit(C3bParameters parameters, HeldBundles held) {
    this.held = held;
    this.windowBundles = parameters.windowBundles();
    this.bundlesMax = parameters.heldAheadBundles();
  }

  /** Stops the ack once the acknowledged bundles that are not executed have reached this size. */
  public void enable(long unexecutedBytesMax) {
    bytesMax = unexecutedBytesMax;
    sizes = new int[Math.toIntExact(2 * bundlesMax)];
  }

  /** Returns how many bundles the replica may hold beyond the last executed one. */
  public long heldAhead() {
    return Math.max(bundlesMax, sizes.length);
  }

  /**
   * Returns how many bundles the replica accepts beyond its first gap. A send window starts at the
   * quack, so it ends too late for a replica that lags. If enabled, this covers the lag that the
   * senders allow.
   */
  public long receiveWindow() {
    return isEnabled() ? Math.max(windowBundles, bundlesMax) : windowBundles;
  }

  /** Records the size of a bundle that has become durable. */
  public void onDurable(long sequence, int sizeBytes) {
    if (isEnabled()) {
      forgetExecuted();
      sizes[slot(sequence)] = sizeBytes;
    }
  }

  /** Returns the cumulative number to put in an ack. */
  public long cumulative() {
    if (!isEnabled()) {
      return held.cumulative();
    }
    forgetExecuted();
    while (acked < Math.min(held.cumulative(), executed + bundlesMax) && bytes < bytesMax) {
      acked++;
      bytes += sizes[slot(acked)];
    }
    return acked;
  }

  private void forgetExecuted() {
    while (executed < Math.min(held.executed(), acked)) {
      executed++;
      bytes -= sizes[slot(executed)];
    }
    executed = held.executed();
    acked = Math.max(acked, executed);
  }

  private boolean isEnabled() {
    return sizes.length > 0;
  }

  private int slot(long sequence) {
    return (int) (sequence % sizes.length);
  }
}
