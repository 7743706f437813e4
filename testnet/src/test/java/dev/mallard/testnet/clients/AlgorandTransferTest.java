package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.AlgodForwarding;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code mallard transfer} and {@code mallard token opt-in} between algod and anvil. */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
final class AlgorandTransferTest extends ManualBridgeTestBase {
  private static final String OUT = "transfer --from 4160 ";
  private static final String IN = "transfer --to 4160 ";
  private static final BridgeAddress EVM_USER = Accounts.key(1).address();
  private static final String VIA_PROXY = "--chain ./evm.toml --chain ./proxy/algorand.toml";
  private static final String TICKET = "--follow (0x\\w{40})";
  private static final String TRANSACTION = "sending transaction (\\w+)";

  private ManualTokens tokens;
  private AlgorandWallet user;
  private String key;
  private volatile long hiddenRound = -1;

  @BeforeEach
  void registerTokens() throws IOException {
    algod.advanceTime(
        Duration.between(algod.client().block(lastRound()).timestamp(), Instant.now()).abs());
    tokens = new ManualTokens(bridge);
    user = tokens.fund(1);
    key = cli.keyOptions(1);
  }

  @Test
  void nativeTokensCrossAndReturnWithoutTheirDust() throws IOException {
    long round = lastRound();
    asUser(0, IN + "--amount 1 --dry-run", "opt in to asset " + tokens.wrappedEther);
    asUser(0, OUT + "--amount 1 --dry-run", "The fee is " + quotedOnChain() + ",");
    assertEquals(round, lastRound());

    String sent =
        asUser(
            1,
            IN + "--amount 1.000000019 --wait --timeout 1",
            "rounded down to 1.00000001 ETH.",
            "keeps the remaining 0.000000009 ETH",
            "it is not lost");
    assertFalse(sent.contains("not checked"), sent);
    follow(0, sent, "executed");
    assertEquals(100_000_001, holding(tokens.wrappedEther));
    assertEquals(1_000_000_010_000_000_000L, escrowedWei());
    follow(0, asUser(0, OUT + "--token " + tokens.wrappedEther + " --amount 1.00000001"));
    assertEquals(0, escrowedWei());

    sent = asUser(0, OUT + "--amount 2.5 --json", "\"ticket\"", "\"received\"");
    follow(0, sent);
    cli.run("transfer --wait --json --follow " + find(TICKET, sent) + " --sender " + user.address())
        .succeeds("\"arrived\"");
    long before = user.spendable();
    follow(0, asUser(0, IN + "--token ALGO --amount 2.5"));
    assertEquals(before + 2_500_000, user.spendable());
  }

  @Test
  void aTransferThatWouldFailIsNotSent() throws IOException {
    String toNew = " --recipient " + new Address(Bytes32.repeat((byte) 7));
    follow(0, asUser(0, OUT + "--amount 1"));
    long round = lastRound();
    int entries = bridge.evm.sent().size();

    refused(IN + "--amount 1" + toNew, "recipient-not-opted-in");
    refused(IN + "--token ALGO --amount 0.099999" + toNew, "recipient-below-minimum");
    refused(
        IN + "--amount 0.001 --recipient " + tokens.reader.client().address(),
        "recipient-not-allowed");
    refused(IN + "--amount 0.000000009", "amount-too-small");
    refused(IN + "--amount 184467440738", "amount-too-large");
    refused(IN + "--token ALGO --amount 1.1", "amount-too-large");
    refused(OUT + "--amount 49", "balance");
    refused(OUT + "--amount 99999999999999999", "amount-too-large");
    refused(OUT + "--amount 0.001 --token " + tokens.wrappedEther, "amount-too-large");
    refused(OUT + "--amount 0.001 --recipient " + tokens.wrappedAlgo, "recipient-not-allowed");
    refused(
        OUT + "--amount 0.001 --recipient " + bridge.evm.chain().file().bridge(),
        "recipient-not-allowed");
    asUser(1, OUT + "--amount 0.001 --token 999999", "is not a token of this bridge");
    asUser(1, OUT + "--amount 0.001 --deadline 999999999999", "the deadline is out of range");
    asUser(2, OUT + "--amount 0.001 --deadline " + Long.MAX_VALUE, "is too far in the future");
    new EvmNode(bridge.evm.chain().file().rpc())
        .order("anvil_setBalance", Accounts.key(2).address().toHex(), "0xffffffffffffffff");
    cli.run(IN + "--amount 1" + cli.keyOptions(2)).fails("needs about 0.20");
    assertEquals(round, lastRound());
    assertEquals(entries, bridge.evm.sent().size());

    follow(0, asUser(0, IN + "--token ALGO --amount 0.1" + toNew));
  }

