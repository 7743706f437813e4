package dev.mallard.node.metrics;

import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import java.util.function.Supplier;

/** Exports the counters of the traffic with all peers. */
public record TrafficMetrics(Supplier<PeerTraffic> traffic) implements MetricSource {
  @Override
  public void writeTo(Samples samples) {
    PeerTraffic now = traffic.get();
    now.received()
        .forEach((kind, count) ->
            samples.counter(
                "mallard_peers_received_messages_total",
                "Messages received from peers.",
                count.longValue(),
                "kind",
                kind));
    samples.counter(
        "mallard_peers_handshakes_total", "Completed TLS handshakes.", now.handshakes());
    samples.counter(
        "mallard_peers_throttled_total",
        "Times that a rate limit paused reading from a peer.",
        now.throttled());
    samples.counter("mallard_peers_bans_total", "Times that a peer was banned.", now.bans());
  }
}
