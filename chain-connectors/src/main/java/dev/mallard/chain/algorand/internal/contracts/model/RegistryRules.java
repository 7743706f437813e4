package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * The StakeRegistry's permanent parameters. Amounts are in microALGO.
 *
 * @param tableSeconds how long other chains trust a validator set
 * @param evidenceSeconds how long a bond stays slashable once no chain trusts its key
 * @param growthSeconds the time in which the cap on newly bonded stake refills; zero for no cap
 * @param stakeFloor the least total stake; zero for half of the first epoch's
 */
public record RegistryRules(
    long bondMin,
    long validatorsMax,
    long epochSecondsMin,
    long epochSecondsMax,
    long tableSeconds,
    long evidenceSeconds,
    long growthSeconds,
    long stakeFloor) {
  public static final AbiTuple LAYOUT = AbiTuple.of("(uint64" + ",uint64".repeat(7) + ")");

  public static RegistryRules decode(Bytes value) {
    AbiValues v = LAYOUT.decode(value);
    return new RegistryRules(
        v.uint64(0),
        v.uint64(1),
        v.uint64(2),
        v.uint64(3),
        v.uint64(4),
        v.uint64(5),
        v.uint64(6),
        v.uint64(7));
  }

  public List<Object> fields() {
    return List.of(
        bondMin,
        validatorsMax,
        epochSecondsMin,
        epochSecondsMax,
        tableSeconds,
        evidenceSeconds,
        growthSeconds,
        stakeFloor);
  }
}
