package dev.mallard.operations.flow.audit;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the sentences of an audit, or of a route's or a pool's status.
 *
 * @param mismatches the faults that were found
 * @param unverified the checks that could not be decided, each with its reason
 */
public record Findings(List<String> mismatches, List<String> unverified, List<String> warnings) {
  public Findings() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  void addAll(Findings more) {
    mismatches.addAll(more.mismatches);
    unverified.addAll(more.unverified);
    warnings.addAll(more.warnings);
  }
}
