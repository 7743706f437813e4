package dev.mallard.replica;

/**
 * Counts the submissions in a row that no RPC took, and decides when to probe for a recovery: this
 * replica's next turn may be far off, and its health must not wait for that. Only an accepted
 * submission or a passed probe ends a failure; time alone never does. Not thread-safe.
 */
final class SubmissionFailures {
  /** So many failures in a row are more than bad luck. */
  private static final int LASTING_COUNT = 3;

  private static final long PROBE_MILLIS = 10_000;

  private int count;
  private String reason = "";
  private long probeAtMillis;
  private boolean isProbing;

  void onSent() {
    count = 0;
  }

  void onFailure(String why, long nowMillis) {
    count = Math.min(LASTING_COUNT, count + 1);
    reason = why;
    probeAtMillis = nowMillis + PROBE_MILLIS;
  }

  boolean isProbeDue(long nowMillis) {
    return count > 0 && !isProbing && nowMillis >= probeAtMillis;
  }

  void onProbeStarted() {
    isProbing = true;
  }

  /** Changes nothing if a submission has failed while the probe ran. */
  void onProbePassed(long nowMillis) {
    isProbing = false;
    if (nowMillis >= probeAtMillis) {
      count = 0;
    }
  }

  /** {@code why} is empty if the probe could not tell. */
  void onProbeFailed(String why, long nowMillis) {
    isProbing = false;
    reason = why.isEmpty() ? reason : why;
    probeAtMillis = nowMillis + PROBE_MILLIS;
  }

  /** Why this replica cannot submit; empty if it can, or if the failures may be bad luck. */
  String lastingReason() {
    return count < LASTING_COUNT ? "" : reason;
  }
}
