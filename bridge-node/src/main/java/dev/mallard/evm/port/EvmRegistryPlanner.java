package dev.mallard.evm.port;

import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.validator.AuthorizedOperator;
import dev.mallard.evm.validator.KeyReuse;
import dev.mallard.evm.validator.Operator;
import dev.mallard.evm.validator.Registration;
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

/** Plans calls of the StakeRegistry of an EVM chain. */
record EvmRegistryPlanner(WritableChain chain) implements RegistryPlanner {

  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new FirstEpoch(chain, reviewed).plan();
  }

  @Override
  public Membership membership(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException {
    Operator operator =
        AuthorizedOperator.resolve(chain.file().registry(), chain.wallet(), key, authorization);
    return new Membership(
        key,
        operator instanceof AuthorizedOperator authorized
            ? Optional.of(authorized.delegation())
            : Optional.empty());
  }

  @Override
  public void requireUnused(Membership member, Consumer<String> progress) throws IOException {
    if (!registration(member).isRegistered()) {
      new KeyReuse(chain.chain(), chain.file().registry(), progress).requireSafe(member.key());
    }
  }

  @Override
  public boolean hasUnrecordedLoss(Membership member) throws IOException {
    return registration(member).hasUnrecordedLoss();
  }

  @Override
  public BondPlan bondPlan(Membership member, EpochOutlook outlook, BigInteger bond)
      throws IOException {
    return registration(member).bondPlan(outlook, bond);
  }

  @Override
  public Plan join(Membership member, BridgeSigner signer, Endpoint endpoint, BigInteger bond)
      throws IOException {
    return registration(member).planJoin(signer, endpoint, bond);
  }

  @Override
  public Plan fund(Membership member, BigInteger balance) throws IOException {
    return registration(member).planFunding(balance);
  }

  @Override
  public Plan leave(Membership member) throws IOException {
    return registration(member).planLeave();
  }

  @Override
  public Plan rotateKey(Membership member, BridgeKey next) throws IOException {
    return registration(member).planKeyRotation(next);
  }

  @Override
  public Plan withdraw(Membership member) throws IOException {
    return registration(member).planWithdrawal();
  }

  private Registration registration(Membership member) {
    Wallet wallet = chain.wallet();
    Operator operator =
        member.delegation().isPresent()
            ? AuthorizedOperator.of(wallet, member.delegation().get())
            : new Operator.Direct(wallet);
    return new Registration(chain.file().registry(), operator, member.key());
  }
}
