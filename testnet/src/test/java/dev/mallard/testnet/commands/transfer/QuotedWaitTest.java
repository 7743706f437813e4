package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ReleasedContracts.VERSION_2_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the payout delays in quotes with the actual delays of each contracts version. */
@Tag("system")
final class QuotedWaitTest extends HolderTestBase {
  /** A refill rate of one token per 1,000 seconds, in base units per second. */
  private static final BigInteger PER_SECOND = BigInteger.TEN.pow(15);

  /** Sets a rate limit with a capacity of one token on chain B's payouts. */
  private void limit(TestBridge bridge, BigInteger perSecond) throws Exception {
    // A quote uses the later of chain time and wall-clock time, and the chain's clock starts an
    // hour in the past. Moving it well ahead makes the quote independent of the wall clock.
    chains.b.advanceTime(Duration.ofHours(6));
    TokenBridge destination = bridge.b.bridge();
    chains.b.send(
        destination,
        destination.setLimit(
            bridge.b.wrapped(bridge.a, NATIVE), chains.a.id, tokens(1), perSecond));
  }

  private static long quotedSeconds(TestBridge bridge, long amount) throws IOException {
    ChainFile from = bridge.a.file();
    ChainFile to = bridge.b.file();
    try (ChainGuide quotes = ChainGuide.open(List.of(from, to))) {
      return quotes
          .quote(TransferRequest.of(from.id(), to.id(), BridgeAddress.ZERO, tokens(amount)))
          .limitSeconds();
    }
  }

  /**
   * Quotes, sends and delivers a transfer, and asserts that the payout can be released after
   * exactly the quoted delay.
   */
  private Result sendAsQuoted(TestBridge bridge, long amount) throws Exception {
    long before = ChainTime.newest(chains.b.client).longValueExact();
    long quoted = quotedSeconds(bridge, amount);
    Result sent = bridge.run("transfer --amount " + amount).succeeds();
    bridge.deliver(sent.find("sent ([0-9-]+)")).succeeds();
    long after = ChainTime.newest(chains.b.client).longValueExact();
    TokenBridge destination = bridge.b.bridge();
    long readyAt =
        destination.delayed(destination.delayedCount().send()).send().component2().longValueExact();
    assertTrue(
        before + quoted <= readyAt && readyAt <= after + quoted,
        "quoted " + quoted + " s between " + before + " and " + after + "; ready at " + readyAt);
    return sent;
  }

  /** Asserts the printed wait, allowing for the bucket to drain while the test runs. */
  private static void assertWait(Result sent, int hours, int minutes) {
    int printed =
        Integer.parseInt(sent.find("wait there for " + hours + " hours and ([0-9]+) minutes[.]"));
    assertTrue(printed <= minutes && printed > minutes - 7, printed + " minutes");
  }

  @Test
  void inOlderContractsASmallPayoutWaitsBehindALargeOne() throws Exception {
    assertOneBucket(v1);
    try (TestBridge v21 = chains.newBridge(VERSION_2_1, VERSION_2_1)) {
      assertOneBucket(v21);
    }
  }

  private void assertOneBucket(TestBridge bridge) throws Exception {
    limit(bridge, PER_SECOND);
    assertEquals(0, quotedSeconds(bridge, 1));
    assertWait(sendAsQuoted(bridge, 11), 2, 47);
    chains.b.advanceTime(Duration.ofMinutes(30));
    assertWait(sendAsQuoted(bridge, 1).succeeds("earlier transfers have exhausted it"), 2, 34);
  }

  @Test
  void smallPayoutsPassAQueuedLargeOne() throws Exception {
    limit(v2, PER_SECOND);
    assertWait(sendAsQuoted(v2, 21), 5, 34);
    chains.b.advanceTime(Duration.ofMinutes(30));
    // The rate limit's capacity is unused again. It shortens the wait of a second large payout, but
    // that payout does not consume it.
    assertWait(sendAsQuoted(v2, 10), 7, 50);
    assertEquals(0, quotedSeconds(v2, 1));
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    assertEquals(tokens(1), wrappedBalance(v2));

    sendAsQuoted(v2, 3).succeeds("earlier transfers have exhausted it", " minutes.", "Send less");
    // One more token would wait over an hour in the rate limit's bucket for small payouts, so it
    // joins the queue of large payouts.
    Result queued = sendAsQuoted(v2, 1);
    assertWait(queued, 8, 24);
    // The bucket for small payouts was filled with four tokens, and drains one in 1,000 s.
    int minutes = Integer.parseInt(queued.find("Send it in ([0-9]+) minutes"));
    assertTrue(minutes > 60 && minutes <= 67, minutes + " minutes");
  }

