package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.ADMIN;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Outbox;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code pause}, {@code resume}, {@code release} and {@code retry} on both contracts
 * versions.
 */
@Tag("system")
final class RemedyCommandsTest extends HolderTestBase {
  private static final String REVERTING_CODE = "0x60006000fd";

  /** EVM code that increments its first storage slot on every call. */
  private static final String COUNTING_CODE = "0x60016000540160005500";

  private static final String APP = "0x" + "a9".repeat(20);

  private static String[] arguments(TestBridge bridge, String line) {
    return words(line, bridge.files("--chain"));
  }

  /**
   * Returns whether the TokenBridge, the Inbox and the Outbox, in that order, are paused for the
   * other chain.
   */
  private static List<Boolean> paused(BridgedChain side, BridgedChain other) throws Exception {
    BigInteger id = other.id;
    return List.of(
        side.bridge().isPaused(id).send(),
        side.inbox().isPaused(id).send(),
        side.outbox().isPaused(id).send());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void payoutsWaitBehindAPauseUntilTheyAreReleased(int major) throws Exception {
    TestBridge bridge = version(major);
    String first = bridge.transfer("--amount 1.5 --recipient " + address(OTHER));
    bridge.transfer("--amount 2");
    String last = bridge.transfer("--amount 3");
    bridge.runAs(ADMIN, "pause --at 72 --dry-run").succeeds("pause the TokenBridge for chain 71");
    assertEquals(List.of(false, false, false), paused(bridge.b, bridge.a));
    bridge
        .runAs(ADMIN, "pause --at 72")
        .succeeds("is paused for chain 71" + (major == 1 ? ", for at most" : " until 20"));
    assertEquals(List.of(true, false, false), paused(bridge.b, bridge.a));
    assertEquals(List.of(false, false, false), paused(bridge.a, bridge.b));
    BigInteger nonce = chains.b.nonce(ADMIN);
    bridge.runAs(ADMIN, "pause --with 71").succeeds("is paused for chain 71");
    assertEquals(nonce, chains.b.nonce(ADMIN));

    bridge.deliver(last).succeeds();
    bridge
        .run("release " + first)
        .fails("Payout 1 on chain 72 cannot be released: the bridge is paused");
    mallard(arguments(bridge, "release --list"), "--json")
        .succeeds()
        .has(
            "/payouts/0/amount='1500000000000000000'",
            "/payouts/0/recipient='" + address(OTHER) + "'",
            "/payouts/0/ready=false",
            "/payouts/2/number='3'");
    bridge
        .runAs(ADMIN, "resume --accept no-evidence")
        .succeeds("no pause to end on chain 71", "is not paused for chain 71");
    mallard(arguments(bridge, "release --list"))
        .succeeds("from chain 71: 1.5 W (token 0x", "  ready");

    bridge.run("release --dry-run").succeeds("release payout 3");
    bridge.run("release " + last).succeeds("release payout 3");
    assertEquals(tokens(3), wrappedBalance(bridge));
    bridge.run("release").succeeds("release payout 1 to " + address(OTHER), "release payout 2");
    assertEquals(tokens(5), wrappedBalance(bridge));
    bridge.run("release").succeeds("No payout is waiting.");
    bridge.run("release " + last).fails("was paid or cancelled");
    bridge
        .runAs(ADMIN, "pause --at 72")
        .fails("the last pause was too recent: the next may begin at 20");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void pausesEveryContractThatTheKeyGuards(int major) throws Exception {
    TestBridge bridge = version(major);
    bridge.run("pause").fails("the guardian of the TokenBridge of chain 71 is " + address(ADMIN));
    chains.b.send(
        bridge.b.inbox(), bridge.b.inbox().setGuardian(bridge.b.registry().getContractAddress()));
    bridge.runAs(ADMIN, "pause --at 72 --contract inbox").fails("a contract: have it call");
    bridge
        .runAs(ADMIN, "pause --contract Outbox,inbox,token-bridge")
        .succeeds("Not paused for chain 71");
    assertEquals(List.of(true, true, true), paused(bridge.a, bridge.b));
    assertEquals(List.of(true, false, true), paused(bridge.b, bridge.a));
    bridge.run("resume").fails("give its keystore");
    bridge.runAs(ADMIN, "resume --contract Outbox").succeeds();
    assertEquals(List.of(true, true, false), paused(bridge.a, bridge.b));
  }

  @Test
  void aChainThatIsUnreachableDoesNotKeepTheOtherFromPausing() throws Exception {
    Path unreachable = chains.folder.resolve("away.toml");
    v2.a
        .file()
        .withRpc(URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst()))
        .write(unreachable);
    mallard(
            "pause",
            "--chain",
            unreachable,
            "--chain",
            v2.b.path,
            "--yes",
            "--key",
            Accounts.keystore(chains.folder, ADMIN))
        .fails("chain 71: could not reach the RPC endpoint");
    assertEquals(List.of(true, false, false), paused(v2.b, v2.a));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anIdleChainThatStillShowsAnOldPauseIsPausedAgain(int major) throws Exception {
    TestBridge bridge = version(major);
    Instant now = Instant.now();
    chains.b.rpc.order("evm_setTime", now.minus(Duration.ofDays(100)).getEpochSecond());
    chains.b.send(bridge.b.outbox(), bridge.b.outbox().setPaused(chains.a.id, true));
    chains.b.rpc.order("evm_setTime", now.getEpochSecond());
    bridge.runAs(ADMIN, "pause --at 72 --contract Outbox").succeeds("the chain is idle");
    chains.b.advanceTime(Duration.ofDays(1));
    assertEquals(List.of(false, false, true), paused(bridge.b, bridge.a));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void recipientRedirectsAPayoutDelayedByARateLimit(int major) throws Exception {
    TestBridge bridge = version(major);
    String token = bridge.b.wrapped(bridge.a, NATIVE);
    chains.b.send(
        bridge.b.bridge(),
        bridge.b.bridge().setLimit(token, chains.a.id, tokens(1), BigInteger.TEN.pow(13)));
    bridge.deliver(bridge.transfer("--amount 2")).succeeds();
    bridge.run("release").succeeds("the rate limit delays the payout until 20");
    chains.b.advanceTime(Duration.ofDays(7));
    String redirect = "release 1 --at 72 --to " + address(OTHER);
    bridge
        .runAs(OTHER, redirect)
        .fails("only the recipient may redirect the payout to another account");
    String registry = bridge.b.file().registry().toHex();
    bridge.run("release 1 --at 72 --to " + registry).fails("--accept recipient-not-allowed");
    if (major == 2) {
      chains.b.rpc.order("anvil_setCode", address(OTHER), "0x00");
      bridge.run(redirect).fails("--accept recipient-is-a-contract");
      redirect += " --accept recipient-is-a-contract";
    }
    bridge.run(redirect).succeeds();
    assertEquals(tokens(2), chains.b.balance(token, OTHER));
  }

  /**
   * The token's code expands the memory to 768 KiB, which costs about 1,250,000 gas. The second
   * version does so only if the transaction's origin is not the zero address.
   */
  @ParameterizedTest
  @ValueSource(strings = {"0x6001620c00005260206000f3", "0x3215600c576001620c0000525b60206000f3"})
  void anIdleChainDoesNotLiftTheGasLimitOfUnselectedPayouts(String code) throws Exception {
    String id = delayOnAnIdleChain(code, "2").getFirst();

    v2.run("release").succeeds("the chain is idle", "warning: did not release payout 1");
    v2.run("release").succeeds("needs more than 1000000 gas");
    v2.run("release " + id).succeeds("release payout 1");
  }

  /** Anyone can send the account a token whose transfers burn gas. */
  @Test
  void claimPaysForTheAccountsCostlyPayoutOnlyIfItIsNamed() throws Exception {
    String id = delayOnAnIdleChain("0x6001620c00005260206000f3", "2").getFirst();

    String remedy = "1000000 gas: to pay for that, run `mallard release 1 --at 72`";
    v2.run("claim").succeeds("the chain is idle", remedy);
    v2.run("claim").succeeds(remedy);
    v2.run("claim " + id).succeeds("release payout 1");
  }

  @Test
  void aCostlyPayoutDoesNotStopTheLaterOnes() throws Exception {
    // This code expands the memory only if the amount is 2 tokens.
    String code = "0x602435671bc16d674ec8000014156018576001620c0000525b60206000f3";
    List<String> ids = delayOnAnIdleChain(code, "2", "1.5");

    v2.run("release")
        .succeeds("done: release payout 2", " (it needs more than 1000000 gas: to pay");

    v2.run("release " + ids.getLast()).fails("No payout is waiting");
    String cost =
        v2.run("release " + ids.getFirst())
            .succeeds("release payout 1")
            .find("pays about ([.0-9]+)");
    // The release takes over a million gas, at a price of at least 1 gwei.
    assertTrue(Double.parseDouble(cost) > 0.001, cost);
  }

  /** Delays payouts of a token with the given code until after the newest block. */
  private List<String> delayOnAnIdleChain(String code, String... amounts) throws Exception {
    String token = v2.b.wrapped(v2.a, NATIVE);
    Instant now = Instant.now();
    chains.b.rpc.order("evm_setTime", now.minus(Duration.ofDays(10)).getEpochSecond());
    chains.b.send(
        v2.b.bridge(),
        v2.b.bridge().setLimit(token, chains.a.id, tokens(1), BigInteger.TEN.pow(13)));
    List<String> ids = new ArrayList<>();
    for (String amount : amounts) {
      ids.add(v2.transfer("--accept destination-stalled --amount " + amount));
      v2.deliver(ids.getLast()).succeeds();
    }
    chains.b.rpc.order("anvil_setCode", token, code);
    chains.b.rpc.order("evm_setTime", now.getEpochSecond());
    return ids;
  }

  /** Sends a message from the account {@code OTHER} to {@link #APP}, and returns its id. */
  private String send(TestBridge bridge, int flags) throws Exception {
    Outbox outbox = bridge.a.outbox();
    BigInteger none = BigInteger.ZERO;
    chains.a.send(
        OTHER,
        outbox,
        BigInteger.TEN.pow(16),
        outbox.send(
            chains.b.id,
            APP,
            BigInteger.valueOf(50_000),
            BigInteger.valueOf(flags),
            none,
            new byte[] {1, 2, 3},
            none));
    return bridge.a.lastMessageId(bridge.b);
  }

  private static int calls(BridgedChain side, String contract) throws IOException {
    return Numeric.toBigInt(side.rpc.ask("eth_getStorageAt", contract, "0x0", "latest"))
        .intValueExact();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aKeptMessageRunsOnceItsRecipientWorks(int major) throws Exception {
    TestBridge bridge = version(major);
    chains.b.rpc.order("anvil_setCode", APP, REVERTING_CODE);
    String kept = send(bridge, OutboxEntry.KEEP);
    String late = send(bridge, OutboxEntry.KEEP);
    String lost = send(bridge, 0);
    bridge.run("retry " + kept).fails("has not been delivered");
    bridge.deliver(lost).succeeds("failed");
    mallard(arguments(bridge, "message " + kept), "--json")
        .succeeds()
        .has("/outcome='failed'", "/stages/0/stage='sent'");
    BigInteger nonce = chains.b.nonce(HOLDER);
    bridge.run("retry " + kept).fails("cannot be retried");
    bridge.run("retry " + lost).fails("the Inbox has not kept it");

    chains.b.rpc.order("anvil_setCode", APP, COUNTING_CODE);
    bridge.run("retry --dry-run " + kept).succeeds("retry message " + kept);
    assertEquals(nonce, chains.b.nonce(HOLDER));
    bridge.run("retry " + kept).succeeds("done: retry message");
    bridge.run("retry " + kept).succeeds("nothing to retry");
    assertEquals(1, calls(bridge.b, APP));

    bridge.runAs(ADMIN, "pause --at 72 --contract Inbox").succeeds();
    bridge.run("retry " + late).fails("the bridge is paused");
    chains.b.advanceTime(Duration.ofDays(31));
    bridge.run("retry " + late).fails("the Inbox kept it only until 20");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void failedResponseIsRetriedByItsMessageId(int major) throws Exception {
    TestBridge bridge = version(major);
    String id = sendWithFailedResponse(bridge);
    bridge.run("retry " + id).fails("the response to " + id, "cannot be retried");
    chains.a.rpc.order("anvil_setCode", address(OTHER), COUNTING_CODE);
    bridge.run("retry " + id).succeeds("done: retry the response to " + id);
    bridge.run("retry " + id).succeeds("nothing to retry");
    assertEquals(1, calls(bridge.a, address(OTHER)));
  }

  private String sendWithFailedResponse(TestBridge bridge) throws Exception {
    chains.b.rpc.order("anvil_setCode", APP, COUNTING_CODE);
    String id = send(bridge, OutboxEntry.RECEIPT | OutboxEntry.ANSWER);
    chains.a.rpc.order("anvil_setCode", address(OTHER), REVERTING_CODE);
    bridge.deliver(id).succeeds("executed");
    bridge.deliver(bridge.b.lastMessageId(bridge.a)).succeeds();
    return id;
  }

  @Test
  void aMessageToTheGatewayIsLeftToItsOwnRetry() throws Exception {
    chains.b.rpc.order("anvil_setCode", APP, COUNTING_CODE);
    String id = send(v2, 0);
    v2.deliver(id).succeeds("executed");
    Path file =
        Files.writeString(
            chains.folder.resolve("gateway.toml"),
            Files.readString(v2.b.path) + "gateway = \"" + APP + "\"\n");
    chains
        .run("retry " + id, List.of("--chain", v2.a.path.toString(), "--chain", file.toString()))
        .fails("mallard gateway retry " + id);
  }

  @Test
  void noCommandChoosesBetweenTwoDeployments() throws Exception {
    String both = " --chain " + v2.a.path + " --chain " + v1.a.path + " --chain " + v2.b.path;
    String transfer =
        "transfer --amount 1 --from 71 --to 72 --yes --key "
            + Accounts.keystore(chains.folder, ADMIN);
    for (String line :
        List.of(transfer, "status", "validator status", "council show", "message 71-72-1")) {
      mallard(line + both).fails("a second deployment on chain 71");
    }
    mallard(arguments(v2, "status"), "--json").succeeds().has("/streams/0/sent=0");
  }

  @Test
  void keySendPaysEachAccountOnEachChain() throws Exception {
    String one = "0x" + "b1".repeat(20);
    String two = "0x" + "b2".repeat(20);
    String send = "key send " + one + " " + two + " --amount 1.000001";
    v2.runAs(ADMIN, send + " --dry-run").succeeds("send 1.000001 native tokens to 0x");
    assertEquals(BigInteger.ZERO, chains.a.client.balance(one));

    JsonNode report =
        mallard(
                arguments(v2, send + " --yes --key " + Accounts.keystore(chains.folder, ADMIN)),
                "--json")
            .succeeds()
            .json();
    assertHas(
        report,
        "/transfers/0/chain=71",
        "/transfers/3/chain=72",
        "/transfers/3/amount='1000001000000000000'");
    assertEquals(
        two,
        chains
            .b
            .client
            .transaction(report.at("/transfers/3/transaction").asString())
            .orElseThrow()
            .call()
            .to());
    BigInteger amount = new BigInteger("1000001000000000000");
    assertEquals(amount, chains.a.client.balance(two));
    assertEquals(amount, chains.b.client.balance(one));

    String rpc = " --rpc " + v2.a.file().rpc();
    mallard(send + rpc + " --yes --key " + Accounts.keystore(chains.folder, ADMIN)).succeeds();
    assertEquals(amount.shiftLeft(1), chains.a.client.balance(one));
    assertEquals(amount, chains.b.client.balance(one));

    v2.runAs(ADMIN, send + rpc).fails("chain 71 is named twice");
    v2.runAs(ADMIN, "key send " + one + " --amount 99999999999").fails("and needs about");
    v2.runAs(ADMIN, "key send " + one + " " + v2.a.bridge().getContractAddress() + " --amount 1")
        .fails("is a contract");
    assertEquals(amount.shiftLeft(1), chains.a.client.balance(one));
  }

  @Test
  void badInputGetsAClearErrorMessage() throws Exception {
    v2.runAs(ADMIN, "pause --at 73").fails("--at 73 is not one of the known chains: 71, 72");
    v2.runAs(ADMIN, "pause --at 72 --with 73").fails("not connected to chain 73");
    v2.runAs(ADMIN, "pause --at 72 --with 72").expect(2, "the same chain");
    v2.runAs(ADMIN, "pause --contract Registry").expect(2, "write TokenBridge, Inbox or Outbox");
    v2.runAs(ADMIN, "pause --chain " + v1.a.path).fails("a second deployment on chain 71");
    mallard(arguments(v2, "pause --key " + Accounts.keystore(chains.folder, ADMIN)))
        .fails("add --yes");
    assertEquals(List.of(false, false, false), paused(v2.a, v2.b));
    v2.run("release 1").expect(2, "name one with --at");
    v2.run("release one").expect(2, "is not a valid message ID");
    v2.run("release --to " + address(OTHER)).expect(2, "--to needs a payout's number");
    v2.run("release --json").expect(2, "--json requires --list");
    v2.run("release --list").succeeds("--key has no effect with --list");
    v2.run("retry 71-72-9").fails("has not been sent");
    v2.run("retry 71-73-1").fails("give the file of chain 73");

    Path swapped = chains.folder.resolve("swapped.toml");
    v2.a.file().withRpc(chains.b.rpcUrl()).write(swapped);
    mallard("release --list", "--chain", swapped).fails("serves chain 72");
  }

  @Test
  void reportsOfTheChainsAreJson() throws Exception {
    v2.transfer("--amount 1");
    JsonNode status =
        mallard(arguments(v2, "status --chain " + v2.a.path), "--json").succeeds().json();
    assertHas(status, "/streams/0/source=71", "/streams/0/inFlight=1", "/nodes=[]");
    assertEquals(2, status.path("streams").size(), "a copy of a chain's file is no third chain");
    mallard(arguments(v2, "message 71-72-9"), "--json").fails().has("/known=false");
    mallard(arguments(v1, "validator status"), "--json")
        .succeeds()
        .has(
            "/chains/1/chain=72",
            "/chains/1/contractsVersion='1.0'",
            "/chains/1/validators/0/stake='10'");
    mallard("probe", "--rpc", chains.a.rpcUrl(), "--json")
        .succeeds()
        .has("/ok=true", "/chain=71", "/profile/finality/value='node'");
    mallard("key show", Accounts.keystore(chains.folder, OTHER), "--chain", v2.b.path, "--json")
        .succeeds()
        .has("/balances/0/balance='" + chains.b.client.balance(address(OTHER)) + "'");
  }
}
