package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Funds;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an Algorand node's remedies name its own keys, commands and currency. */
final class AlgorandRemediesTest {
  private final ChainTraits traits = new AlgorandFamily().traits().forNode();
  private final ChainStatus status =
      new ChainStatus(
          new ChainMonitor.Settings(BridgeAddress.ZERO, 1_000, 30, 600, 72, traits),
          () -> true,
          List::of,
          RestoreDiagnosis.NONE);

  @Test
  void aLowBalanceIsGivenInAlgo() {
    BigInteger tenth = BigInteger.TEN.pow(17);
    status.onFunds(new Funds(BridgeAddress.ZERO, 1, tenth, tenth));
    Health health = status.fundsHealth(traits.notation()::account).orElseThrow();

    assertTrue(health.detail().contains("has 0.1 ALGO"), health::detail);
    assertTrue(
        health
            .remedy()
            .startsWith("send 0.7 ALGO or more to " + BridgeKeyAccount.address(BridgeAddress.ZERO)),
        health::remedy);
  }

  @Test
  void anUnreachableAlgodIsCorrectedInItsOwnKey() {
    status.onUnavailable("connection refused", 0);
    String remedy = status.health(0).remedy();

    assertTrue(remedy.contains("chain.algod-urls"), remedy);
  }

  @Test
  void anExpiredSetIsReplacedWithoutAProposal() {
    RsmId remote = new RsmId(2);
    status.onTrustedUntil(remote, Instant.EPOCH);
    String remedy =
        status.trustingPeriodHealth(remote, Instant.EPOCH.plusSeconds(1)).orElseThrow().remedy();

    assertTrue(remedy.contains("`mallard council call Inbox.renewTable 2`"), remedy);
  }
}
