package dev.mallard.testnet.scenarios.demo;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.fault.Victims;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.StageTimes;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import dev.mallard.testnet.scenarios.demo.workload.HonestTraffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The latency of single transfers from finality to execution, without and with failed nodes.
 *
 * @param faultFree the latencies while all nodes run
 * @param withNodesDown the latencies while, on each chain, the node with the largest stake of at
 *     most {@code u} is down
 */
public record DeliveryLatency(Latencies faultFree, Latencies withNodesDown) {
  private static final Duration MEASUREMENT_PERIOD = Duration.ofSeconds(20);

  /** The time that nodes are given to detect that a peer is down. */
  private static final Duration FAILURE_DETECTION_TIME = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * Measures the latencies, kills one node of each chain that tolerates a failure, and measures
   * again. The nodes are not restarted.
   */
  public static DeliveryLatency of(LocalNetwork network) throws IOException {
    Latencies faultFree = measure(network);
    List<NetworkState.Side> sides = network.state().sides();
    for (int side = 0; side < sides.size(); side++) {
      OptionalInt victim = Victims.choose(sides.get(side).stakes());
      if (victim.isPresent()) {
        network.killNode(side, victim.getAsInt());
      }
    }
    boolean _ = Await.until(FAILURE_DETECTION_TIME, () -> false);
    return new DeliveryLatency(faultFree, measure(network));
  }

  /**
   * Sends about one transfer per second from each chain for {@link #MEASUREMENT_PERIOD}, and
   * returns their latencies from finality to execution.
   */
  private static Latencies measure(LocalNetwork network) throws IOException {
    long begin = System.currentTimeMillis();
    try (HonestTraffic traffic = HonestTraffic.start(network.state())) {
      boolean _ = Await.until(MEASUREMENT_PERIOD, () -> false);
      long end = System.currentTimeMillis();
      if (!Await.until(TIMEOUT, () -> traffic.isSettledBefore(end))) {
        throw new IOException("transfers did not arrive; see `mallard testnet status`");
      }
    }
    return StageTimes.read(network, new NodeMonitor(network)).finalizedToExecuted(begin);
  }
}
