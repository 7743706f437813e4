package dev.mallard.testnet.game;

import static java.math.BigInteger.ZERO;

import dev.mallard.contracts.TestToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;

/** An ERC-20 token of the chain {@code home}, and its wrapped token on the chain {@code away}. */
record Asset(GameChain home, TestToken token, GameChain away, TestToken wrapped) {
  private static final int DECIMALS = 18;

  /** Returns the test token of a chain. */
  static Asset of(GameChain home, GameChain away) throws Exception {
    String token = home.file.tokens().getFirst().toHex();
    return new Asset(
        home, home.token(token), away, away.token(away.bridge.bridged(home.id, token).send()));
  }

  static BigInteger tokens(long whole) {
    return BigInteger.TEN.pow(DECIMALS).multiply(BigInteger.valueOf(whole));
  }

  static String format(BigInteger amount) {
    return new BigDecimal(amount, DECIMALS).stripTrailingZeros().toPlainString();
  }

  TestToken on(GameChain chain) {
    return chain.equals(home) ? token : wrapped;
  }

  /** Sends tokens to the same account on the other chain, unless the TokenBridge refuses them. */
  boolean transfer(GameChain from, String account, BigInteger amount) throws IOException {
    BigInteger to = from.equals(home) ? away.id : home.id;
    String address = on(from).getContractAddress();
    var call =
        from.bridge.send(address, to, account, amount, ZERO, ZERO, new byte[0], account, ZERO);
    return from.attempt(account, from.bridge, tokens(1), call);
  }

  /** Returns the sum of an account's balances on both chains. */
  BigInteger heldBy(String account) throws Exception {
    return token.balanceOf(account).send().add(wrapped.balanceOf(account).send());
  }

  BigInteger locked() throws Exception {
    return token.balanceOf(home.bridge.getContractAddress()).send();
  }

  /** Returns the wrapped supply that no locked tokens back. Pending transfers reduce it. */
  BigInteger unbacked() throws Exception {
    return wrapped.totalSupply().send().subtract(locked());
  }

  @Override
  public String toString() {
    return "T" + home.id;
  }
}