  @Test
  void anIssuersActionsAreFoundBeforeSending() throws IOException {
    TestAsset asset = TestAsset.create(algod.client(), algod.newAccount(10_000_000), "USD");
    asUser(2, "token opt-in " + asset.id(), "is not a token of this bridge");
    refused(OUT + "--amount 0.001 --token " + asset.id(), "unknown-token");
    asUser(
        1,
        OUT + "--amount 0.001 --token " + asset.id(),
        "Token " + asset.id() + " cannot be bridged");
    tokens.register(asset.id(), "USD");
    asUser(0, "token opt-in USD", "done: opt in");
    assertFalse(
        asUser(0, "token opt-in " + asset.id() + " --chain ./algorand.toml", "has opted in")
            .contains("done"));
    asUser(2, "token opt-in native", "needs no opt-in");
    asUser(2, "token opt-in USD --at 31337", "without an opt-in");
    asset.give(user.signer(), 9_000_000);
    String one = "--token USD --amount 1";
    follow(0, asUser(0, OUT + "--token USD --amount 3"));
    follow(0, asUser(0, IN + one));

    String inFlight = asUser(0, IN + one);
    asset.freeze(user.address(), true);
    follow(1, inFlight, "will be refunded", "the recipient is frozen");
    refused(IN + one, "recipient-frozen");
    refused(OUT + one, "sender-frozen");
    asset.freeze(user.address(), false);

    Address escrow = tokens.reader.client().address();
    asset.freeze(escrow, true);
    refused(IN + one, "escrow-frozen");
    refused(OUT + one, "escrow-frozen");
    asset.freeze(escrow, false);
    asset.clawBack(escrow, 2_000_000);
    refused(IN + one, "escrow-short");
    refused(OUT + one, "escrow-short");
    asset.clawBack(user.address(), 7_000_000);
    asset.destroy();
    refused(IN + one, "escrow-short");
  }

  @Test
  void waitSucceedsOnlyOnceADelayedPayoutIsMade() throws IOException {
    tokens.limitOnAlgorand(ManualTokens.ETHER, true);
    String released = asUser(0, IN + "--amount 0.00003601", "would wait there for 60 minutes");
    String cancelled = asUser(0, IN + "--amount 1");
    follow(1, released, "delayed", "for the rate limit", "mallard release");
    tokens.limitOnAlgorand(ManualTokens.ETHER, false);
    follow(1, released, "until an account releases it");

    TokenClient client = tokens.reader.client();
    bridge.run(List.of(client.release(bridge.admin, payoutOf(released), user.address())));
    bridge.run(List.of(client.cancel(bridge.admin, payoutOf(cancelled))));
    follow(0, released, "executed");
    follow(1, cancelled, "cancelled", "mallard claim");

    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    follow(1, asUser(0, OUT + "--amount 1", "has a rate limit"), "delayed");
  }

  @Test
  void noticesPausesAndExpiryActAsBetweenEvmChains() throws IOException {
    String exit = OUT + "--amount 0.1 --token " + tokens.wrappedEther;
    follow(0, asUser(0, IN + "--amount 1"));
    String lowest = quotedOnChain();
    asUser(0, exit);
    bridge.advanceTime(Duration.ofHours(25));
    bridge.run(List.of(bridge.apps.outbox().setPrice(bridge.admin, ManualBridge.EVM, 400_000)));
    assertFalse(asUser(0, exit + " --dry-run", quotedOnChain(), "is overdue").contains(lowest));

    bridge.run(List.of(bridge.apps.outbox().announceReplacement(bridge.admin, ManualBridge.EVM)));
    refused(OUT + "--amount 1", "set-replacement");
    refused(IN + "--amount 1", "set-replacement");
    assertEquals(lowest, quotedOnChain());
    follow(0, asUser(0, exit, "The fee is " + lowest, "has announced"));

    bridge.run(List.of(bridge.apps.inbox().pause(bridge.admin, ManualBridge.EVM)));
    refused(exit, "paused");
    bridge.advanceTime(Duration.ofDays(60));
    refused(OUT + "--amount 1", "set-expired");
    asUser(0, exit, "expired on chain 4160", "expired on chain 31337", "lapsed at");
  }

  @Test
  void theDefaultRecipientIsAnAccountThatTheKeyControls() throws IOException {
    Ed25519Key imported = new Ed25519Key(Bytes32.repeat((byte) 9).toArray());
    Accounts.keystore(temp, "ed", imported);
    Address account = bridge.algorand.wallet(imported).address();
    algod.fund(account, 5_000_000);
    String options = "--amount 1 --yes --key ./ed.json";
    cli.run(OUT + options).expect(2, "give --recipient");
    cli.run(IN + options).fails("Algorand");
    cli.run(OUT + options + " --recipient " + EVM_USER).succeeds();

    Unrecorded.run(
        user.group(
            bridge.apps,
            List.of(Transaction.pay(user.signer(), user.address(), 0).withRekeyTo(account))));
    asUser(2, IN + "--amount 1", "give --recipient");
    asUser(1, OUT + "--amount 1", "was rekeyed");
    String rekeyed = " --account " + user.address();
    follow(0, cli.run(OUT + options + rekeyed + " --recipient " + EVM_USER).succeeds().text());
    assertEquals(2_000_000, bridge.evm.chain().balance(tokens.wrappedAlgo, EVM_USER).longValue());

    cli.run("token opt-in " + tokens.wrappedEther + " --yes --key ./ed.json" + rekeyed).succeeds();
    cli.run(IN + "--amount 0.001 --sender " + EVM_USER + " --recipient " + user.address())
        .succeeds(user.address().bytes().toUnprefixedHexString());
  }

