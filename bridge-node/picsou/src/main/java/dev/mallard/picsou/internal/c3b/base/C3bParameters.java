package dev.mallard.picsou.internal.c3b.base;

/**
 * The limits and timeouts of one stream. Replicas may use different values, except where noted.
 *
 * @param windowBundles W, the maximum number of bundles that the source has in flight beyond the
 *     last cumulatively quacked bundle, and that a node accepts beyond its cumulative ack
 *     ([SEND-2]); must be the same at all replicas
 * @param windowBytes B, the maximum payload bytes in flight ([SEND-2])
 * @param phiBits φ, the number of bundles beyond the cumulative ack that a phi-list can cover
 *     ([ACK-1]); at most {@code windowBundles}
 * @param quantum q, the number of slots that the transmission schedule divides among each chain's
 *     replicas in proportion to their stake ([SCHED-1]); must be the same at all replicas
 * @param tickMillis the interval at which the state machines need a {@code Tick} input while
 *     bundles are outstanding
 * @param lossTimeoutMillisInitial the time after which an unacknowledged bundle is overdue, until
 *     delays have been measured; the timeout for a single slow replica or link can grow to twice
 *     this value ([LOSS-1])
 * @param lossTimeoutMillisMin the lower bound of the loss timeout, so that a busy machine is not
 *     mistaken for message loss
 * @param lossTimeoutMillisMax the upper bound of the loss timeout, including back-off
 * @param ackIntervalMillis the interval between acks to successive source replicas while bundles
 *     are outstanding ([ACK-2])
 * @param heartbeatMillis the interval between acks on an idle stream ([ACK-2])
 * @param fetchBatchBundles the maximum number of bundles in one fetch request ([GC-2])
 */
public record C3bParameters(
    int windowBundles,
    long windowBytes,
    int phiBits,
    int quantum,
    int tickMillis,
    int lossTimeoutMillisInitial,
    int lossTimeoutMillisMin,
    int lossTimeoutMillisMax,
    int ackIntervalMillis,
    int heartbeatMillis,
    int fetchBatchBundles) {

  /**
   * An upper bound on sequence numbers that no real stream reaches. Higher numbers can only come
   * from Byzantine peers. Those in acks and announcements are clamped to this value, so that
   * arithmetic on them cannot overflow.
   */
  public static final long SEQUENCE_MAX = 1L << 62;

  /**
   * The maximum number of bundles that a replica holds beyond the last one that its chain has
   * executed ([G-4]). The source retains the same number of quacked bundles, so it can serve again
   * any bundle that the destination loses ([EPOCH-4]).
   */
  public static final int HELD_AHEAD_MAX = 4_096;

  /** Returns the default parameters, which suit chains with a block time of about one second. */
  public static C3bParameters defaults() {
    return new C3bParameters(1024, 16L << 20, 256, 256, 100, 3_000, 1_000, 30_000, 100, 3_000, 64);
  }

  public C3bParameters {
    checkPositive("windowBundles", windowBundles);
    checkPositive("windowBytes", windowBytes);
    checkPositive("phiBits", phiBits);
    checkPositive("quantum", quantum);
    checkPositive("tickMillis", tickMillis);
    checkPositive("lossTimeoutMillisMin", lossTimeoutMillisMin);
    checkPositive("ackIntervalMillis", ackIntervalMillis);
    checkPositive("fetchBatchBundles", fetchBatchBundles);
    if (phiBits > windowBundles) {
      throw new IllegalArgumentException(
          String.format(
              java.util.Locale.ROOT,
              "phiBits %d > windowBundles %d: bits beyond the window are never set; lower phiBits",
              phiBits,
              windowBundles));
    }
    if (lossTimeoutMillisInitial < lossTimeoutMillisMin
        || lossTimeoutMillisMax < lossTimeoutMillisInitial) {
      throw new IllegalArgumentException(
          String.format(
              java.util.Locale.ROOT,
              "loss timeouts must satisfy min %d <= initial %d <= max %d",
              lossTimeoutMillisMin,
              lossTimeoutMillisInitial,
              lossTimeoutMillisMax));
    }
    if (heartbeatMillis < ackIntervalMillis) {
      throw new IllegalArgumentException(
          String.format(
              java.util.Locale.ROOT,
              "heartbeatMillis %d < ackIntervalMillis %d: an idle stream would send more acks than"
                  + " a busy one",
              heartbeatMillis,
              ackIntervalMillis));
    }
  }

  /**
   * Returns the number of durable but unacknowledged bytes at which a replica sends an ack
   * immediately ([ACK-2]). Under load, this lets the source's window advance before it fills up.
   */
  public long ackBytes() {
    return windowBytes / 16;
  }

  /**
   * Returns the number of durable but unacknowledged bundles at which a replica sends an ack
   * immediately.
   */
  public int ackBundles() {
    return Math.max(1, windowBundles / 16);
  }

  /** Returns whether loss timeouts adapt to measured delays, instead of being fixed ([LOSS-1]). */
  public boolean isLossTimeoutMeasured() {
    return lossTimeoutMillisMin < lossTimeoutMillisMax;
  }

  /**
   * Returns the longest gap between two state machine inputs that counts in full towards loss
   * timeouts. Any excess is treated as a pause of this process ([LOSS-1]).
   */
  public long pauseMillisMax() {
    return 4L * tickMillis;
  }

  /**
   * Returns the minimum interval between two acks from one replica for them to count as separate
   * evidence of one loss ([LOSS-1]).
   */
  public long lossConfirmMillis() {
    return Math.max(2L * tickMillis, lossTimeoutMillisMin / 4);
  }

  /**
   * Returns how long a source replica with unquacked bundles waits without progress before it
   * announces its highest certified and quacked bundles to the destination, which prompts acks
   * ([SEND-3]). The wait doubles with each repetition, up to {@code heartbeatMillis}. On a stream
   * with collectors, this is instead the minimum interval between two polls for acks ([LOSS-3]).
   */
  public long announceMillis() {
    return Math.max(ackIntervalMillis, lossTimeoutMillisMin / 2);
  }

  /**
   * Returns the maximum number of bundles held beyond the last one that the local chain has
   * executed. A receiver neither accepts later bundles nor reports them as missing ([G-4]). A
   * library replica accepts twice as many ([LOG-2]).
   */
  public long heldAheadBundles() {
    return Math.min(HELD_AHEAD_MAX, 8L * windowBundles);
  }

  private static void checkPositive(String name, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(name + " is " + value + ", must be positive");
    }
  }
}
