package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The chain's current gas price, in wei per gas.
 *
 * @param block the number of the newest block
 * @param baseFee that block's base fee; 0 on chains without one
 * @param tip the priority fee that the endpoint suggests on top of the base fee
 * @param blockGasMax that block's gas limit
 */
public record GasPrice(
    long block, boolean hasBaseFee, BigInteger baseFee, BigInteger tip, long blockGasMax) {
  public static List<RpcCall> calls() {
    return List.of(RpcCall.block("latest"), new RpcCall("eth_maxPriorityFeePerGas", List.of()));
  }

  public static GasPrice read(RpcEndpoint endpoint) throws EndpointFaultException {
    return read(endpoint, endpoint.send(calls()));
  }

  /**
   * Parses the responses to {@link #calls}. If they give no usable tip, it is derived from {@code
   * eth_gasPrice}.
   */
  public static GasPrice read(RpcEndpoint endpoint, List<RpcResponse> responses)
      throws EndpointFaultException {
    return read(responses, () -> endpoint.send(new RpcCall("eth_gasPrice", List.of())));
  }

  static GasPrice read(List<RpcResponse> responses, RpcRetry.Requests<RpcResponse> legacyPrice)
      throws EndpointFaultException {
    RpcObject latest = responses.getFirst().object("block latest");
    boolean hasBaseFee = latest.has("baseFeePerGas");
    BigInteger baseFee = hasBaseFee ? latest.field("baseFeePerGas").asQuantity() : BigInteger.ZERO;
    Optional<BigInteger> tip =
        quantity(responses.get(1)).filter(wei -> hasBaseFee && wei.add(baseFee).signum() > 0);
    if (tip.isEmpty()) {
      tip = quantity(legacyPrice.run()).map(price -> price.subtract(baseFee).max(BigInteger.ZERO));
    }
    return new GasPrice(
        latest.number("number"),
        hasBaseFee,
        baseFee,
        tip.orElse(BigInteger.ZERO),
        gasLimit(latest));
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
