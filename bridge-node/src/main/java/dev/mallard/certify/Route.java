package dev.mallard.certify;

import dev.mallard.stake.ReplicaId;
import java.util.List;

/** How far the own attestation of one bundle has gone ([CERT-4]). {@link Collectors} moves it. */
final class Route {
  /** In order. Each stage adds recipients to those before. */
  enum Stage {
    UNSENT,
    FIRST,
    SECOND,
    ALL_COLLECTORS,
    EVERYBODY
  }

  /** Empty in a small set. */
  final List<ReplicaId> collectors;

  Stage stage;

  /** How many collectors the first stage covered, and all stages so far. */
  int first;

  int asked;
  long sentAtMillis;
  long widenedAtMillis;

  /** Whether this replica sent the certificate to its peers. */
  boolean isShared;

  Route(List<ReplicaId> collectors) {
    this.collectors = collectors;
    this.stage = collectors.isEmpty() ? Stage.EVERYBODY : Stage.UNSENT;
  }

  boolean hasCollectors() {
    return !collectors.isEmpty();
  }
}
