package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Funds;
import dev.mallard.node.FakeChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AccountWatchTest {
  private static Optional<Funds> balance(long wei) {
    return Optional.of(new Funds(BridgeAddress.ZERO, 1, BigInteger.valueOf(wei), BigInteger.ONE));
  }

  @Test
  void aNewStreamMakesThePollDue() {
    FakeChain chain = new FakeChain(new RsmId(1));
    ChainStatus status = ChainStatusTest.status(600, true);
    AccountWatch watch = new AccountWatch(chain, BridgeAddress.ZERO, status);
    chain.funds = balance(0);
    watch.onChainPolled(100, 0);
    chain.funds = balance(1_000);
    // The stream can be null: the test checks only that adding a stream causes another poll, which
    // the updated balance shows.
    watch.add(null);
    watch.remove(null);
    watch.onChainPolled(100, 1);
    assertTrue(status.fundsHealth(String::valueOf).orElseThrow().ok());
  }

  @Test
  void aDepositInTheLastBlockOfAnIdleChainIsNoticed() {
    FakeChain chain = new FakeChain(new RsmId(1));
    ChainStatus status = ChainStatusTest.status(600, true);
    AccountWatch watch = new AccountWatch(chain, BridgeAddress.ZERO, status);
    chain.funds = balance(0);
    watch.onChainPolled(100, 0);
    chain.funds = balance(1_000);
    watch.onChainPolled(101, 1_000);
    assertFalse(status.fundsHealth(String::valueOf).orElseThrow().ok());
    watch.onChainPolled(101, AccountWatch.POLL_MILLIS_MAX);
    assertTrue(status.fundsHealth(String::valueOf).orElseThrow().ok());
  }
}
