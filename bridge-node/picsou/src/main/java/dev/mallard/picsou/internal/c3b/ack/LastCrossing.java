package dev.mallard.picsou.internal.c3b.ack;

import dev.mallard.stake.BridgeAddress;

/**
 * Identifies the last bundle that a destination replica received directly from a source replica.
 *
 * <p>Acks carry this value so that the source can measure the delay of each sender-receiver pair,
 * even for bundles that other pairs have since resent, and can distinguish slow pairs from offline
 * ones ([LOSS-1]). It is unsigned: the connection authenticates the reporter, and a Byzantine
 * reporter can only delay, by a bounded time, the resend of bundles that were addressed to it. In
 * an ack to a collector, the value may instead name a bundle that arrived through its first pair,
 * either directly or in the broadcast by that pair's receiver ([ACK-3]).
 *
 * @param sender the bridge key of the source replica that sent the bundle
 * @param sequence the bundle's sequence number, or 0 if the value names no bundle
 */
public record LastCrossing(BridgeAddress sender, long sequence) {
  /** The value that names no bundle. */
  public static final LastCrossing NONE = new LastCrossing(BridgeAddress.ZERO, 0);
}
