package dev.mallard.picsou.internal.certify;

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
   * How many of {@code collectors}, counted from the start of the list, were chosen to receive the
   * attestation as soon as it was signed.
   */
  int firstStageCount;

  /**
   * How many of {@code collectors}, counted from the start of the list, have been chosen to receive
   * the attestation so far.
   */
  int coveredCount;

  long sentAtMillis;
  long widenedAtMillis;

  /**
   * Whether this replica, as a collector of the bundle, has broadcast the bundle's certificate to
   * its local peers.
   */
  boolean isShared;

  AttestationRoute(List<ReplicaId> collectors) {
    this.collectors = collectors;
    this.stage = collectors.isEmpty() ? Stage.EVERYBODY : Stage.UNSENT;
  }

  boolean hasCollectors() {
    return !collectors.isEmpty();
  }
}
