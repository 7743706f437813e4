package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.picsou.internal.bundle.EntriesCodec;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.apache.tuweni.bytes.MutableBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.EventEncoder;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * Tests {@code mallard claim}, with which a holder recovers a payout that the administrator
 * cancelled ([DLV-6]).
 */
@Tag("system")
final class ClaimCommandTest extends HolderTestBase {
  private static final String NEXT = "mallard deliver (\\S+)";

  private void pause(BridgedChain side, BridgedChain other, boolean isPaused) throws IOException {
    side.send(side.bridge(), side.bridge().setPaused(other.id, isPaused));
  }

  private static void cancelLast(BridgedChain side) throws Exception {
    side.send(side.bridge(), side.bridge().cancel(side.bridge().delayedCount().send()));
  }

  private BigInteger escrow() throws Exception {
    return v2.a.bridge().escrowed(NATIVE, chains.b.id).send();
  }

  /**
   * Sends and delivers a transfer, cancels its payout on chain B, and returns the transfer's id.
   * The cancellation is not yet delivered to chain A.
   */
  private String cancelledTransfer(int amount) throws Exception {
    String id = v2.transfer("--amount " + amount);
    v2.deliver(id).succeeds();
    cancelLast(v2.b);
    return id;
  }

  @Test
  void refundsCancelledTransfersOneByItsIdAndThenTheRest() throws Exception {
    pause(v2.b, v2.a, true);
    String first = cancelledTransfer(1);
    String second = cancelledTransfer(2);
    v2.deliver(v2.run("claim " + first).succeeds("no open claim").find(NEXT)).succeeds();

    v2.run("claim --dry-run").succeeds("refund " + first, "refund " + second);
    assertEquals(tokens(3), escrow());
    v2.run("claim " + second).succeeds(second + " is refunded to " + address(HOLDER));
    assertEquals(tokens(1), escrow());
    // A paused Inbox does not block claims.
    chains.a.send(v2.a.inbox(), v2.a.inbox().setPaused(chains.b.id, true));
    v2.run("claim").succeeds(first + " is refunded");
    assertEquals(BigInteger.ZERO, escrow());
    v2.run("claim").succeeds("no open claim");
  }

