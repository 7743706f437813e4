package dev.mallard.operations.family.model.validator;

/**
 * The standing of a bridge key in its own chain's registry.
 *
 * @param isRegistered whether it has a bond
 * @param isActive whether it is in the current validator set
 * @param hasLostStake whether the chain's own staking gives it less than the minimum stake
 */
public record KeyStatus(boolean isRegistered, boolean isActive, boolean hasLostStake) {
  public static final String LOST_STAKE =
      "the chain's stake source no longer gives this validator enough stake";
}
