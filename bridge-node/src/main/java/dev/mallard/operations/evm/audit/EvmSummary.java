package dev.mallard.operations.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.price.PriceNotices;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.evm.stake.StakeTrust;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the validators, roles and governance of an EVM chain at a pinned block. */
final class EvmSummary {
  private static final int PROPOSALS_MAX = 1_000;

  private EvmSummary() {}

  static AuditReport.Chain read(PinnedChain pinned, RsmId remote, List<CodeCheck> code)
      throws IOException {
    StakeRegistryReader registry = pinned.registryReader();
    BigInteger epoch = pinned.read(registry.epoch());
    List<ValidatorSet.Member> set =
        epoch.signum() == 0 ? List.of() : pinned.read(registry.table(epoch)).members();
    BigInteger stake =
        set.stream().map(ValidatorSet.Member::stake).reduce(BigInteger.ZERO, BigInteger::add);
    boolean hasLimits = pinned.version().has(STAKE_LIMITS);
    return new AuditReport.Chain(
        pinned.id(),
        pinned.block(),
        pinned.time(),
        epoch.longValueExact(),
        set.size(),
        hasLimits ? stake.subtract(pinned.read(registry.slashed())) : stake,
        hasLimits ? Optional.of(pinned.read(registry.stakeFloor())) : Optional.empty(),
        pinned.trustedUntil(remote),
        roles(pinned, code),
        code,
        GovernanceReader.read(
            pinned, List.of(remote), PROPOSALS_MAX, new PriceNotices(), ProposalTokens.newCache()),
        validatorSource(pinned),
        Optional.empty(),
        pinned.currency().label(),
        pinned.file().label(),
        pinned.file().title());
  }

  private static AuditReport.ValidatorSource validatorSource(PinnedChain pinned)
      throws IOException {
    Optional<StakeModule> module = StakeModule.of(pinned, pinned.registryReader());
    return new AuditReport.ValidatorSource(
        CoverageReader.forAudit(pinned),
        module.isEmpty()
            ? Optional.empty()
            : Optional.of(StakeTrust.describe(module.get().source())));
  }

  private static List<AuditReport.Roles> roles(PinnedChain pinned, List<CodeCheck> code)
      throws IOException {
    List<AuditReport.Roles> roles = new ArrayList<>();
    for (var contract : pinned.guardedReaders().entrySet()) {
      BridgeAddress admin = pinned.read(contract.getValue().admin());
      BridgeAddress guardian = pinned.read(contract.getValue().guardian());
      boolean isCouncil =
          code.stream()
              .anyMatch(one ->
                  one.address().equals(admin)
                      && one.contract().equals("Council")
                      && one.status() == CodeCheck.Status.RELEASED);
      roles.add(
          new AuditReport.Roles(contract.getKey(), admin, isCouncil, guardian, Optional.empty()));
    }
    return roles;
  }
}