  /**
   * Any account can send a transfer whose refund burns gas, and name the account that runs {@code
   * claim} as its refund address.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void paysForACostlyRefundOnlyIfItsTransferIsNamed(boolean isCancelled) throws Exception {
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    String token = v2.b.wrapped(v2.a, NATIVE);
    pause(v2.a, v2.b, isCancelled);
    String id = v2.transfer("--from 72 --amount 1 --deadline 3600 --token " + token);
    if (isCancelled) {
      v2.deliver(id).succeeds();
      cancelLast(v2.a);
    } else {
      chains.a.advanceTime(Duration.ofDays(1));
      v2.deliver(id).succeeds("expired");
    }
    // This code expands the memory to 1,408 KiB, which costs about 4,100,000 gas.
    chains.b.rpc.order("anvil_setCode", token, "0x6001621600005260206000f3");
    v2.deliver(v2.a.lastMessageId(v2.b)).succeeds();

    String remedy = "needs more than 3000000 gas: to pay for that, run `mallard claim " + id;
    double usual = cost(v2.run("claim").succeeds("warning: did not ", remedy));
    if (!isCancelled) {
      assertTrue(cost(v2.run("retry --dry-run " + id).succeeds()) > 1.3 * usual);
    }
    assertTrue(cost(v2.run("claim " + id).succeeds(id + " is refunded")) > 1.3 * usual);
  }

  private static double cost(Result result) {
    return Double.parseDouble(result.find("pays about ([.0-9]+)"));
  }

  @Test
  void theEvmPairWorksBesideAnUnreachableAlgorandChain(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("algorand.toml");
    URI unusedPort = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    new AlgorandChainFile(
            new RsmId(9),
            unusedPort,
            Bytes32.repeat((byte) 1),
            BridgeApps.of(1001, 1002, 1003),
            1,
            ChainListing.NONE)
        .write(file);
    String third = " --chain " + file;
    pause(v2.b, v2.a, true);
    String id = v2.transfer("--from 71 --to 72 --amount 1" + third);
    v2.deliver(id + third).succeeds("executed");
    mallard(v2.readOnlyCommand("message", id)).succeeds(id + ": delayed");
    cancelLast(v2.b);
    v2.deliver(v2.b.lastMessageId(v2.a)).succeeds();
    v2.run("claim" + third).fails(id + " is refunded", "chain 9 was not checked");
    v2.run("release" + third).fails("chain 9: algod at ");
    v2.run("retry " + id + third).succeeds("nothing to retry");
    for (String command : List.of("audit", "price")) {
      mallard(v2.readOnlyCommand((command + third).split(" ")))
          .prints("there are 3 chains: name two files");
    }
    mallard(v2.readOnlyCommand(("token list" + third).split(" "))).fails("algod at ");
    v2.read("recover status --json" + third).succeeds().has("/skippedChains=[9]");
    v2.read("message --json " + id + third)
        .succeeds()
        .has("/id='" + id + "'", "/state='failed'", "/payout='cancelled'");
  }

  private void leaveAReadyPayoutOnB() throws Exception {
    pause(v2.b, v2.a, true);
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    pause(v2.b, v2.a, false);
    chains.b.advanceTime(Duration.ofDays(7));
  }

  @Test
  void releasesAPayoutWhileTheOtherChainServesNoLogs() throws Exception {
    leaveAReadyPayoutOnB();

    claimWithRuleForA(DialectRules.http(call -> call.is("eth_getLogs"), 403, "no"))
        .fails(
            "release payout 1",
            "not all claims on chain 71 were checked",
            "not all payouts on chain 71 were checked");

    assertEquals(tokens(1), wrappedBalance(v2));
  }

  @Test
  void releasesAPayoutWhileItsSourceIsUnreachable() throws Exception {
    leaveAReadyPayoutOnB();

    claimWithRpcOfA(URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst()))
        .fails("chain 71 was not checked", "release payout 1");

    assertEquals(tokens(1), wrappedBalance(v2));
  }

  @Test
  void saysThatOtherAccountsPayoutsWereNotSearched() throws Exception {
    pause(v2.b, v2.a, true);
    v2.deliver(v2.transfer("--amount 1 --recipient " + address(OTHER))).succeeds();

    v2.run("claim").succeeds("no open claim", "Payouts to other accounts");
  }

  @Test
  void sendsACancellationThatTheRateLimitDeferred() throws Exception {
    pause(v2.b, v2.a, true);
    String id = v2.transfer("--amount 1");
    v2.deliver(id).succeeds();
    useUpGovernanceRate();
    cancelLast(v2.b);
    v2.run("claim " + id).fails("too many cancellations");
    mallard(v2.readOnlyCommand("audit"))
        .succeeds(); // The audit passes: it counts the pending refund.

    chains.b.advanceTime(Duration.ofHours(2));
    claimWhileSentLogsFail().fails("not all deferred cancellations on chain 72 were checked");
    v2.run("claim").succeeds("report the cancelled payout of " + id);
    v2.deliver(v2.b.lastMessageId(v2.a)).succeeds();
    v2.run("claim " + id).succeeds(id + " is refunded");
  }

  /** Runs {@code claim} while chain A's RPC rejects queries for the Outbox's {@code Sent} logs. */
  private Result claimWhileSentLogsFail() throws Exception {
    String topic = EventEncoder.encode(Outbox.SENT_EVENT);
    return claimWithRuleForA(
        DialectRules.http(call -> call.params().encode().contains(topic), 403, "no"));
  }

  private Result claimWithRuleForA(DialectProxy.Rule rule) throws Exception {
    try (DialectProxy proxy = new DialectProxy(chains.a.rpcUrl())) {
      proxy.setRules(List.of(rule));
      return claimWithRpcOfA(URI.create(proxy.url()));
    }
  }

  private Result claimWithRpcOfA(URI rpc) throws Exception {
    List<String> files = new ArrayList<>();
    for (String argument : v2.readOnlyCommand()) {
      files.add(argument.endsWith(".toml") ? chainFileWithRpcOfA(rpc, argument) : argument);
    }
    return chains.run("claim", files);
  }

  private String chainFileWithRpcOfA(URI rpc, String file) throws IOException {
    String text =
        Files.readString(Path.of(file)).replace(chains.a.rpcUrl().toString(), rpc.toString());
    return Files.writeString(Path.of(file + ".changed"), text).toString();
  }

