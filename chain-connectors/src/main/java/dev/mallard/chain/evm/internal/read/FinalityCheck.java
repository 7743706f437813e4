package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import java.util.List;

/**
 * Verifies an endpoint's claim that a finalized block was replaced ([OUT-2]). A single differing
 * block may be a garbled response. It counts as a fork only if the endpoint returns the same block
 * again and reports it as finalized. If the next block is also finalized, it must name that block
 * as its parent.
 */
final class FinalityCheck {
  private FinalityCheck() {}

  /**
   * Queries the endpoint again after it has served {@code found} at the height of {@code expected},
   * and returns the fault for the caller to throw.
   *
   * @return a {@link EndpointFaultException.Forked} if the endpoint confirms the replacement,
   *     otherwise a {@link EndpointFaultException.Suspect}
   * @throws EndpointFaultException if a request fails, or the next block does not link to {@code
   *     found}
   */
  static EndpointFaultException classifyMismatch(
      RpcEndpoint endpoint, BlockRef expected, BlockRef found) throws EndpointFaultException {
    List<RpcResponse> responses =
        endpoint.sendCheckingChainId(
            List.of(
                RpcCall.block("finalized"),
                RpcCall.block(expected.number()),
                RpcCall.block(expected.number() + 1),
                RpcCall.block(found.hash())));
    BlockHead finalized = BlockReader.head(responses.getFirst(), "finalized");
    BlockHead again = BlockReader.head(responses.get(1), expected.number());
    BlockHead byHash = BlockReader.head(responses.getLast(), found.toString());
    boolean isConfirmed =
        finalized.ref().number() >= expected.number()
            && again.ref().equals(found)
            && byHash.equals(again);
    if (!isConfirmed) {
      return new EndpointFaultException.Suspect(
          "gave inconsistent responses for block "
              + expected.number()
              + ": "
              + found
              + ", then "
              + again.ref());
    }
    if (finalized.ref().number() > expected.number()) {
      BlockReader.checkLink(found, BlockReader.head(responses.get(2), expected.number() + 1));
    }
    return new EndpointFaultException.Forked(expected, found);
  }
}
