package dev.mallard.metrics;

import dev.mallard.api.GovernanceStatus;
import dev.mallard.setup.Governance;
import java.util.List;

/** Pending governance of each chain that the node can read. */
final class GovernanceMetrics {
  private GovernanceMetrics() {}

  static void write(PrometheusText text, List<GovernanceStatus> chains) {
    for (GovernanceStatus status : chains) {
      text.gauge(
          "mallard_governance_current",
          "1 if the last poll of the chain's governance succeeded.",
          status.isCurrent() ? 1 : 0,
          "rsm",
          status.chain().toString());
    }
    chains.forEach(status -> status.governance().ifPresent(read -> counts(text, status, read)));
    chains.forEach(status -> status.governance().ifPresent(read -> times(text, status, read)));
  }

  private static void counts(PrometheusText text, GovernanceStatus status, Governance read) {
    for (Governance.Kind kind : Governance.Kind.values()) {
      text.gauge(
          "mallard_governance_notices",
          "Notices by kind: replacement, rewind, expiry, pause, proposal, weakness.",
          read.of(kind).size(),
          "rsm",
          status.chain().toString(),
          "kind",
          kind.word());
    }
  }

  private static void times(PrometheusText text, GovernanceStatus status, Governance read) {
    for (Governance.Notice notice : read.of(Governance.Kind.REPLACEMENT)) {
      text.gauge(
          "mallard_governance_replacement_time_seconds",
          "When an announced replacement of a remote validator set becomes possible, seconds since 1970.",
          notice.time().orElseThrow().getEpochSecond(),
          "rsm",
          status.chain().toString(),
          "remote",
          notice.remote().orElseThrow().toString());
    }
  }
}
