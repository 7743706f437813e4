package dev.mallard.operations.evm.port;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RemoteSet;
import dev.mallard.operations.evm.connect.ValidatorSourceText;
import dev.mallard.operations.evm.node.PolledChain;
import dev.mallard.operations.evm.recovery.FalseCertificates;
import dev.mallard.operations.evm.validator.LostStake;
import dev.mallard.operations.evm.validator.OutlookReader;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.model.account.KeyBalance;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.operations.family.model.validator.KeyStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the StakeRegistry of an EVM chain. */
record EvmRegistry(DeployedChain chain, PolledChain polled) implements RegistryPort {

  @Override
  public BigInteger epoch() throws IOException {
    return chain.read(chain.registryReader().epoch());
  }

  @Override
  public StakeTable finalSet() throws IOException {
    return chain.finalRegistry().table();
  }

  @Override
  public Optional<NamedTable> validatorSet(BigInteger epoch) throws IOException {
    return RemoteSet.of(chain, epoch);
  }

  @Override
  public BigInteger slashed(TrustedSet set) throws IOException {
    StakeRegistryReader registry = chain.registryReader();
    ContractsVersion version = chain.version();
    if (version.has(STAKE_LIMITS) && set.epoch().equals(chain.read(registry.epoch()))) {
      return chain.read(registry.slashed());
    }
    BigInteger slashed = BigInteger.ZERO;
    for (ValidatorSet.Member member : set.validators().members()) {
      if (FalseCertificates.isSlashed(chain, version, member.key())) {
        slashed = slashed.add(member.stake());
      }
    }
    return slashed;
  }

  @Override
  public List<String> describeStake(Set<BridgeAddress> excluded) throws IOException {
    return ValidatorSourceText.lines(chain, excluded);
  }

  @Override
  public KeyStatus status(BridgeAddress key) throws IOException {
    return new KeyStatus(
        !chain.read(chain.registryReader().ownerOf(key)).equals(BridgeAddress.ZERO),
        chain.read(chain.registryReader().isActive(key)),
        LostStake.affects(chain.chain(), chain.file().registry(), key));
  }

  @Override
  public Candidates candidates(Set<BridgeAddress> excluded, Set<BridgeAddress> admitted)
      throws IOException {
    return FirstEpoch.readCandidates(chain, excluded, admitted);
  }

  @Override
  public EpochOutlook outlook(Optional<BridgeAddress> own) throws IOException {
    return OutlookReader.read(chain.file().registry(), chain.chain(), own);
  }

  @Override
  public Optional<BigInteger> bondMin() throws IOException {
    return chain.read(chain.registryReader().stakeModule()).equals(BridgeAddress.ZERO)
        ? Optional.of(chain.read(chain.registryReader().bondMin()))
        : Optional.empty();
  }

  @Override
  public KeyBalance balance(BridgeAddress key) throws IOException {
    BigInteger wei = chain.chain().balance(key.toHex());
    return new KeyBalance(
        wei, BigInteger.ZERO, wei.signum() == 0 && chain.chain().feePerGas().signum() > 0);
  }

  @Override
  public StakeCoverage coverage(long blockMin) throws IOException {
    return polled.coverage(blockMin);
  }
}
