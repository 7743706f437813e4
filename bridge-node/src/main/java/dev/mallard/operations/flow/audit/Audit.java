package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.connect.Administrator;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.flow.connect.Comparison;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Audits the connection between two chains. It sends no transaction, and trusts both RPC endpoints.
 */
public final class Audit {
  /**
   * The system property for the milliseconds between two polls of an RPC that lacks a sent entry.
   * It is for tests whose chains stand still, where waiting changes nothing.
   */
  public static final String POLL_PROPERTY = "mallard.audit.poll-millis";

  private static final int ATTEMPTS_MAX = 3;

  private final List<Finding> findings = new ArrayList<>();
  private final Optional<BigDecimal> coinValue;
  private final List<Acknowledgement> acknowledged;

  private Audit(Optional<BigDecimal> coinValue, List<Acknowledgement> acknowledged) {
    this.coinValue = coinValue;
    this.acknowledged = acknowledged;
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
  public static AuditReport run(Deployment first, Deployment second, Optional<BigDecimal> coinValue)
      throws IOException {
    return run(
        new SnapshotSeries(first, second.id()),
        new SnapshotSeries(second, first.id()),
        coinValue,
        List.of());
  }

  /**
   * Runs the audit without reading the logs again that an earlier audit has read. A shortfall is an
   * amount of a token's backing that is missing. The audit expects exactly the shortfalls that the
   * user has acknowledged as known, at most one for each token.
   */
  public static AuditReport run(
      SnapshotSeries first,
      SnapshotSeries second,
      Optional<BigDecimal> coinValue,
      List<Acknowledgement> acknowledged)
      throws IOException {
    Comparison.requireNoError(first.chain().check());
    Comparison.requireNoError(second.chain().check());
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<AuditReport> report = new Audit(coinValue, acknowledged).attempt(first, second);
      if (report.isPresent()) {
        return report.get();
      }
      first.reset();
      second.reset();
    }
    throw new IOException("a reorg interrupted each of " + ATTEMPTS_MAX + " attempts");
  }

  /** Runs the audit once; returns empty if a reorg has replaced a block that was read. */
  private Optional<AuditReport> attempt(SnapshotSeries first, SnapshotSeries second)
      throws IOException {
    // A scan of the logs can outlast the time for which a node keeps a block's state, so both scans
    // must end before either chain's block is chosen.
    first.scanWithRoutes();
    second.scanWithRoutes();
    ConsistentCut cut = ConsistentCut.of(first.next(), second.next());
    Deployment a = first.chain();
    Deployment b = second.chain();
    List<AuditReport.Chain> chains = List.of(cut.first().summary(), cut.second().summary());
    for (AuditReport.Chain chain : chains) {
      StakeCoverage coverage = chain.validatorSource().coverage();
      if (coverage.isBelowTwoThirds()) {
        findings.add(
            AuditCode.STAKE_COVERAGE.warning(
                chain.label() + ": " + coverage.describe() + ", less than two thirds"));
      }
      if (chain.freeSlots().equals(Optional.of(0L))) {
        findings.add(
            AuditCode.NO_FREE_SLOT.warning(
                chain.label()
                    + " has no free slot for a delayed payout, so transfers above a rate limit are refunded:",
                "see `mallard token slots`"));
      }
    }
    checkAdministrator(a, b);
    checkAdministrator(b, a);
    Solvency solvency =
        Solvency.read(
            cut, acknowledged.stream().filter(one -> !RouteAudit.isAboutRoute(one, cut)).toList());
    List<EscrowCover> covers = readCovers(cut, solvency.tokens());
    solvency.check(findings);
    chains.forEach(this::checkCode);
    Exposure.missingLimits(solvency.tokens())
        .forEach(missing -> findings.add(missing.warning(cut)));
    for (AuditReport.Token token : solvency.tokens()) {
      ForgeryLoss.of(token, chains)
          .forEach(loss -> loss.warning(token, cut).ifPresent(findings::add));
    }
    Exposure.warning(covers.getFirst(), a.label(), chains.getLast()).ifPresent(findings::add);
    Exposure.warning(covers.getLast(), b.label(), chains.getFirst()).ifPresent(findings::add);
    Comparison.compareBindings(a, b).forEach(this::addComparison);
    if (hasNotice(chains, Kind.WEAKNESS)) {
      findings.add(
          AuditCode.OLD_CONTRACTS.warning(
              "deployed contracts cannot be upgraded:",
              "holders avoid these weaknesses by moving to a"
                  + " successor bridge, between EVM chains with `mallard migrate`; for Algorand, see"
                  + " \"Move to a successor\" in docs/operate/ALGORAND.md"));
    }
    // Token routes are audited last. A node keeps a block's state only briefly, and a slow route
    // must not use up the time that the other checks need.
    RouteAudit routes =
        RouteAudit.run(cut, first.routeBounds(), second.routeBounds(), acknowledged);
    if (!cut.first().isCanonical() || !cut.second().isCanonical()) {
      return Optional.empty();
    }
    // The TokenBridge's shortfalls are computed before the token routes' findings are added to the
    // list. Some failures in that list mark the shortfalls' amounts as uncertain, but a token
    // route's failure says nothing about the TokenBridge.
    boolean isRewinding = hasNotice(chains, Kind.REWIND);
    List<Shortfall> shortfalls = new ArrayList<>(solvency.shortfalls(findings, isRewinding));
    shortfalls.addAll(
        routes.shortfalls(
            !isRewinding && solvency.streams().stream().allMatch(StreamProgress::isGenuine)));
    findings.addAll(solvency.writeOffs(findings, isRewinding));
    routes.verdicts().forEach(route -> findings.addAll(route.findings()));
    return Optional.of(
        new AuditReport(
            chains,
            solvency.streams(),
            solvency.tokens(),
            covers,
            shortfalls,
            findings,
            routes.reports(),
            routes.verdicts()));
  }

  private static boolean hasNotice(List<AuditReport.Chain> chains, Kind kind) {
    return chains.stream().anyMatch(chain -> !chain.governance().of(kind).isEmpty());
  }

  private List<EscrowCover> readCovers(ConsistentCut cut, List<AuditReport.Token> tokens)
      throws IOException {
    Optional<BigDecimal> inverse =
        coinValue.map(rate -> BigDecimal.ONE.divide(rate, MathContext.DECIMAL128));
    return List.of(
        Exposure.cover(cut.first().deployment(), cut.second().deployment(), tokens, coinValue),
        Exposure.cover(cut.second().deployment(), cut.first().deployment(), tokens, inverse));
  }

  private void checkCode(AuditReport.Chain chain) {
    chain.code().forEach(code -> code.finding(chain.label()).ifPresent(findings::add));
  }

  private void checkAdministrator(Deployment chain, Deployment remote) throws IOException {
    Administrator administrator = chain.administrator();
    String remedy = administrator.remedy().orElse("");
    administrator
        .escrowRisk(chain.id(), remote.id())
        .map(risk -> AuditCode.ADMINISTRATOR.warning(remedy.isEmpty() ? risk : risk + ";", remedy))
        .ifPresent(findings::add);
  }

  /**
   * Adds a result of {@code mallard check}. Only an error fails the audit, and shows its remedy.
   */
  private void addComparison(Finding found) {
    if (found.severity() == Severity.ERROR) {
      findings.add(found.withDetail(found.detail() + ";"));
    } else if (found.severity() == Severity.WARNING || found.fails()) {
      findings.add(found.withSeverity(Severity.WARNING).withRemedy(""));
    }
  }
}
