package dev.mallard.operations.flow.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LossNoteTest {
  private static final StreamId STREAM = StreamId.parse("1-2");
  private static final ContractsVersion V1 = ContractsVersion.UNVERSIONED;
  private static final ContractsVersion V20 = new ContractsVersion(2, 0);
  private static final ContractsVersion V21 = new ContractsVersion(2, 1);

  /**
   * Returns the totals of three deliveries with the given cost and fees, in whole native tokens.
   */
  private static DeliveryTotals cost(long cost, long fees) {
    BigInteger one = BigInteger.TEN.pow(18);
    return new DeliveryTotals(
        3,
        1,
        one.multiply(BigInteger.valueOf(cost)),
        4,
        one.multiply(BigInteger.valueOf(fees)),
        0,
        0);
  }

  private static LossNote.ChainInputs side(ContractsVersion version, long centre) {
    return new LossNote.ChainInputs(
        OutboxTerms.share(version), BigInteger.valueOf(centre), Currency.EVM);
  }

  private static FeeReport note(
      DeliveryTotals cost, LossNote.ChainInputs source, LossNote.ChainInputs destination) {
    return LossNote.of(STREAM, cost, Optional.of(source), destination);
  }

  @Test
  void theShareFollowsTheSourceUnlessEitherChainHasVersion1() {
    assertEquals(FeeShare.HALF, OutboxTerms.share(V20).towards(OutboxTerms.share(V21)));
    assertEquals(FeeShare.MOST, OutboxTerms.share(V21).towards(OutboxTerms.share(V20)));
    assertEquals(FeeShare.BY_STAKE, OutboxTerms.share(V21).towards(OutboxTerms.share(V1)));
    assertEquals(FeeShare.BY_STAKE, OutboxTerms.share(V1).towards(OutboxTerms.share(V21)));
    assertTrue(note(cost(15, 16), side(V20, 1), side(V20, 1)).isLoss());
    assertFalse(note(cost(15, 16), side(V21, 1), side(V20, 1)).isLoss());
    assertTrue(note(cost(16, 16), side(V21, 1), side(V20, 1)).isLoss());
    assertFalse(note(cost(16, 16), side(V1, 1), side(V20, 1)).isLoss());
  }

  @Test
  void theRateOfTheTwoPriceRangesIsUsedAndNamed() {
    assertFalse(note(cost(300, 2), side(V20, 5), side(V20, 2_000)).isLoss());
    assertEquals(
        new FeeReport(
            true,
            "the last 3 deliveries of messages cost about 500 native tokens of chain 2, and earned 1 native token of"
                + " chain 1 for the delivering validators (1/2 of the fees): a loss if one native"
                + " token of chain 1 is worth 400 of chain 2, as the price ranges of the two"
                + " directions imply; the break-even rate is 500"),
        note(cost(500, 2), side(V20, 5), side(V20, 2_000)));
  }

  @Test
  void withoutARateItClaimsNoLoss() {
    FeeReport report = LossNote.of(STREAM, cost(3, 2), Optional.empty(), side(V20, 7));
    assertFalse(report.isLoss());
    assertTrue(
        report.text().endsWith("the exchange rate is unknown, and the break-even rate is 1.5"),
        report.text());
  }

  @Test
  void freeGasAndFreeMessagesNeedNoRate() {
    assertTrue(
        note(cost(1, 0), side(V20, 0), side(V20, 1))
            .text()
            .endsWith(": a loss at any exchange rate"));
    assertFalse(note(cost(0, 0), side(V20, 0), side(V20, 0)).isLoss());
    assertFalse(note(DeliveryTotals.NONE, side(V20, 1), side(V20, 1)).isLoss());
  }
}
