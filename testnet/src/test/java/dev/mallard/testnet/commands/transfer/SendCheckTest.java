package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.BridgedToken;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that {@code mallard transfer} and a node's quote refuse the same transfers. */
@Tag("system")
final class SendCheckTest extends HolderTestBase {
  private static final RsmId A = new RsmId(71);
  private static final RsmId B = new RsmId(72);
  private static final String SAFE = "0x" + "5a".repeat(20);
  private static final String DEAD = "0x000000000000000000000000000000000000dead";

  @Test
  void aRecipientThatCouldNotMoveTheTokensIsRefused() throws Exception {
    chains.a.rpc.order("anvil_setCode", SAFE, "0x00");
    assertRefused(deposit(SAFE), "recipient-only-on-source");
    v2.run("transfer --amount 1 --gas 50000 --recipient " + SAFE).fails();
    v2.run("transfer --amount 1 --accept recipient-is-a-contract --recipient " + SAFE).fails();

    ChainFile there = v2.b.file();
    for (BridgeAddress own :
        List.of(there.registry(), there.inbox(), there.outbox(), there.bridge(), wrapped())) {
      assertRefused(deposit(own.toHex()), "recipient-not-allowed");
    }
    v2.run(
            "transfer --amount 1 --accept recipient-not-allowed --recipient "
                + there.registry().toHex())
        .fails();

    chains.b.rpc.order("anvil_setCode", SAFE, "0x00");
    assertRefused(deposit(SAFE), "recipient-is-a-contract");
    assertEquals(BigInteger.ZERO, chains.a.nonce(HOLDER));
    v2.transfer("--amount 1 --accept recipient-is-a-contract --recipient " + SAFE);
  }

  @Test
  void anEscrowThatLacksTokensTakesNoDepositButPaysReturns() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    leaveInBridge(tokens(9));

