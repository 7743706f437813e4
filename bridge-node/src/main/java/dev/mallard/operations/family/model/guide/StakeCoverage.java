package dev.mallard.operations.family.model.guide;

import dev.mallard.text.Percent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * How much of a chain's consensus stake stands behind its bridge validators.
 *
 * @param amounts empty with bonds, which are independent of consensus, and if the source's amounts
 *     are missing, stale or inconsistent
 */
public record StakeCoverage(StakeSource source, Optional<Amounts> amounts) {
  private static final int SHARE_DECIMALS = 4;

  /**
   * Two amounts in the unit of the source.
   *
   * @param covered the stake of the consensus validators that run a bridge node
   * @param total the stake of all consensus validators; positive, and at least {@code covered}
   */
  public record Amounts(BigInteger covered, BigInteger total) {}

  /** Returns the covered share between 0 and 1, rounded down; empty if it is unknown. */
  public Optional<BigDecimal> share() {
    return amounts.map(known ->
        new BigDecimal(known.covered())
            .divide(new BigDecimal(known.total()), SHARE_DECIMALS, RoundingMode.DOWN));
  }

  /** Returns whether the share is known to be less than two thirds. */
  public boolean isBelowTwoThirds() {
    return amounts
        .filter(known ->
            known.covered().multiply(BigInteger.valueOf(3)).compareTo(known.total().shiftLeft(1))
                < 0)
        .isPresent();
  }

  /** Returns the share as a percentage with up to one decimal, such as "66.6 %", if it is known. */
  public Optional<String> percentage() {
    return amounts.map(known -> Percent.of(known.covered(), known.total()));
  }

  /** Returns a sentence for users, without a capital letter or a full stop. */
  public String describe() {
    if (source == StakeSource.BONDS) {
      return "the validators post separate bonds, so the set is independent of the chain's"
          + " consensus";
    }
    return percentage()
        .map(percent -> percent + " of the chain's stake runs a bridge node")
        .orElse("the share of the chain's stake that runs a bridge node is unknown");
  }
}
