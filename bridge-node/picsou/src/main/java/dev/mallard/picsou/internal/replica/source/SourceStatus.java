package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.StreamId;

/**
 * The status of the source side of a stream, which runs from the local chain to the remote chain.
 *
 * @param readBlock the finalized block up to which the Outbox has been read
 * @param count the number of entries that have been read and built into bundles
 * @param built the number of bundles built, of which {@code certified} have a certificate
 * @param quacked the number up to which all bundles are quacked: the destination holds these
 *     bundles, but may not have executed them ([G-7])
 * @param inFlight the number of certified bundles after {@code quacked} that are being sent; those
 *     that wait for room in the send window do not count
 * @param congestionWindow the number of bundles after {@code quacked} that this node may attest
 *     ([FLOW-1])
 * @param intakeOpen false while certified, unquacked bundles fill the send window, by number or by
 *     size ([SEND-2]). Reading of the Outbox may also pause for other reasons
 * @param crossings the number of first transmissions that this node has sent to the destination
 * @param resends the number of bundles that this node has retransmitted after a suspected loss
 *     ([LOSS-2])
 * @param halted why the stream has stopped; empty while it runs
 * @param isReorg whether the halt is for a suspected reorg, the only halt that can end by itself
 */
public record SourceStatus(
    StreamId stream,
    long readBlock,
    long count,
    long built,
    long certified,
    long quacked,
    int inFlight,
    int congestionWindow,
    boolean intakeOpen,
    long crossings,
    long resends,
    Wait waiting,
    String halted,
    boolean isReorg) {
  /** Returns what the stream is waiting for as a sentence; empty if it is not waiting. */
  public String waitsOn() {
    return waiting.text();
  }

  /**
   * Returns whether the stream waits for attestations rather than for acks. In a backlog it does
   * not, because the congestion window holds attestations back until acks arrive ([FLOW-1]).
   */
  public boolean waitsForAttestations() {
    return waitsForAttestations(built, certified, quacked);
  }

  static boolean waitsForAttestations(long built, long certified, long quacked) {
    return built > certified && certified - quacked <= FlowLimits.BACKLOG_BUNDLES;
  }
}
