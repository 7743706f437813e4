package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.fixture.Waiter;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.ContractDeployment;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.chain.FullBlocks;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.methods.response.Transaction;

/** Tests how commands check the responses of remote signers and wallets. */
@Tag("system")
final class ExternalSignersTest extends OneChain {
  private static final Credentials PAYER = Wallet.testCredentials(1);
  private static final BridgeKey KEY = Accounts.key(1);
  private static final String ACCOUNT = " --account " + PAYER.getAddress();

  @Test
  void aWalletMustSignExactlyTheRequest() throws Exception {
    try (StandInWallet wallet = new StandInWallet(false, PAYER, List.of(chain))) {
      String line = pay + wallet.options();
      for (String field :
          List.of("to", "value", "data", "nonce", "gas", "chainId", "maxFeePerGas")) {
        wallet.edit = fields -> fields.put(field, field.equals("to") ? PAYER.getAddress() : "0x77");
        expect(1, line, "changed the transaction's " + field + ",");
      }
      wallet.edit = _ -> {};
      wallet.key = Wallet.testCredentials(2);
      expect(1, line, "did not sign this transaction as");
      wallet.key = PAYER;
      wallet.losesResult = true;
      expect(1, line, "returned no transaction");
      wallet.losesResult = false;
      assertEquals(BigInteger.ZERO, chain.nonce(PAYER.getAddress()));

      wallet.prompts.set(0);
      expect(0, line + " --dry-run", "will");
      expect(1, line.replace(" --yes", ""), "add --yes");
      expect(0, line, "confirm the transaction");
      assertEquals(1, wallet.prompts.get());
      assertPaid(1);
    }
  }

  @Test
  void aSendingWalletPaysOnceAndIsCheckedAfterwards() throws Exception {
    try (StandInWallet frame = new StandInWallet(true, PAYER, List.of(chain))) {
      String line = pay + frame.options() + " --idempotency-key ";
      frame.declines = true;
      expect(1, line + "a", "refused: declined");
      frame.declines = false;
      frame.losesResult = true;
      expect(1, line + "a", "unconfirmed");
      frame.losesResult = false;
      Waiter.waitFor("the payment is mined", () -> chain.balance(RECIPIENT).signum() > 0);
      expect(0, line + "a", "has executed");
      assertPaid(1);

      frame.edit = fields -> fields.put("to", PAYER.getAddress());
      expect(1, line + "b", "changed the transaction's to, and has sent it");
      frame.edit = fields -> fields.put("nonce", "0x3");
      expect(1, line + "c", "changed the transaction's nonce");
      frame.edit = _ -> {};
      chain.transfer(Wallet.open(chain, 1), PAYER.getAddress(), BigInteger.ONE);
      expect(0, line + "c", "has executed");
      assertPaid(2);
    }
  }

  @Test
  void aPaymentThatOnlyTheWalletsNodeKnowsIsNotRequestedAgain() throws Exception {
    ObservedChain.Evm observed = new ObservedChain.Evm(anvil.rpcUrl(), chain);
    List<String> held = new CopyOnWriteArrayList<>();
    try (StandInWallet frame = new StandInWallet(true, PAYER, List.of(chain));
        StubHttpServer failing =
            StubHttpServer.start(
                "/",
                exchange -> {
                  try (exchange) {
                    byte[] body = observed.request("/", exchange.getRequestBody().readAllBytes());
                    exchange.sendResponseHeaders(held.isEmpty() ? 200 : 403, body.length);
                    exchange.getResponseBody().write(body);
                  }
                })) {
      String line = pay + frame.options() + " --idempotency-key a";
      frame.otherNode = held::add;
      frame.edit = fields -> fields.put("nonce", "0x1");
      expect(1, line.replace(anvil.rpcUrl().toString(), failing.url()), "unconfirmed");
      chain.transfer(Wallet.open(chain, 1), PAYER.getAddress(), BigInteger.ONE);
      chain.awaitReceipt(chain.node().ask("eth_sendRawTransaction", held.getFirst()));
      ageRecords();
      expect(1, line, "changed the transaction's nonce");
      expect(0, line, "has executed");
      assertEquals(1, frame.prompts.get());
      assertPaid(1);
    }
  }

  /** Makes the unfinished transactions so old that their checks are stale. */
  private void ageRecords() throws Exception {
    List<Path> records;
    try (Stream<Path> files = Files.walk(folder)) {
      records = files.filter(file -> file.getParent().endsWith("open")).toList();
    }
    assertEquals(1, records.size());
    String body =
        Files.readAllLines(records.getFirst()).getLast().replaceAll("(\"sentMillis\":)\\d+", "$11")
            + "\n";
    String digest = HexFormat.of().formatHex(Hash.sha256(body.getBytes(StandardCharsets.UTF_8)));
    Files.writeString(records.getFirst(), "mallard-transactions 1 " + digest + "\n" + body);
  }

  @Test
  void aKilledPaymentIsFinishedWithAnotherSigner() throws Exception {
    cli.observe(new ObservedChain.Evm(anvil.rpcUrl(), chain));
    try (StandInWallet wallet = new StandInWallet(false, PAYER, List.of(chain))) {
      String line = pay + " --idempotency-key a";
      assertTrue(
          cli.run(
                  line.replace(" --yes", "") + Story.key(folder, "payer", 1),
                  () -> Interrupter.Point.WHILE_PENDING)
              .isKilled());
      wallet.declines = true;
      expect(0, line + wallet.options(), "has executed");
      assertEquals(1, wallet.prompts.get());
      assertPaid(1);
    }
  }

