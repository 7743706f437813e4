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
 * @param tip the priority fee that the endpoint suggests on top of the base fee, or the one that
 *     reaches the chain's minimum price if that is higher
 * @param blockGasMax that block's gas limit
 */
public record GasPrice(
    long block, boolean hasBaseFee, BigInteger baseFee, BigInteger tip, long blockGasMax) {
  public static List<RpcCall> calls() {
    return List.of(
        RpcCall.block("latest"),
        new RpcCall("eth_maxPriorityFeePerGas", List.of()),
        new RpcCall("eth_gasPrice", List.of()));
  }

  public static GasPrice read(RpcEndpoint endpoint) throws EndpointFaultException {
    return read(endpoint.send(calls()));
  }

  /** Parses responses that begin with those to {@link #calls}. */
  public static GasPrice read(List<RpcResponse> responses) throws EndpointFaultException {
    RpcObject latest = responses.getFirst().object("block latest");
    boolean hasBaseFee = latest.has("baseFeePerGas");
    BigInteger baseFee = hasBaseFee ? latest.field("baseFeePerGas").asQuantity() : BigInteger.ZERO;
    Optional<BigInteger> suggested = quantity(responses.get(1)).filter(_ -> hasBaseFee);
    BigInteger price = quantity(responses.get(2)).orElse(BigInteger.ZERO);
    BigInteger tip =
        suggested.isPresent()
            ? tip(baseFee, suggested.get(), price)
            : price.subtract(baseFee).max(BigInteger.ZERO);
    return new GasPrice(latest.number("number"), hasBaseFee, baseFee, tip, gasLimit(latest));
  }

  /**
   * Returns the suggested tip, raised if {@code eth_gasPrice} reveals a minimum price. Most clients
   * report the newest or the next base fee plus that tip, and a base fee moves by at most 1/8 per
   * block. A higher price is a minimum, below which Besu's validators ignore a transaction that
   * their peer has accepted. The raised tip still reaches it after the base fee has fallen twice.
   */
  private static BigInteger tip(BigInteger baseFee, BigInteger suggested, BigInteger price) {
    BigInteger nextBaseFeeMax = baseFee.add(baseFee.shiftRight(3).max(baseFee.min(BigInteger.ONE)));
    BigInteger fallenBaseFee = baseFee.subtract(baseFee.shiftRight(2));
    return price.compareTo(nextBaseFeeMax.add(suggested)) > 0
        ? price.subtract(fallenBaseFee)
        : suggested;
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
   * Returns the base fee plus the tip: the price that a transaction in the newest block would have
   * paid.
   */
  public BigInteger total() {
    return baseFee.add(tip);
  }
}