    assertRefused(deposit(address(HOLDER)), "escrow-short");
    assertEquals(List.of(), refusals(exit(1), files()));
    v2.transfer("--from 72 --amount 1 --token " + wrapped().toHex());
    v2.transfer("--amount 1 --accept escrow-short");
  }

  @Test
  void aDelayedPayoutCountsAsOwed() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    chains.a.send(
        v2.a.bridge(), v2.a.bridge().setLimit(NATIVE, chains.b.id, tokens(1), BigInteger.ONE));
    v2.deliver(v2.transfer("--from 72 --amount 10 --token " + wrapped().toHex()));
    assertEquals(BigInteger.ZERO, v2.a.bridge().escrowed(NATIVE, chains.b.id).send());
    assertEquals(List.of(), refusals(deposit(address(HOLDER)), files()));

    leaveInBridge(tokens(9));
    assertRefused(deposit(address(HOLDER)), "escrow-short");
  }

  @Test
  void unbackedWrappedTokensCloseDepositsUntilADonorCoversThem() throws Exception {
    mintUnbacked(tokens(3));
    assertRefused(deposit(address(HOLDER)), "escrow-short");

    v2.deliver(v2.transfer("--amount 3 --accept escrow-short --recipient " + DEAD)).succeeds();
    assertEquals(List.of(), refusals(deposit(address(HOLDER)), files()));
  }

  @Test
  void aStreamWhoseEndsDifferRefusesOnlyDeposits() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    String fork = chains.a.snapshot();
    v2.deliver(v2.transfer("--amount 1")).succeeds();
    chains.a.revert(fork);
    chains.a.rpc.order("anvil_setNonce", address(HOLDER), "0x10");
    v2.transfer("--amount 2 --accept stream-diverged --accept escrow-short");

    assertRefused(deposit(address(HOLDER)), "stream-diverged");
    assertEquals(List.of(), refusals(exit(1), files()));
    v2.transfer("--from 72 --amount 1 --token " + wrapped().toHex());
  }

  @Test
  void anUnreachableDestinationRefusesOnlyDeposits() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    List<Path> withoutB = List.of(v2.a.path, offline(v2.b));
    assertRefused(deposit(address(HOLDER)), withoutB, "destination-unchecked");
    chains.run("transfer --amount 1 --accept destination-unchecked", options(withoutB)).fails();

    List<Path> withoutA = List.of(offline(v2.a), v2.b.path);
    assertEquals(List.of(), refusals(exit(1), withoutA));
    chains.run("transfer --from 72 --amount 1 --token W", options(withoutA)).succeeds();
    assertEquals(tokens(9), wrappedBalance(v2));

    String registry = v2.a.file().registry().toHex();
    assertRefused(exit(1).withRecipient(account(registry)), withoutA, "recipient-not-allowed");
    chains.b.rpc.order("anvil_setCode", SAFE, "0x00");
    assertRefused(exit(1).withRecipient(account(SAFE)), withoutA, "recipient-is-a-contract");
  }

  @Test
  void aFailedReadOfTheSourceSkipsNoCheckOfAReturn() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    chains.b.rpc.order("anvil_setCode", SAFE, "0x00");
    try (DialectProxy proxy = new DialectProxy(chains.b.rpcUrl())) {
      AtomicBoolean hasFailed = new AtomicBoolean();
      var failure = DialectRules.lacks("eth_getCode");
      proxy.setRules(
          List.of(call ->
              call.is("eth_getCode") && call.toString().contains(SAFE) && !hasFailed.getAndSet(true)
                  ? failure.apply(call)
                  : call.forward()));
      assertEquals(
          List.of("recipient-only-on-source"),
          refusals(
              exit(1).withRecipient(account(SAFE)),
              List.of(v2.a.path, withRpc(v2.b, proxy.url()))));
      assertTrue(hasFailed.get());
    }
  }

  @Test
  void aStreamThatCannotBeComparedRefusesOnlyDeposits() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    v2.transfer("--amount 1");
    try (DialectProxy proxy = new DialectProxy(chains.a.rpcUrl())) {
      proxy.setRules(List.of(DialectRules.lacks("eth_getLogs")));
      List<Path> files = List.of(withRpc(v2.a, proxy.url()), v2.b.path);

      assertRefused(deposit(address(HOLDER)), files, "stream-unchecked");
      assertEquals(List.of(), refusals(exit(1), files));
    }
  }

  @Test
  void aDestinationWithoutNewBlocksRefusesADepositUnlessItMayIdle() throws Exception {
    try (DialectProxy proxy = new DialectProxy(chains.b.rpcUrl())) {
      String old =
          "0x" + Long.toHexString(Instant.now().minus(Duration.ofDays(1)).getEpochSecond());
      proxy.setRules(
          List.of(call -> {
            var response = call.forward();
            if (call.is("eth_getBlockByNumber") && response.getJsonObject("result") != null) {
              response.getJsonObject("result").put("timestamp", old);
            }
            return response;
          }));
      Path stalled = withRpc(v2.b, proxy.url());
      assertRefused(deposit(address(HOLDER)), List.of(v2.a.path, stalled), "destination-stalled");

      Files.writeString(stalled, "empty-blocks = false\n" + Files.readString(stalled));
      assertEquals(List.of(), refusals(deposit(address(HOLDER)), List.of(v2.a.path, stalled)));
    }
  }

  @Test
  void everyRefusalOfAReturnCanBeAccepted() throws Exception {
    v2.deliver(v2.transfer("--amount 10")).succeeds();
    leaveInBridge(BigInteger.ZERO);

    assertRefused(exit(1), "escrow-short");
    v2.transfer("--from 72 --amount 1 --accept escrow-short --token " + wrapped().toHex());
    assertEquals(tokens(9), wrappedBalance(v2));
  }

  @Test
  void aNodeKeepsListingATokenWhoseOriginIsUnreachable() throws Exception {
    ChainFile origin = v2.a.file();
    try (DialectProxy proxy = new DialectProxy(origin.rpc());
        ChainGuide guide =
            ChainGuide.open(List.of(origin.withRpc(URI.create(proxy.url())), v2.b.file()))) {
      var listed = guide.deployment().tokens();
      assertTrue(listed.stream().anyMatch(token -> token.at().size() == 2));
      proxy.setRules(List.of(DialectRules.lacks("eth_call")));
      assertEquals(listed, guide.deployment().tokens());
    }
  }

  @Test
  void theAmountHasNoDefault() {
    v2.run("transfer").expect(2, "--amount");
  }

  private void assertRefused(TransferRequest request, String code) throws IOException {
    assertRefused(request, files(), code);
  }

  /** Asserts that the quote and the command refuse for this one reason. */
  private void assertRefused(TransferRequest request, List<Path> files, String code)
      throws IOException {
    assertEquals(List.of(code), refusals(request, files));
    DevChain source = request.from().equals(A) ? chains.a : chains.b;
    BigInteger nonce = source.nonce(HOLDER);
    String line =
        ("transfer --json --amount 1 --from "
                + request.from()
                + " --token "
                + (request.isNativeToken() ? "native" : request.token().toHex()))
            + (" --recipient " + request.recipient().orElseThrow().plain());
    String text = chains.run(line, options(files)).fails().text();
    JsonNode report = JsonMapper.shared().readTree(text.substring(text.indexOf("{\n")));
    assertEquals(
        List.of(code),
        report
            .path("warnings")
            .valueStream()
            .filter(warning -> warning.path("isFatal").asBoolean())
            .map(warning -> warning.path("code").asString())
            .toList());
    assertEquals(nonce, source.nonce(HOLDER));
  }

  private static List<String> refusals(TransferRequest request, List<Path> files)
      throws IOException {
    try (ChainGuide guide =
        ChainGuide.open(
            List.of(ChainFile.read(files.getFirst()), ChainFile.read(files.getLast())))) {
      Quote quote = guide.quote(request);
      assertTrue(quote.price().isPresent());
      return quote.warnings().stream().filter(Finding::fails).map(Finding::code).toList();
    }
  }

  private static TransferRequest deposit(String recipient) {
    return TransferRequest.of(A, B, BridgeAddress.ZERO, tokens(1))
        .withSender(account(address(HOLDER)))
        .withRecipient(account(recipient));
  }

  private TransferRequest exit(long amount) throws Exception {
    AccountAddress holder = account(address(HOLDER));
    return TransferRequest.of(B, A, wrapped(), tokens(amount))
        .withSender(holder)
        .withRecipient(holder);
  }

  private static AccountAddress account(String address) {
    return AccountAddress.of(BridgeAddress.fromHex(address));
  }

  private BridgeAddress wrapped() throws Exception {
    return BridgeAddress.fromHex(v2.b.wrapped(v2.a, NATIVE));
  }

  private void leaveInBridge(BigInteger wei) throws IOException {
    chains.a.setBalance(v2.a.bridge().getContractAddress(), wei);
  }

  /**
   * Mints wrapped tokens that no escrow backs. A forged deposit leaves this state after its stream
   * has been repaired.
   */
  private void mintUnbacked(BigInteger amount) throws Exception {
    String bridge = v2.b.bridge().getContractAddress();
    BridgedToken token = chains.b.client.load(BridgedToken::load, wrapped().toHex());
    chains.b.sendAs(bridge, token, token.mint(address(HOLDER), amount));
    assertEquals(amount, wrappedBalance(v2));
  }

  private List<Path> files() {
    return List.of(v2.a.path, v2.b.path);
  }

  private static List<String> options(List<Path> files) {
    return files.stream().map(file -> "--chain=" + file).toList();
  }

  private Path offline(BridgedChain side) throws IOException {
    return withRpc(side, "http://127.0.0.1:" + FreePorts.pick(1).getFirst());
  }

  private Path withRpc(BridgedChain side, String url) throws IOException {
    return Files.writeString(
        chains.folder.resolve("other-rpc-" + side.id + ".toml"),
        side.file().withRpc(URI.create(url)).toToml());
  }
}
