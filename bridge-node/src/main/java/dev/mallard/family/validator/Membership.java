package dev.mallard.family.validator;

import dev.mallard.family.chain.Plan;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Plans an owner's changes to one bridge key's membership. Amounts are in the native token's
 * smallest unit. A change that the registry would refuse causes an exception that says what to do.
 */
public interface Membership {
  /** The clause with which commands report a validator that has lost its stake in a module. */
  String LOST_STAKE = "the chain's stake source no longer gives this validator enough stake";

  /** Returns the same owner's membership for another key. */
  Membership withKey(BridgeAddress other);

  /** Returns whether this owner has registered the key. Throws if another has, or it is slashed. */
  boolean isRegistered() throws IOException;

  /** Returns whether the chain's own stake counts, so that nothing is bonded. */
  boolean hasStakingModule() throws IOException;

  /** Returns whether the key has too little stake in a module, and the registry still has more. */
  boolean hasUnrecordedLoss() throws IOException;

  /** Returns the registry's minimum bond. */
  BigInteger bondMin() throws IOException;

  /** Returns how much of a total bond the registry accepts now. The outlook must have the key. */
  BondPlan bondPlan(EpochOutlook outlook, BigInteger bond) throws IOException;

  /**
   * Plans to register the key or bring it back, raise its bond to a total, and set its endpoint.
   *
   * @param signer the bridge key's signer, which proves possession of the key
   */
  Plan planJoin(BridgeSigner signer, Endpoint endpoint, BigInteger bond) throws IOException;

  /** Plans to top up the key's account to the given balance. */
  Plan planFunding(BigInteger balance) throws IOException;

  /**
   * Plans to remove the key from the next epoch or, where that needs a request, to shorten the
   * unbonding of a key that has left.
   */
  Plan planLeave() throws IOException;

  /** Plans to move the bond to another key. */
  Plan planKeyRotation(BridgeKey next) throws IOException;

  /** Plans to pay the bond of a key that has left back to its owner. */
  Plan planWithdrawal() throws IOException;
}
