package dev.mallard.testnet.scenarios.demo.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the demo's checks of tokens fail on wrong balances. */
final class TokenBalanceTest {
  private static final TokenHolder.Token ALGO =
      new TokenHolder.Token(Origin.ofAsset(new RsmId(1), 0), "ALGO", 6);

  private final List<TokenOrder> orders =
      List.of(
          new TokenOrder(0, ALGO, 0, false, false, Phase.FAULT_FREE),
          new TokenOrder(1, ALGO, 0, false, true, Phase.FAULT_FREE),
          new TokenOrder(2, ALGO, 0, true, false, Phase.RECOVERED),
          new TokenOrder(3, ALGO, 0, true, true, Phase.RECOVERED));

  @ParameterizedTest
  @CsvSource({
    "0.9898, 0.9898, 1.0103, 0.0103, true, true",
    "0.9898, 0.9899, 1.0103, 0.0103, false, false",
    "1.9899, 1.9899, 0.0102, 0.0103, true, false",
    "0.9898, 0.9898, 1.0103, 0.0206, true, false"
  })
  void onlyTheExactBalancesPass(
      BigDecimal escrow,
      BigDecimal wrapped,
      BigDecimal returned,
      BigDecimal refunded,
      boolean isConserved,
      boolean isPaidOnce) {
    TokenBalance balance = new TokenBalance("ALGO of chain 1", escrow, wrapped, returned, refunded);

    assertEquals(
        List.of(isConserved, isPaidOnce),
        TokenBalance.check(orders, List.of(balance)).stream().map(Check::held).toList());
  }

  @Test
  void onlyTheRunningChainSendsDuringTheHalt() {
    List<TokenOrder> demo = TokenOrder.ofDemo(List.of(List.of(ALGO), List.of(ALGO)));

    assertEquals(
        List.of(DemoTraffic.LIVE_CHAIN, DemoTraffic.LIVE_CHAIN),
        demo.stream()
            .filter(order -> order.phase() == Phase.CHAIN_HALTED)
            .map(TokenOrder::from)
            .toList());
  }
}
