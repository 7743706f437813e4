package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A call of a contract's view function, with the decoder of its result. This record does not choose
 * an endpoint or a block: the caller sends the call, and handles a revert. The decoder throws for a
 * malformed result.
 *
 * @param data the call data in hex
 */
public record View<T>(BridgeAddress contract, String data, RpcPool.Decoder<T> decoder) {

  View(BridgeAddress contract, RemoteFunctionCall<?> call, RpcPool.Decoder<T> decoder) {
    this(contract, call.encodeFunctionCall(), decoder);
  }

  static View<BridgeAddress> address(BridgeAddress contract, RemoteFunctionCall<?> call) {
    return new View<>(contract, call, result -> result.address(0));
  }

  static View<Boolean> bool(BridgeAddress contract, RemoteFunctionCall<?> call) {
    return new View<>(contract, call, result -> result.bool(0));
  }

  static View<Hash32> hash(BridgeAddress contract, RemoteFunctionCall<?> call) {
    return new View<>(contract, call, result -> result.hash(0));
  }

  /** Returns a view whose result must be below 2^63. */
  static View<Long> number(BridgeAddress contract, RemoteFunctionCall<?> call) {
    return new View<>(contract, call, result -> result.number(0));
  }

  /** Returns a view whose result must fit in {@code bits} bits. */
  static View<BigInteger> unsigned(BridgeAddress contract, RemoteFunctionCall<?> call, int bits) {
    return new View<>(contract, call, result -> result.unsigned(0, bits));
  }

  /** Returns a view of a contract that has no generated wrapper. */
  static <T> View<T> named(
      BridgeAddress contract, String function, RpcPool.Decoder<T> decoder, Type<?>... arguments) {
    String data = FunctionEncoder.encode(new Function(function, List.of(arguments), List.of()));
    return new View<>(contract, data, decoder);
  }

  /** Decodes a result that is exactly one number; any other result is empty. */
  static Optional<BigInteger> onlyNumber(AbiReader result) throws EndpointFaultException {
    return result.size() == Hash32.HASH_BYTES
        ? Optional.of(result.unsigned(0, 256))
        : Optional.empty();
  }

  public RpcCall at(BlockRef block) {
    return RpcCall.call(contract, data, RpcCall.atBlockHash(block.hash()));
  }

  /** Returns the request for a block that is given as a tag or a hex number. */
  public RpcCall at(String block) {
    return RpcCall.call(contract, data, block);
  }

  /** Decodes the response to a request from {@link #at}. A revert counts as a fault. */
  public T in(RpcResponse response) throws EndpointFaultException {
    return decoder.from(response.abi("the contract's return data"));
  }

  /** Calls the view at one endpoint. A revert counts as a fault. */
  public T from(RpcEndpoint endpoint, BlockRef block) throws EndpointFaultException {
    return in(endpoint.send(at(block)));
  }

  /** Like {@link #from(RpcEndpoint, BlockRef)}, for a tag or a hex number. */
  public T from(RpcEndpoint endpoint, String block) throws EndpointFaultException {
    return in(endpoint.send(at(block)));
  }

  public T decode(byte[] result) throws IOException {
    return decoder.from(new AbiReader(result));
  }
}
