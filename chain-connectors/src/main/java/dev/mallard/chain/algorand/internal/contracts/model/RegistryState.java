package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import org.apache.tuweni.bytes.Bytes;

/**
 * The StakeRegistry's changing state. Times are in seconds, and amounts in microALGO.
 *
 * @param epoch zero before the first epoch
 * @param listed the number of candidates
 * @param allowance how much stake may be newly bonded at once
 * @param pendingFloor the value to which {@code stakeFloor}, the least total stake of an epoch,
 *     rises if the stake stays bonded for 30 days from {@code pendingSince}. These two fields are
 *     zero in release 0.3.0, whose floor rises at once
 */
public record RegistryState(
    long epoch,
    long startedAt,
    long firstStartedAt,
    long listed,
    long activeStake,
    long slashedStake,
    long stakeFloor,
    long allowance,
    long allowanceUsed,
    long allowanceUsedAt,
    long pendingFloor,
    long pendingSince) {
  static final AbiTuple LAYOUT = AbiTuple.of("(uint64" + ",uint64".repeat(11) + ")");

  public static RegistryState decode(Bytes box) {
    AbiValues v = LAYOUT.decodeExtended(box, 2 * Long.BYTES);
    return new RegistryState(
        v.uint64(0),
        v.uint64(1),
        v.uint64(2),
        v.uint64(3),
        v.uint64(4),
        v.uint64(5),
        v.uint64(6),
        v.uint64(7),
        v.uint64(8),
        v.uint64(9),
        v.uint64(10),
        v.uint64(11));
  }
}
