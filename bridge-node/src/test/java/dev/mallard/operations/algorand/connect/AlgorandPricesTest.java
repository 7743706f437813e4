package dev.mallard.operations.algorand.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.price.GasCosts;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

/** Tests the conversion between Algorand's fees and the price of gas. */
final class AlgorandPricesTest {
  private final GasCosts costs = AlgorandPrices.costs(1_000);

  @Test
  void aMillionGasCostsAHundredTransactions() {
    assertEquals(
        "0.1", Amounts.ofWei(costs.weiPerGasMin().multiply(BigInteger.valueOf(1_000_000))));
    assertEquals(100_000, AlgorandPrices.price(costs.weiPerGasMin()));
    assertEquals(200_000, AlgorandPrices.price(costs.weiPerGas()));
  }

  @Test
  void aPriceIsRoundedUp() {
    assertEquals(1, AlgorandPrices.price(BigInteger.ONE));
    assertEquals(1_000_000_000_000L, AlgorandPrices.price(AlgorandPrices.WEI_PER_GAS_MAX));
  }

  @Test
  void eachCertificateIsPricedOnTheChainThatVerifiesIt() {
    GasCosts evm = new GasCosts(BigInteger.ONE, BigInteger.ZERO, 4_400);
    assertEquals(
        550_000 + 67 * 4_400 + 3 * costs.signerGas(), AlgorandPrices.messageGas(100, 4, evm));
  }
}
