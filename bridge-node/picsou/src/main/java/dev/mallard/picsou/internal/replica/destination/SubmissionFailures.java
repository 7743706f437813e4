package dev.mallard.picsou.internal.replica.destination;

/**
 * Counts consecutive submissions that no RPC accepted, and decides when to probe, that is, to test
 * whether the chain accepts transactions again. Probes are needed because this replica's next
 * delivery may be far off, and the node would otherwise be reported as unhealthy until then. Only
 * an accepted submission or a successful probe clears the failures; time alone never does. Not
 * thread-safe.
 */
final class SubmissionFailures {
  /**
   * The number of consecutive failed submissions at which the problem is reported as persistent.
   */
  private static final int PERSISTENT_COUNT = 3;

  private static final long PROBE_MILLIS = 10_000;

  private int count;
  private String reason = "";
  private long probeAtMillis;
  private boolean isProbing;

  void onSent() {
    count = 0;
  }

  void onFailure(String cause, long nowMillis) {
    count = Math.min(PERSISTENT_COUNT, count + 1);
    reason = cause;
    probeAtMillis = nowMillis + PROBE_MILLIS;
  }

  boolean isProbeDue(long nowMillis) {
    return count > 0 && !isProbing && nowMillis >= probeAtMillis;
  }

  void onProbeStarted() {
    isProbing = true;
  }

  /**
   * Clears the failures after a test has shown that the chain accepts transactions again, unless a
   * submission failed during the test.
   */
  void onProbePassed(long nowMillis) {
    isProbing = false;
    if (nowMillis >= probeAtMillis) {
      count = 0;
    }
  }

  /**
   * Records that a test of whether the chain accepts transactions has failed; {@code cause} is
   * empty if unknown.
   */
  void onProbeFailed(String cause, long nowMillis) {
    isProbing = false;
    reason = cause.isEmpty() ? reason : cause;
    probeAtMillis = nowMillis + PROBE_MILLIS;
  }

  /**
   * Returns the latest failure's reason once {@link #PERSISTENT_COUNT} consecutive submissions have
   * failed; otherwise empty.
   */
  String persistentReason() {
    return count < PERSISTENT_COUNT ? "" : reason;
  }
}
