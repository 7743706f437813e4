package dev.mallard.node.health;

import dev.mallard.node.status.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line when a health check starts to fail, and one when it recovers. A check must fail in
 * two consecutive polls before it is logged, so that a restart or a briefly lost connection causes
 * no warning.
 */
public final class HealthLog {
  private static final Logger LOG = LoggerFactory.getLogger(HealthLog.class);

  /** The number of consecutive polls in which each failing check has failed, by component. */
  private final Map<String, Integer> consecutiveFailures = new TreeMap<>();

  /** Processes the results of one poll of all health checks. */
  public void onPoll(List<NodeStatus.Health> checks) {
    consecutiveFailures
        .keySet()
        .removeIf(component -> {
          boolean hasRecovered =
              checks.stream().noneMatch(r -> !r.ok() && r.component().equals(component));
          if (hasRecovered && consecutiveFailures.getOrDefault(component, 0) > 1) {
            LOG.info("health: {} has recovered", component);
          }
          return hasRecovered;
        });
    for (NodeStatus.Health check : checks) {
      if (!check.ok() && consecutiveFailures.merge(check.component(), 1, Integer::sum) == 2) {
        LOG.warn("health: {}: {}. To do: {}", check.component(), check.detail(), check.remedy());
      }
    }
  }
}
