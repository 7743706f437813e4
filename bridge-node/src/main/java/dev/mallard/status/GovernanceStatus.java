package dev.mallard.status;

import dev.mallard.guide.Governance;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;

/**
 * What a node last read of one chain's governance.
 *
 * @param governance empty until the first poll has succeeded; kept while later ones fail
 * @param readMillis wall clock of the last poll that succeeded; 0 for never
 * @param failure why the last poll failed, for operators only; empty if it did not
 */
public record GovernanceStatus(
    RsmId chain, Optional<Governance> governance, long readMillis, String failure) {
  /** Before the first poll. */
  public static GovernanceStatus unread(RsmId chain) {
    return new GovernanceStatus(chain, Optional.empty(), 0, "");
  }

  /** Whether the last poll succeeded. */
  public boolean isCurrent() {
    return governance.isPresent() && failure.isEmpty();
  }

  /** The most urgent first. */
  public List<Governance.Notice> notices() {
    return governance.map(Governance::notices).orElse(List.of());
  }
}