  @Test
  void aTransferInTheOtherDirectionFreesNoCapacity() throws Exception {
    limit(v2, PER_SECOND);
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    v2.transfer("--from 72 --amount 1 --token " + v2.b.wrapped(v2.a, NATIVE));
    sendAsQuoted(v2, 1).succeeds("wait there for 17 minutes.");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theWaitIsAWeekAtMost(int major) throws Exception {
    limit(version(major), BigInteger.ONE);
    sendAsQuoted(version(major), 2).succeeds("wait there for 7 days.");
  }

  @Test
  void transferWarnsWhileAnEarlierMessageInItsDirectionIsOverdue() throws Exception {
    v2.transfer("--amount 1");
    chains.a.advanceTime(Duration.ofMinutes(10));
    chains.a.mine(8); // Finalize a block that has the advanced timestamp.
    Result late = v2.run("transfer --amount 1");
    late.expect(
        0, "A message from chain 71 to chain 72 is overdue after ", "has not arrived on chain 72");
    v2.deliver(late.find("sent ([0-9-]+)")).succeeds();
    v2.run("transfer --amount 1").succeeds().omits("overdue");
  }

  @Test
  void aNewMessageIsNotOverdueOnlyBecauseItsLogIsMissing() throws Exception {
    chains.a.advanceTime(Duration.ofHours(2));
    v2.transfer("--amount 1");
    MessageId id = MessageId.parse(v2.a.lastMessageId(v2.b)).orElseThrow();
    ChainFile file = v2.a.file();
    try (DialectProxy proxy = new DialectProxy(file.rpc());
        Deployment client =
            Families.of(file).open(file.withRpc(URI.create(proxy.url())), Access.COMMAND)) {
      proxy.setRules(List.of(DialectRules.result("eth_getLogs", List.of())));
      assertThrows(IOException.class, () -> client.history().overdue(id));

      // Only the message's own block is old, as on a chain without empty blocks.
      long sentIn = chains.a.client.latestBlock();
      chains.a.advanceTime(Duration.ofHours(2));
      chains.a.rpc.order("anvil_mine", sentIn + 7 - chains.a.client.latestBlock(), 1);
      assertTrue(client.history().overdue(id).isPresent());
    } finally {
      v2.deliver(id.toString()).succeeds();
    }
  }

  @Test
  void aMessageIsOverdueAlsoAfterItsLogIsPruned() throws Exception {
    chains.a.advanceTime(Duration.ofHours(2)); // Ahead of the wall clock, which then plays no part.
    v2.transfer("--amount 1");
    MessageId id = MessageId.parse(v2.a.lastMessageId(v2.b)).orElseThrow();
    long oldest = chains.a.client.latestBlock() + 1;
    chains.a.rpc.order("anvil_mine", 40, 12);
    ChainFile file = v2.a.file();
    try (DialectProxy proxy = new DialectProxy(file.rpc());
        Deployment client =
            Families.of(file).open(file.withRpc(URI.create(proxy.url())), Access.COMMAND)) {
      proxy.setRules(
          List.of(call ->
              call.is("eth_getLogs") && call.logBlock("fromBlock") < oldest
                  ? DialectProxy.error(4444, "pruned history unavailable")
                  : null));
      assertTrue(client.history().overdue(id).orElseThrow().toSeconds() >= 32 * 12);

      proxy.setRules(List.of(DialectRules.result("eth_getLogs", List.of())));
      assertTrue(client.history().overdue(id).isPresent());

      proxy.setRules(List.of(DialectRules.lacks("eth_getLogs")));
      assertThrows(IOException.class, () -> client.history().overdue(id));
    } finally {
      v2.deliver(id.toString()).succeeds();
    }
  }
}
