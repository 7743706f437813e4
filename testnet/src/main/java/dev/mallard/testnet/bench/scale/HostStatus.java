package dev.mallard.testnet.bench.scale;

import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import java.util.List;

/**
 * The status that a host process reports for its nodes. Nodes that the benchmark has muted, to
 * simulate failures, do not count towards {@code held} and {@code times}.
 *
 * @param started the number of running nodes
 * @param connected the number of open peer connections, summed over the nodes
 * @param ready the number of nodes whose health checks pass
 * @param held for each stream, the number of bundles that all of the host's destination nodes hold;
 *     {@link Long#MAX_VALUE} if the host has no such node
 * @param times for each newly reported bundle, the time by which all of the host's destination
 *     nodes had stored it; empty unless the command requested the times
 * @param crossings the number of first transmissions and resends by all nodes, including muted ones
 * @param halted the reasons why streams halted; empty if none did
 */
record HostStatus(
    int started,
    long connected,
    int ready,
    List<Long> held,
    List<Held> times,
    PeerTraffic traffic,
    long crossings,
    String halted) {
  /**
   * The wall-clock time, in epoch milliseconds, by which all destination nodes of one host process
   * had stored a bundle on disk.
   */
  record Held(int stream, long sequence, long millis) {}
}
