package dev.mallard.testnet.app;

import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.demo.Burst;
import dev.mallard.testnet.demo.BurstReplay;
import dev.mallard.testnet.demo.DeliveryLatency;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkStarter;
import dev.mallard.testnet.localnet.node.JavaCommand;
import dev.mallard.testnet.localnet.node.JvmOptions;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/**
 * Benchmarks the whole product end to end: two chains with their contracts, one node process per
 * validator, and realistic token transfers.
 */
final class EndToEndBench {
  private static final int TRANSFERS = 5_000;

  private EndToEndBench() {}

  /** Starts a temporary network, measures it, and removes it. */
  static BenchReport.RealPath measure(PrintWriter out, PrintWriter err, boolean includesLatency)
      throws IOException {
    out.println(
        "\nEnd to end: two chains, eight nodes, " + TRANSFERS + " transfers each way at once");
    out.println("  nodes: " + JvmOptions.ofNode(JavaCommand.INSTALLED).describe());
    NetworkShutdownHook hook = new NetworkShutdownHook(err);
    LocalNetwork network =
        NetworkStarter.start(
            new StartOptions().plan(NetworkFolder.temporary()),
            JavaCommand.INSTALLED,
            step -> {},
            hook::guard);
    try {
      // The first burst warms up all processes.
      Burst.run(network, TRANSFERS, Burst.Shape.BOTH_WAYS, step -> {});
      BurstReplay snapshot = BurstReplay.before(network);
      Burst.Result burst = Burst.run(network, TRANSFERS, Burst.Shape.BOTH_WAYS, step -> {});
      BurstReplay baseline = snapshot.untilNow();
      Optional<DeliveryLatency> latency =
          includesLatency ? Optional.of(DeliveryLatency.of(network)) : Optional.empty();
      BenchReport.RealPath measured =
          new BenchReport.RealPath(
              burst.executions().aSecond(),
              baseline.replay(burst.transfers()).aSecond(),
              burst.nodeMillisEach(),
              burst.executions().gasEach(),
              latency.map(each -> each.faultFree().max()).orElse(0L),
              latency.map(each -> each.withNodesDown().max()).orElse(0L));
      measured.lines().forEach(line -> out.println("  " + line));
      return measured;
    } finally {
      network.close();
      network.folder().remove();
      hook.release();
    }
  }
}
