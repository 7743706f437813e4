package dev.mallard.operations.family.model.audit;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.List;

/**
 * The findings of an audit that concern only one listed token route's contract.
 *
 * @param isComplete false if the audit did not read all records that the checks need, of this
 *     contract or of its counterpart on the other chain
 */
public record RouteVerdict(
    RsmId chain, BridgeAddress address, List<Finding> findings, boolean isComplete) {
  public RouteVerdict {
    findings = List.copyOf(findings);
  }

  public List<String> mismatches() {
    return Finding.sentences(findings, Severity.ERROR);
  }

  public List<String> unverified() {
    return Finding.sentences(findings, Severity.UNVERIFIED);
  }

  /** Returns whether every check of the contract was decided. */
  public boolean isDecided() {
    return isComplete && unverified().isEmpty();
  }
}
