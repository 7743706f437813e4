package dev.mallard.cli.check;

import dev.mallard.chain.FailureKind;
import dev.mallard.chain.Printable;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The steps of a bridge's set-up that the chains show to be outstanding. A check that needs such a
 * step is pending instead of failed.
 *
 * @param isSetup false if the bridge is expected to be complete, so that no check is pending
 * @param withoutEpoch the chains whose first epoch has not begun, or may not be final yet
 * @param unconnected the remote chains that the local contracts do not serve yet
 */
record SetupStage(boolean isSetup, Set<RsmId> withoutEpoch, Set<RsmId> unconnected) {
  static final SetupStage COMPLETE = new SetupStage(false, Set.of(), Set.of());
  static final String AWAITS_EPOCH = "the first epoch begins with `mallard connect`";
  static final String AWAITS_CONNECT = "`mallard connect` has not finished";

  /**
   * Returns whether an error in reading a chain's registry only means that its first epoch is
   * outstanding.
   */
  boolean awaitsEpoch(RsmId chain, IOException error) {
    FailureKind kind = FailureKind.of(error);
    return withoutEpoch.contains(chain)
        && (kind == FailureKind.NO_EPOCH || kind == FailureKind.NOT_DEPLOYED);
  }

  /**
   * Converts a failing health check of the running node into a finding of {@code mallard check}.
   */
  Finding failingHealth(RsmId local, JsonNode health) {
    return Json.read(health, Health.class)
        .map(check -> row(local, check))
        .orElseGet(() ->
            Finding.error(
                Code.NODE, "node", "a failing health check is malformed", "see its /v1/status"));
  }

  private Finding row(RsmId local, Health check) {
    boolean isPending = explains(local, check);
    return new Finding(
        check.code().isEmpty() ? Code.NODE.id() : "health-" + check.code(),
        isPending ? Severity.PENDING : Severity.ERROR,
        "node, " + check.component(),
        Printable.of(check.detail()),
        isPending ? "" : Printable.of(check.remedy()),
        "node, " + Printable.of(check.title()));
  }

  /**
   * Returns whether a health check of the running node fails only because a step of the set-up is
   * outstanding.
   */
  private boolean explains(RsmId local, Health check) {
    if (check.is(HealthCode.START_NO_EPOCH, HealthCode.START_NOT_DEPLOYED)) {
      return withoutEpoch.contains(local);
    }
    if (check.is(HealthCode.REMOTE_NOT_SERVED)) {
      return unconnected.stream()
          .anyMatch(remote -> check.chain().equals(Optional.of(remote.value())));
    }
    return isSetup && check.is(HealthCode.STARTING, HealthCode.PEERS);
  }
}
