package dev.mallard.picsou.internal.net.flow;

import static dev.mallard.picsou.internal.limit.Bounds.checkOrder;
import static dev.mallard.picsou.internal.limit.Bounds.checkPositive;

import dev.mallard.picsou.internal.wire.WireLimits;

/** The size limits, rate limits and timeouts of the peer network. */
public record NetLimits(
    WireLimits wire,
    Deadlines deadlines,
    Admission admission,
    Outbound outbound,
    Inbound inbound,
    Retry retry) {

  /** The maximum payload of a TLS record. */
  private static final int RECORD_BYTES = 16 << 10;

  private static final int UNSIGNED_RATE_FACTOR = 8;

  /**
   * Returns the default limits, which suit hundreds of peers, even if all nodes run on one machine.
   */
  public static NetLimits defaults() {
    return new NetLimits(
        WireLimits.defaults(),
        new Deadlines(5_000, 5_000, 5_000, 30_000, 15_000, 35_000, 1_000),
        new Admission(1_024, 100),
        new Outbound(16 << 20, 64L << 20, 16_384, 64 << 10, 512 << 10),
        new Inbound(8 << 20, 64L << 20, 2_000, 20_000),
        new Retry(100, 5_000, 10_000, 1_000, 5_000));
  }

  public NetLimits {
    checkOrder("outbound.frameBytes", outbound.frameBytes, "frameBytesMax", wire.frameBytesMax());
    checkOrder(
        "frameBytesMax", wire.frameBytesMax(), "outbound.peerBytesMax", outbound.peerBytesMax);
    checkOrder("frameBytesMax", wire.frameBytesMax(), "inbound.peerBytesMax", inbound.peerBytesMax);
    checkOrder("frameMessagesMax", wire.frameMessagesMax(), "inbound.burst", inbound.burst);
  }

  /**
   * Returns the capacity of one peer's send queue: an equal share of the total, capped at the
   * per-peer limit, and at least one maximum frame.
   */
  public int outboundBytes(int peers) {
    return share(outbound.peerBytesMax, outbound.totalBytesMax, peers);
  }

  /**
   * Returns the maximum number of open inbound sockets: one per peer, plus twice the limit on
   * pending handshakes. The doubling allows for rejected sockets that are still closing.
   */
  public int socketsMax(int peers) {
    return peers + 2 * admission.placesMax;
  }

  /**
   * Returns how many unprocessed bytes one peer may have before reading from its socket pauses,
   * given the number of peers.
   */
  public int inboundBytes(int peers) {
    return share(inbound.peerBytesMax, inbound.totalBytesMax, peers);
  }

  /**
   * Returns how many encrypted bytes may wait in one socket, given the number of peers. The result
   * is in whole TLS records, and is chosen so that all sockets together hold at most about a
   * quarter of {@code outbound.totalBytesMax}. It is raised to at least one record, and then capped
   * at {@code outbound.inFlightBytes}.
   */
  public int inFlightBytes(int peers) {
    long records = Math.max(1, outbound.totalBytesMax / 4 / Math.max(1, peers) / RECORD_BYTES);
    return (int) Math.min(outbound.inFlightBytes, records * RECORD_BYTES);
  }

  /**
   * Returns a copy with lower limits on memory.
   *
   * @param outboundBytes the most for all send queues together
   * @param inboundBytes the most for all unprocessed messages, and again for all partial frames
   */
  public NetLimits withMemoryLimits(long outboundBytes, long inboundBytes) {
    return new NetLimits(
        wire,
        deadlines,
        admission,
        new Outbound(
            outbound.peerBytesMax,
            Math.min(outboundBytes, outbound.totalBytesMax),
            outbound.peerMessagesMax,
            outbound.frameBytes,
            outbound.inFlightBytes),
        new Inbound(
            inbound.peerBytesMax,
            Math.min(inboundBytes, inbound.totalBytesMax),
            inbound.perSecond,
            inbound.burst),
        retry);
  }

  /**
   * Returns a copy for peers that do not sign their attestations and acks. Their messages are cheap
   * to process, so they may send 8 times as many per second.
   */
  public NetLimits forUnsigned() {
    Inbound faster =
        new Inbound(
            inbound.peerBytesMax,
            inbound.totalBytesMax,
            UNSIGNED_RATE_FACTOR * inbound.perSecond,
            inbound.burst);
    return new NetLimits(wire, deadlines, admission, outbound, faster, retry);
  }

  private int share(int peerMax, long totalMax, int peers) {
    return (int) Math.max(wire.frameBytesMax(), Math.min(peerMax, totalMax / Math.max(1, peers)));
  }

  /**
   * The timeouts of a connection.
   *
   * @param connectMillis the timeout for establishing the TCP connection
   * @param handshakeMillis the timeout for the TLS handshake
   * @param helloMillis the timeout for the peer's Hello, from the end of the TLS handshake
   * @param partialFrameMillis the longest time from a frame's first byte to its last
   * @param pingMillis the time without sending after which this node sends a ping
   * @param silenceMillis the time without receiving after which this node closes the connection
   * @param sweepMillis the period of the single timer that checks the deadlines of all connections
   */
  public record Deadlines(
      int connectMillis,
      int handshakeMillis,
      int helloMillis,
      int partialFrameMillis,
      int pingMillis,
      int silenceMillis,
      int sweepMillis) {
    public Deadlines {
      checkPositive("connectMillis", connectMillis);
      checkPositive("handshakeMillis", handshakeMillis);
      checkPositive("helloMillis", helloMillis);
      checkPositive("partialFrameMillis", partialFrameMillis);
      checkOrder("pingMillis x 2", 2L * pingMillis, "silenceMillis", silenceMillis);
      checkOrder("sweepMillis", sweepMillis, "pingMillis", pingMillis);
    }
  }

  /**
   * The limits on inbound connections that have not yet authenticated.
   *
   * @param placesMax the maximum number of these connections. At the maximum, a new connection
   *     closes the oldest connection of the IP address that has the most. All addresses that belong
   *     to no known peer count as one address
   * @param perSecond the limit on new connections per second. It applies separately to two groups:
   *     the addresses of known peers, each of which is guaranteed an equal share, and all other
   *     addresses. Connections above the rate are closed immediately
   */
  public record Admission(int placesMax, int perSecond) {
    public Admission {
      checkPositive("placesMax", placesMax);
      checkPositive("admission.perSecond", perSecond);
    }
  }

  /**
   * The limits on messages that wait to be sent.
   *
   * @param peerBytesMax the byte limit of one peer's queue; further messages are dropped
   * @param totalBytesMax the byte limit of all queues together; see {@link SendBudget}
   * @param peerMessagesMax the maximum number of messages in one peer's queue
   * @param frameBytes the size up to which messages are batched into a frame; a larger message gets
   *     its own frame
   * @param inFlightBytes the bytes that may be written to one socket and not yet accepted by the
   *     kernel before writing pauses
   */
  public record Outbound(
      int peerBytesMax,
      long totalBytesMax,
      int peerMessagesMax,
      int frameBytes,
      int inFlightBytes) {
    public Outbound {
      checkOrder("peerBytesMax", peerBytesMax, "totalBytesMax", totalBytesMax);
      checkPositive("peerMessagesMax", peerMessagesMax);
      checkPositive("inFlightBytes", inFlightBytes);
    }
  }

  /**
   * The limits on received messages.
   *
   * @param peerBytesMax the unprocessed bytes of one peer above which reading from its socket
   *     pauses
   * @param totalBytesMax the limit on the unprocessed bytes of all peers together; see {@link
   *     ReceiveBudget}
   * @param perSecond the sustained rate of one peer, in messages per second. Large messages and
   *     those with several signatures count as several; see {@link InboundWork}. Reading pauses
   *     while the peer exceeds the rate
   * @param burst the number of messages that are read in one burst without a pause
   */
  public record Inbound(int peerBytesMax, long totalBytesMax, int perSecond, int burst) {
    public Inbound {
      checkOrder("peerBytesMax", peerBytesMax, "totalBytesMax", totalBytesMax);
      checkPositive("inbound.perSecond", perSecond);
    }
  }

  /**
   * The delays for reconnecting to a peer and for banning it.
   *
   * @param millisMin the delay after the first failure, which doubles with each further failure
   * @param millisMax the longest delay between attempts
   * @param stableMillis how long a connection must last to reset the back-off
   * @param penaltyMillisMin the length of a peer's first ban for protocol violations, which doubles
   *     with each further ban
   * @param penaltyMillisMax the longest ban
   */
  public record Retry(
      int millisMin, int millisMax, int stableMillis, int penaltyMillisMin, int penaltyMillisMax) {
    public Retry {
      checkOrder("retry.millisMin", millisMin, "retry.millisMax", millisMax);
      checkPositive("stableMillis", stableMillis);
      checkOrder("penaltyMillisMin", penaltyMillisMin, "penaltyMillisMax", penaltyMillisMax);
    }
  }
}
