package dev.mallard.testnet.demo;

import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * The latency of single transfers from finality to execution, without and with failed nodes.
 *
 * @param calm the latencies while all nodes run
 * @param harmed the latencies while, on each chain, the largest validator that may fail is down
 */
public record Promptness(Latencies calm, Latencies harmed) {
  private static final Duration MEASURED = Duration.ofSeconds(20);

  /** The time that nodes are given to detect that a peer is down. */
  private static final Duration NOTICED = Duration.ofSeconds(5);

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * Measures the latencies, kills one node of each chain, and measures again. The nodes are not
   * restarted.
   */
  public static Promptness of(LocalNetwork network) throws IOException {
    Latencies calm = measured(network);
    List<NetworkState.Side> sides = network.state().sides();
    for (int side = 0; side < sides.size(); side++) {
      OptionalInt victim = Victims.choose(sides.get(side).stakes());
      if (victim.isPresent()) {
        network.killNode(side, victim.getAsInt());
      }
    }
    boolean _ = Await.until(NOTICED, () -> false);
    return new Promptness(calm, measured(network));
  }

  /**
   * Sends about one transfer per second from each chain for the measurement period, and returns the
   * latencies.
   */
  private static Latencies measured(LocalNetwork network) throws IOException {
    long begin = System.currentTimeMillis();
    try (HonestTraffic traffic = HonestTraffic.start(network.state())) {
      boolean _ = Await.until(MEASURED, () -> false);
      long end = System.currentTimeMillis();
      if (!Await.until(PATIENCE, () -> traffic.isSettledBefore(end))) {
        throw new IOException("transfers did not arrive; see `mallard testnet status`");
      }
    }
    return StageTimes.read(network, new NodeWatch(network)).finalizedToExecuted(begin);
  }
}
