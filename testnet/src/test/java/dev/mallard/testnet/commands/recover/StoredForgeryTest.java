package dev.mallard.testnet.commands.recover;

import static dev.mallard.chain.evm.ContractsVersion.CURRENT;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.ReleasedContracts.VERSION_2_1;
import static dev.mallard.testnet.harness.Result.assertContains;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the advice of {@code mallard recover status} for a destination whose contracts pay stored
 * forgeries after the forgers' validator set has expired.
 */
@Tag("system")
final class StoredForgeryTest {
  private static final String WARNING = "stay payable after the forgers' set has expired";
  private static final String TINY_LIMIT = "TokenBridge.setLimit TOKEN 72 1 1 --at 71";

  @Test
  void onVersion21ATinyLimitLeavesTimeToCancelAStoredForgery(@TempDir Path temp) throws Exception {
    try (ChainPair chains = new ChainPair(temp);
        TestBridge bridge = chains.newBridge(VERSION_2_1, CURRENT)) {
      BridgedChain destination = bridge.a;
      BridgedChain source = bridge.b;
      DevChain chain = chains.a;
      TokenBridge payer = destination.bridge();
      String[] status = bridge.readOnlyCommand("recover", "status", "--from", "72");

      // The forged transfer fails and is stored, because the escrow is still empty.
      chain.advanceTime(Duration.ofDays(20));
      Forger forger = new Forger(source, destination, List.of(ChainPair.VALIDATOR));
      Inbox.Entry stored = Forger.withFlags(forger.payout(1, tokens(5)), OutboxEntry.KEEP);
      forger.deliver(List.of(stored), 1);
      String holder = Accounts.address(OTHER);
      var deposit =
          payer.send(NATIVE, source.id, holder, tokens(5), ZERO, ZERO, new byte[0], holder, ZERO);
      chain.send(OTHER, payer, tokens(6), deposit);

      chain.send(payer, payer.setPaused(source.id, true));
      bridge.run("recover report --accept reorg").succeeds();
      replaceValidators(chains.b, source);
      chain.send(destination.outbox(), destination.outbox().announceReplacement(source.id));
      mallard(status, "--json").fails().has("/streams/0/steps/0/action='prolong'");
      mallard(status).prints(WARNING, TINY_LIMIT);

      for (int i = 0; i < 2; i++) {
        chain.advanceTime(Duration.ofDays(6));
        chain.send(payer, payer.prolongPause(source.id));
      }
      Result expired = mallard(status);
      assertContains(nextStep(status), TINY_LIMIT);
      expired.prints(WARNING, "cooldown", "until the tiny rate limits are in force");
      expired.omits("mallard resume");

      chain.send(payer, payer.setLimit(NATIVE, source.id, ONE, ONE));
      assertContains(nextStep(status), "mallard resume --at 71 --with 72");
      chain.send(payer, payer.setPaused(source.id, false));
      chain.send(OTHER, destination.inbox(), ZERO, destination.inbox().retry(source.id, stored));
      chain.advanceTime(Duration.ofDays(1));
      mallard(status)
          .prints(WARNING, "delayed until", "Next: cancel the forged payouts")
          .omits("Change no rate limit");

      chain.send(payer, payer.cancel(ONE));
      assertEquals(ZERO, chain.client.balance(Forger.ACCOUNT));
      assertEquals(tokens(5), payer.escrowed(NATIVE, source.id).send());
    }
  }

  private static String nextStep(String[] status) {
    return mallard(status, "--json").fails().json().at("/streams/0/next").toString();
  }

  /**
   * Bonds a new validator until it has the minimum total stake of an epoch, and starts that epoch.
   * It adds one wei a week, the most that the StakeRegistry admits.
   */
  private static void replaceValidators(DevChain chain, BridgedChain source) throws Exception {
    BridgeKey key = Accounts.key(OTHER);
    source.join(source.wallet(key), key, 700, ONE);
    long floor = source.registry().stakeFloor().send().longValueExact();
    for (long stake = 1; stake < floor; stake++) {
      source.advanceTime(Duration.ofDays(7), 3);
      chain.send(
          OTHER, source.registry(), ONE, source.registry().addStake(key.address().toHex(), ONE));
    }
    source.advanceTime(Duration.ofDays(1), 3);
    source.send(key, source.registry(), source.registry().awake());
    source.send(key, source.registry(), source.registry().endEpoch());
    source.advanceTime(Duration.ZERO, 3);
  }
}
