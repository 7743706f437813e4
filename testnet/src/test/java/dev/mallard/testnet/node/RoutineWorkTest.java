package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.NodeConfig;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Outbox;
import dev.mallard.fixture.Waiter;
import dev.mallard.node.MallardNode;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.price.PriceHistory;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.datatypes.Address;
import org.web3j.utils.Numeric;

/**
 * Tests the transactions that a node sends by itself, such as releases of payouts and votes on
 * prices, with one real node on each of two EVM chains.
 */
@Tag("system")
final class RoutineWorkTest {
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);
  private static final String FEED = "0x" + "fe".repeat(20);

  @TempDir private Path folder;
  private final Map<SetupChain, MallardNode> nodes = new HashMap<>();
  private final Map<SetupChain, BigInteger> baseFees = new HashMap<>();
  private final List<Integer> ports = FreePorts.pick(4);
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  private TestBridge bridge;

  RoutineWorkTest() throws IOException {}

  @AfterEach
  void stop() {
    nodes.values().forEach(MallardNode::close);
    bridge.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aDuePayoutIsReleasedUnlessTheInboxHasAcceptedAForgery(int version) throws Exception {
    releasesOnlyGenuinePayouts(ReleasedContracts.versionOf(version));
  }

  static List<ContractsVersion> earlierMinorVersions() {
    return List.of(ReleasedContracts.VERSION_2_0, ReleasedContracts.VERSION_2_1);
  }

  @Tag("daily")
  @ParameterizedTest
  @MethodSource("earlierMinorVersions")
  void releasesOnlyGenuinePayouts(ContractsVersion version) throws Exception {
    bridge = new TestBridge(folder, version, List.of());
    assertEquals(version, bridge.b.deployed().version());
    SetupChain b = bridge.b;
    bridge.limitPayouts(b);
    start(bridge.a, "", Map.of());
    start(b, "", Map.of("routine.release-budget", "0"));
    bridge.transfer(bridge.a, 1_000, HOLDER);
    await(() -> metric(b, "mallard_payouts_waiting") == 1);
    assertEquals(0, metric(b, "mallard_payouts_due"));
    advance(Duration.ofHours(2));
    await(() -> check(b, HealthCode.PAYOUTS).filter(NodeStatus.Health::isNotice).isPresent());
    assertTrue(metric(b, "mallard_payouts_due_seconds") > 3_600);
    assertEquals(0, received());

    NodeConfig asNew =
        ValidatorNode.readConfig(folder.resolve("node" + b.id).resolve("node.toml"), Map.of());
    assertEquals(List.of(), Objects.requireNonNull(nodes.get(b)).reload(asNew));
    await(() -> received() == 1_000 && metric(b, "mallard_payouts_waiting") == 0);
    await(() -> metric(b, "mallard_routine_spent_coins{kind=\"release\"") > 0);
    await(() -> metric(b, "mallard_submitter_time_left_seconds") > 0);
    await(() -> metric(b, "mallard_fees_unclaimed_coins") > 0);

    bridge.transfer(bridge.a, 2_000, HOLDER);
    await(() -> metric(b, "mallard_payouts_waiting") == 1);
    bridge.deliver(bridge.a, List.of(bridge.forged(bridge.a, acceptedByB() + 1, 500)));
    advance(Duration.ofHours(2));
    await(() ->
        check(b, HealthCode.PAYOUTS)
            .filter(found -> found.detail().contains("due: 2") && found.detail().contains("; "))
            .isPresent());
    assertEquals(1_000, received());
    assertEquals(2, metric(b, "mallard_payouts_due"));
  }

  @Test
  void theCouncilFollowsGasPricesOnlyWithFreshData() throws Exception {
    bridge = new TestBridge(folder, 2);
    followGasPrices();
  }

  @Tag("daily")
  @ParameterizedTest
  @MethodSource("earlierMinorVersions")
  void aReleasedCouncilFollowsGasPrices(ContractsVersion version) throws Exception {
    bridge = new TestBridge(folder, version, List.of());
    SetupChain a = bridge.a;
    String council =
        a.client.deploy(
            a.admin(),
            ReleasedContracts.binary(version, Council.class),
            List.of(new Address(a.file().registry().toHex())));
    // Only the Outbox goes to the council here. A real hand-over of the administrator role gives
    // the other contracts to the same council.
    a.send(a.outbox(), a.outbox().setAdmin(council));

    followGasPrices();

    assertEquals(council, a.outbox().admin().send());
  }

  private void followGasPrices() throws Exception {
    SetupChain a = bridge.a;
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    Council council = a.deployed().chain().load(Council::load, a.outbox().admin().send());
    Duration delay = CouncilClient.open(a.deployed()).delay();
    BigInteger first = price();
    baseFees.put(bridge.b, GWEI.multiply(BigInteger.valueOf(30)));
    advance(Duration.ofHours(7));
    setFeed();
    String remote =
        "price-rpc-urls = [\"" + bridge.b.rpcUrl() + "\"]\nprice-feed = \"" + FEED + "\"\n";
    start(a, remote, Map.of("routine.price-budget", "1"));
    String key = a.validator.address().toHex();
    await(() -> council.agrees(BigInteger.ONE, key).send());
    await(() -> metric(a, "mallard_remote_coin_value") == 2);

    // The price feed is not updated and becomes stale, so the node revokes its approval of the new
    // price instead of executing the proposal.
    advance(delay.plusHours(26));
    await(() -> metric(a, "mallard_price_following_blocked") == 1);
    advance(Duration.ofHours(2));
    await(() -> !council.agrees(BigInteger.ONE, key).send());
    assertEquals(first, price());

    advance(Duration.ofHours(1));
    setFeed();
    await(() -> council.agrees(BigInteger.ONE, key).send());
    advance(delay);
    setFeed();
    await(() -> price().equals(first.shiftLeft(1)));
    await(() -> council.agrees(BigInteger.TWO, key).send());
  }

  /**
   * Installs a stub of a price feed. Its one return value serves for both calls, and holds 8
   * decimals and a price of 2 as of now.
   */
  private void setFeed() throws IOException {
    long now = bridge.a.client.blocks().latest().timestampSeconds();
    String code =
        String.format(Locale.ROOT, "0x6008600052630bebc20060205263%08x60605260a06000f3", now);
    bridge.a.rpc.order("anvil_setCode", FEED, code);
    advance(Duration.ofMinutes(16)); // The node polls every 15 minutes of the chain's time.
  }

  private BigInteger price() throws IOException {
    SetupChain a = bridge.a;
    return PriceHistory.priceIn(
            a.client.logs(a.file().outbox().toHex(), Outbox.PRICESET_EVENT, 0).getLast())
        .weiPerGas();
  }

  private long acceptedByB() throws IOException {
    return bridge.b.deployed().acceptedFrom(bridge.a.deployed());
  }

  private long received() throws Exception {
    return bridge
        .b
        .deployed()
        .balance(BridgeAddress.fromHex(bridge.token(bridge.b)), BridgeAddress.fromHex(HOLDER))
        .longValueExact();
  }

  private int port(SetupChain chain) {
    return ports.get(chain.equals(bridge.a) ? 0 : 1);
  }

  private int apiPort(SetupChain chain) {
    return ports.get(chain.equals(bridge.a) ? 2 : 3);
  }

  /**
   * Starts a chain's node with a new configuration, to whose remote chain's section it appends the
   * TOML lines {@code remoteKeys}.
   */
  private void start(SetupChain chain, String remoteKeys, Map<String, String> flags)
      throws IOException {
    SetupChain other = bridge.other(chain);
    Path path = Files.createDirectories(folder.resolve("node" + chain.id));
    NodeFolder home = new NodeFolder(path, new SecureRandom());
    Accounts.keystore(path, "bridge-key", chain.validator);
    home.writeChain(chain.file());
    home.writeChain(other.file());
    Endpoint endpoint = new Endpoint("127.0.0.1", port(chain));
    home.writeConfig(
        NodeFolder.configOf(
                chain.file(),
                List.of(other.file()),
                Path.of("data"),
                endpoint,
                "127.0.0.1",
                apiPort(chain))
            + ("\ncontacts = [\"127.0.0.1:" + port(other) + "\"]\n" + remoteKeys));
    chain.rpc.order("anvil_setBalance", chain.validator.address().toHex(), "0xffffffffffffffffff");
    nodes.put(chain, MallardNode.start(ValidatorNode.readConfig(home.config(), flags)));
  }

  private void advance(Duration time) throws IOException {
    for (SetupChain chain : List.of(bridge.b, bridge.a)) {
      holdBaseFee(chain);
      chain.advanceTime(time);
    }
  }

  private void holdBaseFee(SetupChain chain) throws IOException {
    BigInteger fee = baseFees.get(chain);
    if (fee != null) {
      chain.rpc.order("anvil_setNextBlockBaseFeePerGas", Numeric.encodeQuantity(fee));
    }
  }

  /** Makes blocks on both chains until a condition holds. */
  private void await(Callable<Boolean> condition) {
    Waiter.waitForProcess(
        () ->
            nodes.values().stream().map(node -> node.view().status().health()).toList().toString(),
        Duration.ofSeconds(90),
        Duration.ofMillis(500),
        () -> {
          advance(Duration.ofSeconds(1));
          return condition.call();
        });
  }

  private Optional<NodeStatus.Health> check(SetupChain chain, HealthCode code) {
    return Objects.requireNonNull(nodes.get(chain)).view().status().health().stream()
        .filter(check -> check.is(code))
        .findFirst();
  }

  /**
   * Returns the value of the first metric sample that starts with {@code name}, which may include
   * the first labels. Returns -1 if there is none.
   */
  private double metric(SetupChain chain, String name) throws Exception {
    URI url = URI.create("http://127.0.0.1:" + apiPort(chain) + "/metrics");
    return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())
        .body()
        .lines()
        .filter(line -> line.matches(Pattern.quote(name) + "\\W.*"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElse(-1);
  }
}
