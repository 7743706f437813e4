package dev.mallard.operations.family.model.stream;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The values that an Outbox fixed when it opened a stream. An address that it was not given is
 * zero.
 */
public record Opening(
    BigInteger firstEpoch, BridgeAddress remoteOutbox, BridgeAddress remoteInbox) {
  /** Returns whether attestations name the source's Outbox, as version 2 does ([CERT-1]). */
  public boolean namesOutbox() {
    return !remoteOutbox.equals(BridgeAddress.ZERO);
  }
}