  @Test
  void aTransferWhoseResponseIsLostIsSentOnceAndFoundByItsTicket() throws IOException {
    String lost;
    try (var _ = startProxy()) {
      lost =
          asUser(1, OUT + "--amount 0.001 " + VIA_PROXY, "is unconfirmed", "Send it again only if");
    }
    asUser(
        1,
        IN + "--amount 1 " + VIA_PROXY + " --recipient " + user.address(),
        "could not be checked",
        "Nothing was sent");

    assertEquals(
        List.of(BridgeAddress.fromHex(find(TICKET, lost))), tokens.reader.tickets(Bytes.EMPTY));
    bridge.deliverToEvm();
    bridge.makeFinal();
    cli.run("transfer --wait --follow " + find(TICKET, lost)).succeeds("executed");
    cli.run("transfer --follow " + EVM_USER).fails("is at round " + lastRound());
  }

  @Test
  void anUnreachableDestinationRefusesOnlyDeposits() throws IOException {
    follow(0, asUser(0, IN + "--amount 1"));
    follow(0, asUser(0, OUT + "--amount 1"));
    URI closed = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    Path offline = Files.createDirectory(temp.resolve("offline"));
    bridge.algorand.file().withRpc(closed).write(offline.resolve("algorand.toml"));
    bridge.evm.chain().file().withRpc(closed).write(offline.resolve("evm.toml"));
    String in = IN + "--chain ./evm.toml --chain ./offline/algorand.toml --amount 0.5";
    String out = OUT + "--chain ./offline/evm.toml --chain ./algorand.toml --amount 0.5";

    refused(in + " --recipient " + user.address(), "destination-unchecked");
    refused(out, "destination-unchecked");
    follow(0, asUser(0, in + " --token ALGO --recipient " + user.address()), "executed");
    follow(0, asUser(0, out + " --token ETH"), "executed");
  }

  @Test
  void anOutcomeInAPrunedBlockIsNoSuccess() throws IOException {
    String sent = asUser(0, IN + "--amount 1");
    bridge.deliverToAlgorand();
    hiddenRound = lastRound();

    try (var _ = startProxy()) {
      cli.run("transfer --wait " + VIA_PROXY + " --follow " + find(TRANSACTION, sent))
          .fails("its outcome is unknown", "archival");
    }
  }

  /** Starts a proxy for algod that loses the responses to sent groups, and can hide a block. */
  private StubHttpServer startProxy() throws IOException {
    Path file = Files.createDirectory(temp.resolve("proxy")).resolve("algorand.toml");
    StubHttpServer proxy = StubHttpServer.start("/", this::forward);
    bridge.algorand.file().withRpc(URI.create(proxy.url())).write(file);
    return proxy;
  }

  private void forward(HttpExchange exchange) throws IOException {
    String path =
        exchange
            .getRequestURI()
            .toString()
            .replace("/blocks/" + hiddenRound + "?", "/blocks/999999?");
    AlgodForwarding.forward(
        algod.http(), exchange, path, path.equals("/v2/transactions") ? 504 : 200);
  }

  private String asUser(int exitCode, String command, String... parts) {
    return cli.run(command + key).expect(exitCode, parts).text();
  }

  private void refused(String command, String code) {
    asUser(1, command + " --json", '"' + code + '"', "Nothing was sent.");
  }

  /** Delivers both streams, and waits for the transfer that a command's output names. */
  private void follow(int exitCode, String output, String... parts) throws IOException {
    bridge.deliverToAlgorand();
    bridge.deliverToEvm();
    bridge.makeFinal();
    cli.run("transfer --wait --timeout 30 --follow " + find(TRANSACTION, output))
        .expect(exitCode, parts);
  }

  private static String find(String pattern, String output) {
    Matcher matcher = Pattern.compile(pattern).matcher(output);
    assertTrue(matcher.find(), output);
    return matcher.group(1);
  }

  private static BridgeAddress payoutOf(String output) {
    return Tickets.ofArrival(
        ManualBridge.EVM, Long.parseLong(find("sent 31337-4160-(\\d+)", output)));
  }

  /** Simulates the TokenBridge's own quote. */
  private String quotedOnChain() throws IOException {
    Transaction call = tokens.reader.client().quote(bridge.admin, ManualBridge.EVM, 0);
    var plan =
        new BridgeCaller(algod.client(), bridge.apps)
            .planner(bridge.admin)
            .plan(List.of(call))
            .orThrow();
    Bytes result = plan.simulation().transactions().get(plan.firstCall()).logs().getLast();
    return AlgorandAccounts.algo(result.getLong(Integer.BYTES));
  }

  private long holding(long asset) throws IOException {
    return algod.client().holding(user.address(), asset).orElseThrow().amount().longValueExact();
  }

  private long escrowedWei() throws IOException {
    return bridge
        .evm
        .chain()
        .balance(BridgeAddress.ZERO, bridge.evm.chain().file().bridge())
        .longValueExact();
  }

  private long lastRound() throws IOException {
    return algod.client().status().lastRound();
  }
}
