package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.OutboxEntry;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the entries that the contracts themselves send, which have a zero sender, recipient and
 * fee.
 */
final class SystemEntry {
  private static final Bytes ZERO_ACCOUNT = Bytes.wrap(new byte[20]);

  private SystemEntry() {}

  static OutboxEntry of(long index, Bytes payload) {
    return new OutboxEntry(
        index, ZERO_ACCOUNT, ZERO_ACCOUNT, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
  }
}
