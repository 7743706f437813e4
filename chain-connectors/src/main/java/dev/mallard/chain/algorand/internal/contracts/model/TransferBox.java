package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.model.Payout;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.util.BigIntegers;

/**
 * The record of a sent transfer, or a payout that waits ([AVM-7], [AVM-8]).
 *
 * @param chain the other chain
 * @param index the transfer's index: in the incoming stream for a transfer to this chain, else in
 *     the outgoing one
 * @param account the recipient of an incoming transfer, or the owner of a refund
 * @param amount the amount in the asset's smallest unit
 * @param readyAt when the rate limit allows a payout, in seconds; zero if it need not wait
 * @param cause the hash of the incoming entry that caused the latest payout
 * @param payloadHash the SHA-256 of a sent transfer's payload
 */
public record TransferBox(
    State state,
    RsmId chain,
    long index,
    Address account,
    long asset,
    BigInteger amount,
    long readyAt,
    Hash32 cause,
    Hash32 entryHash,
    Hash32 payloadHash) {
  static final AbiTuple LAYOUT =
      AbiTuple.of("(uint64,uint64,uint64,address,uint64,uint64,uint64,byte[32],byte[32],byte[32])");

  /** The states, in the order of their codes, from 1. */
  public enum State {
    /** Sent, and not known to have failed. A transfer that has arrived stays in this state. */
    SENT,
    REFUNDED,
    DELAYED_ARRIVAL,
    DELAYED_REFUND,
    /**
     * A waiting refund that the escrow, or a wrapped asset's unissued supply, was too low to cover.
     * Its amount is not yet deducted from {@link RouteBox#available}.
     */
    UNFUNDED_REFUND
  }

  /** Returns the transfer's ID, given the chain that holds this box. */
  public MessageId id(RsmId local) {
    StreamId outgoing = new StreamId(local, chain);
    return new MessageId(state == State.DELAYED_ARRIVAL ? outgoing.reverse() : outgoing, index);
  }

  /**
   * Returns the waiting payout that this box holds.
   *
   * @param name the box's name without its one-byte prefix
   */
  public Payout payout(RsmId local, byte[] name) {
    return new Payout(
        local,
        new BigInteger(1, name),
        Optional.of(id(local)),
        chain.value(),
        index,
        ShortAddresses.ofApplication(asset),
        amount,
        ShortAddresses.ofAccount(account),
        account.toString(),
        Payout.readyAtOf(readyAt),
        /* route= */ Optional.empty(),
        cause,
        /* delivery= */ Optional.empty());
  }

  /** Returns the name of the box that holds a {@linkplain #payout payout}. */
  public static BridgeAddress nameOf(Payout payout) {
    return BridgeAddress.of(
        BigIntegers.asUnsignedByteArray(BridgeAddress.ADDRESS_BYTES, payout.key()));
  }

  public static TransferBox decode(Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    if (v.uint64(0) < 1 || v.uint64(0) > State.values().length) {
      throw new IllegalArgumentException("a transfer has the unknown state " + v.uint64(0));
    }
    return new TransferBox(
        State.values()[(int) v.uint64(0) - 1],
        new RsmId(v.uint64(1)),
        v.uint64(2),
        v.address(3),
        v.uint64(4),
        v.unsigned(5),
        v.uint64(6),
        v.hash(7),
        v.hash(8),
        v.hash(9));
  }
}