  /**
   * Exhausts the rate limit of chain B's Outbox on system entries for announcements, cancellations
   * and claims. It writes the limit's state ({@code Notice.entriesUntil}) directly to contract
   * storage, instead of sending thousands of transactions.
   */
  private void useUpGovernanceRate() throws Exception {
    String outbox = v2.b.outbox().getContractAddress();
    long until =
        chains.b.rpc.block("latest").orElseThrow().timestampSeconds()
            + Duration.ofHours(25).toSeconds();
    for (int mapping = 0; ; mapping++) {
      assertTrue(mapping < 100, "the mapping of notices is found");
      String slot = Hash.sha3(String.format(Locale.ROOT, "0x%064x%064x", chains.a.id, mapping));
      String before = chains.b.rpc.ask("eth_getStorageAt", outbox, slot, "latest");
      BigInteger word = Numeric.toBigInt(before);
      chains.b.rpc.order("anvil_setStorageAt", outbox, slot, word(word.setBit(128)));
      boolean isNotice = v2.b.outbox().isUnderNotice(chains.a.id).send();
      BigInteger next = isNotice ? word.or(BigInteger.valueOf(until).shiftLeft(176)) : word;
      chains.b.rpc.order("anvil_setStorageAt", outbox, slot, word(next));
      if (isNotice) {
        return;
      }
    }
  }

  private static String word(BigInteger value) {
    return Numeric.toHexStringWithPrefixZeroPadded(value, 64);
  }

  @Test
  void wrappedTokensReturnDuringAProlongedPause() throws Exception {
    v2.deliver(v2.transfer("--amount 2")).succeeds();
    String returnTransfer =
        "transfer --from " + chains.b.id + " --amount 1 --token " + v2.b.wrapped(v2.a, NATIVE);
    pause(v2.b, v2.a, true);
    v2.run(returnTransfer).fails("Sending from chain");

    chains.b.advanceTime(Duration.ofDays(6));
    chains.b.send(v2.b.bridge(), v2.b.bridge().prolongPause(chains.a.id));
    chains.b.advanceTime(Duration.ofDays(2));
    v2.run(returnTransfer).succeeds();
    assertEquals(tokens(1), wrappedBalance(v2));
  }

  @Test
  void provesAnOldEntryInSteps() throws Exception {
    pause(v2.b, v2.a, true);
    String id = cancelledTransfer(1);
    v2.deliver(v2.b.lastMessageId(v2.a)).succeeds();
    sendMany(1_030);
    BigInteger nonce = chains.a.nonce(HOLDER);

    v2.run("claim " + id).succeeds("in up to 3 transactions", "is refunded");

    assertEquals(nonce.add(BigInteger.valueOf(4)), chains.a.nonce(HOLDER));
    assertEquals(BigInteger.ZERO, escrow());
  }

  /** Sends empty messages from chain A, mining them in batches instead of waiting for each. */
  private void sendMany(int messages) throws Exception {
    Outbox outbox = v2.a.outbox();
    BigInteger count = outbox.stream(chains.b.id).send().component1();
    String data =
        outbox
            .send(
                chains.b.id,
                address(OTHER),
                BigInteger.valueOf(10_000),
                BigInteger.ZERO,
                BigInteger.ZERO,
                new byte[0],
                BigInteger.ZERO)
            .encodeFunctionCall();
    Map<String, String> call =
        Map.of(
            "from",
            address(OTHER),
            "to",
            outbox.getContractAddress(),
            "data",
            data,
            "value",
            "0x10000000000000",
            "gas",
            "0x30000");
    chains.a.rpc.order("evm_setAutomine", false);
    for (int i = 1; i <= messages; i++) {
      chains.a.rpc.order("eth_sendTransaction", call);
      if (i % 50 == 0 || i == messages) {
        chains.a.mine(1);
      }
    }
    chains.a.rpc.order("evm_setAutomine", true);
    assertEquals(
        count.add(BigInteger.valueOf(messages)), outbox.stream(chains.b.id).send().component1());
  }

  @Test
  void recoversACancelledRefundInTwoSteps() throws Exception {
    String id = v2.transfer("--amount 1 --deadline 3600");
    chains.b.advanceTime(Duration.ofHours(3));
    String responseId = v2.deliver(id).succeeds("expired").find(NEXT);
    pause(v2.a, v2.b, true);
    v2.deliver(responseId).succeeds();
    cancelLast(v2.a);
    pause(v2.a, v2.b, false);

    v2.deliver(
            v2.run("claim " + id)
                .succeeds("confirm the cancelled refund", "opens on chain 72")
                .find(NEXT))
        .succeeds();
    String resentId = v2.run("claim " + id).succeeds("confirm a refund to chain 71").find(NEXT);
    assertEquals(tokens(1), escrow());
    BigInteger before = chains.a.client.balance(v2.a.bridge().getContractAddress());
    v2.deliver(resentId).succeeds();

    assertEquals(BigInteger.ZERO, escrow());
    assertEquals(
        before.subtract(tokens(1)), chains.a.client.balance(v2.a.bridge().getContractAddress()));
    v2.run("claim " + id).succeeds("no open claim");
  }

