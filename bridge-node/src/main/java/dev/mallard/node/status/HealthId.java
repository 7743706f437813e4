package dev.mallard.node.status;

import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;

/** The code, name and subject of a health check. It creates the check's results. */
public record HealthId(
    HealthCode code, String component, Optional<RsmId> chain, Optional<StreamId> stream) {
  public Health passing(String detail) {
    return result(Severity.OK, detail, "");
  }

  public Health failing(String detail, String remedy) {
    return result(Severity.ERROR, detail, remedy);
  }

  /** Returns a result that passes, but needs an operator's attention. */
  public Health notice(String detail, String remedy) {
    return result(Severity.WARNING, detail, remedy);
  }

  /**
   * Returns a passing result with the finding's text. It carries a warning unless the finding's
   * severity is OK.
   */
  public Health advising(Finding found) {
    Severity severity = found.severity() == Severity.OK ? Severity.OK : Severity.WARNING;
    return result(severity, found.detail(), found.remedy());
  }

  public Health result(Severity severity, String detail, String remedy) {
    return new Health(
        new Finding(code, severity, component, detail, remedy),
        chain.map(RsmId::value),
        stream.map(StreamId::toString));
  }
}
