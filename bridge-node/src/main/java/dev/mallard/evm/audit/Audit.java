package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.evm.stake.CoverageReader;
import dev.mallard.evm.stake.StakeModule;
import dev.mallard.evm.stake.StakeTrust;
import dev.mallard.family.audit.StreamFault;
import dev.mallard.family.audit.StreamProgress;
import dev.mallard.family.connect.Finding;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Audits the connection between two chains. It sends no transaction, and trusts both RPC endpoints.
 */
public final class Audit {
  private static final int ATTEMPTS_MAX = 3;
  private static final int PROPOSALS_MAX = 1_000;

  private final List<AuditReport.Token> tokens = new ArrayList<>();
  private final List<String> mismatches = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Optional<BigDecimal> coinValue;

  private Audit(Optional<BigDecimal> coinValue) {
    this.coinValue = coinValue;
  }

  /**
   * Runs the audit, and repeats it if a reorg interrupts it, for at most {@link #ATTEMPTS_MAX}
   * attempts.
   *
   * @param coinValue the value of one native token of the first chain in native tokens of the
   *     second, if the user gave it
   * @throws IOException if a chain cannot be read, a chain file does not match its chain, or every
   *     attempt is interrupted
   */
  public static AuditReport run(ChainFile first, ChainFile second, Optional<BigDecimal> coinValue)
      throws IOException {
    try (DeployedChain a = DeployedChain.connect(first);
        DeployedChain b = DeployedChain.connect(second)) {
      ConnectionComparison.requireNoError(DeploymentCheck.run(a));
      ConnectionComparison.requireNoError(DeploymentCheck.run(b));
      for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        Optional<AuditReport> report = new Audit(coinValue).attempt(a, b);
        if (report.isPresent()) {
          return report.get();
        }
      }
      throw new IOException("a reorg interrupted each of " + ATTEMPTS_MAX + " attempts");
    }
  }

  /** Runs the audit once; returns empty if a reorg has replaced a block that was read. */
  private Optional<AuditReport> attempt(DeployedChain a, DeployedChain b) throws IOException {
    PinnedChain earlyA = PinnedChain.newest(a.file(), a.chain(), a.version());
    PinnedChain earlyB = PinnedChain.newest(b.file(), b.chain(), b.version());
    BridgeHistory historyA = new BridgeHistory(a.file(), earlyB.id());
    BridgeHistory historyB = new BridgeHistory(b.file(), earlyA.id());
    historyA.extend(earlyA);
    historyB.extend(earlyB);
    ConsistentCut cut = ConsistentCut.from(earlyA.advance(), earlyB.advance());
    historyA.extend(cut.first());
    historyB.extend(cut.second());
    List<AuditReport.Chain> chains =
        List.of(summary(cut.first(), cut.second()), summary(cut.second(), cut.first()));
    for (AuditReport.Chain chain : chains) {
      StakeCoverage coverage = chain.validatorSource().coverage();
      if (coverage.isBelowTwoThirds()) {
        warnings.add("chain " + chain.id() + ": " + coverage.describe() + ", less than two thirds");
      }
    }
    Obligations obligations = Obligations.read(cut, historyA, historyB);
    List<StreamProgress> streams = obligations.streams();
    checkStream(streams.getFirst(), cut.first(), cut.second());
    checkStream(streams.getLast(), cut.second(), cut.first());
    addTokens(new TokenAudit(cut.first(), cut.second(), obligations), historyA, historyB);
    addTokens(new TokenAudit(cut.second(), cut.first(), obligations), historyB, historyA);
    List<EscrowCover> covers = addExposure(cut);
    ConnectionComparison.compareBindings(a, b).forEach(this::addFinding);
    for (PinnedChain read : List.of(earlyA, earlyB, cut.first(), cut.second())) {
      if (!read.isCanonical()) {
        return Optional.empty();
      }
    }
    if (cut.first().block() < earlyA.block() || cut.second().block() < earlyB.block()) {
      // A reorg has shortened a chain, so its scanned history includes blocks beyond the cut.
      return Optional.empty();
    }
    return Optional.of(new AuditReport(chains, streams, tokens, covers, mismatches, warnings));
  }

  private List<EscrowCover> addExposure(ConsistentCut cut) throws IOException {
    Optional<BigDecimal> inverse =
        coinValue.map(rate -> BigDecimal.ONE.divide(rate, MathContext.DECIMAL128));
    List<EscrowCover> covers =
        List.of(
            Exposure.cover(cut.first(), cut.second(), tokens, coinValue),
            Exposure.cover(cut.second(), cut.first(), tokens, inverse));
    Exposure.missingLimits(tokens).forEach(missing -> warnings.add(missing.warning()));
    covers.forEach(cover -> Exposure.warning(cover).ifPresent(warnings::add));
    return covers;
  }

  private void addTokens(TokenAudit audit, BridgeHistory origin, BridgeHistory remote)
      throws IOException {
    Set<BridgeAddress> addresses = new LinkedHashSet<>(origin.originTokens);
    addresses.addAll(remote.wrappedTokens);
    for (BridgeAddress address : addresses) {
      AuditReport.Token token = audit.read(address);
      tokens.add(token);
      mismatches.addAll(TokenAudit.mismatches(token));
    }
  }

  private void checkStream(StreamProgress stream, PinnedChain source, PinnedChain destination) {
    if (!stream.isGenuine()) {
      mismatches.add(StreamFault.ofEntries(stream).text());
      return;
    }
    try {
      new CertifiedBlock(source, destination)
          .fault()
          .ifPresent(fault -> mismatches.add(fault.text()));
    } catch (IOException unread) {
      warnings.add(
          ("the block hashes of chain " + source.id() + " were not checked for a reorg: ")
              + unread.getMessage());
    }
  }

  private void addFinding(Finding finding) {
    String text = finding.part() + ": " + finding.detail();
    switch (finding.severity()) {
      case OK -> {}
      case WARNING, INCOMPLETE -> warnings.add(text);
      case ERROR -> mismatches.add(text + "; " + finding.remedy());
    }
  }

  private static AuditReport.Chain summary(PinnedChain pinned, PinnedChain other)
      throws IOException {
    StakeRegistry registry = pinned.registry();
    BigInteger epoch = callView(registry.epoch());
    List<StakeRegistry.Validator> set =
        epoch.signum() == 0 ? List.of() : callView(registry.table(epoch)).component1();
    BigInteger stake =
        set.stream().map(validator -> validator.stake).reduce(BigInteger.ZERO, BigInteger::add);
    boolean hasLimits = pinned.version().has(STAKE_LIMITS);
    return new AuditReport.Chain(
        pinned.id(),
        pinned.block(),
        pinned.time(),
        epoch.longValueExact(),
        set.size(),
        hasLimits ? stake.subtract(callView(registry.slashed())) : stake,
        hasLimits ? Optional.of(callView(registry.stakeFloor())) : Optional.empty(),
        Optional.of(callView(pinned.inbox().tableEnd(other.number())))
            .filter(end -> end.signum() != 0)
            .map(ChainTime::instant),
        roles(pinned),
        GovernanceReader.read(pinned, List.of(other.id()), PROPOSALS_MAX),
        validatorSource(pinned));
  }

  private static AuditReport.ValidatorSource validatorSource(PinnedChain pinned)
      throws IOException {
    Optional<StakeModule> module = StakeModule.of(pinned.chain(), pinned.registry());
    return new AuditReport.ValidatorSource(
        CoverageReader.ofRunningNodes(pinned),
        module.isEmpty()
            ? Optional.empty()
            : Optional.of(StakeTrust.describe(module.get().source())));
  }

  private static List<AuditReport.Roles> roles(PinnedChain pinned) throws IOException {
    List<AuditReport.Roles> roles = new ArrayList<>();
    for (var contract : pinned.guarded().entrySet()) {
      BridgeAddress admin = callAddressView(contract.getValue().admin());
      BridgeAddress guardian = callAddressView(contract.getValue().guardian());
      boolean isCouncil = pinned.council(admin.toHex()).isPresent();
      roles.add(new AuditReport.Roles(contract.getKey(), admin, isCouncil, guardian));
    }
    return roles;
  }
}
