package dev.mallard.testnet.fork;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.chain.Geth;
import dev.mallard.testnet.signer.TestSafe;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Takes two bridges between a Prague chain and geth through the Amsterdam fork. One was connected
 * before geth knew of the fork, and the other while it was scheduled.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ArrivalGasTest {
  private static final long PRAGUE = 81;
  private static final long GETH = 82;
  private static final String ROUTE =
      "route deploy --lock 81=native --new 82 --name Coin --symbol CN --limit 5";

  /**
   * The fixed gas that each message pays for ({@code messageGas}), for certificates with two
   * signers at the gas costs of the Prague fork.
   */
  private static final long PRAGUE_MESSAGE_GAS = 558_800;

  private Path folder;
  private Geth geth;
  private SetupChain anvil;
  private Bridge running;
  private Bridge recent;
  private int accounts;

  /** The deployments on the Prague chain and on geth, which one key administers. */
  private record Bridge(SetupChain a, SetupChain b) {
    String[] line(String command) {
      return (command + " --chain " + a.path + " --chain " + b.path).split(" ", -1);
    }

    String run(String command) {
      return mallard(line(command + " --yes --key " + a.key)).succeeds().text();
    }

    String onPair(String command, String options) {
      return mallard(command + " " + a.path + " " + b.path + " " + options).succeeds().text();
    }

    String[] connect() {
      return Choices.complete(
          words("connect", a.path, b.path, "--wei-per-gas=1000000000", "--yes", "--key", a.key));
    }

    List<BigInteger> nonces() throws IOException {
      return List.of(a.admin().nonce(), b.admin().nonce());
    }

    /** Returns the arrival gas towards geth and towards the Prague chain. */
    List<Integer> gas() throws Exception {
      return List.of(
          a.bridge().arrivalGas(b.id).send().intValueExact(),
          b.bridge().arrivalGas(a.id).send().intValueExact());
    }

    List<Integer> routeGas() throws Exception {
      return List.of(
          route(a).links(b.id).send().component5().intValueExact(),
          route(b).links(a.id).send().component5().intValueExact());
    }

    JsonNode price(long source) {
      return JsonMapper.shared()
          .readTree(onPair("price", "--json --from " + source))
          .at("/directions/0");
    }
  }

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    folder = temp;
    geth = Geth.start(temp, GETH, Geth.Fork.UNSCHEDULED);
    anvil = new SetupChain(temp, PRAGUE, 0);
    running = connect("running");
  }

  private Bridge connect(String name) throws Exception {
    Path own = Files.createDirectory(folder.resolve(name));
    Bridge bridge =
        new Bridge(
            new SetupChain(own, PRAGUE, 0, anvil.rpcUrl()),
            new SetupChain(own, GETH, 0, geth.url()));
    for (SetupChain chain : List.of(bridge.a, bridge.b)) {
      chain.deploy(2);
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
    mallard(bridge.connect()).succeeds();
    return bridge;
  }

  @AfterAll
  void stop() throws IOException {
    for (Bridge bridge : Stream.of(running, recent).filter(one -> one != null).toList()) {
      bridge.a.close();
      bridge.b.close();
    }
    anvil.close();
    geth.close();
  }

  @Test
  @Order(1)
  void withoutAForkTheDefaultsStay() throws Exception {
    running.run(ROUTE);
    List<BigInteger> nonces = running.nonces();
    running.run("token arrival-gas");
    running.run("route arrival-gas");

    assertEquals(nonces, running.nonces());
    assertEquals(List.of(150_000, 150_000), running.gas());
    assertEquals(List.of(200_000, 200_000), running.routeGas());
    assertEquals(PRAGUE_MESSAGE_GAS, running.price(GETH).at("/price/messageGas").asLong());
    assertEquals(PRAGUE_MESSAGE_GAS, running.price(GETH).at("/usualMessageGas").asLong());
  }

  @Test
  @Order(2)
  void theSetUpCoversAScheduledForkAndLowersNothing() throws Exception {
    geth.scheduleFork();
    recent = connect("recent");
    assertEquals(List.of(600_000, 150_000), recent.gas());
    recent.run("token arrival-gas 160000 --to 81");
    assertContains(recent.run("token arrival-gas 150000 --to 82"), "Warning: ");
    assertEquals(List.of(150_000, 160_000), recent.gas());
    recent.run("token add native --from 82");
    assertEquals(List.of(600_000, 160_000), recent.gas());

    List<BigInteger> nonces = recent.nonces();
    mallard(recent.connect()).succeeds();
    recent.run("token add native --from 82");
    recent.run("token arrival-gas");
    assertEquals(nonces, recent.nonces());
  }

  @Test
  @Order(3)
  void aSafeLinksARouteAndSetsItsGasInOneBatch(@TempDir Path batches) throws Exception {
    TestSafe safe = TestSafe.create(recent.a.client);
    String deploy =
        ROUTE + " --issuer 81=" + safe.address + " --issuer 82=" + recent.b.admin().address();
    assertContains(recent.run(deploy + " --dry-run"), "727520");
    Set<Path> executed = new HashSet<>();
    // The first pass connects the route's two contracts, and the second opens them for transfers.
    for (int round = 0; round < 2; round++) {
      mallard(recent.line(deploy + " --yes --key " + recent.a.key)).isUnfinished();
      mallard(recent.line(deploy + " --yes --export " + batches + " --account " + safe.address))
          .isUnfinished();
      try (Stream<Path> written = Files.list(batches)) {
        for (Path batch : written.filter(executed::add).toList()) {
          safe.execute(batch);
        }
      }
      assertEquals(List.of(727_520, 200_000), recent.routeGas());
    }

    recent.run("route arrival-gas 250000 --to 81");
    List<BigInteger> nonces = recent.nonces();
    recent.run(deploy);
    recent.run("route arrival-gas");
    assertEquals(nonces, recent.nonces());
    assertEquals(List.of(727_520, 250_000), recent.routeGas());
  }

  @Test
  @Order(4)
  void aCouncilAndAnIssuerRaiseTheGasBeforeTheFork() throws Exception {
    mallard(running.line("route status")).prints("mallard route arrival-gas");
    assertContains(running.run("route arrival-gas 210000 --to 82"), "727520");
    running.run("route arrival-gas");
    assertEquals(List.of(727_520, 200_000), running.routeGas());
    mallard(running.line("route status")).omits("mallard route arrival-gas");

    SetupChain a = running.a;
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    mallard(running.connect()).isUnfinished("mallard token arrival-gas");
    a.setBalance(a.validator.address().toHex(), Accounts.tokens(1));
    String key = Accounts.keystore(folder, "validator", a.validator);
    mallard(running.line("token arrival-gas --yes --key " + key)).isUnfinished();
    assertEquals(List.of(150_000, 150_000), running.gas());
    anvil.advanceTime(Duration.ofDays(1));
    running.run("token arrival-gas");
    assertEquals(List.of(600_000, 150_000), running.gas());
  }

  @Test
  @Order(5)
  void aPayoutAboveTheMaximumIsRefundedAndOrdinaryOnesArrive() throws Exception {
    SetupChain a = running.a;
    SetupChain b = running.b;
    running.run("token limit native --from 81 --to 82 --capacity 5");
    send(b, a, NATIVE, tokens(1), b.admin().address());
    b.deliverAll(a);
    geth.crossFork();

    String holder = newAccount();
    send(a, b, NATIVE, tokens(1), holder);
    String wrapped = a.bridge().bridged(b.id, NATIVE).send();
    send(a, b, wrapped, BigInteger.TEN, holder);
    a.deliverAll(b);
    assertEquals(tokens(1), balance(b, b.bridge().bridged(a.id, NATIVE).send(), holder));
    assertEquals(BigInteger.TEN, b.client.balance(holder));

    // This wallet writes one storage slot when it is paid. The gas for a transfer's arrival cannot
    // cover both that write and the storage of the first delayed payout.
    String wallet = deploy(b, "60015f5500");
    b.send(b.bridge(), b.bridge().setPaused(a.id, true));
    BigInteger before = balance(a, wrapped, a.admin().address());
    send(a, b, wrapped, BigInteger.TEN, wallet);
    assertEquals(1, Inbox.getEntryFailedEvents(a.deliverAll(b)).size());
    b.deliverAll(a);
    assertEquals(before, balance(a, wrapped, a.admin().address()));

    send(a, b, wrapped, BigInteger.TEN, newAccount());
    assertEquals(1, TokenBridge.getTransferDelayedEvents(a.deliverAll(b)).size());
  }

  @Test
  @Order(6)
  void aRoutesFirstMintAndFirstDelayedPayoutArrive() throws Exception {
    TokenRoute route = route(running.a);
    String holder = newAccount();
    for (BigInteger amount : List.of(tokens(1), tokens(9))) {
      running.a.client.transact(
          running.a.admin(),
          route.getContractAddress(),
          amount.add(route.quote(running.b.id).send()),
          route.send(running.b.id, holder, amount, ZERO, holder, ZERO).encodeFunctionCall());
    }
    running.a.deliverAll(running.b);

    assertEquals(tokens(1), balance(running.b, route(running.b).token().send(), holder));
    assertEquals(tokens(9), route(running.b).delayed(BigInteger.ONE).send().component5());
  }

  @Test
  @Order(7)
  void aRunningBridgeIsToldOfItsPriceAndFollowsInOneStep() throws Exception {
    long needed = recent.price(GETH).at("/price/messageGas").asLong();
    assertEquals(needed, running.price(GETH).at("/usualMessageGas").asLong());
    assertEquals("message_gas", running.price(GETH).at("/notices/0/kind").asString());

    geth.skip(Duration.ofDays(1));
    running.onPair(
        "price", "--set --from 82 --wei-per-gas 1000000000 --yes --key " + running.a.key);
    assertEquals(needed, running.price(GETH).at("/price/messageGas").asLong());
    assertEquals(0, running.price(GETH).at("/notices").size());
  }

  @Test
  @Order(8)
  void aFeeCoversALoneFailureWhoseResponseFailsToo() throws Exception {
    // A stream's first entry also pays for creating the stream's storage slots, so this first
    // result is not checked.
    failAlone(recent.a, recent.b);
    assertTrue(failAlone(recent.b, recent.a) >= 0, "from geth");
    assertTrue(failAlone(recent.a, recent.b) >= 0, "to geth");
  }

  /**
   * Sends one message that fails, and whose response fails too. Returns the gas that its fee has
   * paid for, minus the gas of the deliveries of the message and of the response.
   */
  private static long failAlone(SetupChain from, SetupChain to) throws Exception {
    // This contract forwards a call from an externally owned account to the Outbox. A call from a
    // contract, such as the Inbox's response, makes it use up all gas.
    String sender =
        deploy(
            from,
            "323314600757fe5b365f5f375f5f365f3473"
                + from.file().outbox().toHex().substring(2)
                + "5af1155f5700");
    BigInteger gas = BigInteger.valueOf(10_000);
    BigInteger fee = from.outbox().quote(to.id, gas, BigInteger.ONE, ZERO).send();
    var call =
        from.outbox().send(to.id, deploy(to, "fe"), gas, BigInteger.ONE, ZERO, new byte[0], ZERO);
    from.client.transact(from.admin(), sender, fee, call.encodeFunctionCall());
    TransactionReceipt failure = from.deliverAll(to);
    TransactionReceipt response = to.deliverAll(from);
    assertEquals(
        List.of(false),
        Inbox.getAnswerReceivedEvents(response).stream().map(event -> event.handled).toList());
    return fee.divide(ChainPair.GWEI)
        .subtract(failure.getGasUsed())
        .subtract(response.getGasUsed())
        .longValueExact();
  }

  private static void send(
      SetupChain from, SetupChain to, String token, BigInteger amount, String recipient)
      throws Exception {
    TokenBridge bridge = from.bridge();
    BigInteger fee = bridge.quote(to.id, ZERO, ZERO).send();
    var call = bridge.send(token, to.id, recipient, amount, ZERO, ZERO, new byte[0], NATIVE, ZERO);
    from.client.transact(
        from.admin(),
        bridge.getContractAddress(),
        token.equals(NATIVE) ? fee.add(amount) : fee,
        call.encodeFunctionCall());
  }

  /** Deploys a contract with the given runtime code, and returns its address. */
  private static String deploy(SetupChain chain, String code) throws IOException {
    String creation =
        String.format(Locale.ROOT, "0x60%02x8060095f395ff3", code.length() / 2) + code;
    return chain.client.transact(chain.admin(), "", ZERO, creation).getContractAddress();
  }

  private static TokenRoute route(SetupChain chain) throws IOException {
    return chain.client.load(
        TokenRoute::load, chain.file().applications().routes().getFirst().toHex());
  }

  private static BigInteger balance(SetupChain chain, String token, String account)
      throws Exception {
    return chain.client.load(TestToken::load, token).balanceOf(account).send();
  }

  private String newAccount() {
    return "0x" + "ac".repeat(19) + String.format(Locale.ROOT, "%02x", ++accounts);
  }
}
