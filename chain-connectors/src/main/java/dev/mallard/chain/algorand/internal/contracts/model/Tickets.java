package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import org.apache.tuweni.bytes.Bytes;

/**
 * Computes the 20-byte names under which the TokenBridge stores sent transfers and waiting payouts
 * ([AVM-6], [AVM-8]). The name of a sent transfer is called its ticket.
 */
public final class Tickets {
  private static final int PREFIX_BYTES = BridgeAddress.ADDRESS_BYTES - Long.BYTES;

  private Tickets() {}

  /**
   * Returns the ticket under which a sent transfer, and later its refund, is stored. The transfer's
   * payload carries the ticket in place of a refund address.
   */
  public static BridgeAddress ofTransfer(Address sender, long nonce) {
    return join(prefixOf(sender), nonce);
  }

  /** Returns the bytes with which all tickets of a sender begin. */
  public static Bytes prefixOf(Address sender) {
    return Bytes.wrap(ShortAddresses.ofAccount(sender).toBytes(), 0, PREFIX_BYTES);
  }

  /** Returns the name of an incoming transfer's delayed payout. */
  public static BridgeAddress ofArrival(RsmId source, long index) {
    return join(
        Bytes.concatenate(Bytes.ofUnsignedInt(0), Bytes.ofUnsignedLong(source.value())), index);
  }

  private static BridgeAddress join(Bytes prefix, long number) {
    return BridgeAddress.of(Bytes.concatenate(prefix, Bytes.ofUnsignedLong(number)).toArray());
  }
}
