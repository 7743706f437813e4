package dev.mallard.cli.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.node.api.json.GovernanceJson;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.audit.StreamProgress;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.flow.audit.Exposure;
import dev.mallard.operations.flow.audit.ForgeryLoss;
import dev.mallard.stake.RsmId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code --json} output of {@code mallard audit}. */
public record AuditJson(
    boolean ok,
    List<String> mismatches,
    List<String> unverified,
    List<String> warnings,
    List<Chain> chains,
    List<StreamProgress> streams,
    List<Token> tokens,
    List<RsmId> chainsWithoutNodeStatus,
    List<Exposure.MissingLimit> missingLimits,
    List<EscrowCover> connections,
    List<Shortfall> shortfalls,
    List<ForgeryLoss> forgeryLosses,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RouteReport> routes) {

  record Chain(
      RsmId chain,
      long block,
      Instant blockAt,
      String contractsVersion,
      long epoch,
      int validators,
      BigInteger stake,
      Optional<BigInteger> stakeFloor,
      Optional<Instant> remoteSetExpiresAt,
      List<AuditReport.Roles> roles,
      List<CodeCheck> code,
      List<GovernanceJson.Notice> notices,
      ValidatorSource validatorSource,
      Optional<Long> freeSlots) {}

  /**
   * Where the validators get their weight.
   *
   * @param coverage the share of the chain's stake that runs a bridge node, from 0 to 1, if known
   */
  record ValidatorSource(String source, Optional<BigDecimal> coverage, Optional<String> trust) {}

  record Token(
      String symbol,
      int decimals,
      AuditReport.Origin origin,
      AuditReport.Wrapped wrapped,
      Map<AuditReport.InFlight, BigInteger> inFlight,
      BigInteger difference,
      BigInteger shortfall) {}

  public static AuditJson of(AuditReport report, List<RsmId> chainsWithoutStatus) {
    return new AuditJson(
        report.isOk(),
        report.mismatches(),
        report.unverified(),
        report.warnings(),
        report.chains().stream().map(AuditJson::chain).toList(),
        report.streams(),
        report.tokens().stream().map(AuditJson::token).toList(),
        chainsWithoutStatus,
        Exposure.missingLimits(report.tokens()),
        report.covers(),
        report.shortfalls(),
        report.tokens().stream()
            .flatMap(token -> ForgeryLoss.of(token, report.chains()).stream())
            .toList(),
        report.routes());
  }

  private static Chain chain(AuditReport.Chain chain) {
    return new Chain(
        chain.id(),
        chain.block(),
        chain.time(),
        chain.governance().version(),
        chain.epoch(),
        chain.validators(),
        chain.stake(),
        chain.stakeFloor(),
        chain.remoteSetExpiry(),
        chain.roles(),
        chain.code(),
        GovernanceJson.notices(chain.governance().notices()),
        new ValidatorSource(
            chain.validatorSource().coverage().source().label(),
            chain.validatorSource().coverage().share(),
            chain.validatorSource().trust()),
        chain.freeSlots());
  }

  private static Token token(AuditReport.Token token) {
    Map<AuditReport.InFlight, BigInteger> inFlight = new EnumMap<>(AuditReport.InFlight.class);
    for (AuditReport.InFlight kind : AuditReport.InFlight.values()) {
      inFlight.put(kind, token.inFlight(kind));
    }
    return new Token(
        token.symbol(),
        token.decimals(),
        token.origin(),
        token.wrapped(),
        inFlight,
        token.difference(),
        token.origin().shortfall());
  }
}
