package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.STAKE_LIMITS;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.ConnectionComparison.Finding;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.evm.message.StreamProgress;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.RemoteFunctionCall;

/** Audits the connection between two chains. It only reads, and trusts both RPCs. */
public final class Audit {
  private static final int ATTEMPTS_MAX = 3;
  private static final int PROPOSALS_MAX = 1_000;

  private final List<AuditReport.Token> tokens = new ArrayList<>();
  private final List<String> mismatches = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private Audit() {}

  /**
   * Reads both chains.
   *
   * @throws IOException if a chain cannot be read, or a file does not describe its chain
   */
  public static AuditReport run(ChainFile first, ChainFile second) throws IOException {
    try (ChainClient one = ChainClient.connect(first);
        ChainClient other = ChainClient.connect(second)) {
      DeployedChain a = new DeployedChain(first, one);
      DeployedChain b = new DeployedChain(second, other);
      ConnectionComparison.requireNoError(DeploymentCheck.run(a));
      ConnectionComparison.requireNoError(DeploymentCheck.run(b));
      for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        Optional<AuditReport> report = new Audit().attempt(a, b);
        if (report.isPresent()) {
          return report.get();
        }
      }
      throw new IOException("a reorg interrupted each of " + ATTEMPTS_MAX + " attempts");
    }
  }

  /** Empty if a reorg has replaced a block that was read. */
  private Optional<AuditReport> attempt(DeployedChain a, DeployedChain b) throws IOException {
    PinnedChain earlyA = newest(a);
    PinnedChain earlyB = newest(b);
    BridgeHistory ofA = new BridgeHistory(a.file(), earlyB.id());
    BridgeHistory ofB = new BridgeHistory(b.file(), earlyA.id());
    ofA.extend(earlyA);
    ofB.extend(earlyB);
    ConsistentCut cut = ConsistentCut.from(earlyA.advance(), earlyB.advance());
    ofA.extend(cut.first());
    ofB.extend(cut.second());
    List<AuditReport.Chain> chains =
        List.of(summary(cut.first(), cut.second()), summary(cut.second(), cut.first()));
    Obligations obligations = Obligations.read(cut, ofA, ofB);
    List<StreamProgress> streams = obligations.streams();
    streams.stream().filter(stream -> !stream.isGenuine()).forEach(this::noteForgery);
    addTokens(new TokenAudit(cut.first(), cut.second(), obligations), ofA, ofB);
    addTokens(new TokenAudit(cut.second(), cut.first(), obligations), ofB, ofA);
    ConnectionComparison.compareBindings(a, b).forEach(this::note);
    for (PinnedChain read : List.of(earlyA, earlyB, cut.first(), cut.second())) {
      if (!read.isCanonical()) {
        return Optional.empty();
      }
    }
    if (cut.first().block() < earlyA.block() || cut.second().block() < earlyB.block()) {
      return Optional.empty(); // the history has blocks that the cut lacks
    }
    return Optional.of(new AuditReport(chains, streams, tokens, mismatches, warnings));
  }

  private static PinnedChain newest(DeployedChain side) throws IOException {
    ContractsVersion version = side.version();
    return PinnedChain.newest(side.file(), side.chain(), version);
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

  private void noteForgery(StreamProgress stream) {
    mismatches.add(
        "the first "
            + stream.executed()
            + " entries that chain "
            + stream.destination()
            + " executed are not those that chain "
            + stream.source()
            + " sent: a forgery"
            + (stream.executed() > stream.sent() ? ", unless the source's RPC is out of sync" : "")
            + "; see the runbook in docs/SECURITY.md");
  }

  private void note(Finding finding) {
    String text = finding.part() + ": " + finding.detail();
    switch (finding.severity()) {
      case OK -> {}
      case WARNING, INCOMPLETE -> warnings.add(text);
      case ERROR -> mismatches.add(text + "; " + finding.remedy());
    }
  }

  private static AuditReport.Chain summary(PinnedChain at, PinnedChain other) throws IOException {
    ContractViews contracts = at.contracts();
    StakeRegistry registry = contracts.registry();
    BigInteger epoch = ask(registry.epoch());
    List<?> set = epoch.signum() == 0 ? List.of() : ask(registry.table(epoch)).component1();
    BigInteger stake =
        set.stream()
            .map(validator -> ((StakeRegistry.Validator) validator).stake)
            .reduce(BigInteger.ZERO, BigInteger::add);
    boolean hasLimits = at.version().has(STAKE_LIMITS);
    return new AuditReport.Chain(
        at.id(),
        at.block(),
        at.time(),
        epoch.longValueExact(),
        set.size(),
        hasLimits ? stake.subtract(ask(registry.slashed())) : stake,
        hasLimits ? Optional.of(ask(registry.stakeFloor())) : Optional.empty(),
        Optional.of(ask(contracts.inbox().tableEnd(other.number())))
            .filter(end -> end.signum() != 0)
            .map(PinnedChain::instant),
        List.of(
            roles(at, "Outbox", contracts.outbox().admin(), contracts.outbox().guardian()),
            roles(at, "Inbox", contracts.inbox().admin(), contracts.inbox().guardian()),
            roles(at, "TokenBridge", contracts.bridge().admin(), contracts.bridge().guardian())),
        GovernanceReader.read(at, List.of(other.id()), PROPOSALS_MAX));
  }

  private static AuditReport.Roles roles(
      PinnedChain at,
      String contract,
      RemoteFunctionCall<String> admin,
      RemoteFunctionCall<String> guardian)
      throws IOException {
    String account = ask(admin);
    return new AuditReport.Roles(
        contract,
        BridgeAddress.fromHex(account),
        GovernanceReader.council(at, account).isPresent(),
        BridgeAddress.fromHex(ask(guardian)));
  }
}
