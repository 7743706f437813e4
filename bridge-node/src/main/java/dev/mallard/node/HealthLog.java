package dev.mallard.node;

import dev.mallard.status.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a line when a row of health turns bad, and one when it has recovered; none in between. A
 * row must be bad at two looks in a row, so that a restart or a lost connection is no news.
 */
final class HealthLog {
  private static final Logger LOG = LoggerFactory.getLogger(HealthLog.class);

  /** Looks at which a row was bad, one after the other. */
  private final Map<String, Integer> bad = new TreeMap<>();

  /** A look at all rows. */
  void onLook(List<NodeStatus.Health> rows) {
    bad.keySet()
        .removeIf(component -> {
          boolean isOver = rows.stream().noneMatch(r -> !r.ok() && r.component().equals(component));
          if (isOver && bad.getOrDefault(component, 0) > 1) {
            LOG.info("health: {} has recovered", component);
          }
          return isOver;
        });
    for (NodeStatus.Health row : rows) {
      if (!row.ok() && bad.merge(row.component(), 1, Integer::sum) == 2) {
        LOG.warn("health: {}: {}. To do: {}", row.component(), row.detail(), row.remedy());
      }
    }
  }
}
