package dev.mallard.picsou.internal.c3b.base;

/**
 * The limits of a stream's congestion control.
 *
 * @param windowMin the smallest congestion window, in bundles ([FLOW-1])
 * @param windowPerReceiver the least number of bundles in the window for each destination replica
 * @param windowInitial the congestion window before any delay has been measured
 * @param targetMillis the delay from attestation to quack below which a full window grows; the
 *     window shrinks above twice this delay
 * @param probeMillis the longest time for which a full window admits no bundle ([FLOW-2])
 * @param stallMillis the time without any quack after which the window holds nothing back
 * @param holdMillisMax the longest time for which any bundle is held back
 * @param queuedMillisMax the longest time for which a bundle is presumed to be queued instead of
 *     lost ([FLOW-3])
 */
public record FlowLimits(
    int windowMin,
    int windowPerReceiver,
    int windowInitial,
    long targetMillis,
    long probeMillis,
    long stallMillis,
    long holdMillisMax,
    long queuedMillisMax) {
  /** A stream has a backlog while more than this many admitted bundles lack a quack. */
  public static final int BACKLOG_BUNDLES = 8;

  private static final int WINDOW_MIN = 16;
  private static final int WINDOW_PER_RECEIVER = 3;

  /** Well below the time without a certificate after which bundles are re-signed ([EPOCH-8]). */
  private static final long PROBE_MILLIS = 3_000;

  private static final long HOLD_TIMEOUTS_MAX = 10;

  /** Returns the limits that a node uses with the given parameters. */
  public static FlowLimits of(C3bParameters parameters) {
    return new FlowLimits(
        WINDOW_MIN,
        WINDOW_PER_RECEIVER,
        parameters.ackBundles(),
        2L * parameters.lossTimeoutMillisInitial() / 3,
        PROBE_MILLIS,
        parameters.lossTimeoutMillisMax(),
        HOLD_TIMEOUTS_MAX * parameters.lossTimeoutMillisMax(),
        parameters.lossTimeoutMillisMax());
  }
}
