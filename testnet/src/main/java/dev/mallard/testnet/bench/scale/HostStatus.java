package dev.mallard.testnet.bench.scale;

import dev.mallard.net.PeerTraffic;
import java.util.List;

/**
 * What a host process reports of its nodes. Silent nodes count only for traffic.
 *
 * @param started nodes that run
 * @param connected connections that its nodes have up
 * @param ready nodes whose health checks pass
 * @param held bundles of each stream that all its destination nodes hold; {@link Long#MAX_VALUE} if
 *     it has none
 * @param times when the last of its nodes held a bundle
 * @param halted why a stream halted; empty if none did
 */
record HostStatus(
    int started,
    long connected,
    int ready,
    List<Long> held,
    List<Held> times,
    PeerTraffic traffic,
    String halted) {
  /** A bundle was durable at this wall-clock time. */
  record Held(int stream, long sequence, long millis) {}
}
