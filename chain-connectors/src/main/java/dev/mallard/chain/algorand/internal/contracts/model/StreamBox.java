package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * The Outbox's state of the stream to one chain. Times are in seconds, and amounts in microALGO.
 *
 * @param receipted the highest index that a receipt has covered
 * @param confirmedEpoch the newest local epoch whose validator set the other chain has confirmed
 * @param isAnnounced whether this chain has announced a replacement of the other's validator set
 * @param price microALGO for a million gas
 * @param held the fees that no receipt has credited yet
 * @param shared the fees that the other chain's validators share by stake, including {@code
 *     sharesPaid}
 * @param waiting the delivery fees that go to the next validator that delivers
 * @param reserve the balance that pays for the boxes of kept entries, which are incoming entries
 *     that wait for a retry or a refund claim ([AVM-5])
 * @param segments how many complete segments of 500 messages lack a receipt
 * @param segmentEnds the last index of each of those, in 8 bytes, oldest first
 * @param tableEnd when the Inbox stops trusting the other chain's validator set
 * @param isRangeMoved whether {@code priceCentreMovedAt} is the time at which the allowed price
 *     range moved, and not the time of the first price
 * @param hasTokens whether the TokenBridge has registered the other chain's token bridge
 * @param lowestPrice the price for sending wrapped tokens back while a validator set's replacement
 *     is announced
 * @param overflow the hash of the stack of kept entries that have no box, or zero
 * @param overflowRound the round in which the top of that stack was pushed
 * @param confirmedEnd the end of the trusting period of the set of {@code confirmedEpoch}, after
 *     which deposits are refused; zero in 0.3.0, which has no such rule
 * @param holdEnd the end of the administrator's last hold of payouts; zero in 0.3.0, which has none
 */
public record StreamBox(
    long count,
    Hash32 acc,
    long receipted,
    long firstEpoch,
    long confirmedEpoch,
    BridgeAddress remoteOutbox,
    BridgeAddress remoteInbox,
    BundleLimits limits,
    long pausedUntil,
    long announcedAt,
    boolean isAnnounced,
    boolean isAnnouncedThere,
    long noticeIndex,
    long disturbedUntil,
    long price,
    long messageGas,
    long priceSetAt,
    long priceCentre,
    long priceCentreMovedAt,
    long held,
    long shared,
    long sharesPaid,
    long waiting,
    long reserve,
    long segmentMessages,
    long segments,
    Bytes segmentEnds,
    long tableEnd,
    boolean isRangeMoved,
    boolean hasTokens,
    long lowestPrice,
    Hash32 overflow,
    long overflowRound,
    long confirmedEnd,
    long holdEnd,
    long holdReportedAt) {
  static final AbiTuple LAYOUT =
      AbiTuple.of(
          "(uint64,byte[32],uint64,uint64,uint64,byte[20],byte[20],(uint64,uint64,uint64),"
              + "uint64,uint64,bool,bool"
              + ",uint64".repeat(14)
              + ",byte[128],uint64,bool,bool,uint64,byte[32],uint64,uint64,uint64,uint64)");

  public static StreamBox decode(Bytes box) {
    AbiValues v = LAYOUT.decodeExtended(box, 3 * Long.BYTES);
    AbiValues limits = v.tuple(7);
    return new StreamBox(
        v.uint64(0),
        v.hash(1),
        v.uint64(2),
        v.uint64(3),
        v.uint64(4),
        v.bridgeAddress(5),
        v.bridgeAddress(6),
        new BundleLimits((int) limits.uint64(1), (int) limits.uint64(2), limits.uint64(0)),
        v.uint64(8),
        v.uint64(9),
        v.bool(10),
        v.bool(11),
        v.uint64(12),
        v.uint64(13),
        v.uint64(14),
        v.uint64(15),
        v.uint64(16),
        v.uint64(17),
        v.uint64(18),
        v.uint64(19),
        v.uint64(20),
        v.uint64(21),
        v.uint64(22),
        v.uint64(23),
        v.uint64(24),
        v.uint64(25),
        v.bytes(26),
        v.uint64(27),
        v.bool(28),
        v.bool(29),
        v.uint64(30),
        v.hash(31),
        v.uint64(32),
        v.uint64(33),
        v.uint64(34),
        v.uint64(35));
  }

  /**
   * Returns the time from which neither the guardian's pause nor the administrator's hold stops
   * payouts. It may be in the past.
   */
  public long payoutsResumeAt() {
    return Math.max(pausedUntil, holdEnd);
  }
}
