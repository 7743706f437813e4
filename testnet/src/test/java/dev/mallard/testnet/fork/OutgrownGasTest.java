package dev.mallard.testnet.fork;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.ListedContracts.ETHER;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.node.monitors.ArrivalGasWatch;
import dev.mallard.node.monitors.StoredArrivals;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.transfer.ArrivalSimulation;
import dev.mallard.operations.evm.transfer.GasShortage;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.chain.Geth;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;

/**
 * Tests the quotes and alerts of a bridge that was set up before its geth chain crossed the
 * Amsterdam fork, which raises the gas that transfers need.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class OutgrownGasTest {
  private static final long A = 7_461;
  private static final long B = 7_462;
  private static final BigInteger TO_B = BigInteger.valueOf(B);
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final BridgeAddress HOLDER = BridgeAddress.fromHex(Accounts.address(0));

  /** Deploys a recipient that fills two storage slots in each call. */
  private static final String RECEIVER =
      "0x601c80600b6000396000f3"
          + "60015a5560015a55"
          + ("63" + selector("onTokenReceived(address,uint256,uint64,address,bytes)"))
          + "60e01b60005260206000f300000000";

  private static final List<WatchedChain> WATCHED = new ArrayList<>();

  private static Geth geth;
  private static ChainNetwork network;
  private static ListedContracts listed;
  private static ValidatorNode source;
  private static ValidatorNode destination;
  private static TestRoute lock;
  private static TestRoute mint;
  private static ListedContracts.Pool pool;
  private static BridgeAddress receiver;
  private static BridgeAddress refuser;
  private static String admin;
  private static int accounts;

  @BeforeAll
  static void crossTheFork(@TempDir Path folder) throws Exception {
    geth = Geth.start(folder, B, Geth.Fork.UNSCHEDULED);
    network = new ChainNetwork(folder);
    admin = Accounts.keystore(folder, "holder", 0);
    network.deploy(A);
    network.asAdmin("deploy", "--rpc", geth.url(), "--out", network.file(B));
    source = network.join(A, B);
    destination = network.join(B, A, geth.url().toString());
    network.connect(A, B);
    listed = new ListedContracts(network, A, B);
    lock = listed.route(A, RouteMode.LOCK, NATIVE, 0);
    mint = listed.route(B, RouteMode.ERC7802, NATIVE, 18);
    ListedContracts.link(lock, mint);
    pool = listed.pools(A, B).getFirst();
    try (ChainClient chain = geth.client()) {
      Wallet wallet = Wallet.open(chain, 0);
      receiver =
          BridgeAddress.fromHex(chain.transact(wallet, "", ZERO, RECEIVER).getContractAddress());
      refuser = BridgeAddress.fromHex(chain.deploy(wallet, RevertingReceiver.BINARY, List.of()));
    }
    assertEquals(List.of(), fatal(transfer()));
    assertEquals(List.of(), fatal(routed()));
    ArrivalGasWatch watch = watch(A, B);
    assertEquals(List.of(), read(watch));
    geth.scheduleFork();
    assertTrue(read(watch).getFirst().isNotice(), "ahead of the fork, and without a restart");
    source.start();
    destination.start();
    geth.crossFork();
  }

  @BeforeEach
  void restoreTheDefaults() throws IOException {
    setBridgeGas(150_000);
    setRouteGas(200_000);
  }

  @AfterAll
  static void stop() throws IOException {
    WATCHED.forEach(WatchedChain::close);
    listed.close();
    network.close();
    geth.close();
  }

  @Test
  void aTransferThatWouldRunOutOfGasIsNotSent() throws IOException {
    assertEquals(List.of("arrival-gas"), fatal(transfer()));
    BigInteger nonce = lock.chain().chain().nonce(HOLDER.toHex());
    refused("--amount", 1, "--recipient", newAccount().plain())
        .prints("150,000", "mallard token arrival-gas --from " + A + " --to " + B);
    assertEquals(nonce, lock.chain().chain().nonce(HOLDER.toHex()));
    setBridgeGas(300_000);
    assertEquals(List.of(), fatal(transfer()));
  }

  @Test
  void theRemedyNamesTheCommandOnlyIfItsMaximumSuffices() throws IOException {
    Carrier bridge = new Carrier(Carrier.Kind.TOKEN_BRIDGE, transfer().stream(), NATIVE);
    assertContains(new GasShortage(mint.chain(), bridge, 150_000, 600_000).remedy(), "must run");
    assertContains(new GasShortage(mint.chain(), bridge, 150_000, 600_001).remedy(), "--gas N");
  }

  @Test
  void dustToAKnownAddressDoesNotHideTheCostOfANewHolder() throws IOException {
    BridgeAddress known = BridgeAddress.of("any token's holder..".getBytes(StandardCharsets.UTF_8));
    deliver(transfer().withRecipient(AccountAddress.of(known)), 600_000, Outcome.EXECUTED);
    setBridgeGas(150_000);
    TransferRequest unnamed = TransferRequest.of(new RsmId(A), new RsmId(B), NATIVE, ETHER);
    assertContains(warnings(unnamed).toString(), "payout to a new account");
  }

  @Test
  void aRouteBlamesItsArrivalGas() throws IOException {
    assertEquals(List.of("arrival-gas"), fatal(routed()));
    setRouteGas(500_000);
    assertEquals(List.of(), fatal(routed()));
  }

  @Test
  void aPayoutThatWaitsFailsOnlyIfStoringItDoesNotFit() throws IOException {
    setBridgeGas(300_000);
    DeployedChain chain = mint.chain();
    send(chain, chain.bridge().setPaused(BigInteger.valueOf(A), true));
    try {
      assertEquals(List.of("arrival-gas"), fatal(transfer()));
      // The transfer needs just under the highest arrival gas that can be set. The estimate must
      // not exceed that maximum, or the warning could not advise this command.
      assertContains(warnings(transfer()).toString(), "mallard token arrival-gas");
      setBridgeGas(600_000);
      assertEquals(List.of(), fatal(transfer()));
    } finally {
      send(chain, chain.bridge().setPaused(BigInteger.valueOf(A), false));
    }
  }

  @Test
  void aPoolSellsNoGasThatItCannotPay() throws IOException {
    refused("--only-gas", "0.01", "--recipient", newAccount().plain())
        .prints("120,000", "mallard gas-pool arrival-gas --pool " + pool.address());
  }

  @Test
  void aCallIsSimulatedWithItsDataAndGas() throws IOException {
    setBridgeGas(300_000);
    TransferRequest call = transfer().withRecipient(AccountAddress.of(receiver));
    assertEquals(List.of("call-gas"), fatal(call.withCall(20_000, Bytes.of(1))));
    assertEquals(List.of(), fatal(call.withCall(300_000, Bytes.of(1))));
    // The minimum gas that a transaction pays for this much call data exceeds the entry's gas
    // limit. The simulation must still succeed.
    assertEquals(List.of(), fatal(call.withCall(200_000, Bytes.repeat((byte) 0, 8_000))));
    assertEquals(
        List.of("call-fails"),
        fatal(call.withRecipient(AccountAddress.of(refuser)).withCall(300_000, Bytes.of(1))));
    // Without an explicit gas limit, the recipient's call gets one that is derived from the
    // transfer's arrival gas.
    mallard(
            command(
                "--amount=0.001", "--dry-run", "--data", "0x01", "--recipient", receiver.toHex()))
        .succeeds();
  }

  /**
   * This test must make the first mint. Only that mint needs more gas than the lowest arrival gas
   * that can be set.
   */
  @Test
  @Order(2)
  void theSimulationHasTheGasOfARealDelivery() throws IOException {
    for (TransferRequest request : List.of(transfer(), routed())) {
      long least = leastSimulatedGas(request);
      deliver(request, least - 1, Outcome.FAILED);
      deliver(request, least, Outcome.EXECUTED);
    }
  }

  /**
   * This test must run before the others raise the arrival gas. Once that gas suffices, a node
   * checks it only every 5 minutes.
   */
  @Test
  @Order(1)
  void nodesOfBothChainsAlertAndStayReady() throws IOException {
    for (ValidatorNode node : List.of(source, destination)) {
      node.await(
          "the alert", () -> node.health("arrival-gas").filter(Health::isNotice).isPresent());
      node.await("readiness", () -> node.view().unhealthy().isEmpty());
      assertContains(
          new String(
              node.api().withHeader("accept", "text/plain").getOrThrow("/metrics"),
              StandardCharsets.UTF_8),
          "mallard_arrival_gas_needed{");
    }
    mallard(source.command("check", "--live")).prints("mallard token arrival-gas");
  }

  @Test
  void theAlertNamesEachCommandAndClears() throws IOException {
    ArrivalGasWatch watch = watch(A, B);
    List<String> log = new ArrayList<>();
    watch.read(new StoredArrivals(destination.view()), log::add);
    watch.read(new StoredArrivals(destination.view()), log::add);
    assertEquals(1, log.size(), log::toString);
    List<String[]> commands =
        Pattern.compile("`mallard ([^`]*)`")
            .matcher(watch.health().getFirst().remedy())
            .results()
            .map(command ->
                command.group(1) + " --chain=" + network.file(A) + " --chain=" + network.file(B))
            .map(command -> command.split(" "))
            .toList();
    assertEquals(3, commands.size());
    try {
      commands.forEach(command -> network.asAdmin(command).text());
      assertFalse(read(watch).getFirst().isNotice());
      assertEquals(List.of(), fatal(transfer()));
      assertEquals(List.of(), fatal(routed()));
      mallard(command("--dry-run", "--only-gas", "0.01", "--recipient", newAccount().plain()))
          .succeeds();
    } finally {
      pool.send(pool.wrapper().setArrivalGas(TO_B, BigInteger.valueOf(120_000)));
    }
  }

  @Test
  void aDestinationWithoutTheSourcesRpcJudgesByArrivals() throws IOException {
    deliver(routed(), 1_000_000, Outcome.EXECUTED);
    deliver(transfer(), 300_000, Outcome.EXECUTED);
    ArrivalGasWatch watch = watch(B);
    assertContains(read(watch).getFirst().remedy(), "mallard token arrival-gas");
    deliver(transfer(), 600_000, Outcome.EXECUTED);
    assertFalse(read(watch).getFirst().isNotice());
  }

  /**
   * Returns the {@link ArrivalGasWatch} of a node of the geth chain, which has RPCs only for the
   * given chains.
   */
  private static ArrivalGasWatch watch(long... reachable) throws IOException {
    Map<RsmId, WatchedChain> chains = new HashMap<>();
    for (long id : reachable) {
      ChainFile file = listed.file(id);
      // Open the chain as a command does, so that no read is cached.
      WatchedChain chain =
          new WatchedChain(
              file.id(), List.of(() -> EvmDeployment.open(file, Access.COMMAND, EarlierRuns.NONE)));
      WATCHED.add(chain);
      chains.put(file.id(), chain);
    }
    StreamId stream = transfer().stream();
    return new ArrivalGasWatch(stream.destination(), chains, List.of(stream, stream.reverse()));
  }

  private static List<Health> read(ArrivalGasWatch watch) {
    watch.read(
        (carrier, recipient) ->
            new StoredArrivals(destination.view()).newestGas(carrier, recipient),
        _ -> {});
    return watch.health();
  }

  private static long leastSimulatedGas(TransferRequest request) throws IOException {
    boolean isRouted = request.route().isPresent();
    ArrivalSimulation simulation =
        new ArrivalSimulation(
            mint.chain(),
            request.from(),
            request.route().orElse(lock.chain().file().bridge()),
            isRouted ? mint.contract().address() : mint.chain().file().bridge(),
            isRouted);
    Bytes recipient = request.recipient().orElseThrow().bytes();
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(A),
            Bytes.wrap(NATIVE.toBytes()),
            Bytes.wrap(Numeric.toBytesPadded(request.amount(), 32)),
            recipient,
            recipient);
    long tooLittle = 100_000;
    long enough = 600_000;
    while (enough - tooLittle > 1) {
      long middle = (tooLittle + enough) / 2;
      if (simulation.run(payload, middle, enough) instanceof ArrivalSimulation.Succeeds) {
        enough = middle;
      } else {
        tooLittle = middle;
      }
    }
    return enough;
  }

  /** Sends a transfer without a quote, and checks how the nodes' delivery ends. */
  private static void deliver(TransferRequest request, long gas, Outcome expected)
      throws IOException {
    if (request.route().isPresent()) {
      setRouteGas(gas);
    } else {
      setBridgeGas(gas);
    }
    TokenSender sender = new TokenSender(lock.chain());
    List<SentTransfer> sent = new ArrayList<>();
    Unrecorded.run(
        sender
            .from(Wallet.open(lock.chain().chain(), 0))
            .transfer(sender.plan(request, mint.chain().file(), false), sent::add));
    MessageId id = sent.getFirst().id();
    destination.await("the delivery of " + id, () -> outcome(id).isPresent());
    assertEquals(Optional.of(expected), outcome(id), gas + " gas for " + request);
  }

  private static Optional<Outcome> outcome(MessageId id) throws IOException {
    return destination
        .view()
        .messages()
        .find(id.stream(), id.index())
        .flatMap(message -> message.status().outcome());
  }

  private static void setBridgeGas(long gas) throws IOException {
    send(lock.chain(), lock.chain().bridge().setArrivalGas(TO_B, BigInteger.valueOf(gas)));
  }

  private static void setRouteGas(long gas) throws IOException {
    lock.send(ZERO, lock.wrapper().setArrivalGas(TO_B, BigInteger.valueOf(gas)));
  }

  private static void send(DeployedChain chain, RemoteFunctionCall<?> call) throws IOException {
    Wallet.open(chain.chain(), 0).send(chain.bridge(), ZERO, call);
  }

  private static Result refused(Object... options) {
    return mallard(command(options)).fails();
  }

  private static String[] command(Object... options) {
    Stream<Object> transfer =
        Stream.of(
            "transfer",
            "--chain=" + network.file(A),
            "--chain=" + network.file(B),
            "--from=" + A,
            "--key=" + admin,
            "--yes");
    return words(Stream.concat(transfer, Stream.of(options)).toArray());
  }

  private static TransferRequest transfer() {
    return TransferRequest.of(new RsmId(A), new RsmId(B), NATIVE, ETHER)
        .withSender(AccountAddress.of(HOLDER))
        .withRecipient(newAccount());
  }

  private static TransferRequest routed() {
    return transfer().withRoute(Optional.of(lock.contract().address()));
  }

  private static AccountAddress newAccount() {
    return AccountAddress.of(BridgeAddress.fromHex("0x" + "c0".repeat(18) + (1_000 + accounts++)));
  }

  /** Returns the codes of the fatal warnings of a quote for a third party. */
  private static List<String> fatal(TransferRequest request) throws IOException {
    return warnings(request).stream().filter(Finding::fails).map(Finding::code).toList();
  }

  private static List<Finding> warnings(TransferRequest request) throws IOException {
    try (ChainGuide guide = ChainGuide.open(List.of(listed.file(A), listed.file(B)))) {
      return guide.quote(request).warnings();
    }
  }

  private static String selector(String signature) {
    return Hash.sha3String(signature).substring(2, 10);
  }
}
