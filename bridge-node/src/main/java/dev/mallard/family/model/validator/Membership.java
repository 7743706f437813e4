package dev.mallard.family.model.validator;

import dev.mallard.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Optional;

/**
 * A bridge key, and the way in which its owner manages it in the StakeRegistry.
 *
 * @param delegation empty if the owner calls the registry itself
 */
public record Membership(BridgeAddress key, Optional<Delegation> delegation) {
  /** The clause with which commands report a validator that has lost its stake in a module. */
  public static final String LOST_STAKE =
      "the chain's stake source no longer gives this validator enough stake";

  /**
   * An owner's right to act for one of the chain's own validators, through a stake adapter.
   *
   * @param account the address from which the owner's calls reach the registry
   * @param setup the step that submits the authorization, unless it is in force already
   */
  public record Delegation(
      BridgeAddress adapter, BridgeAddress validator, BridgeAddress account, List<Step> setup) {}

  /** Returns the same owner's membership for another key. */
  public Membership withKey(BridgeAddress other) {
    return new Membership(other, delegation);
  }
}
