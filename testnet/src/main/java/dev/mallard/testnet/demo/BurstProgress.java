package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.evidence.StreamEvidence;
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
 */
final class BurstProgress {
  private final TokenBridgeClient bridge;

  /** For each stream, the index of the last entry that was executed before the burst. */
  private final Map<StreamId, Long> lastBefore = new LinkedHashMap<>();

  private long sentBefore;
  private long executedBefore;

  /**
   * Records the chains' current counts as the baseline, so that only later transfers are counted.
   */
  BurstProgress(TokenBridgeClient bridge, List<Route> routes) throws IOException {
    this.bridge = bridge;
    for (Route route : routes) {
      StreamId stream = bridge.stream(route);
      List<StreamEvidence.Execution> executed = bridge.executions(stream);
      lastBefore.put(stream, executed.isEmpty() ? 0 : executed.getLast().index());
      sentBefore += bridge.sent(stream).size();
      executedBefore += executed.size();
    }
  }

  /** Returns the number of the burst's transfers that the source chains have included in blocks. */
  long sent() throws IOException {
    return count(bridge::sent) - sentBefore;
  }

  /** Returns the number of the burst's transfers that the destination chains have executed. */
  long executed() throws IOException {
    return count(bridge::executions) - executedBefore;
  }

  private long count(Parallel.Task<StreamId, List<?>> entries) throws IOException {
    long count = 0;
    for (StreamId stream : lastBefore.keySet()) {
      count += entries.apply(stream).size();
    }
    return count;
  }

  /** Returns the statistics of the burst's delivery transactions. */
  DeliveryStats executions() throws IOException {
    List<List<DeliveryTransaction>> deliveries = new ArrayList<>();
    for (Map.Entry<StreamId, Long> last : lastBefore.entrySet()) {
      deliveries.add(
          bridge.deliveries(last.getKey()).stream()
              .filter(delivery -> delivery.lastIndex() > last.getValue())
              .toList());
    }
    return DeliveryStats.of(deliveries);
  }
}
