package dev.mallard.replica;

import dev.mallard.stake.StreamId;

/**
 * The source side of a stream: local chain to remote one.
 *
 * @param readBlock the finalized block up to which the Outbox was read
 * @param count entries read up to there
 * @param built bundles built, {@code certified} of them with a certificate
 * @param quacked cumulative quack frontier: held by the destination, which says nothing of
 *     execution ([G-7])
 * @param inFlight bundles between the frontier and {@code certified}
 * @param intakeOpen false while the window is full and reading pauses ([SEND-2])
 * @param crossings bundles this node sent across as scheduled
 * @param resends bundles it sent in resend rounds ([LOSS-2])
 * @param halted why the stream has stopped; empty when it runs
 */
public record SourceStatus(
    StreamId stream,
    long readBlock,
    long count,
    long built,
    long certified,
    long quacked,
    int inFlight,
    boolean intakeOpen,
    long crossings,
    long resends,
    String waitsOn,
    String halted) {

  /** Begins {@code halted} during a suspected reorg, the only halt that can end by itself. */
  public static final String REORG = "finalized block ";
}
