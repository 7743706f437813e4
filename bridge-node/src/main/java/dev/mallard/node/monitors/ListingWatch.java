package dev.mallard.node.monitors;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.flow.node.ListingCheck;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the token routes listed in the chain files are genuine route contracts. A contract's
 * code is permanent, so a chain whose routes have passed is not read again.
 */
public final class ListingWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ListingWatch.class);

  private final List<WatchedChain> unverified;
  private final Map<RsmId, Health> checks = new ConcurrentSkipListMap<>();

  /** Creates a watch of the chains that list a route, without sending a request. */
  public ListingWatch(List<WatchedChain> chains) {
    this.unverified = new ArrayList<>(chains);
  }

  public void start(MonitorScheduler scheduler) {
    if (!unverified.isEmpty()) {
      scheduler.startWithBackoff("routes", () -> unverified.removeIf(this::passes));
    }
  }

  private boolean passes(WatchedChain chain) {
    try {
      boolean isGenuine = true;
      for (Finding found : chain.read(ListingCheck::check)) {
        isGenuine = found.severity() == Severity.OK;
        checks.put(chain.id(), HealthCode.ROUTES.of(chain.id()).advising(found));
      }
      return isGenuine;
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("chain {}: could not read its routes, will retry: {}", chain.id(), e.getMessage());
      return false;
    }
  }

  public List<Health> health() {
    return List.copyOf(checks.values());
  }
}
