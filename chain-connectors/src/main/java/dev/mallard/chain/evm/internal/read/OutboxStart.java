package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;

/**
 * Finds the cursor from which a stream is first read: the block before the Outbox's deployment or,
 * if that is pruned, the block before the stream's first entry ([CATCH-2]).
 *
 * @param deploymentBlock the Outbox's deployment block; 0 to search for it, which needs historical
 *     state
 */
public record OutboxStart(RpcPool pool, BridgeAddress outbox, long deploymentBlock) {
  public OutboxCursor find(StreamId stream, HeadReader heads) throws ChainUnavailableException {
    String description = "the Outbox's deployment block";
    try {
      return pool.confirmed(description, endpoint -> find(endpoint, stream));
    } catch (ChainUnavailableException unconfirmed) {
      if (pool.quorum() == 1) {
        throw unconfirmed;
      }
      // The quorum may have failed because only some endpoints have pruned the deployment block.
      // Start just before the stream's first entry instead, a block on which they all agree.
      BlockRef finalized = heads.read().finalized().ref();
      StreamPosition none = StreamPosition.START;
      return pool.confirmed(
          description,
          endpoint ->
              new OutboxHistory(new OutboxLogs(endpoint, outbox, stream))
                  .cursorAfter(none, Math.max(1, deploymentBlock), finalized));
    }
  }

  private OutboxCursor find(RpcEndpoint endpoint, StreamId stream) throws EndpointFaultException {
    BlockRef finalized = BlockReader.finalized(endpoint);
    long deployed = deploymentBlock == 0 ? search(endpoint, finalized.number()) : deploymentBlock;
    if (deployed > finalized.number()) {
      throw new EndpointFaultException(
          "block " + deployed + ", where the Outbox is deployed, is not finalized yet: wait");
    }
    long number = Math.max(0, deployed - 1);
    RpcResponse header = endpoint.send(RpcCall.block(number));
    if (deployed > 0 && OutboxHistory.isRetained(header)) {
      return new OutboxCursor(BlockReader.head(header, number).ref(), 0, Hash32.ZERO);
    }
    return new OutboxHistory(new OutboxLogs(endpoint, outbox, stream))
        .cursorAfter(StreamPosition.START, number + 1, finalized);
  }

  /**
   * Returns the first block at which the Outbox has code, found by a binary search of a few dozen
   * calls. Returns 0 if the endpoint has pruned the necessary state.
   */
  private long search(RpcEndpoint endpoint, long finalized) throws EndpointFaultException {
    if (!hasCode(code(endpoint, finalized))) {
      throw new EndpointFaultException.NotSetUp(
          FailureKind.NOT_DEPLOYED,
          "no contract at "
              + outbox
              + " in the finalized block "
              + finalized
              + ": check the Outbox's address, or wait until its deployment is finalized");
    }
    long without = 0;
    long with = finalized;
    while (with - without > 1) {
      long middle = without + (with - without) / 2;
      RpcResponse code = code(endpoint, middle);
      if (code instanceof RpcResponse.Failure) {
        return 0;
      }
      if (hasCode(code)) {
        with = middle;
      } else {
        without = middle;
      }
    }
    return with;
  }

  private RpcResponse code(RpcEndpoint endpoint, long block) throws EndpointFaultException {
    return endpoint.send(RpcCall.code(outbox, RpcCall.quantity(block)));
  }

  private static boolean hasCode(RpcResponse response) throws EndpointFaultException {
    return response.object("the Outbox's code").asData().length > 0;
  }
}
