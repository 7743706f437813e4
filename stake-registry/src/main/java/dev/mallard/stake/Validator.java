package dev.mallard.stake;

/**
 * A member of a validator set.
 *
 * @param index the zero-based position in the set, by which certificates identify signers
 * @param key the address of the validator's bridge key; never zero, because a failed {@code
 *     ecrecover} yields zero
 * @param stake the validator's weight; a replica with zero stake still takes part, but adds nothing
 *     to a quorum ([SCHED-4])
 */
public record Validator(int index, BridgeAddress key, Stake stake) {

  public Validator {
    if (index < 0 || index >= StakeTable.VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "a validator's index must be in 0.."
              + (StakeTable.VALIDATORS_MAX - 1)
              + ", got "
              + index);
    }
    if (key.equals(BridgeAddress.ZERO)) {
      throw new IllegalArgumentException("validator " + index + " has the zero address as its key");
    }
  }
}
