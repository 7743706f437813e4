package dev.mallard.operations.family;

import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.validator.BondPlan;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.function.Consumer;

/**
 * Plans the StakeRegistry calls of the account that owns one bridge key's bond, and sends nothing.
 */
public interface RegistryPlanner {

  /**
   * Throws if a key that is not registered yet could be slashed here for the bundles that it has
   * signed for another deployment of the bridge on this chain.
   */
  void requireUnused(BridgeAddress candidate, Consumer<String> progress) throws IOException;

  /**
   * Returns whether the key's validator has too little stake in the chain's staking module, while
   * the StakeRegistry still records stake for it.
   */
  boolean hasUnrecordedLoss() throws IOException;

  /**
   * Returns how much of the wanted total bond the registry accepts now, given its limit on new
   * stake. The members of {@code outlook}, a snapshot of the validators, must include this
   * planner's bridge key.
   */
  BondPlan bondPlan(EpochOutlook outlook, BigInteger bond) throws IOException;

  /**
   * Plans to register the key or bring it back, raise its bond to a total, and set its endpoint.
   *
   * @param signer the bridge key's signer, which proves possession of the key
   */
  Plan planJoin(BridgeSigner signer, Endpoint endpoint, BigInteger bond) throws IOException;

  /** Plans to top up any key's account to the given balance. */
  Plan planFunding(BridgeAddress funded, BigInteger balance) throws IOException;

  /**
   * Plans to remove the key from the next epoch's validator set. If the key has left already, and
   * the registry shortens the unbonding period only on request, plans that request.
   */
  Plan planLeave() throws IOException;

  /** Plans to move the bond to another key. */
  Plan planKeyRotation(AccountKey next, EarlierRuns earlier) throws IOException;

  /** Plans to pay the bond of a key that has left back to its owner. */
  Plan planWithdrawal() throws IOException;
}