  @Test
  void reportsAndLeavesTheClaimOfAForgedTransfer() throws Exception {
    String id = v2.transfer("--amount 1");
    pause(v2.b, v2.a, true);
    v2.node().bundleFilter = bundle -> Optional.of(forged(bundle, sent -> sent));
    v2.deliver(id).succeeds();
    v2.node().bundleFilter = Optional::of;
    cancelLast(v2.b);
    v2.deliver(v2.b.lastMessageId(v2.a)).succeeds();
    BigInteger nonce = chains.a.nonce(HOLDER);

    v2.run("claim").succeeds("its payout was forged");

    assertEquals(nonce, chains.a.nonce(HOLDER));
    assertEquals(tokens(1), escrow());
  }

  @ParameterizedTest
  @ValueSource(strings = {"amount", "token"})
  void releasesNoForgedPayoutToTheRealRecipient(String field) throws Exception {
    String otherToken = address(OTHER);
    chains.b.send(
        v2.b.bridge(),
        v2.b.bridge().registerWrapped(chains.a.id, otherToken, "O", "O", BigInteger.valueOf(18)));
    String id = v2.transfer("--amount 1");
    pause(v2.b, v2.a, true);
    boolean isAmount = field.equals("amount");
    Bytes value =
        isAmount ? Bytes32.fromHexString(word(tokens(2))) : Bytes.fromHexString(otherToken);
    UnaryOperator<Bytes> change =
        sent -> {
          MutableBytes payload = sent.mutableCopy();
          value.copyTo(payload, isAmount ? 28 : 8);
          return payload;
        };
    v2.node().bundleFilter = bundle -> Optional.of(forged(bundle, change));
    v2.deliver(id).succeeds();
    v2.node().bundleFilter = Optional::of;
    pause(v2.b, v2.a, false);
    BigInteger nonce = chains.b.nonce(HOLDER);

    v2.run("claim " + id).succeeds("no open claim", "is ignored");
    v2.run("release " + id).fails("No payout is waiting for " + id, "is ignored");

    assertEquals(nonce, chains.b.nonce(HOLDER));
    v2.run("release --list").succeeds("Payout 1 on chain 72", "  ready", "may be forged");
  }

  /**
   * Returns a forged copy of a stream's first bundle, with a valid certificate. Its entry has a
   * flag that the sender did not set, and the changed payload.
   */
  private CertifiedBundle forged(CertifiedBundle bundle, UnaryOperator<Bytes> change) {
    BundleHeader real = bundle.header();
    OutboxEntry flagged =
        EntriesCodec.decode(bundle.body().encoded(), 1, 1)
            .orElseThrow()
            .getFirst()
            .at(1, OutboxEntry.KEEP);
    OutboxEntry entry = flagged.withPayload(change.apply(flagged.payload()));
    Hash32 acc = new KeccakAccumulator().extend(real.stream(), Hash32.ZERO, entry);
    BundleHeader header =
        new BundleHeader(real.stream(), 1, real.epoch(), 1, Hash32.ZERO, 1, 1, Hash32.ZERO, acc);
    return new CertifiedBundle(
        header, EntriesCodec.encode(List.of(entry)), v2.node().certificate(header, v2.b));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void releasesADelayedPayoutOnceItIsReady(int major) throws Exception {
    TestBridge bridge = version(major);
    String token = bridge.b.wrapped(bridge.a, NATIVE);
    TokenBridge limited = bridge.b.bridge();
    chains.b.send(limited, limited.setLimit(token, chains.a.id, tokens(1), BigInteger.TEN.pow(13)));
    bridge.transfer("--amount 2");
    String others = bridge.transfer("--amount 3 --recipient " + address(OTHER));
    bridge.deliver(others).succeeds();
    bridge.run("claim").succeeds("Payout 1 on chain 72 cannot be released");
    bridge.run("claim " + others).succeeds("cannot be released");
    bridge.run("release " + others).fails();

    chains.b.advanceTime(Duration.ofDays(7));
    bridge.run("claim").succeeds("release payout 1");
    assertEquals(tokens(2), wrappedBalance(bridge));
    assertEquals(BigInteger.ZERO, chains.b.balance(token, OTHER));
    bridge.run("claim " + others).succeeds("release payout 2");
    assertEquals(tokens(3), chains.b.balance(token, OTHER));
  }

  @Test
  void invalidIdGetsAClearErrorMessage() throws Exception {
    v2.run("claim 71-72-9").fails("has not been sent");
    v2.run("claim 71-73-1").fails("give the file of chain 73");
    pause(v2.a, v2.b, true);
    v2.run("claim " + v2.a.lastMessageId(v2.b)).fails("is not a token transfer");
  }
}
