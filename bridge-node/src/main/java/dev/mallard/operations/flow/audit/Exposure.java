package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.Token;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.EscrowCover.Holding;
import dev.mallard.operations.flow.escrow.EscrowCovers;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds a connection's exposure to a forgery: tokens without a rate limit, and escrow that is worth
 * more than the slashable stake.
 */
public final class Exposure {
  private Exposure() {}

  /**
   * A direction in which a token has no rate limit.
   *
   * @param origin the token's origin chain
   * @param address the token's address on its origin chain; zero for the native token
   * @param to the chain that would enforce the limit
   */
  public record MissingLimit(
      String symbol, RsmId origin, BridgeAddress address, RsmId from, RsmId to) {
    Finding warning(ConsistentCut cut) {
      return AuditCode.NO_RATE_LIMIT.warning(
          (symbol + " of " + cut.label(origin) + " has no rate limit from " + cut.label(from))
              + (" to " + cut.label(to) + ", so a forgery can ")
              + (to.equals(origin) ? "take its whole escrow" : "mint any amount")
              + " at once:",
          ForgeryLoss.REMEDY);
    }
  }

  /**
   * Returns the transfer directions in which the tokens have no rate limit. If a token has no
   * wrapped token on the other chain, nothing can be paid out there, so only the direction towards
   * its origin chain is checked.
   */
  public static List<MissingLimit> missingLimits(List<Token> tokens) {
    List<MissingLimit> missing = new ArrayList<>();
    for (Token token : tokens) {
      RsmId origin = token.origin().chain();
      RsmId other = token.wrapped().chain();
      BridgeAddress address = token.origin().address();
      if (token.wrapped().address().isPresent() && token.wrapped().limit().isEmpty()) {
        missing.add(new MissingLimit(token.symbol(), origin, address, origin, other));
      }
      if (token.origin().limit().isEmpty()) {
        missing.add(new MissingLimit(token.symbol(), origin, address, other, origin));
      }
    }
    return missing;
  }

  /**
   * Compares the escrow of the tokens that originate on {@code local} with the stake that the
   * remote validators would lose by forging a payout from that escrow.
   */
  static EscrowCover cover(
      Deployment local, Deployment remote, List<Token> tokens, Optional<BigDecimal> rate)
      throws IOException {
    List<Holding> escrow =
        tokens.stream()
            .filter(token -> token.origin().chain().equals(local.id()))
            .map(token ->
                new Holding(
                    token.origin().address(),
                    token.symbol(),
                    token.decimals(),
                    token.origin().escrow(),
                    token.origin().asset()))
            .toList();
    return new EscrowCovers(local, remote).read(escrow, rate);
  }

  /**
   * Returns a warning if remote validators that forge a payout from a non-empty escrow would lose
   * no stake, or less stake than the escrowed native tokens are worth.
   */
  static Optional<Finding> warning(EscrowCover cover, String local, AuditReport.Chain remote) {
    boolean isFree = cover.slashableStake().filter(stake -> stake.signum() == 0).isPresent();
    if (isFree && cover.escrow().stream().anyMatch(held -> held.amount().signum() > 0)) {
      return Optional.of(
          AuditCode.ESCROW_UNCOVERED.warning(
              "no stake of " + remote.label() + " can be slashed for the escrow on " + local));
    }
    return cover
        .comparison()
        .filter(comparison -> !comparison.isCovered())
        .map(comparison ->
            ("the native token's escrow on " + local + " is worth ")
                + (remote.formatRounded(comparison.escrowValue()) + " of ")
                + (remote.label() + ", and only ")
                + remote.formatRounded(cover.slashableStake().orElseThrow())
                + (" can be slashed for it, at a rate of " + rate(comparison)))
        .map(AuditCode.ESCROW_UNCOVERED::warning);
  }

  /** Formats a comparison's exchange rate and where the rate comes from. */
  public static String rate(EscrowCover.Comparison comparison) {
    return comparison.rate().toPlainString()
        + switch (comparison.rateSource()) {
          case GIVEN -> " (from --coin-value)";
          case MESSAGE_PRICES ->
              " (from the administrators' message prices, not a market; see --coin-value)";
        };
  }
}
