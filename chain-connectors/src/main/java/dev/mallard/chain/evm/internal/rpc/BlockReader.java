package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads block headers from one endpoint, and checks that each header is the one that was requested.
 */
public final class BlockReader {
  private BlockReader() {}

  /**
   * Parses the header in the response to an {@code eth_getBlockBy*} call.
   *
   * @param description names the block in error messages
   */
  public static BlockHead head(RpcResponse response, String description)
      throws EndpointFaultException {
    RpcObject block = response.object("block " + description);
    return new BlockHead(
        new BlockRef(block.number("number"), block.hash("hash")),
        block.hash("parentHash"),
        block.number("timestamp"));
  }

  /** Parses the header in a response, and fails unless it has the requested block number. */
  public static BlockHead head(RpcResponse response, long number) throws EndpointFaultException {
    BlockHead head = head(response, Long.toString(number));
    if (head.ref().number() != number) {
      throw new EndpointFaultException.Suspect("requested block " + number + ", got " + head.ref());
    }
    return head;
  }

  /** Parses the response to {@link RpcCall#blockNumber}. */
  public static long number(RpcResponse response) throws EndpointFaultException {
    return response.object("the newest block").asNumber();
  }

  /** Returns the endpoint's newest finalized block. */
  public static BlockRef finalized(RpcEndpoint endpoint) throws EndpointFaultException {
    return head(endpoint.send(RpcCall.block("finalized")), "finalized").ref();
  }

  /**
   * Returns the headers of blocks {@code from..to}, after checking that each is the parent of the
   * next.
   */
  public static List<BlockHead> linked(RpcEndpoint endpoint, long from, long to)
      throws EndpointFaultException {
    List<RpcCall> calls = new ArrayList<>();
    for (long number = from; number <= to; number++) {
      calls.add(RpcCall.block(number));
    }
    List<RpcResponse> responses = endpoint.send(calls);
    List<BlockHead> heads = new ArrayList<>(responses.size());
    for (RpcResponse response : responses) {
      BlockHead head = head(response, from + heads.size());
      if (!heads.isEmpty()) {
        checkLink(heads.getLast().ref(), head);
      }
      heads.add(head);
    }
    return heads;
  }

  /**
   * Fails unless {@code child} directly follows {@code parent}, by number and by parent hash
   * ([OUT-2]).
   */
  public static void checkLink(BlockRef parent, BlockHead child) throws EndpointFaultException {
    boolean linked =
        child.ref().number() == parent.number() + 1 && child.parentHash().equals(parent.hash());
    if (!linked) {
      throw new EndpointFaultException.Suspect(
          "block " + child.ref() + " does not follow " + parent);
    }
  }

  /** Requests the given blocks by hash and returns their headers. */
  public static Map<BlockRef, BlockHead> byHash(RpcEndpoint endpoint, Set<BlockRef> blocks)
      throws EndpointFaultException {
    List<BlockRef> order = List.copyOf(blocks);
    List<RpcResponse> responses =
        endpoint.send(order.stream().map(block -> RpcCall.block(block.hash())).toList());
    Map<BlockRef, BlockHead> heads = new LinkedHashMap<>();
    for (int i = 0; i < order.size(); i++) {
      BlockHead head = head(responses.get(i), order.get(i).toString());
      if (!head.ref().equals(order.get(i))) {
        throw new EndpointFaultException.Suspect(
            "requested block " + order.get(i) + " by hash, got " + head.ref());
      }
      heads.put(order.get(i), head);
    }
    return heads;
  }

  /**
   * Returns whether a header comes from Avalanche. Only coreth and subnet-evm have the field {@code
   * blockGasCost}, and neither builds empty blocks.
   */
  public static boolean isAvalanche(RpcObject block) {
    return block.has("blockGasCost");
  }
}
