package dev.mallard.operations.family.model.price;

import dev.mallard.config.input.Amounts;
import java.math.BigInteger;

/**
 * The price of a stream's messages, as passed to {@code Outbox.setPrice}.
 *
 * @param weiPerGas the price of a unit of gas, in wei of the source chain
 * @param messageGas the gas that each message pays for in addition to its gas limit and its payload
 */
public record Price(BigInteger weiPerGas, long messageGas) {
  /** The lowest {@code messageGas} that the Outbox accepts, its constant {@code LONE_GAS}. */
  public static final long MESSAGE_GAS_MIN = 550_000;

  /** The highest {@code messageGas}, which the Outbox stores in 32 bits. */
  public static final long MESSAGE_GAS_MAX = 0xffff_ffffL;

  /** The highest {@code weiPerGas}, which the Outbox stores in 56 bits. */
  public static final BigInteger WEI_PER_GAS_MAX = BigInteger.TWO.pow(56).subtract(BigInteger.ONE);

  /**
   * Returns the fee in wei of a message with a gas limit of zero and no payload. The Outbox limits
   * changes of this fee as well as of {@code weiPerGas}.
   */
  BigInteger messageWei() {
    return weiPerGas.multiply(BigInteger.valueOf(messageGas));
  }

  /** Returns {@code weiPerGas} and {@code messageGas} as a phrase for use in a sentence. */
  public String text() {
    return Amounts.gwei(weiPerGas) + " per gas with a messageGas of " + messageGas;
  }
}
