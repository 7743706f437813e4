package dev.mallard.chain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class DeliveryCostTest {
  /** The gas of a complete delivery of one transfer, as {@code ./mallard gas} reports it. */
  private static final long MEASURED = 357_600;

  private static final long MEASURED_WITH_RECEIPT = 379_800;

  /**
   * The gas that the Inbox keeps for its own work when it calls a recipient ({@code RESERVE_GAS} in
   * the contract).
   */
  private static final long RESERVE = 40_000;

  /**
   * The extra gas for two storage slots that are zero until the stream's first delivery and
   * receipt.
   */
  private static final long FIRST_USE = 2 * 17_100;

  @Test
  @Tag("DLV-1")
  void estimateExceedsMeasuredGasByLessThanAFactorOfTwo() {
    long model = DeliveryCost.certificateGas(100, 67);
    assertTrue(model > MEASURED_WITH_RECEIPT + RESERVE + FIRST_USE, "model " + model);
    assertTrue(model < 2 * MEASURED, "model " + model);
  }

  @Test
  @Tag("DLV-1")
  void estimateGrowsWithSetSizeForASingleSigner() {
    assertTrue(DeliveryCost.certificateGas(700, 1) - DeliveryCost.certificateGas(1, 1) > 699 * 50);
  }
}
