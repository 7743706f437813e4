package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Set;

/**
 * Finds out whose transaction used a nonce. A missing receipt does not tell: an index may lag, and
 * a gateway may ask another backend each time. The block in which the nonce rose does.
 */
record NonceCheck(RpcPool pool) {
  /** Chain nodes keep the state of at least so many blocks. */
  private static final int DEPTH_MAX = 64;

  /**
   * True if a recent finalized block used the nonce, and holds none of {@code own}. A reorg may
   * replace any newer block by one that holds one of them.
   */
  boolean isTakenByAnother(BridgeAddress account, long nonce, Set<Hash32> own)
      throws ChainUnavailableException {
    return pool.read("who used a nonce", endpoint -> isTaken(endpoint, account, nonce, own));
  }

  private static boolean isTaken(
      RpcEndpoint endpoint, BridgeAddress account, long nonce, Set<Hash32> own)
      throws EndpointFaultException {
    long used = endpoint.ask(RpcCall.block("finalized")).object("block finalized").number("number");
    long unused = Math.max(0, used - DEPTH_MAX);
    if (count(endpoint, account, used) <= nonce || count(endpoint, account, unused) > nonce) {
      return false;
    }
    while (used - unused > 1) {
      long middle = unused + (used - unused) / 2;
      if (count(endpoint, account, middle) > nonce) {
        used = middle;
      } else {
        unused = middle;
      }
    }
    List<RpcObject> transactions =
        endpoint.ask(RpcCall.block(used)).object("block " + used).field("transactions").elements();
    for (RpcObject transaction : transactions) {
      if (own.contains(transaction.asHash())) {
        return false;
      }
    }
    return !transactions.isEmpty();
  }

  private static long count(RpcEndpoint endpoint, BridgeAddress account, long block)
      throws EndpointFaultException {
    return endpoint
        .ask(RpcCall.nonce(account, RpcCall.quantity(block)))
        .object("the nonce")
        .asNumber();
  }
}
