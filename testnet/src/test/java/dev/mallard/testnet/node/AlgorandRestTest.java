package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.Waiter;
import dev.mallard.node.ContractServices;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.ValidatorHomes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests what the nodes of a bridge between a real algod and anvil read from both chains. The nodes
 * have no contacts, and find each other in the registries.
 */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AlgorandRestTest {
  private static final RsmId EVM = new RsmId(31_451);
  private static final RsmId ALGORAND = new RsmId(4_160);
  private static final StreamId OUT = new StreamId(ALGORAND, EVM);
  private static final StreamId IN = OUT.reverse();
  private static final long GAS = 200_001;
  private static final Bytes PAYLOAD = Bytes.of(1, 2, 0xff);

  private final List<NodeConfig> configs = new ArrayList<>();
  private final List<NodeApi> nodes = new ArrayList<>();
  private final List<AutoCloseable> started = new ArrayList<>();
  private DevAlgod algod;
  private SetupChain evm;
  private AlgorandSetupChain algorand;
  private long greeter;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    algod = AlgorandSetupChain.startAlgod(temp.resolve("algod"));
    started.add(algod);
    evm = new SetupChain(temp, EVM.value(), 0);
    started.add(evm);
    algorand = new AlgorandSetupChain(algod, temp, ALGORAND.value(), 0);
    mallard(evm.deployCommand()).succeeds();
    configs.add(ValidatorHomes.join(temp.resolve("algorand"), algorand.chain.file(), evm.file()));
    configs.add(ValidatorHomes.join(temp.resolve("evm"), evm.file(), algorand.chain.file()));
    for (NodeConfig config : configs) {
      started.add(MallardNode.start(config));
      nodes.add(NodeApi.of(config.api()));
    }
    assertTrue(warnings(IN, "").contains("not-connected"));
    assertEquals(List.of("not-connected"), warnings(OUT, ""));
    mallard(
            Choices.complete(
                words(
                    "connect",
                    evm.path,
                    algorand.path,
                    "--key",
                    evm.key,
                    "--coin-value=10000",
                    "--yes")))
        .succeeds();
    deployGreeter();
    await(() -> nodes.stream().allMatch(NodeApi::isReady));
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable part : started.reversed()) {
      part.close();
    }
  }

  @Test
  void aHealthyBridgeRaisesNoAlarm() throws IOException {
    for (NodeApi node : nodes) {
      JsonNode deployment = node.read("/v1/deployment");
      assertEquals(
          Set.of("algorand", "evm"),
          Set.copyOf(deployment.path("chains").findValuesAsString("family")));
      assertTrue(deployment.path("isComplete").asBoolean());
      JsonNode escrow = node.read("/v1/escrow");
      assertTrue(escrow.path("isComplete").asBoolean());
      assertEquals(List.of("bonds", "bonds"), escrow.findValuesAsString("basis"));
      await(() -> node.read("/v1/status").at("/coverage/state").asString().equals("independent"));
      assertFalse((deployment + node.statusText().orElseThrow()).contains(algod.token()));
    }
    assertNotices(List.of());
  }

  @Test
  void eachNodeFindsTheOtherInItsRegistry() throws IOException {
    for (int i = 0; i < 2; i++) {
      NodeConfig.Remote remote = configs.get(i).remotes().getFirst();
      assertEquals(
          configs.get(1 - i).net().endpoint(),
          ContractServices.remoteRegistry(remote.id(), remote.registry().orElseThrow())
              .entry(0)
              .address());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 4, 8, 16})
  void theQuotedFeeIsThatOfTheOutbox(int flags) throws IOException {
    Transaction call = apps().outbox().quote(algorand.admin.signer(), message(flags));
    long fee =
        OutboxClient.QUOTE
            .decodeResult(
                Unrecorded.send(algorand.admin.group(apps(), List.of(call)))
                    .transactions()
                    .getFirst()
                    .logs())
            .uint64(0);

    JsonNode quote =
        quote(OUT, "&payloadBytes=3&flags=" + flags + "&account=" + algorand.admin.address());

    assertEquals(Long.toString(fee), quote.path("fee").asString());
    assertEquals(Long.toString(algorand.admin.spendable()), quote.path("balance").asString());
  }

  @Test
  void theRecipientIsCheckedOnItsChain() throws IOException {
    List<String> missing = List.of("recipient-has-no-receiver");
    assertEquals(List.of(), warnings(IN, "&recipient=" + greeter));
    assertEquals(missing, warnings(IN, "&recipient=999999999"));
    assertEquals(missing, warnings(IN, "&recipient=" + algorand.admin.address()));
    assertEquals(
        List.of("recipient-not-allowed"), warnings(IN, "&recipient=" + apps().inbox().id()));
    assertEquals(missing, warnings(OUT, "&recipient=" + evm.admin().address()));
  }

  @Test
  void aMessageFromAnAccountShowsItsAddress() throws IOException {
    algorand.send(
        apps()
            .outbox()
            .send(
                algorand.admin.signer(),
                quote(OUT, "").path("value").asLong(),
                message(OutboxEntry.KEEP)));

    for (NodeApi node : nodes) {
      JsonNode details = delivered(node, algorand.admin.address().toString());
      assertEquals(algorand.admin.address().toString(), details.at("/display/sender").asString());
      assertTrue(details.at("/delivery/gasUsed").asLong() > 0);
      assertTrue(details.has("retry"), details::toString);
    }
  }

  @Test
  void aMessageToAnApplicationShowsItsResult() throws IOException {
    BigInteger value = new BigInteger(quote(IN, "&flags=4").path("value").asString());
    String call =
        evm.outbox()
            .send(
                BigInteger.valueOf(ALGORAND.value()),
                ShortAddresses.ofApplication(greeter).toHex(),
                BigInteger.valueOf(GAS),
                BigInteger.valueOf(OutboxEntry.ANSWER),
                BigInteger.ZERO,
                PAYLOAD.toArray(),
                value)
            .encodeFunctionCall();
    evm.client.transact(evm.admin(), evm.file().outbox().toHex(), value, call);

    for (NodeApi node : nodes) {
      Bytes result =
          Bytes.fromHexString(delivered(node, Long.toString(greeter)).path("result").asString());
      assertEquals("thanks", new String(result.toArray(), StandardCharsets.US_ASCII));
    }
  }

  /** Runs last, because it stops the bridge. */
  @Test
  @Order(Integer.MAX_VALUE)
  void pausesAnnouncementsAndExpiryAreReported() throws Exception {
    algorand.send(List.of(apps().outbox().announceReplacement(algorand.admin.signer(), EVM)));
    algorand.send(List.of(apps().inbox().pause(algorand.admin.signer(), EVM)));
    await(() -> evm.outbox().isUnderNotice(BigInteger.valueOf(ALGORAND.value())).send());
    assertNotices(List.of(Kind.REPLACEMENT, Kind.REMOTE_REPLACEMENT, Kind.PAUSE));
    assertEquals(List.of("paused"), warnings(IN, ""));
    assertEquals(List.of("paused"), warnings(OUT, ""));

    // Stop Algorand's bridge node. Algorand then begins no new epoch, and accepts no new validator
    // set from the EVM chain.
    started.remove(started.size() - 2).close();
    algod.advanceTime(Duration.ofDays(40));
    evm.advanceTime(Duration.ofDays(40));
    assertNotices(
        List.of(
            Kind.REMOTE_REPLACEMENT,
            Kind.LAPSED,
            Kind.EXPIRY,
            Kind.EXPIRY,
            Kind.EXPIRY,
            Kind.EXPIRY));
    assertEquals(List.of("set-expired", "set-expired"), warnings(IN, ""));
    assertEquals(List.of("set-expired", "set-expired"), warnings(OUT, ""));
  }

  private void deployGreeter() throws IOException {
    Transaction creation =
        Transaction.create(
            algorand.admin.signer(),
            CompiledApp.load("Greeter").programs(),
            AbiMethod.of("create(uint64)void").encode(apps().outbox().id()));
    greeter =
        Unrecorded.send(algorand.admin.group(apps(), List.of(creation)))
            .transactions()
            .getFirst()
            .applicationId();
    algorand.send(
        AbiMethod.of("set_peer(uint64,byte[20])void")
            .payAndCall(
                algorand.admin.signer(),
                greeter,
                Deposits.ACCOUNT,
                EVM,
                BridgeAddress.fromHex(evm.admin().address())));
  }

  private BridgeApps apps() {
    return algorand.chain.apps();
  }

  /** Returns a message to the EVM chain's TokenBridge, which rejects it. */
  private OutboxClient.Message message(int flags) throws IOException {
    return new OutboxClient.Message(EVM, evm.file().bridge(), GAS, flags, 0, PAYLOAD);
  }

  private JsonNode quote(StreamId stream, String query) throws IOException {
    return nodes
        .getLast()
        .read(
            "/v1/quote?from="
                + stream.source()
                + "&to="
                + stream.destination()
                + "&gas="
                + GAS
                + query);
  }

  /**
   * Returns the codes of a quote's warnings about the chains' state. Omits those about the nodes'
   * health and about overdue messages.
   */
  private List<String> warnings(StreamId stream, String query) throws IOException {
    return quote(stream, query).findValuesAsString("code").stream()
        .filter(code -> !Set.of("no-quorum", "node-unwell", "overdue").contains(code))
        .toList();
  }

  /** Waits for the delivery of a party's only message, and returns its details. */
  private JsonNode delivered(NodeApi node, String party) throws IOException {
    String search = "/v1/messages/search?account=" + party;
    await(() -> !node.read(search).path("messages").isEmpty());
    String id = node.read(search).at("/messages/0/id").asString();
    await(() -> node.details(id).filter(found -> found.has("delivery")).isPresent());
    JsonNode details = node.details(id).orElseThrow();
    assertEquals(PAYLOAD.toHexString(), details.path("payload").asString());
    return details;
  }

  /**
   * Asserts the kinds of governance warning, such as a pause, that each node would show. It reads
   * both chains directly with the node's configuration, because a running node polls only once a
   * minute.
   */
  private void assertNotices(List<Kind> expected) throws IOException {
    for (NodeConfig config : configs) {
      List<Governance.Notice> notices = new ArrayList<>();
      try (ContractServices services = new ContractServices(config, List.of())) {
        var feeds = services.governance();
        assertEquals(
            List.of(config.chain().id(), config.remotes().getFirst().id()),
            List.copyOf(feeds.keySet()));
        for (var feed : feeds.values()) {
          notices.addAll(feed.run().notices());
        }
      }
      assertEquals(
          expected,
          notices.stream().map(Governance.Notice::kind).sorted().toList(),
          notices::toString);
      notices.stream()
          .filter(notice -> notice.kind() != Kind.EXPIRY)
          .forEach(notice ->
              assertTrue(
                  notice.text().matches(".*(wrapped tokens|deposits|payouts).*"), notice::text));
    }
  }

  /** Makes blocks on both chains until the condition holds. */
  private void await(Callable<Boolean> condition) {
    Waiter.waitForProcess(
        () -> nodes.stream().map(NodeApi::statusText).toList().toString(),
        Duration.ofMinutes(2),
        Waiter.EXPENSIVE_POLL_INTERVAL,
        () -> {
          algod.makeBlock();
          evm.mine(1);
          return condition.call();
        });
  }
}
