package dev.mallard.operations.algorand.node;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the state that Algorand's Outbox stores for a stream, with a message price of about twice
 * its lowest value. Times are in seconds.
 */
final class TestStreams {
  private TestStreams() {}

  static StreamBox of(long pausedUntil, long announcedAt, long segments, long trustedUntil) {
    return of(pausedUntil, announcedAt, segments, trustedUntil, 0, 0);
  }

  static StreamBox of(
      long pausedUntil,
      long announcedAt,
      long segments,
      long trustedUntil,
      long confirmedEnd,
      long holdEnd) {
    long price = 200_001;
    long messageGas = 600_000;
    return new StreamBox(
        0,
        Hash32.ZERO,
        0,
        1,
        1,
        BridgeAddress.ZERO,
        BridgeAddress.ZERO,
        BundleLimits.V1,
        pausedUntil,
        announcedAt,
        announcedAt != 0,
        false,
        0,
        0,
        price,
        messageGas,
        0,
        price,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        segments,
        Bytes.EMPTY,
        trustedUntil,
        false,
        false,
        price / 2,
        Hash32.ZERO,
        0,
        confirmedEnd,
        holdEnd,
        0);
  }
}
