package dev.mallard.testnet.bench.scale;

import dev.mallard.net.PeerTraffic;
import dev.mallard.testnet.demo.Latencies;
import java.util.List;
import java.util.Map;

/**
 * The figures of a run; {@code --json} writes them under these names.
 *
 * @param processes that ran nodes
 * @param cores of the machine
 * @param phases idle, fault-free, with silent validators, and with a backlog
 * @param alone the node that has a process to itself
 * @param traffic of all nodes, over the whole run
 * @param checks what must hold
 */
public record ScaleReport(
    ScaleSettings settings,
    int processes,
    int cores,
    Startup startup,
    List<Phase> phases,
    Alone alone,
    PeerTraffic traffic,
    List<Check> checks) {
  /**
   * Times are from the start of the first process.
   *
   * @param startedSeconds until all nodes ran
   * @param readySeconds until all passed their health checks
   * @param connectedSeconds until each was connected to all its peers
   * @param traffic of all nodes until then
   */
  public record Startup(
      double startedSeconds,
      double readySeconds,
      double connectedSeconds,
      double cpuSecondsPerNode,
      PeerTraffic traffic) {}

  /**
   * One part of the run.
   *
   * @param silent validators of each chain
   * @param latency from a final block until every correct destination node holds its bundle on disk
   * @param messages that all nodes received, by kind
   * @param cpuSecondsPerNode the mean over all nodes, silent ones included
   * @param cpuSecondsAlone of the node that runs alone
   */
  public record Phase(
      String name,
      int silent,
      int bundles,
      double seconds,
      Latencies latency,
      Map<String, Long> messages,
      double cpuSecondsPerNode,
      double cpuSecondsAlone) {
    /** Messages of the kinds that are {@link #isControl}. */
    public long controlMessages() {
      return messages.keySet().stream().filter(Phase::isControl).mapToLong(messages::get).sum();
    }

    /** Neither a bundle nor a ping, which a quiet connection carries whatever the traffic. */
    static boolean isControl(String kind) {
      return !kind.equals("bundle") && !kind.equals("ping");
    }
  }

  /**
   * Resident memory is −1 where the system does not tell it.
   *
   * @param idleMiB with all peers connected, before the first bundle
   * @param peakMiB the most in the whole run
   */
  public record Alone(int peers, long idleMiB, long peakMiB, PeerTraffic traffic) {}

  /** A claim with its measured value. */
  public record Check(String claim, boolean ok) {}

  /** Whether all checks hold. */
  public boolean passes() {
    return checks.stream().allMatch(Check::ok);
  }

  /** Indented, with a final line break. */
  public String json() {
    return Host.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
  }
}
