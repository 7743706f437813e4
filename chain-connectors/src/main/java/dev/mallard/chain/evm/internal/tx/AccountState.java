package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.chain.evm.internal.rpc.ChainTip;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The paying account's nonces and balance, and the gas price, as one endpoint reports them.
 *
 * @param mined the account's nonce in the latest block: the number of its mined transactions
 * @param pending the next nonce if the account's executable transactions in the pool are counted
 *     too; at most {@code mined} on chains that do not expose their pool
 */
record AccountState(GasPrice price, long mined, long pending, BigInteger balance) {
  /** Reads the state from an endpoint that does not lag behind the known chain tip. */
  static AccountState read(RpcPool pool, BridgeAddress account) throws ChainUnavailableException {
    ChainTip tip = pool.tip();
    RpcPool.Reading<AccountState> reading =
        endpoint -> {
          AccountState state = read(endpoint, account);
          tip.requireNotBehind(state.block());
          return state;
        };
    AccountState state = tip.readFresh(() -> pool.read("the account " + account, reading));
    if (pool.quorum() == 1) {
      // With a larger quorum, a single endpoint is not trusted to raise the known chain height,
      // because a false height would make all other endpoints look stale.
      tip.raise(state.block());
    }
    return state;
  }

  static AccountState read(RpcEndpoint endpoint, BridgeAddress account)
      throws EndpointFaultException {
    List<RpcCall> calls = new ArrayList<>(GasPrice.calls());
    int first = calls.size();
    calls.add(RpcCall.nonce(account, "latest"));
    calls.add(RpcCall.nonce(account, "pending"));
    calls.add(new RpcCall("eth_getBalance", List.of(account.toHex(), "latest")));
    List<RpcResponse> responses = endpoint.send(calls);
    return new AccountState(
        GasPrice.read(responses),
        responses.get(first).object("the nonce").asNumber(),
        responses.get(first + 1).object("the pending nonce").asNumber(),
        responses.get(first + 2).object("the balance").asQuantity());
  }

  long block() {
    return price.block();
  }
}
