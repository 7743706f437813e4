package dev.mallard.app.cli.check;

import dev.mallard.family.connect.Finding.Code;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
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
   * Matches the errors of a registry without a final epoch. A running node reports them only as
   * text.
   */
  private static final Pattern NO_EPOCH =
      Pattern.compile(
          "has no epoch yet|has no validators yet|no contract at \\S+ in the finalized block");

  /**
   * Returns whether an error in reading a chain's registry only means that its first epoch is
   * outstanding.
   */
  boolean awaitsEpoch(RsmId chain, IOException error) {
    return awaitsEpoch(chain, error.toString());
  }

  private boolean awaitsEpoch(RsmId chain, String error) {
    return withoutEpoch.contains(chain) && NO_EPOCH.matcher(error).find();
  }

  /** Returns the row for a failing health check of the running node. */
  CheckRow failingHealth(RsmId local, JsonNode health) {
    String component = health.path("component").asString("");
    String detail = health.path("detail").asString("");
    return explains(local, component, detail)
        ? CheckRow.pending(Code.NODE, "node, " + component, detail)
        : CheckRow.fail(
            Code.NODE, "node, " + component, detail, health.path("remedy").asString(""));
  }

  /** Returns whether a failing health check of the running node only waits for a later step. */
  boolean explains(RsmId local, String component, String detail) {
    return (component.equals("start")
            && (awaitsEpoch(local, detail) || (isSetup && detail.equals("starting"))))
        || unconnected.stream().anyMatch(remote -> component.equals("chain " + remote))
        || (isSetup && component.startsWith("peers ") && detail.startsWith("connected stake"));
  }
}
