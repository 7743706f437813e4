package dev.mallard.testnet.scenarios.demo.workload;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.testnet.harness.state.NetworkState.Contracts;
import dev.mallard.testnet.harness.state.NetworkState.Wrapped;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Tracks the supply of every token over all chains. A native token has no total supply to query, so
 * the one account that sends transfers is tracked instead. The sum of its balance, the gas that it
 * has paid, the fees in the Outbox and the wrapped supply on the other chains must stay constant.
 */
final class SupplyAccounting {
  private final List<ChainUser> users;
  private final List<BigInteger> nativeBefore = new ArrayList<>();
  private final List<BigInteger> tokensBefore = new ArrayList<>();

  /** Records the current supplies as the baseline. */
  SupplyAccounting(List<ChainUser> users) throws IOException {
    this.users = List.copyOf(users);
    for (ChainUser origin : users) {
      nativeBefore.add(circulatingNative(origin));
      tokensBefore.add(circulatingTokens(origin));
    }
  }

  List<SupplyEvidence> read() throws IOException {
    List<SupplyEvidence> evidence = new ArrayList<>();
    for (int side = 0; side < users.size(); side++) {
      ChainUser origin = users.get(side);
      evidence.add(
          new SupplyEvidence(
              "coin of " + origin.side().chainId(),
              nativeBefore.get(side),
              circulatingNative(origin),
              origin.chain().balance(origin.side().deployed().bridge()),
              wrapped(origin, Wrapped::coin)));
      evidence.add(
          new SupplyEvidence(
              "token of " + origin.side().chainId(),
              tokensBefore.get(side),
              circulatingTokens(origin),
              lockedTokens(origin),
              wrapped(origin, Wrapped::token)));
    }
    return evidence;
  }

  private BigInteger circulatingNative(ChainUser origin) throws IOException {
    BigInteger held = origin.chain().balance(origin.wallet().address());
    BigInteger fees = origin.chain().balance(origin.side().deployed().outbox());
    return held.add(fees).add(origin.gasPaid()).add(wrapped(origin, Wrapped::coin));
  }

  /**
   * Returns the circulating supply of a chain's ERC-20 token: the total supply, minus the locked
   * amount, plus the wrapped supply on the other chains.
   */
  private BigInteger circulatingTokens(ChainUser origin) throws IOException {
    BigInteger supply = callView(origin.token(origin.side().deployed().token()).totalSupply());
    return supply.subtract(lockedTokens(origin)).add(wrapped(origin, Wrapped::token));
  }

  private static BigInteger lockedTokens(ChainUser origin) throws IOException {
    Contracts contracts = origin.side().deployed();
    return callView(origin.token(contracts.token()).balanceOf(contracts.bridge()));
  }

  /**
   * Returns the total supply, on all other chains, of the wrapped form of one of the origin chain's
   * tokens.
   */
  private BigInteger wrapped(ChainUser origin, Function<Wrapped, String> selector)
      throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (ChainUser remote : users) {
      if (!remote.equals(origin)) {
        String token = selector.apply(remote.side().deployed().wrappedOf(origin.side()));
        sum = sum.add(callView(remote.token(token).totalSupply()));
      }
    }
    return sum;
  }
}
