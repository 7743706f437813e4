package dev.mallard.net;

import static dev.mallard.limit.Bounds.checkOrder;
import static dev.mallard.limit.Bounds.checkPositive;

import dev.mallard.wire.WireLimits;

/** Every limit of the network, in groups. */
public record NetLimits(
    WireLimits wire,
    Deadlines deadlines,
    Admission admission,
    Outbound outbound,
    Inbound inbound,
    Retry retry) {

  /** A TLS record. */
  private static final int RECORD_BYTES = 16 << 10;

  private static final int UNSIGNED_RATE_FACTOR = 8;

  /** Good for hundreds of peers, and for as many nodes on one machine. */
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
   * Bytes that may wait for one of so many peers: its share of the total, and a whole frame at
   * least.
   */
  int outboundBytes(int peers) {
    return share(outbound.peerBytesMax, outbound.totalBytesMax, peers);
  }

  /**
   * Accepted sockets that may be open, with so many peers: one for each, those who are greeted, and
   * those whose end is under way.
   */
  int socketsMax(int peers) {
    return peers + 2 * admission.placesMax;
  }

  /** Bytes that may be worked on for one of so many peers before its socket is paused. */
  int inboundBytes(int peers) {
    return share(inbound.peerBytesMax, inbound.totalBytesMax, peers);
  }

  /**
   * Encrypted bytes that may wait in one of so many sockets: whole records, in all about a quarter
   * of the send queues' total.
   */
  int inFlightBytes(int peers) {
    long records = Math.max(1, outbound.totalBytesMax / 4 / Math.max(1, peers) / RECORD_BYTES);
    return (int) Math.min(outbound.inFlightBytes, records * RECORD_BYTES);
  }

  /** With at most so many bytes for all send queues, and as many for unprocessed messages. */
  public NetLimits within(long bytes) {
    return new NetLimits(
        wire,
        deadlines,
        admission,
        new Outbound(
            outbound.peerBytesMax,
            Math.min(bytes, outbound.totalBytesMax),
            outbound.peerMessagesMax,
            outbound.frameBytes,
            outbound.inFlightBytes),
        new Inbound(
            inbound.peerBytesMax,
            Math.min(bytes, inbound.totalBytesMax),
            inbound.perSecond,
            inbound.burst),
        retry);
  }

  /** For peers that sign nothing: their messages are cheap, so they may send 8 times as many. */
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
   * How long things may take.
   *
   * @param connectMillis until TCP has connected
   * @param handshakeMillis until TLS is up
   * @param helloMillis from there until the peer has said hello
   * @param partialFrameMillis from a frame's first byte to its last
   * @param pingMillis without anything sent, then a ping is
   * @param silenceMillis without anything received, then the peer counts as gone
   * @param sweepMillis between looks at the above: one timer for all connections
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
   * Connections that have not said who they are.
   *
   * @param placesMax all of them; then one ends, of those from the address that most come from
   * @param perSecond from all addresses together where a peer lives, and as many from all others;
   *     further ones are closed at once. Each address of a peer has its equal part
   */
  public record Admission(int placesMax, int perSecond) {
    public Admission {
      checkPositive("placesMax", placesMax);
      checkPositive("admission.perSecond", perSecond);
    }
  }

  /**
   * What waits to be sent.
   *
   * @param peerBytesMax for one peer; further messages are dropped
   * @param totalBytesMax for all peers: see {@link SendBudget}
   * @param peerMessagesMax for one peer
   * @param frameBytes frames are filled up to this; a larger message has its own
   * @param inFlightBytes handed to one socket and not yet taken by the kernel; then filling frames
   *     pauses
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
   * What was received and not yet worked off.
   *
   * @param peerBytesMax of one peer; then its socket is paused
   * @param totalBytesMax of all peers: see {@link ReceiveBudget}
   * @param perSecond messages of one peer, each signature of a certificate for one; reading pauses
   *     for as long as there are more
   * @param burst so many at once are read without a pause
   */
  public record Inbound(int peerBytesMax, long totalBytesMax, int perSecond, int burst) {
    public Inbound {
      checkOrder("peerBytesMax", peerBytesMax, "totalBytesMax", totalBytesMax);
      checkPositive("inbound.perSecond", perSecond);
    }
  }

  /**
   * When to try again.
   *
   * @param millisMin after the first failure; doubles from there
   * @param millisMax back-off ends here
   * @param stableMillis a connection that lasted so long starts back-off anew
   * @param penaltyMillisMin a peer that broke the rules is left alone so long; doubles with each
   *     time
   * @param penaltyMillisMax penalties end here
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
