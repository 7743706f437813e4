package dev.mallard.evm.price;

import java.math.BigInteger;
import java.util.Collection;

/**
 * The cost of deliveries on the destination, and the fees that their messages paid on the source.
 *
 * @param gas the gas that the transactions used
 * @param costWei what that gas cost, in wei of the destination
 * @param messages the entries that paid a fee or could have; receipts are not counted
 * @param feesWei the fees of those messages, in wei of the source
 * @param gasLimits the sum of their gas limits
 * @param chargedBytes the payload bytes that they paid for, including room for answers
 */
public record DeliveryTotals(
    int deliveries,
    long gas,
    BigInteger costWei,
    int messages,
    BigInteger feesWei,
    long gasLimits,
    long chargedBytes) {
  /** No delivery. */
  public static final DeliveryTotals NONE =
      new DeliveryTotals(0, 0, BigInteger.ZERO, 0, BigInteger.ZERO, 0, 0);

  static DeliveryTotals sum(Collection<DeliveryTotals> costs) {
    return costs.stream().reduce(NONE, DeliveryTotals::plus);
  }

  DeliveryTotals plus(DeliveryTotals other) {
    return new DeliveryTotals(
        deliveries + other.deliveries,
        gas + other.gas,
        costWei.add(other.costWei),
        messages + other.messages,
        feesWei.add(other.feesWei),
        gasLimits + other.gasLimits,
        chargedBytes + other.chargedBytes);
  }

  /** Returns the gas that the Outbox would charge for the same messages. */
  BigInteger chargedGas(long messageGas, long byteGas) {
    return BigInteger.valueOf(messages * messageGas + gasLimits + chargedBytes * byteGas);
  }
}
