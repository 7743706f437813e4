package dev.mallard.operations.family.model.price;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.chain.Currency;
import java.math.BigInteger;
import java.util.Collection;

/**
 * The cost of deliveries on the destination, and the fees that their messages paid on the source.
 *
 * @param gas the gas that the transactions used
 * @param costWei the cost of that gas and the data fees, in wei of the destination
 * @param messages the number of application messages; system entries such as receipts are not
 *     counted
 * @param feesWei the fees of those messages, in wei of the source
 * @param gasLimits the sum of the messages' gas limits
 * @param chargedBytes the payload bytes that the messages paid for, including the bytes reserved
 *     for responses
 * @param dataFeesWei the part of the cost that a rollup has charged besides the gas
 */
public record DeliveryTotals(
    int deliveries,
    long gas,
    BigInteger costWei,
    int messages,
    BigInteger feesWei,
    long gasLimits,
    long chargedBytes,
    BigInteger dataFeesWei) {
  /** The totals of zero deliveries. */
  public static final DeliveryTotals NONE =
      new DeliveryTotals(0, 0, BigInteger.ZERO, 0, BigInteger.ZERO, 0, 0);

  /**
   * The Outbox's {@code ANSWER_BYTES_MAX}. A message that requests a response pays for this many
   * extra bytes.
   */
  private static final int ANSWER_BYTES = 1_024;

  /** Creates the totals of deliveries that paid no data fee. */
  public DeliveryTotals(
      int deliveries,
      long gas,
      BigInteger costWei,
      int messages,
      BigInteger feesWei,
      long gasLimits,
      long chargedBytes) {
    this(deliveries, gas, costWei, messages, feesWei, gasLimits, chargedBytes, BigInteger.ZERO);
  }

  /** Returns the cost of one delivery, without its messages. */
  public static DeliveryTotals ofTransaction(long gas, BigInteger weiPerGas, BigInteger dataFee) {
    BigInteger cost = weiPerGas.multiply(BigInteger.valueOf(gas)).add(dataFee);
    return new DeliveryTotals(1, gas, cost, 0, BigInteger.ZERO, 0, 0, dataFee);
  }

  /** Returns the cost at another gas price, with the data fees as they were paid. */
  public BigInteger costAt(BigInteger weiPerGas) {
    return weiPerGas.multiply(BigInteger.valueOf(gas)).add(dataFeesWei);
  }

  public static DeliveryTotals sum(Collection<DeliveryTotals> costs) {
    return costs.stream().reduce(NONE, DeliveryTotals::plus);
  }

  public DeliveryTotals plus(DeliveryTotals other) {
    return new DeliveryTotals(
        deliveries + other.deliveries,
        gas + other.gas,
        costWei.add(other.costWei),
        messages + other.messages,
        feesWei.add(other.feesWei),
        gasLimits + other.gasLimits,
        chargedBytes + other.chargedBytes,
        dataFeesWei.add(other.dataFeesWei));
  }

  /**
   * Returns the gas that the Outbox would charge for the messages in these totals: their gas
   * limits, plus {@code messageGas} per message and {@code byteGas} per charged byte.
   */
  public BigInteger chargedGas(long messageGas, long byteGas) {
    return BigInteger.valueOf(messages * messageGas + gasLimits + chargedBytes * byteGas);
  }

  /**
   * Returns a copy whose fees are converted from the source's smallest unit, in which entries state
   * them, to wei (10^-18 native tokens).
   */
  public DeliveryTotals withFeesFrom(Currency source) {
    BigInteger wei =
        feesWei.multiply(BigInteger.TEN.pow(Amounts.NATIVE_DECIMALS - source.decimals()));
    return new DeliveryTotals(
        deliveries, gas, costWei, messages, wei, gasLimits, chargedBytes, dataFeesWei);
  }

  /**
   * Returns the totals of one entry, without the cost of its delivery; {@link #NONE} for an entry
   * of the bridge itself, such as a receipt.
   */
  public static DeliveryTotals ofEntry(
      int flags, BigInteger fee, long gasLimit, long payloadBytes) {
    long bytes = payloadBytes + ((flags & OutboxEntry.ANSWER) == 0 ? 0 : ANSWER_BYTES);
    return (flags & OutboxEntry.SYSTEM) == 0
        ? new DeliveryTotals(0, 0, BigInteger.ZERO, 1, fee, gasLimit, bytes)
        : NONE;
  }
}
