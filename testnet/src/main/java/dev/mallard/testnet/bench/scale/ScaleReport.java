package dev.mallard.testnet.bench.scale;

import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.util.List;
import java.util.Map;

/**
 * The results of a run of the scale benchmark. {@code --json} writes them under these field names.
 *
 * @param processes the number of processes that ran nodes
 * @param sharedJvm how the options of a process with several nodes differ from the shipped ones
 * @param isolatedJvm the same for the isolated node
 * @param cores the machine's number of cores
 * @param phases the idle, fault-free, silent-validator and backlog phases
 * @param alone the results of the isolated node, which has a process to itself
 * @param traffic the traffic of all nodes over the whole run
 * @param checks the outcome of each limit check
 */
public record ScaleReport(
    ScaleSettings settings,
    int processes,
    JvmOptions sharedJvm,
    JvmOptions isolatedJvm,
    int cores,
    Startup startup,
    List<Phase> phases,
    IsolatedNode alone,
    PeerTraffic traffic,
    List<Check> checks) {
  /**
   * The start-up measurements. Times count from the start of the first process.
   *
   * @param startedSeconds the time until all nodes were running
   * @param readySeconds the time until all nodes passed their health checks
   * @param connectedSeconds the time until each node was connected to all its peers
   * @param traffic the traffic of all nodes during start-up
   */
  public record Startup(
      double startedSeconds,
      double readySeconds,
      double connectedSeconds,
      double cpuSecondsPerNode,
      PeerTraffic traffic) {}

  /**
   * The measurements of one phase of the run.
   *
   * @param silent the number of validators on each chain that send nothing, to simulate failures
   * @param latency the time from a block's finality until every correct destination node holds its
   *     bundle on disk
   * @param crossings the number of first transmissions and resends, including those that a silent
   *     validator withheld
   * @param messages the number of peer messages that all nodes received, by kind
   * @param cpuSecondsPerNode the mean CPU time over all nodes, including silent ones
   * @param cpuSecondsAlone the CPU time of the node that has a process to itself
   */
  public record Phase(
      String name,
      int silent,
      int bundles,
      double seconds,
      Latencies latency,
      long crossings,
      Map<String, Long> messages,
      double cpuSecondsPerNode,
      double cpuSecondsAlone) {
    /** Returns the number of received messages for whose kind {@link #isControl} holds. */
    public long controlMessages() {
      return messages.keySet().stream().filter(Phase::isControl).mapToLong(messages::get).sum();
    }

    /**
     * Returns whether a kind of message is control traffic. All kinds are, except bundles and
     * keep-alive pings. Pings are excluded because every idle connection sends them, whatever the
     * load.
     */
    static boolean isControl(String kind) {
      return !kind.equals("bundle") && !kind.equals("ping");
    }
  }

  /**
   * The measurements of the node that has a process to itself. Memory is −1 if the operating system
   * does not report it.
   *
   * @param idleMiB the resident memory with all peers connected, before the first bundle
   * @param peakMiB the peak resident memory over the whole run
   */
  public record IsolatedNode(int peers, long idleMiB, long peakMiB, PeerTraffic traffic) {}

  /** The outcome of one check; {@code claim} states the measured value and its limit. */
  public record Check(String claim, boolean ok) {}

  /** Returns whether all checks passed. */
  public boolean passes() {
    return checks.stream().allMatch(Check::ok);
  }

  /** Returns this report as indented JSON with a trailing line break. */
  public String json() {
    return Host.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
  }
}
