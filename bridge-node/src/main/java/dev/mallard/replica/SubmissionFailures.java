package dev.mallard.replica;

/**
 * Counts the submissions in a row that no RPC took, and decides when to probe for a recovery: this
 * replica's next turn may be far off, and its health must not wait for that.
 *
 * <p>A probe is not a delivery, so an RPC may pass it and still refuse deliveries. If that happens,
 * the count goes on, and further probes wait until the failures have stopped. Not thread-safe.
 */
final class SubmissionFailures {
  /** So many failures in a row are more than bad luck. */
  private static final int LASTING_COUNT = 3;

  private static final long PROBE_MILLIS = 10_000;

  /** The pause before a misleading probe is trusted again, while no delivery waits. */
  private static final long IDLE_MILLIS = 60_000;

  /** Longer than the back-off between two submissions, on chains with blocks of up to 18 s. */
  private static final long QUIET_MILLIS = 600_000;

  private int count;
  private String reason = "";
  private long failedAtMillis;
  private long probeAtMillis;
  private boolean isProbing;
  private boolean hasProbeFailed;
  private boolean isClearedByProbe;
  private boolean isProbeMisleading;
  private boolean hasInboxMoved;

  void onSent() {
    count = 0;
    hasProbeFailed = false;
    isClearedByProbe = false;
    isProbeMisleading = false;
  }

  void onFailure(String why, long nowMillis) {
    if (isClearedByProbe) {
      isProbeMisleading =
          !hasProbeFailed
              && nowMillis - failedAtMillis < QUIET_MILLIS
              && withoutNumbers(why).equals(withoutNumbers(reason));
      count = isProbeMisleading ? count : 0;
      isClearedByProbe = false;
      hasProbeFailed = false;
    }
    count++;
    hasInboxMoved = false;
    reason = why;
    failedAtMillis = nowMillis;
    probeAtMillis = nowMillis + (isProbeMisleading ? IDLE_MILLIS : PROBE_MILLIS);
  }

  /** Others have delivered what this replica could not, so it may not try again soon. */
  void onInboxMoved() {
    hasInboxMoved = true;
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("0x\\p{XDigit}+|\\d+", "");
  }

  /** {@code isDeliveryWaiting}: a submission may follow, which is a better test than a probe. */
  boolean isProbeDue(long nowMillis, boolean isDeliveryWaiting) {
    boolean isDeferred =
        isProbeMisleading
            && isDeliveryWaiting
            && !hasInboxMoved
            && nowMillis - failedAtMillis < QUIET_MILLIS;
    return count > 0
        && !isDeferred
        && !isClearedByProbe
        && !isProbing
        && nowMillis >= probeAtMillis;
  }

  void onProbeStarted() {
    isProbing = true;
  }

  void onProbeEnded(boolean hasPassed, long nowMillis) {
    boolean isCurrent = isProbing && count > 0 && nowMillis >= probeAtMillis;
    isProbing = false;
    if (isCurrent) {
      isClearedByProbe = hasPassed;
      hasProbeFailed |= !hasPassed;
      probeAtMillis = nowMillis + PROBE_MILLIS;
    }
  }

  /** Why this replica cannot submit; empty if it can, or if the failures may be bad luck. */
  String lastingReason() {
    return count < LASTING_COUNT || isClearedByProbe ? "" : reason;
  }
}
