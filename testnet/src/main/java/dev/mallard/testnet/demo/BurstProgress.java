package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.demo.monitor.Route;
import dev.mallard.testnet.demo.workload.TokenBridgeClient;
import dev.mallard.testnet.localnet.process.Parallel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the transfers of a burst that the chains have included and executed, over all directions.
 * It reads the contracts' counters, because reading their logs would slow the chains that it
 * measures.
 */
final class BurstProgress {
  private final TokenBridgeClient bridge;

  /** For each route, the index of the last entry that was executed before the burst. */
  private final Map<Route, Long> lastBefore = new LinkedHashMap<>();

  private long sentBefore;
  private long executedBefore;

  /**
   * Records the chains' current counts as the baseline, so that only later transfers are counted.
   */
  BurstProgress(TokenBridgeClient bridge, List<Route> routes) throws IOException {
    this.bridge = bridge;
    for (Route route : routes) {
      long executed = bridge.lastExecuted(route);
      lastBefore.put(route, executed);
      sentBefore += bridge.lastSent(route);
      executedBefore += executed;
    }
  }

  /** Returns the number of the burst's transfers that the source chains have included in blocks. */
  long sent() throws IOException {
    return count(bridge::lastSent) - sentBefore;
  }

  /** Returns the number of the burst's transfers that the destination chains have executed. */
  long executed() throws IOException {
    return count(bridge::lastExecuted) - executedBefore;
  }

  private long count(Parallel.Task<Route, Long> lastIndex) throws IOException {
    long count = 0;
    for (Route route : lastBefore.keySet()) {
      count += lastIndex.apply(route);
    }
    return count;
  }

  /** Returns the statistics of the burst's delivery transactions. */
  DeliveryStats executions() throws IOException {
    List<List<DeliveryTransaction>> deliveries = new ArrayList<>();
    for (Map.Entry<Route, Long> last : lastBefore.entrySet()) {
      deliveries.add(
          bridge.deliveries(bridge.stream(last.getKey())).stream()
              .filter(delivery -> delivery.lastIndex() > last.getValue())
              .toList());
    }
    return DeliveryStats.of(deliveries);
  }
}
