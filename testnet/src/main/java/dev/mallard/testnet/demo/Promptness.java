package dev.mallard.testnet.demo;

import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/**
 * How long single transfers take from finality to execution.
 *
 * @param calm while all nodes run
 * @param harmed while the largest stake that may fail is dead on each side
 */
public record Promptness(Latencies calm, Latencies harmed) {
  private static final Duration MEASURED = Duration.ofSeconds(20);

  /** What it takes to know that a node is dead. */
  private static final Duration NOTICED = Duration.ofSeconds(5);

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Kills a node of each side in the middle. */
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

  /** One transfer a second from each chain. */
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
