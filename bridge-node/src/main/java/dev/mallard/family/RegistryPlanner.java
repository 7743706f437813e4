package dev.mallard.family;

import dev.mallard.family.model.Plan;
import dev.mallard.family.model.connect.Candidates;
import dev.mallard.family.model.validator.Authorization;
import dev.mallard.family.model.validator.BondPlan;
import dev.mallard.family.model.validator.EpochOutlook;
import dev.mallard.family.model.validator.Membership;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Consumer;

/** Plans one key's calls of the StakeRegistry, and sends nothing. */
public interface RegistryPlanner {
  /** Plans the first epoch, unless it has begun. The plan fails if the candidates have changed. */
  Plan beginFirstEpoch(Candidates reviewed) throws IOException;

  /**
   * Finds how this account manages a bridge key, and fails if it may not act for that key's
   * validator.
   */
  Membership membership(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException;

  /**
   * Throws if the key is not registered yet, and its attestations for another deployment on this
   * chain could get it slashed.
   */
  void requireUnused(Membership member, Consumer<String> progress) throws IOException;

  /** Returns whether the key has too little stake in a module, and the registry still has more. */
  boolean hasUnrecordedLoss(Membership member) throws IOException;

  /** Returns how much of a total bond the registry accepts now. The outlook must have the key. */
  BondPlan bondPlan(Membership member, EpochOutlook outlook, BigInteger bond) throws IOException;

  /**
   * Plans to register the key or bring it back, raise its bond to a total, and set its endpoint.
   *
   * @param signer the bridge key's signer, which proves possession of the key
   */
  Plan join(Membership member, BridgeSigner signer, Endpoint endpoint, BigInteger bond)
      throws IOException;

  /** Plans to top up the key's account to the given balance. */
  Plan fund(Membership member, BigInteger balance) throws IOException;

  /**
   * Plans to remove the key from the next epoch or, where that needs a request, to shorten the
   * unbonding of a key that has left.
   */
  Plan leave(Membership member) throws IOException;

  /** Plans to move the bond to another key. */
  Plan rotateKey(Membership member, BridgeKey next) throws IOException;

  /** Plans to pay the bond of a key that has left back to its owner. */
  Plan withdraw(Membership member) throws IOException;
}
