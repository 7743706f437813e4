package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.TokenBridgeClient.Counter;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.testnet.localnet.NetworkState.Contracts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Counts every token over all chains. Native coins have no total supply to ask for, so the books
 * follow the one account that sends: what it had is what it has, what it paid for gas and to the
 * Outbox, and what stands for its coins on the others.
 */
final class SupplyAccounting {
  private final List<Counter> counters;
  private final List<BigInteger> coinsBefore;
  private final List<BigInteger> tokensBefore;
  private final List<List<String>> paid = new ArrayList<>();

  private SupplyAccounting(
      List<Counter> counters, List<BigInteger> coinsBefore, List<BigInteger> tokensBefore) {
    this.counters = List.copyOf(counters);
    this.coinsBefore = List.copyOf(coinsBefore);
    this.tokensBefore = List.copyOf(tokensBefore);
    counters.forEach(counter -> paid.add(new ArrayList<>()));
  }

  static SupplyAccounting open(List<Counter> counters) throws IOException {
    List<BigInteger> coins = new ArrayList<>();
    List<BigInteger> tokens = new ArrayList<>();
    for (Counter home : counters) {
      coins.add(coins(home).add(wrapped(counters, home, NetworkState.Wrapped::coin)));
      tokens.add(tokens(counters, home));
    }
    return new SupplyAccounting(counters, coins, tokens);
  }

  /** A transaction of the account whose gas it pays. */
  void onPaid(int side, String transaction) {
    paid.get(side).add(transaction);
  }

  List<SupplyEvidence> read() throws IOException {
    List<SupplyEvidence> evidence = new ArrayList<>();
    for (int side = 0; side < counters.size(); side++) {
      Counter home = counters.get(side);
      Contracts here = home.contracts();
      BigInteger wrappedCoins = wrapped(counters, home, NetworkState.Wrapped::coin);
      evidence.add(
          new SupplyEvidence(
              "coin of " + home.side().chainId(),
              coinsBefore.get(side),
              coins(home).add(gasPaid(side)).add(wrappedCoins),
              home.chain().balance(here.bridge()),
              wrappedCoins));
      evidence.add(
          new SupplyEvidence(
              "token of " + home.side().chainId(),
              tokensBefore.get(side),
              tokens(counters, home),
              balance(home, here.token(), here.bridge()),
              wrapped(counters, home, NetworkState.Wrapped::token)));
    }
    return evidence;
  }

  /**
   * What users can spend of a side's token: all but what the bridge holds, and what stands for
   * that.
   */
  private static BigInteger tokens(List<Counter> counters, Counter home) throws IOException {
    Contracts here = home.contracts();
    return supply(home, here.token())
        .subtract(balance(home, here.token(), here.bridge()))
        .add(wrapped(counters, home, NetworkState.Wrapped::token));
  }

  /** What stands for a chain's coin or token on all others. */
  private static BigInteger wrapped(
      List<Counter> counters, Counter home, Function<NetworkState.Wrapped, String> which)
      throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (Counter abroad : counters) {
      if (!abroad.equals(home)) {
        sum = sum.add(supply(abroad, which.apply(abroad.contracts().wrappedOf(home.side()))));
      }
    }
    return sum;
  }

  private static BigInteger coins(Counter home) throws IOException {
    return home.chain()
        .balance(home.wallet().address())
        .add(home.chain().balance(home.contracts().outbox()));
  }

  private BigInteger gasPaid(int side) throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (String transaction : paid.get(side)) {
      TransactionReceipt receipt = counters.get(side).mined(transaction);
      BigInteger price = new BigInteger(receipt.getEffectiveGasPrice().substring(2), 16);
      sum = sum.add(receipt.getGasUsed().multiply(price));
    }
    return sum;
  }

  private static BigInteger supply(Counter counter, String token) throws IOException {
    return number(
        counter.chain().call(token, counter.token(token).totalSupply().encodeFunctionCall()));
  }

  private static BigInteger balance(Counter counter, String token, String owner)
      throws IOException {
    return number(
        counter.chain().call(token, counter.token(token).balanceOf(owner).encodeFunctionCall()));
  }

  private static BigInteger number(String word) {
    return new BigInteger(word.substring(2), 16);
  }
}
