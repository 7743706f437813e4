package dev.mallard.testnet.scenarios.demo.token;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.testnet.scenarios.Check;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A token's balances on both chains after all transfers, in whole tokens. The receiver is the
 * account that gets all refunds, and all tokens that are sent back to their origin chain.
 *
 * @param returned the receiver's balance on the origin chain: tokens sent back, and refunds of
 *     failed transfers from that chain
 * @param refunded the receiver's balance of the wrapped token: refunds of failed transfers back to
 *     the origin chain
 */
public record TokenBalance(
    String token, BigDecimal escrow, BigDecimal wrapped, BigDecimal returned, BigDecimal refunded) {
  /** Reads the balances of each token that the orders name. */
  public static List<TokenBalance> read(List<TokenOrder> orders, List<TokenHolder> holders)
      throws IOException {
    List<TokenBalance> balances = new ArrayList<>();
    for (List<TokenOrder> ofToken : byToken(orders)) {
      TokenHolder.Token token = ofToken.getFirst().token();
      TokenHolder home = holders.get(ofToken.getFirst().home());
      TokenHolder other = holders.get(1 - ofToken.getFirst().home());
      Origin origin = token.origin();
      balances.add(
          of(
              token,
              home.bridged(origin),
              other.bridged(origin),
              home.received(origin),
              other.received(origin)));
    }
    return balances;
  }

  /** Returns the balances that result if each transfer is paid or refunded exactly once. */
  static List<TokenBalance> expected(List<TokenOrder> orders) {
    List<TokenBalance> balances = new ArrayList<>();
    for (List<TokenOrder> ofToken : byToken(orders)) {
      BigInteger returns = sum(ofToken, order -> order.isReturn() && !order.mustFail());
      BigInteger bridged =
          sum(ofToken, order -> !order.isReturn() && !order.mustFail()).subtract(returns);
      balances.add(
          of(
              ofToken.getFirst().token(),
              bridged,
              bridged,
              returns.add(sum(ofToken, order -> !order.isReturn() && order.mustFail())),
              sum(ofToken, order -> order.isReturn() && order.mustFail())));
    }
    return balances;
  }

  /** Checks the total supply, and compares the balances with those that the orders should leave. */
  public static List<Check> check(List<TokenOrder> orders, List<TokenBalance> balances) {
    return List.of(
        Check.of(
            "total supply is conserved",
            balances.stream()
                .filter(each -> each.escrow.compareTo(each.wrapped) != 0)
                .map(TokenBalance::line)
                .toList(),
            "escrow equals wrapped supply for " + balances.size() + " tokens"),
        Check.of(
            "every transfer was paid or refunded exactly once",
            orders.isEmpty()
                ? List.of("no transfer was sent")
                : expected(orders).stream()
                    .filter(each -> !balances.contains(each))
                    .map(each -> "expected " + each.line())
                    .toList(),
            orders.size()
                + " transfers, "
                + orders.stream().filter(TokenOrder::mustFail).count()
                + " refunded"));
  }

  /** Formats the balances for a report. */
  public String line() {
    return token
        + ": "
        + escrow.toPlainString()
        + " in escrow, "
        + wrapped.toPlainString()
        + " wrapped; received "
        + returned.toPlainString()
        + " original, "
        + refunded.toPlainString()
        + " wrapped";
  }

  private static TokenBalance of(
      TokenHolder.Token token,
      BigInteger escrow,
      BigInteger wrapped,
      BigInteger returned,
      BigInteger refunded) {
    Function<BigInteger, BigDecimal> whole =
        units -> new BigDecimal(units, token.decimals()).stripTrailingZeros();
    return new TokenBalance(
        token.symbol() + " of chain " + token.origin().chain(),
        whole.apply(escrow),
        whole.apply(wrapped),
        whole.apply(returned),
        whole.apply(refunded));
  }

  private static List<List<TokenOrder>> byToken(List<TokenOrder> orders) {
    return List.copyOf(
        orders.stream()
            .collect(
                Collectors.groupingBy(TokenOrder::token, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  private static BigInteger sum(List<TokenOrder> orders, Predicate<TokenOrder> isCounted) {
    return orders.stream()
        .filter(isCounted)
        .map(TokenOrder::amount)
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
