package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.algorand.port.AlgorandDeployment.unsigned;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.connect.Admission;
import dev.mallard.operations.algorand.validator.AlgorandMembership;
import dev.mallard.operations.algorand.validator.RegistrySnapshot;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.model.account.KeyBalance;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the StakeRegistry of an Algorand network. */
record AlgorandRegistry(AlgorandDeployment deployment) implements RegistryPort {
  @Override
  public BigInteger epoch() throws IOException {
    return unsigned(
        deployment.chain().reader().registryState().map(state -> state.value().epoch()).orElse(0L));
  }

  @Override
  public StakeTable finalSet() throws IOException {
    return validatorSet(epoch())
        .orElseThrow(() -> new IOException(deployment.label() + " has no epoch yet"))
        .table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException {
    if (epoch.signum() == 0 || epoch.bitLength() >= Long.SIZE) {
      return Optional.empty();
    }
    return deployment
        .chain()
        .reader()
        .localTable(deployment.id(), new Epoch(epoch.longValueExact()))
        .map(stored -> new NamedTable(stored.value().table(), stored.value().end()));
  }

  @Override
  public BigInteger slashed(TrustedSet set) throws IOException {
    Optional<RegistryState> current =
        deployment
            .chain()
            .reader()
            .registryState()
            .map(At::value)
            .filter(state -> state.epoch() == set.epoch().longValue());
    if (current.isPresent()) {
      return BigInteger.valueOf(current.get().slashedStake());
    }
    BigInteger slashed = BigInteger.ZERO;
    for (ValidatorSet.Member member : set.validators().members()) {
      // A validator that has withdrawn its bond counts as slashed, because it too has no stake left
      // to lose.
      if (deployment
          .chain()
          .reader()
          .bond(member.key())
          .map(bond -> bond.value().isSlashed())
          .orElse(true)) {
        slashed = slashed.add(member.stake());
      }
    }
    return slashed;
  }

  @Override
  public List<String> describeStake(Set<BridgeAddress> excluded) {
    return List.of(
        deployment.file().title()
            + ": "
            + new StakeCoverage(StakeSource.BONDS, Optional.empty()).describe()
            + ".");
  }

  @Override
  public KeyStatus status(BridgeAddress key) throws IOException {
    Optional<Bond> bond = deployment.chain().reader().bond(key).map(At::value);
    return new KeyStatus(
        bond.isPresent(),
        validatorSet(epoch()).filter(set -> set.table().indexOf(key).isPresent()).isPresent(),
        /* hasLostStake= */ false); // Only bonds count on Algorand.
  }

  @Override
  public Candidates candidates(Set<BridgeAddress> excluded, Set<BridgeAddress> admitted)
      throws IOException {
    return new Admission(deployment.chain()).candidates(excluded, admitted);
  }

  @Override
  public EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException {
    return RegistrySnapshot.read(deployment.chain(), own).outlook(own);
  }

  @Override
  public Optional<BigInteger> bondMin() throws IOException {
    return Optional.of(AlgorandMembership.bondMin(deployment.chain()));
  }

  @Override
  public KeyBalance balance(BridgeAddress key) throws IOException {
    AlgorandChain chain = deployment.chain();
    Account account = chain.reader().account(BridgeKeyAccount.address(key));
    return new KeyBalance(
        BigInteger.valueOf(account.spendable()),
        BigInteger.valueOf(account.amount() - account.spendable()),
        account.spendable() < chain.params().minFee());
  }
}
