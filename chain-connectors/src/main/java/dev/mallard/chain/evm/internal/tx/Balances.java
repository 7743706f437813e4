package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the balances of a node's own accounts. If a balance reads as zero and did not the last
 * time, it is requested again, because some clients report zero when they lack the block's state.
 * Thread-safe.
 */
final class Balances {
  private final Set<BridgeAddress> emptyAccounts = ConcurrentHashMap.newKeySet();

  static RpcCall call(BridgeAddress account) {
    return new RpcCall("eth_getBalance", List.of(account.toHex(), "latest"));
  }

  /** Returns the balance, given the endpoint's response to {@link #call}. */
  BigInteger read(RpcEndpoint endpoint, BridgeAddress account, RpcResponse response)
      throws EndpointFaultException {
    BigInteger balance = response.object("the balance").asQuantity();
    if (balance.signum() == 0 && !emptyAccounts.contains(account)) {
      balance = endpoint.send(call(account)).object("the balance").asQuantity();
    }
    if (balance.signum() == 0) {
      emptyAccounts.add(account);
    } else {
      emptyAccounts.remove(account);
    }
    return balance;
  }
}
