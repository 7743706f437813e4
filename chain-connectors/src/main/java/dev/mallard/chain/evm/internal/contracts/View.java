package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * A call of a contract's view, with the decoder of its result. The caller sends it, and so is the
 * one to see a revert. The decoder throws for a malformed result.
 *
 * @param data the call data in hex
 */
public record View<T>(BridgeAddress contract, String data, RpcPool.Decoder<T> decoder) {

  View(BridgeAddress contract, RemoteFunctionCall<?> call, RpcPool.Decoder<T> decoder) {
    this(contract, call.encodeFunctionCall(), decoder);
  }

  public RpcCall at(BlockRef block) {
    return RpcCall.call(contract, data, RpcCall.atBlockHash(block.hash()));
  }

  /** Returns the request for a block that is given as a tag or a hex number. */
  public RpcCall at(String block) {
    return RpcCall.call(contract, data, block);
  }

  public T decode(byte[] result) throws IOException {
    return decoder.from(new AbiReader(result));
  }
}
