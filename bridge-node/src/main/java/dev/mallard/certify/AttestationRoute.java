package dev.mallard.certify;

import dev.mallard.stake.ReplicaId;
import java.util.List;

/**
 * Tracks how widely this replica's attestation of one bundle has been sent ([CERT-4]). {@link
 * Collectors} updates it.
 */
final class AttestationRoute {
  /**
   * The stages of widening, in order. Each stage adds recipients to those of the earlier stages.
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
   * The number of collectors that the first stage covered. The next field counts those of all
   * stages so far.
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
