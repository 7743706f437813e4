package dev.mallard.operations.family.model.audit;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.List;

/**
 * The findings of an audit that concern only one listed route's contract.
 *
 * @param isComplete false if records that the checks need, also its peer's, were not read
 */
public record RouteVerdict(
    RsmId chain,
    BridgeAddress address,
    List<String> mismatches,
    List<String> unverified,
    boolean isComplete) {
  public RouteVerdict {
    mismatches = List.copyOf(mismatches);
    unverified = List.copyOf(unverified);
  }

  /** Returns whether every check of the contract was decided. */
  public boolean isDecided() {
    return isComplete && unverified.isEmpty();
  }
}
