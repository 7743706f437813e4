package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The chain's current gas price, in wei per gas.
 *
 * @param block the number of the newest block
 * @param baseFee that block's base fee; 0 on chains without one
 * @param suggestedTip the priority fee that the endpoint suggests on top of the base fee
 * @param minimum {@code eth_gasPrice} if it may be the chain's minimum price, and otherwise 0
 * @param isMinimumPaid whether offers must reach that minimum
 * @param blockGasMax that block's gas limit
 */
public record GasPrice(
    long block,
    boolean hasBaseFee,
    BigInteger baseFee,
    BigInteger suggestedTip,
    BigInteger minimum,
    boolean isMinimumPaid,
    long blockGasMax) {
  /**
   * The highest apparent minimum price, 1 gwei, that a transaction pays on its first broadcast.
   * Besu's default minimum is 1000 wei. A higher {@code eth_gasPrice} is paid only after a
   * transaction has stalled, because Besu also reports the median price of recent legacy
   * transactions there, which a single sender can raise to 500 gwei.
   */
  private static final BigInteger FIRST_OFFER_MINIMUM_MAX = BigInteger.TEN.pow(9);

  public static List<RpcCall> calls() {
    return List.of(
        RpcCall.block("latest"),
        new RpcCall("eth_maxPriorityFeePerGas", List.of()),
        new RpcCall("eth_gasPrice", List.of()));
  }

  /**
   * Reads the current prices from an endpoint. If a call returns null, or fails although the
   * endpoint has the method, all calls are sent once more before a price counts as missing.
   */
  public static GasPrice read(RpcEndpoint endpoint) throws EndpointFaultException {
    List<RpcResponse> responses = endpoint.send(calls());
    return read(responses.stream().anyMatch(GasPrice::isLost) ? endpoint.send(calls()) : responses);
  }

  /** Parses the prices from a list that begins with the responses to {@link #calls}. */
  public static GasPrice read(List<RpcResponse> responses) throws EndpointFaultException {
    RpcObject latest = responses.getFirst().object("block latest");
    boolean hasBaseFee = latest.has("baseFeePerGas");
    BigInteger baseFee = hasBaseFee ? latest.field("baseFeePerGas").asQuantity() : BigInteger.ZERO;
    Optional<BigInteger> suggested = quantity(responses.get(1)).filter(_ -> hasBaseFee);
    BigInteger price = quantity(responses.get(2)).orElse(BigInteger.ZERO);
    BigInteger tip = suggested.orElse(price.subtract(baseFee).max(BigInteger.ZERO));
    boolean isMinimum = mayBeMinimum(price, baseFee, tip);
    // If the base fee and the suggested tip are both zero, eth_gasPrice is the only price there is.
    // It is then paid whatever its size, because gas is free only if it is zero too.
    boolean isOnlyPrice = baseFee.add(tip).signum() == 0;
    return new GasPrice(
        latest.number("number"),
        hasBaseFee,
        baseFee,
        tip,
        isMinimum ? price : BigInteger.ZERO,
        isMinimum && (isOnlyPrice || price.compareTo(FIRST_OFFER_MINIMUM_MAX) <= 0),
        gasLimit(latest));
  }

  /**
   * Returns whether {@code eth_gasPrice} may name a minimum price, below which Besu's validators
   * ignore a transaction that their peer has accepted. Most clients report the newest or the next
   * base fee plus the suggested tip, and a base fee moves by at most 1/8 per block, so only a
   * higher price counts. A minimum within that 1/8 goes unnoticed, and is left to fee bumps.
   */
  private static boolean mayBeMinimum(BigInteger price, BigInteger baseFee, BigInteger tip) {
    BigInteger nextBaseFeeMax = baseFee.add(baseFee.shiftRight(3).max(baseFee.min(BigInteger.ONE)));
    return price.compareTo(nextBaseFeeMax.add(tip)) > 0;
  }

  private static boolean isLost(RpcResponse response) {
    return switch (response) {
      case RpcResponse.Failure failure -> !failure.isMethodMissing();
      case RpcResponse.Result result -> result.value().isNull();
    };
  }

  private static Optional<BigInteger> quantity(RpcResponse response) throws EndpointFaultException {
    return response instanceof RpcResponse.Result result && !result.value().isNull()
        ? Optional.of(response.object("the gas price").asQuantity())
        : Optional.empty();
  }

  /**
   * Returns a block's gas limit, or {@code Long.MAX_VALUE} if the chain has no limit. Such chains
   * omit the field, or report zero or 2^64 − 1.
   */
  private static long gasLimit(RpcObject block) throws EndpointFaultException {
    BigInteger limit =
        block.has("gasLimit") ? block.field("gasLimit").asQuantity() : BigInteger.ZERO;
    return limit.signum() == 0 || limit.bitLength() >= Long.SIZE
        ? Long.MAX_VALUE
        : limit.longValueExact();
  }

  /**
   * Returns this price with {@link #minimum} enforced, however high it is. A stalled transaction is
   * resent at the resulting price.
   */
  public GasPrice withMinimum() {
    return paying(minimum.signum() > 0);
  }

  /** Returns this price with {@link #minimum} ignored, so that only the suggested tip is paid. */
  public GasPrice withoutMinimum() {
    return paying(false);
  }

  private GasPrice paying(boolean isPaid) {
    return new GasPrice(block, hasBaseFee, baseFee, suggestedTip, minimum, isPaid, blockGasMax);
  }

  /**
   * Returns the tip of an EIP-1559 transaction, which is normally the suggested tip. If {@link
   * #minimum} is to be paid, base fee plus tip must still reach it after the base fee has fallen in
   * two blocks. The tip then exceeds the suggested tip by at least 3/8 of the base fee.
   */
  public BigInteger tip() {
    return tipAbove(baseFee.subtract(baseFee.shiftRight(2)));
  }

  /**
   * Returns the amount that a legacy transaction's gas price adds to 9/8 of the base fee. If {@link
   * #minimum} is to be paid, the sum equals it exactly, because on Besu any excess would raise the
   * next {@code eth_gasPrice}.
   */
  public BigInteger legacyTip() {
    return tipAbove(baseFee.add(baseFee.shiftRight(3)));
  }

  private BigInteger tipAbove(BigInteger base) {
    return isMinimumPaid ? minimum.subtract(base) : suggestedTip;
  }

  /** Returns the price that a transaction in the newest block had to pay. */
  public BigInteger total() {
    return baseFee.add(tipAbove(baseFee));
  }
}