  @Test
  void aDeclinedFeeRiseLeavesTheFirstVersionPending() throws Exception {
    ObservedChain.Evm observed = new ObservedChain.Evm(anvil.rpcUrl(), chain);
    cli.observe(observed);
    try (StandInWallet wallet = new StandInWallet(false, PAYER, List.of(chain))) {
      String line = pay + wallet.options() + " --idempotency-key a";
      List<BigInteger> tips = new CopyOnWriteArrayList<>();
      wallet.edit = fields -> tips.add(StandInWallet.number(fields, "maxPriorityFeePerGas"));
      assertTrue(cli.run(line, () -> Interrupter.Point.WHILE_PENDING).isKilled());
      observed.raiseFees();
      wallet.declines = true;
      expect(0, line, "has executed");
      assertEquals(2, tips.size());
      assertTrue(tips.getLast().compareTo(tips.getFirst()) > 0, tips::toString);
      assertPaid(1);
    }
  }

  /** The user approves the prompt after the kill, and Frame then sends the transaction. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKillDuringThePromptPaysOnce(boolean isFrame) throws Exception {
    cli.observe(new ObservedChain.Evm(anvil.rpcUrl(), chain));
    try (StandInWallet wallet = new StandInWallet(isFrame, PAYER, List.of(chain))) {
      String line = pay + wallet.options() + " --idempotency-key a";
      wallet.edit = _ -> assertDoesNotThrow(cli::kill);
      assertTrue(cli.run(line).isKilled());
      wallet.edit = _ -> {};
      Waiter.waitFor(
          "only Frame has paid", () -> (chain.balance(RECIPIENT).signum() > 0) == isFrame);
      expect(0, line, isFrame ? "has executed" : "done");
      assertEquals(isFrame ? 1 : 2, wallet.prompts.get());
      assertPaid(1);
    }
  }

  @Test
  void aRemoteSignerMustUseTheNamedKey() throws Exception {
    try (FakeSigner signer = new FakeSigner(Wallet.testKey(1), 0)) {
      String options = " --signer " + signer.url() + " --signer-key " + signer.publicKey();
      expect(1, pay.replace(" --yes", "") + options, "add --yes");
      expect(0, pay + options, "done");
      assertEquals(1, signer.signatures());
      assertAuthorizes(options);
      signer.signWith(Wallet.testKey(2));
      expect(1, pay + options, "is not by the key of");
      assertPaid(1);
    }
  }

  @Test
  void anvilServesAsAWalletAndWrongOptionsAreExplained() throws Exception {
    String wallet = " --wallet " + anvil.rpcUrl();
    expect(2, pay + wallet, "needs --account");
    expect(2, pay + wallet + wallet + ACCOUNT, "given twice");
    expect(2, pay + wallet + " --key ./key.json", "only one of");
    expect(2, pay + " --wallet ./absent.ipc" + ACCOUNT, "IPC socket");
    expect(2, pay + " --signer " + anvil.rpcUrl(), "together");
    expect(2, pay + " --signer-key 0x12 --signer " + anvil.rpcUrl(), "128 hex digits");
    expect(1, pay + " --wallet 5=" + anvil.rpcUrl() + ACCOUNT, "add --wallet 71=URL");
    expect(0, pay + wallet + ACCOUNT, "done");
    assertPaid(1);
    assertAuthorizes(wallet + " --validator " + PAYER.getAddress());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "ipc"})
  @Tag("clients")
  void clefSignsAndItsEditsAreRefused(String kind) throws Exception {
    try (Clef clef = new Clef(folder, CHAIN, KEY)) {
      String wallet = " --wallet " + clef.endpoint(kind);
      expect(0, pay + wallet + ACCOUNT, "done");
      assertEquals(1, clef.prompts.get());
      assertAuthorizes(wallet + " --validator " + PAYER.getAddress());
      Path file = folder.resolve("chain.toml");
      Files.writeString(file, Files.readString(file) + "transaction-type = \"legacy\"\n");
      expect(0, pay.replaceAll("--rpc .*", "--chain ./chain.toml") + wallet + ACCOUNT, "done");
      assertEquals(
          "0x0",
          ((Transaction) FullBlocks.read(chain, chain.latestBlock()).getTransactions().getFirst())
              .getType());
      clef.edit = fields -> fields.put("value", "0x1");
      expect(1, pay + wallet + ACCOUNT, "changed the transaction's value");
      clef.declines = true;
      expect(1, pay + wallet + ACCOUNT, "denied");
      assertPaid(2);
    }
  }

  private void assertAuthorizes(String options) throws Exception {
    ContractDeployment.predictChainFile(chain, anvil.rpcUrl(), Wallet.open(chain, 0), List.of())
        .write(folder.resolve("chain.toml"));
    expect(
        0,
        "validator authorize ./chain.toml --out ./signed.json --owner " + RECIPIENT + options,
        PAYER.getAddress());
    assertTrue(Authorization.read(folder.resolve("signed.json")).signature().isPresent());
  }
}
