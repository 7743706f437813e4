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
    return result(true, detail, "", false);
  }

  public Health failing(String detail, String remedy) {
    return result(false, detail, remedy, false);
  }

  /** Returns a result that passes, but needs an operator's attention. */
  public Health notice(String detail, String remedy) {
    return result(true, detail, remedy, true);
  }

  /** Returns a result that passes whatever the finding is, as a notice unless the finding is OK. */
  public Health advising(Finding found) {
    return result(true, found.detail(), found.remedy(), found.severity() != Severity.OK);
  }

  /** Returns a result with the fields that {@link Health} describes. */
  public Health result(boolean ok, String detail, String remedy, boolean isNotice) {
    return new Health(
        component,
        ok,
        detail,
        remedy,
        isNotice,
        code.id(),
        chain.map(RsmId::value),
        stream.map(StreamId::toString));
  }
}
