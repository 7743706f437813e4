package dev.mallard.operations.flow.audit;

import dev.mallard.chain.model.RateLimit;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.Token;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.flow.register.TokenSetup;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The most that one chain's validators could take of a token's present escrow by a forgery. They
 * either have it paid out on the origin chain, or mint wrapped tokens that they redeem later.
 * Amounts are in the token's smallest unit on its origin chain.
 *
 * @param from the chain whose validators forge
 * @param to the chain that pays or mints, and whose rate limit applies
 * @param atOnce the loss before any pause, if the forgers wait until the limit is unused
 * @param withinHour the bound of docs/reference/SECURITY.md for a pause after an hour
 * @param withinDay the same for a pause after a day
 */
public record ForgeryLoss(
    String symbol,
    RsmId origin,
    BridgeAddress address,
    RsmId from,
    RsmId to,
    Basis basis,
    BigInteger escrow,
    BigInteger atOnce,
    BigInteger withinHour,
    BigInteger withinDay) {
  static final String REMEDY =
      "see `mallard token limit`, and run `mallard watch` with a guardian's key (docs/operate/WATCHER.md)";

  /** What bounds the loss. */
  public enum Basis {
    RATE_LIMIT,
    NO_LIMIT,
    /**
     * One of the chains has contracts with known weaknesses. All such versions let forging
     * validators bypass a rate limit. They can either restore its capacity by making deposits on
     * the paying chain, or have refunds of forged transfers paid on their own chain.
     */
    OLD_CONTRACTS
  }

  /**
   * Returns the most that forged payouts could take and, if the token has a wrapped form, the most
   * that forged mints could take.
   */
  public static List<ForgeryLoss> of(Token token, List<AuditReport.Chain> chains) {
    boolean isOld =
        chains.stream()
            .anyMatch(chain -> !chain.governance().of(Governance.Kind.WEAKNESS).isEmpty());
    RsmId origin = token.origin().chain();
    RsmId other = token.wrapped().chain();
    ForgeryLoss paid = inDirection(token, other, origin, isOld);
    return token.wrapped().address().isEmpty()
        ? List.of(paid)
        : List.of(paid, inDirection(token, origin, other, isOld));
  }

  private static ForgeryLoss inDirection(Token token, RsmId from, RsmId to, boolean isOld) {
    Optional<RateLimit> limit = limitOn(to, token);
    Optional<RateLimit> effective = limit.filter(_ -> !isOld);
    Basis ofLimit = isOld ? Basis.OLD_CONTRACTS : Basis.RATE_LIMIT;
    BigInteger escrow = token.origin().escrow();
    return new ForgeryLoss(
        token.symbol(),
        token.origin().chain(),
        token.origin().address(),
        from,
        to,
        limit.isEmpty() ? Basis.NO_LIMIT : ofLimit,
        escrow,
        effective.map(set -> set.capacity().min(escrow)).orElse(escrow),
        effective.map(set -> bound(set, Duration.ofHours(1)).min(escrow)).orElse(escrow),
        effective.map(set -> bound(set, Duration.ofDays(1)).min(escrow)).orElse(escrow));
  }

  private static Optional<RateLimit> limitOn(RsmId chain, Token token) {
    return chain.equals(token.origin().chain()) ? token.origin().limit() : token.wrapped().limit();
  }

  /**
   * Returns the most that a rate limit lets be paid before a pause. The limit has two counters, for
   * small and for large payouts, and each pays its capacity plus what refills until the pause.
   */
  private static BigInteger bound(RateLimit limit, Duration untilPause) {
    BigInteger drained = limit.perSecond().multiply(BigInteger.valueOf(untilPause.toSeconds()));
    return limit.capacity().add(drained).multiply(BigInteger.TWO);
  }

  /**
   * Returns a warning if a rate limit is set, but forgers could still take the whole escrow within
   * an hour. A missing limit is reported by {@link Exposure}.
   */
  Optional<Finding> warning(Token token, ConsistentCut cut) {
    if (escrow.signum() == 0 || withinHour.compareTo(escrow) < 0) {
      return Optional.empty();
    }
    String subject = symbol + " of " + cut.label(origin) + ": a forgery from " + cut.label(from);
    String loss =
        " could take the whole escrow of "
            + token.format(escrow)
            + (atOnce.equals(escrow) ? " at once" : " within an hour");
    String reason =
        basis == Basis.OLD_CONTRACTS
            ? "can be bypassed with these older contracts"
            : "is too high to prevent that";
    return limitOn(to, token)
        .map(limit -> TokenSetup.describe(token.metadata(), limit.capacity(), limit.perSecond()))
        .map(limit ->
            AuditCode.WEAK_RATE_LIMIT.warning(
                subject
                    + loss
                    + "; the rate limit on "
                    + cut.label(to)
                    + " ("
                    + limit
                    + ") "
                    + reason
                    + ":",
                REMEDY));
  }
}
