package dev.mallard.node.status;

import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;

/**
 * The result of a node's latest polls of one chain's governance.
 *
 * @param governance the last state that was read; empty until a poll succeeds, and kept while later
 *     polls fail
 * @param readMillis the wall-clock time of the last successful poll; 0 if there was none
 * @param failure why the last poll failed, for operators only; empty if it succeeded
 */
public record GovernanceStatus(
    RsmId chain, Optional<Governance> governance, long readMillis, String failure) {
  /** Returns the status before the first poll. */
  public static GovernanceStatus unread(RsmId chain) {
    return new GovernanceStatus(chain, Optional.empty(), 0, "");
  }

  /** Returns whether the last poll succeeded. */
  public boolean isCurrent() {
    return governance.isPresent() && failure.isEmpty();
  }

  /**
   * Returns the warnings for operators about the chain's governance, most urgent first; empty until
   * a poll has succeeded.
   */
  public List<Governance.Notice> notices() {
    return governance.map(Governance::notices).orElse(List.of());
  }
}
