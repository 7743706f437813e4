package dev.mallard.picsou.internal.net.connection;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node's peer traffic since its start.
 *
 * @param received messages by kind, such as {@code ack} or {@code version_offer}
 * @param handshakes completed TLS handshakes, inbound and outbound
 * @param refused inbound connections closed because of the limit on the connection rate or on
 *     pending handshakes
 * @param throttled times that a rate limit paused reading from a peer
 * @param bans times that a peer was banned
 */
public record PeerTraffic(
    Map<String, Long> received, long handshakes, long refused, long throttled, long bans) {
  /** The traffic of a node that has had no connection. */
  public static final PeerTraffic NONE = new PeerTraffic(Map.of(), 0, 0, 0, 0);

  public PeerTraffic {
    received = Collections.unmodifiableMap(new TreeMap<>(received));
  }

  /** Returns the sum of both sets of counters, for example to total the traffic of two nodes. */
  public PeerTraffic plus(PeerTraffic other) {
    Map<String, Long> sum = new TreeMap<>(received);
    other.received.forEach((kind, count) -> sum.merge(kind, count, Long::sum));
    return new PeerTraffic(
        sum,
        handshakes + other.handshakes,
        refused + other.refused,
        throttled + other.throttled,
        bans + other.bans);
  }
}
