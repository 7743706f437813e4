package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The paying account and the price of gas, as one endpoint sees them.
 *
 * @param mined nonces that blocks hold
 * @param pending the same and what the pool holds without a gap; no more than {@code mined} on
 *     chains that do not show their pool
 */
record AccountState(GasPrice price, long mined, long pending, BigInteger balance) {
  /** Reads it from an endpoint that is not behind. */
  static AccountState read(RpcPool pool, BridgeAddress account) throws ChainUnavailableException {
    ChainTip tip = pool.tip();
    RpcPool.Reading<AccountState> reading =
        endpoint -> {
          AccountState state = read(endpoint, account);
          tip.require(state.block());
          return state;
        };
    AccountState state = tip.fresh(() -> pool.read("the account " + account, reading));
    if (pool.quorum() == 1) { // else one endpoint could make all others look stale
      tip.raise(state.block());
    }
    return state;
  }

  static AccountState read(RpcEndpoint endpoint, BridgeAddress account)
      throws EndpointFaultException {
    List<RpcCall> calls = new ArrayList<>(GasPrice.calls());
    calls.add(RpcCall.nonce(account, "latest"));
    calls.add(RpcCall.nonce(account, "pending"));
    calls.add(new RpcCall("eth_getBalance", List.of(account.toHex(), "latest")));
    List<RpcAnswer> answers = endpoint.ask(calls);
    return new AccountState(
        GasPrice.read(endpoint, answers.subList(0, 2)),
        answers.get(2).object("the nonce").asNumber(),
        answers.get(3).object("the pending nonce").asNumber(),
        answers.get(4).object("the balance").asQuantity());
  }

  long block() {
    return price.block();
  }
}
