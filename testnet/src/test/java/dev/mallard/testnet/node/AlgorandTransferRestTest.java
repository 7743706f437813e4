package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.AlgorandTokenBridge.ALGORAND;
import static dev.mallard.testnet.harness.AlgorandTokenBridge.EVM;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay.State;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.port.AlgorandDeployment;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests how the nodes beside a real algod and anvil, and {@code mallard message}, show tokens and
 * transfers.
 */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AlgorandTransferRestTest {
  private static final String GONE = "/transfer/waits=";
  @AutoClose private AlgorandTokenBridge bridge;
  private TokenClient client;
  private TokenBridgePort records;
  private AlgorandWallet admin;
  private long nonce;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new AlgorandTokenBridge(temp, "--no-limit");
    bridge.startNodes();
    admin = bridge.algorand.admin;
    client = bridge.algorand.chain.tokens().client();
    records = new AlgorandDeployment(bridge.algorand.chain).tokenBridge();
  }

  @Test
  void allKindsOfTokenAreListedAndNewOnesAppear() throws IOException {
    for (NodeApi node : bridge.nodes) {
      JsonNode deployment = node.read("/v1/deployment");
      assertHas(
          row(deployment.path("chains"), "family", "algorand"),
          "/display/bridge='" + client.id() + "'",
          "/genesisId='" + bridge.algod.client().transactionParams().genesisId() + "'");
      assertToken(deployment, "ALGO", 6, bridge.wrappedErc20(0), 0);
      assertToken(deployment, "GOLD", 6, bridge.wrappedErc20(bridge.asset.id()), bridge.asset.id());
      assertToken(
          deployment, "ETH", 18, BridgeAddress.ZERO, bridge.wrappedAsset(BridgeAddress.ZERO));
      assertToken(deployment, "DUCK", 18, bridge.erc20, bridge.wrappedAsset(bridge.erc20));
      assertFalse(deployment.toString().contains(bridge.algod.token()));
    }
    long added = TestAsset.create(bridge.algod.client(), admin.signer(), "NEW").id();
    mallard(bridge.command("token add " + added + " --limit 10000 --yes --key " + bridge.evm.key))
        .succeeds();
    for (NodeApi node : bridge.nodes) {
      bridge.await(() -> node.read("/v1/deployment").findValuesAsString("symbol").contains("NEW"));
      assertToken(node.read("/v1/deployment"), "NEW", 6, bridge.wrappedErc20(added), added);
    }
  }

  @Test
  void anAccountFindsItsTransfersAndTheirEscrow() throws IOException {
    AlgorandWallet holder = account(2);
    MessageId out =
        send(holder, 0, holder.address(), BridgeAddress.fromHex(bridge.evm.admin().address()));
    awaitAll(
        out,
        "/isFinal=true",
        "/outcome='executed'",
        display("sender", holder),
        display("refundTo", holder));
    MessageId in = sendEther(holder);
    awaitAll(
        in,
        "/outcome='failed'",
        "/transfer/hasCall=false",
        display("recipient", holder),
        "/reason='the contract reverted with: the recipient has not opted in'");

    for (NodeApi node : bridge.nodes) {
      for (String route : List.of("/v1/transfers", "/v1/messages/search")) {
        assertEquals(
            List.of(in.toString(), out.toString()),
            node.read(route + "?account=" + holder.address()).findValuesAsString("id"));
      }
      assertHas(
          node.details(out.toString()).orElseThrow(),
          "/transferSender='" + ShortAddresses.ofAccount(holder.address()).toHex() + "'");
      JsonNode covers = node.read("/v1/escrow").path("connections");
      JsonNode cover = row(covers, "chain", ALGORAND.toString());
      assertHas(row(cover.path("escrow"), "symbol", "ALGO"), "/asset='0'", "/amount='5000000'");
      assertHas(cover, "/comparison/escrowValue='500000000000000'");
      // Each chain's only validator has bonded 100 native tokens.
      assertEquals(
          List.of(66L, 66L),
          covers.findValuesAsString("slashableStake").stream()
              .map(wei -> new BigDecimal(wei).movePointLeft(18).longValue())
              .toList());
    }
    assertCommand(out, "executed", "/payout='paid'");
    assertCommand(in, "failed", "/reason='the recipient has not opted in'");
  }

  @Test
  void aDelayedArrivalIsReleasedOrCancelled() throws IOException {
    AlgorandWallet holder = account(3);
    Unrecorded.run(
        holder.group(
            bridge.algorand.chain.apps(),
            List.of(Transaction.optIn(holder.signer(), bridge.wrappedAsset(BridgeAddress.ZERO)))));
    limitEther(BigInteger.ONE);
    MessageId released = sendEther(holder);
    MessageId cancelled = sendEther(holder);
    JsonNode first = awaitAll(released, "/state='delayed'", "/transfer/waits/why='limit'");
    JsonNode second = awaitAll(cancelled, "/state='delayed'", "/isFinal=false");
    Instant since =
        Instant.parse(
            assertCommand(released, "delayed", "/payout='delayed'").at("/stages/1/at").asString());
    bridge.algod.advanceTime(Duration.ofSeconds(5));
    assertEquals(State.LIMIT, records.arrival(released, since).orElseThrow().state());

    limitEther(BigInteger.ZERO);
    bridge.algorand.send(List.of(client.release(admin.signer(), payout(first), holder.address())));
    assertEquals(State.RELEASED, records.arrival(released, since).orElseThrow().state());
    bridge.algorand.send(List.of(client.cancel(admin.signer(), payout(second))));
    assertEquals(Optional.empty(), records.arrival(cancelled, since));

    awaitAll(released, "/state='receipt'", "/transfer/wasDelayed=true", GONE);
    awaitAll(cancelled, "/state='failed'", "/error/name='Cancelled'", GONE);
    assertCommand(released, "executed", "/payout='paid'");
    assertCommand(cancelled, "failed", "/payout='cancelled'");
  }

  @Test
  void aRefundWaitsUntilItsOwnerCanBePaid() throws IOException {
    AlgorandWallet owner = account(4);
    MessageId id = send(admin, bridge.asset.id(), owner.address(), bridge.evm.file().bridge());
    JsonNode waiting =
        awaitAll(
            id,
            "/outcome='failed'",
            "/isFinal=false",
            "/transfer/waits/isUnpayable=true",
            display("sender", admin),
            display("refundTo", owner));
    assertCommand(id, "delayed", "/refund='delayed'");

    bridge.asset.give(owner.signer(), 0);
    bridge.algorand.send(List.of(client.release(admin.signer(), payout(waiting), owner.address())));

    awaitAll(id, "/isFinal=true", "/transfer/wasDelayed=true", GONE);
    assertCommand(id, "failed", "/refund='paid'");
  }

  private void assertToken(
      JsonNode deployment, String symbol, int decimals, BridgeAddress address, long asset)
      throws IOException {
    int places = asset == 0 ? 6 : bridge.algod.client().asset(asset).orElseThrow().decimals();
    assertHas(
        row(deployment.path("tokens"), "symbol", symbol),
        "/decimals=" + decimals,
        "/at=[{'chain':" + EVM + ",'address':'" + address.toHex() + "'}]",
        "/assets=[{'chain':" + ALGORAND + ",'id':'" + asset + "','decimals':" + places + "}]");
  }

  /**
   * Compares the reports of {@code mallard message} with and without a node, and returns the report
   * made without a node.
   */
  private JsonNode assertCommand(MessageId id, String state, String fromChains) {
    JsonNode direct = mallard(bridge.command("message " + id), "--json").succeeds().json();
    JsonNode reported =
        mallard(
                bridge.command(
                    "message " + id + " --config " + bridge.folder.resolve("evm/node.toml")),
                "--json")
            .succeeds()
            .json();
    assertHas(direct, "/state='" + state + "'", fromChains);
    assertHas(reported, "/state='" + state + "'", "/payout=", "/refund=");
    // Only a node reports what a transfer waits for and whether it was ever delayed, so those two
    // fields are not compared.
    assertEquals(
        reported.withObject("/transfer").without(List.of("waits", "wasDelayed")),
        direct.path("transfer"));
    return direct;
  }

  /** Waits until both nodes show the values, which are written as for {@code Result.assertHas}. */
  private JsonNode awaitAll(MessageId id, String... expected) {
    Predicate<JsonNode> hasAll =
        found ->
            Stream.of(expected)
                .map(pair -> pair.replace('\'', '"').split("=", 2))
                .allMatch(pair -> found.at(pair[0]).toString().equals(pair[1]));
    for (NodeApi node : bridge.nodes) {
      try {
        bridge.await(() -> node.message(id.toString()).filter(hasAll).isPresent());
      } catch (AssertionError timeout) {
        throw new AssertionError(
            "expected " + List.of(expected) + " in " + node.message(id.toString()), timeout);
      }
    }
    return bridge.nodes.getLast().message(id.toString()).orElseThrow();
  }

  private static String display(String role, AlgorandWallet account) {
    return "/transfer/display/" + role + "='" + account.address() + "'";
  }

  private static BridgeAddress payout(JsonNode message) {
    return BridgeAddress.fromHex(message.at("/transfer/waits/payout").asString());
  }

  private static JsonNode row(JsonNode rows, String field, String value) {
    return rows.valueStream()
        .filter(row -> row.path(field).asString().equals(value))
        .findFirst()
        .orElseThrow(() -> new AssertionError(value + " is not in " + rows));
  }

  private AlgorandWallet account(int number) throws IOException {
    AlgorandWallet wallet = bridge.algorand.chain.wallet(new UnrecordedKey(Accounts.key(number)));
    bridge.algorand.send(List.of(Transaction.pay(admin.signer(), wallet.address(), 60_000_000)));
    return wallet;
  }

  private void limitEther(BigInteger units) throws IOException {
    bridge.algorand.send(
        List.of(
            client.setLimit(
                admin.signer(), new Origin(EVM, BridgeAddress.ZERO), EVM, units, units)));
  }

  private MessageId send(
      AlgorandWallet sender, long asset, Address refundTo, BridgeAddress recipient)
      throws IOException {
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            asset,
            BigInteger.valueOf(5_000_000),
            EVM,
            Bytes.wrap(recipient.toBytes()),
            refundTo,
            ++nonce,
            0,
            0);
    var result =
        Unrecorded.send(
                sender.group(
                    bridge.algorand.chain.apps(),
                    client.send(sender.signer(), 50_000_000, transfer)))
            .transactions()
            .getLast();
    return new MessageId(
        new StreamId(ALGORAND, EVM), TokenEvent.of(client, result).getFirst().index());
  }

  /** Calls the contract, because the command refuses a transfer that would fail. */
  private MessageId sendEther(AlgorandWallet recipient) throws IOException {
    BigInteger amount = BigInteger.TEN.pow(18);
    Wallet sender = bridge.evm.admin();
    TokenBridge contract = bridge.evm.bridge();
    var receipt =
        sender.send(
            contract,
            amount.shiftLeft(1),
            contract.send(
                BridgeAddress.ZERO.toHex(),
                BigInteger.valueOf(ALGORAND.value()),
                ShortAddresses.ofAccount(recipient.address()).toHex(),
                amount,
                BigInteger.ZERO,
                BigInteger.valueOf(20_000),
                recipient.address().bytes().toArray(),
                sender.address(),
                amount.shiftLeft(1)));
    return new MessageId(
        new StreamId(EVM, ALGORAND),
        Outbox.getSentEvents(receipt).getFirst().index.longValueExact());
  }
}
