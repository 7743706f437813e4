package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandTexts;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.connect.Admission;
import dev.mallard.algorand.validator.AlgorandMembership;
import dev.mallard.family.RegistryPlanner;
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

/** Plans calls of the StakeRegistry of an Algorand network. */
record AlgorandRegistryPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements RegistryPlanner {
  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new Admission(deployment.chain()).plan(wallet, reviewed);
  }

  @Override
  public Membership membership(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException {
    if (authorization.isPresent()) {
      throw new IOException(AlgorandTexts.NO_AUTHORIZATIONS);
    }
    return new Membership(key, Optional.empty());
  }

  @Override
  public void requireUnused(Membership member, Consumer<String> progress) {
    // Attestations name their Outbox, so no other deployment on this network takes them as
    // evidence.
  }

  @Override
  public boolean hasUnrecordedLoss(Membership member) {
    return false;
  }

  @Override
  public BondPlan bondPlan(Membership member, EpochOutlook outlook, BigInteger bond)
      throws IOException {
    return bond(member).bondPlan(outlook, bond);
  }

  @Override
  public Plan join(Membership member, BridgeSigner signer, Endpoint endpoint, BigInteger bond)
      throws IOException {
    return bond(member).planJoin(signer, endpoint, bond);
  }

  @Override
  public Plan fund(Membership member, BigInteger balance) throws IOException {
    return bond(member).planFunding(balance);
  }

  @Override
  public Plan leave(Membership member) throws IOException {
    return bond(member).planLeave();
  }

  @Override
  public Plan rotateKey(Membership member, BridgeKey next) throws IOException {
    throw new IOException(AlgorandTexts.NO_KEY_ROTATION);
  }

  @Override
  public Plan withdraw(Membership member) throws IOException {
    return bond(member).planWithdrawal();
  }

  private AlgorandMembership bond(Membership member) throws IOException {
    return new AlgorandMembership(deployment.chain(), wallet, member.key());
  }
}
