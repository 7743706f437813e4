package dev.mallard.operations.family.model.route;

import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;

/**
 * The payment that a token route needs because its reserve, the native tokens from which it pays,
 * does not cover all waiting refunds and payouts.
 *
 * @param missing in wei
 * @param total all that has been paid into the reserve once this payment is made, in wei
 */
public record ReserveTopUp(RsmId chain, BridgeAddress route, BigInteger missing, BigInteger total) {
  /**
   * Returns the command with which the route's issuer pays in the missing amount. The command names
   * the total to reach, so repeating it pays nothing.
   */
  public String command() {
    return ("mallard route deploy --route " + Eip55.checksummed(route))
        + (" --reserve " + chain + "=" + Amounts.ofWei(total));
  }
}
