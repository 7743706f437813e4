package dev.mallard.bridge.flow.audit;

import dev.mallard.bridge.family.model.audit.AuditReport;
import java.util.ArrayList;
import java.util.List;

/** Collects the sentences of an {@link AuditReport}. */
record Findings(List<String> mismatches, List<String> unverified, List<String> warnings) {
  Findings() {
    this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
  }

  void addAll(Findings more) {
    mismatches.addAll(more.mismatches);
    unverified.addAll(more.unverified);
    warnings.addAll(more.warnings);
  }
}
