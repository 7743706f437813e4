package dev.mallard.evm.price;

import java.math.BigInteger;

/**
 * The arguments of {@code Outbox.setPrice}.
 *
 * @param weiPerGas wei of the source chain that a message pays for a unit of gas
 * @param messageGas gas that each message pays for in addition to its own and that of its payload
 */
public record Price(BigInteger weiPerGas, long messageGas) {
  /** The contract's {@code LONE_GAS}. */
  public static final long MESSAGE_GAS_MIN = 550_000;

  /** The contract stores 32 bits. */
  public static final long MESSAGE_GAS_MAX = 0xffff_ffffL;

  /** The contract stores 56 bits. */
  public static final BigInteger WEI_PER_GAS_MAX = BigInteger.TWO.pow(56).subtract(BigInteger.ONE);

  /** Returns the fee of a message without gas or payload. The contract bounds this fee too. */
  BigInteger messageWei() {
    return weiPerGas.multiply(BigInteger.valueOf(messageGas));
  }

  /** Returns both values for a sentence. */
  public String text() {
    return weiPerGas + " wei per gas with a messageGas of " + messageGas;
  }
}
