package dev.mallard.testnet.demo;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.testnet.localnet.NetworkState.Contracts;
import dev.mallard.testnet.localnet.NetworkState.Wrapped;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Tracks the supply of every token over all chains. A native token has no total supply to query, so
 * its count follows the only sending account: the initial balance must equal the current balance,
 * plus the gas and Outbox fees paid, plus the wrapped supply on the other chains.
 */
final class SupplyAccounting {
  private final List<ChainUser> users;
  private final List<BigInteger> nativeBefore = new ArrayList<>();
  private final List<BigInteger> tokensBefore = new ArrayList<>();

  /** Records the current supplies as the baseline. */
  SupplyAccounting(List<ChainUser> users) throws IOException {
    this.users = List.copyOf(users);
    for (ChainUser home : users) {
      nativeBefore.add(circulatingNative(home));
      tokensBefore.add(circulatingTokens(home));
    }
  }

  List<SupplyEvidence> read() throws IOException {
    List<SupplyEvidence> evidence = new ArrayList<>();
    for (int side = 0; side < users.size(); side++) {
      ChainUser home = users.get(side);
      evidence.add(
          new SupplyEvidence(
              "coin of " + home.side().chainId(),
              nativeBefore.get(side),
              circulatingNative(home),
              home.chain().balance(home.side().deployed().bridge()),
              wrapped(home, Wrapped::coin)));
      evidence.add(
          new SupplyEvidence(
              "token of " + home.side().chainId(),
              tokensBefore.get(side),
              circulatingTokens(home),
              lockedTokens(home),
              wrapped(home, Wrapped::token)));
    }
    return evidence;
  }

  private BigInteger circulatingNative(ChainUser home) throws IOException {
    BigInteger held = home.chain().balance(home.wallet().address());
    BigInteger fees = home.chain().balance(home.side().deployed().outbox());
    return held.add(fees).add(home.gasPaid()).add(wrapped(home, Wrapped::coin));
  }

  /**
   * Returns the circulating supply of a chain's ERC-20 token: the total supply, minus the locked
   * amount, plus the wrapped supply on the other chains.
   */
  private BigInteger circulatingTokens(ChainUser home) throws IOException {
    BigInteger supply = ask(home.token(home.side().deployed().token()).totalSupply());
    return supply.subtract(lockedTokens(home)).add(wrapped(home, Wrapped::token));
  }

  private static BigInteger lockedTokens(ChainUser home) throws IOException {
    Contracts contracts = home.side().deployed();
    return ask(home.token(contracts.token()).balanceOf(contracts.bridge()));
  }

  /**
   * Returns the total supply, on all other chains, of the wrapped form of one of the origin chain's
   * tokens.
   */
  private BigInteger wrapped(ChainUser home, Function<Wrapped, String> which) throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (ChainUser abroad : users) {
      if (!abroad.equals(home)) {
        String token = which.apply(abroad.side().deployed().wrappedOf(home.side()));
        sum = sum.add(ask(abroad.token(token).totalSupply()));
      }
    }
    return sum;
  }
}
