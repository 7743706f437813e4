package dev.mallard.evm.audit;

import dev.mallard.config.Amounts;
import dev.mallard.evm.audit.AuditReport.Token;
import dev.mallard.evm.client.EscrowCoverReader;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.EscrowCover.Holding;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds what a forgery would gain: payouts without a rate limit, and escrow above the stake. */
public final class Exposure {
  private Exposure() {}

  /**
   * A direction in which a token has no rate limit.
   *
   * @param origin the token's origin chain
   * @param address on the origin chain; zero for the native token
   * @param to the chain that would enforce the limit
   */
  public record MissingLimit(
      String symbol, RsmId origin, BridgeAddress address, RsmId from, RsmId to) {
    String warning() {
      return (symbol + " of chain " + origin + " has no rate limit from chain " + from)
          + (" to chain " + to + ", so a forgery can ")
          + (to.equals(origin) ? "take its whole escrow" : "mint any amount")
          + " at once: see `mallard token limit`";
    }
  }

  /** Lists both directions of each token; without a wrapped token, only returns can be paid. */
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

  /** Reads the stake for those of the tokens whose origin is the first chain. */
  static EscrowCover cover(
      PinnedChain here, PinnedChain remote, List<Token> tokens, Optional<BigDecimal> rate)
      throws IOException {
    List<Holding> escrow =
        tokens.stream()
            .filter(token -> token.origin().chain().equals(here.id()))
            .map(token ->
                new Holding(
                    token.origin().address(),
                    token.symbol(),
                    token.decimals(),
                    token.origin().escrow()))
            .toList();
    return new EscrowCoverReader(here, remote).read(escrow, rate);
  }

  /** Warns if a forgery would cost nothing, or less than the native token's escrow is worth. */
  static Optional<String> warning(EscrowCover cover) {
    boolean isFree = cover.slashableStake().filter(stake -> stake.signum() == 0).isPresent();
    if (isFree && cover.escrow().stream().anyMatch(held -> held.amount().signum() > 0)) {
      return Optional.of(
          ("no stake of chain " + cover.remote() + " can be slashed for the escrow on chain ")
              + cover.chain());
    }
    return cover
        .comparison()
        .filter(comparison -> !comparison.isCovered())
        .map(comparison ->
            ("the native token's escrow on chain " + cover.chain() + " is worth ")
                + (Amounts.ofWei(comparison.escrowValue()) + " native tokens of chain ")
                + (cover.remote() + ", and only ")
                + Amounts.ofWei(cover.slashableStake().orElseThrow())
                + (" can be slashed for it, at a rate of " + rate(comparison)));
  }

  /** Returns the rate of a comparison with its source. */
  public static String rate(EscrowCover.Comparison comparison) {
    return comparison.rate().toPlainString()
        + switch (comparison.rateSource()) {
          case GIVEN -> " (from --coin-value)";
          case MESSAGE_PRICES ->
              " (from the administrators' message prices, not a market; see --coin-value)";
        };
  }
}
