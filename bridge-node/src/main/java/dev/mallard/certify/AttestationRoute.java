package dev.mallard.certify;

import dev.mallard.stake.ReplicaId;
import java.util.List;

/**
 * Tracks how widely this replica's attestation of one bundle has been sent ([CERT-4]). {@link
 * Collectors} updates it.
 */
final class AttestationRoute {
  /**
   * How widely the attestation has been sent. Each timeout moves it to the next stage, which adds
   * recipients.
   */
  enum Stage {
    UNSENT,
    FIRST,
    SECOND,
    ALL_COLLECTORS,
    EVERYBODY
  }

  /**
   * The bundle's collectors in order, or empty if the validator set is too small to use collectors.
   */
  final List<ReplicaId> collectors;

  Stage stage;

  /**
   * The length of the prefix of {@code collectors} that was chosen before any timeout. {@code
   * coveredCount} is the length chosen so far.
   */
  int firstStageCount;

  int coveredCount;
  long sentAtMillis;
  long widenedAtMillis;

  /** Whether this replica has sent the certificate to its peers. */
  boolean isShared;

  AttestationRoute(List<ReplicaId> collectors) {
    this.collectors = collectors;
    this.stage = collectors.isEmpty() ? Stage.EVERYBODY : Stage.UNSENT;
  }

  boolean hasCollectors() {
    return !collectors.isEmpty();
  }
}
