package dev.mallard.operations.family.model.stream;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The values that an Outbox fixed when it opened a stream. An address that it was not given is
 * zero.
 */
public record Opening(
    BigInteger firstEpoch, BridgeAddress remoteOutbox, BridgeAddress remoteInbox) {
  /**
   * Returns whether the validators' signatures of this stream's bundles also cover the address of
   * the source's Outbox, as they do with version 2 contracts ([CERT-1]).
   */
  public boolean namesOutbox() {
    return !remoteOutbox.equals(BridgeAddress.ZERO);
  }
}
