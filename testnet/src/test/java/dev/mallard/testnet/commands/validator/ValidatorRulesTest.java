package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Address;

/**
 * Tests the output and the refusals of the {@code validator} commands for stake limits, admission
 * and reused keys.
 */
@Tag("system")
final class ValidatorRulesTest {
  private static final RsmId CHAIN = new RsmId(31431);
  private static final RsmId OTHER = new RsmId(31432);
  private static final String DUMMY_ADDRESS = "0x" + "77".repeat(20);
  private static final String REUSED = "has been registered in another StakeRegistry";

  @TempDir private static Path folder = Path.of("");
  @AutoClose private static StubNodeApi api;
  @AutoClose private static DevChain chain;
  private static String owner = "";
  private static String account = "";

  @BeforeAll
  static void start() throws Exception {
    api = new StubNodeApi();
    chain = DevChain.start(folder, CHAIN.value(), 1, 2);
    owner = Accounts.keystore(folder, "owner", 1);
    account = Wallet.open(chain.client, 1).address();
    // Commands use the later of chain time and wall-clock time. Advancing the chain's clock by a
    // day makes the tests independent of the wall clock.
    chain.rpc.order("evm_increaseTime", Duration.ofDays(1).toSeconds());
  }

  private static BridgedChain deploy(int version) throws IOException {
    return BridgedChain.deployWithoutTokens(chain, folder, version);
  }

  private static Home configure(BridgedChain contracts, Home node, URI rpc) throws IOException {
    return node.configure(contracts.fileAs(CHAIN, rpc), contracts.fileAs(OTHER, rpc));
  }

  private static Home configure(BridgedChain contracts, Home node) throws IOException {
    return configure(contracts, node, chain.rpcUrl());
  }

  private static Home node(BridgedChain contracts) throws IOException {
    return configure(contracts, Home.create(folder));
  }

  private static String[] arguments(Home node, String subcommand, String... options) {
    return words(
        "validator " + subcommand,
        "--config",
        node.config(),
        "--key",
        owner,
        "--yes",
        options,
        apiOption());
  }

  private static Result run(Home node, String subcommand, String... options) {
    return mallard(arguments(node, subcommand, options)).succeeds();
  }

  /**
   * Runs a command that must be refused, asserts that it sent no transaction, and returns its
   * output.
   */
  private static Result refused(Home node, String subcommand, String... options)
      throws IOException {
    BigInteger nonce = chain.client.nonce(account);
    Result output = mallard(arguments(node, subcommand, options)).fails();
    assertEquals(nonce, chain.client.nonce(account), output::toString);
    return output;
  }

  private static Result status(Home node) {
    return mallard("validator status", "--config", node.config(), apiOption()).succeeds();
  }

  private static Result statusJson(Home node) {
    return mallard("validator status --json --config", node.config(), apiOption()).succeeds();
  }

  private static String apiOption() {
    return "--set=api.port=" + api.port();
  }

  /** Registers one validator for each bond, given in native tokens, and starts the first epoch. */
  private static List<Home> activate(BridgedChain contracts, int... bonds) throws IOException {
    List<Home> nodes = new ArrayList<>();
    BigInteger total = BigInteger.ZERO;
    for (int bond : bonds) {
      nodes.add(node(contracts));
      run(nodes.getLast(), "join", "--bond", String.valueOf(bond));
      total = total.add(tokens(bond));
    }
    chain.send(
        contracts.registry(),
        contracts.registry().activate(BigInteger.valueOf(bonds.length), total));
    return nodes;
  }

  private static BigInteger bond(BridgedChain contracts, Home node) throws Exception {
    return contracts.registry().links(node.key()).send().component2();
  }

  private static void sendHeartbeat(BridgedChain contracts, Home node) throws IOException {
    chain.sendAs(node.key(), contracts.registry(), contracts.registry().awake());
  }

  private static void open(BridgedChain contracts, RsmId to, String outbox) throws IOException {
    chain.send(
        contracts.outbox(),
        contracts.outbox().open(BigInteger.valueOf(to.value()), outbox, DUMMY_ADDRESS));
  }

  @Test
  void joinBondsUpToTheAllowanceAndTopsUpLater() throws Exception {
    BridgedChain contracts = deploy(2);
    Home first = activate(contracts, 100).getFirst();
    status(first)
        .prints("less than 50 native tokens", "10 native tokens in 7 days", "now covers 10 ");

    Home late = node(contracts);
    run(late, "join", "--bond", "15")
        .prints("brings the bond to 10 native tokens, of the 15", "Repeat the command");
    assertEquals(tokens(10), bond(contracts, late));
    run(late, "join", "--bond", "15").prints("The bond stays at 10");
    refused(node(contracts), "join")
        .prints("Joining requires at least 1 native token", "not before");

    chain.advanceTime(Duration.ofDays(4));
    run(late, "join", "--bond", "15").omits("Repeat");
    assertEquals(tokens(15), bond(contracts, late));
  }

  @Test
  void minimumBondMayExceedAnUnusedAllowance() throws Exception {
    BridgedChain contracts = deploy(2);
    activate(contracts, 2);
    Home late = node(contracts);
    run(late, "join", "--bond", "3").prints("capped at 0.2 ", "brings the bond to 1 native");
    assertEquals(COIN, bond(contracts, late));
  }

  @Test
  void joinWithoutAdmissionNamesTheCallToRequest() throws Exception {
    BridgedChain contracts = deploy(2);
    chain.send(
        contracts.registry(),
        contracts.registry().setRules(BigInteger.ZERO, BigInteger.ZERO, true));
    Home first = activate(contracts, 10).getFirst();
    statusJson(first).has("/chains/0/limits/needsAdmission=true", "/chains/0/limits/allowance=");
    chain.send(contracts.registry(), contracts.registry().admit(account, false));
    run(first, "leave");
    run(first, "join");
    refused(first, "join", "--bond", "11")
        .prints("`mallard council call StakeRegistry.admit " + account + " true`");

    Home late = node(contracts);
    refused(late, "join", "--fund", "1").prints("StakeRegistry.admit " + account + " true");
    chain.send(contracts.registry(), contracts.registry().admit(account, true));
    run(late, "join", "--bond", "50");
    assertEquals(tokens(50), bond(contracts, late));

    chain.send(contracts.registry(), contracts.registry().admit(account, false));
    Address registry = new Address(contracts.registry().getContractAddress());
    String council =
        chain.client.deploy(Wallet.open(chain.client, 0), Council.BINARY, List.of(registry));
    chain.send(contracts.outbox(), contracts.outbox().setAdmin(council));
    refused(late, "join", "--bond", "60").prints("`mallard council propose StakeRegistry.admit");
  }

  @Test
  void leaveWarnsOfTheStakeFloor() throws Exception {
    BridgedChain contracts = deploy(2);
    List<Home> nodes = activate(contracts, 30, 30, 40);
    run(nodes.get(0), "leave").omits("stake floor");
    run(nodes.get(1), "leave", "--dry-run")
        .prints("40 native tokens remain, below the stake floor of 50");
    run(nodes.get(1), "leave");
    chain.advanceTime(Duration.ofDays(8));
    sendHeartbeat(contracts, nodes.get(2));
    status(nodes.get(2)).prints("It can't end now", "Only 40 native tokens remain");

    run(nodes.get(1), "join");
    sendHeartbeat(contracts, nodes.get(1));
    chain.send(contracts.registry(), contracts.registry().endEpoch());
    refused(nodes.get(0), "join").prints("withdraw it after the unbonding period");
  }

  @Test
  void statusDistinguishesALargeExitFromOfflineNodes() throws Exception {
    for (int version : List.of(1, 2)) {
      BridgedChain contracts = deploy(version);
      List<Home> nodes = activate(contracts, 60, 40);
      long began = contracts.registry().epochs(BigInteger.ONE).send().component2().longValueExact();
      Instant latest = Instant.ofEpochSecond(began).plus(Duration.ofDays(7));
      run(nodes.get(1), "leave");
      chain.advanceTime(Duration.ofHours(7));
      status(nodes.get(1)).prints("have sent no heartbeat", "after that time too");
      sendHeartbeat(contracts, nodes.get(0));
      status(nodes.get(1)).prints("too much stake is leaving, and until " + latest);

      chain.advanceTime(Duration.ofDays(7));
      status(nodes.get(1)).prints("It can't end now: too few validators have sent a heartbeat");
      sendHeartbeat(contracts, nodes.get(0));
      statusJson(nodes.get(1)).has("/chains/0/canEnd=true");
    }
  }

  @Test
  void statusSaysWhenTheEpochCanEndWithoutASilentThird() throws Exception {
    BridgedChain contracts = deploy(2);
    Home stays = activate(contracts, 60, 40).getFirst();
    long began = contracts.registry().epochs(BigInteger.ONE).send().component2().longValueExact();
    Instant silent = Instant.ofEpochSecond(began).plus(Duration.ofDays(30));
    chain.advanceTime(Duration.ofDays(29));
    sendHeartbeat(contracts, stays);
    statusJson(stays)
        .has("/chains/0/canEnd=false", "/chains/0/canEndWithoutSilentAt='" + silent + "'")
        .hasItem("/chains/0/validators", "/hasHeartbeat=false", "/isStaying=true");
    chain.advanceTime(Duration.ofDays(2));
    sendHeartbeat(contracts, stays);
    statusJson(stays)
        .has("/chains/0/canEnd=true")
        .hasItem("/chains/0/validators", "/hasHeartbeat=false", "/isStaying=false", "/unbondsAt=");
  }

  @Test
  void anOldKeyIsLiableUntilTheTimeThatIsShown() throws Exception {
    BridgedChain contracts = deploy(2);
    Home old = activate(contracts, 25).getFirst();
    Home next = node(contracts);
    run(old, "rotate-key", "--new-key", next.keystore(), "--fund", "1")
        .prints(liability(contracts, old) + ", or, if that is sooner, until 7 days after");

    chain.advanceTime(Duration.ofHours(7));
    chain.send(contracts.registry(), contracts.registry().endEpoch());
    chain.advanceTime(Duration.ofDays(6));
    api.hold(old.key(), 0);
    statusJson(old)
        .has("/node/mayStop=true")
        .prints(liability(contracts, old) + ": keep it secret");
    status(next).prints(liability(contracts, old));
    chain.advanceTime(Duration.ofDays(2));
    status(next).omits(old.key());
  }

  private static String liability(BridgedChain contracts, Home node) throws Exception {
    long until = contracts.registry().bondFreeAt(node.key()).send().longValueExact();
    return "Key "
        + node.key()
        + " can get the whole bond slashed until "
        + Instant.ofEpochSecond(until);
  }

  @Test
  void aKeyThatServedAnotherDeploymentIsRefusedOnVersion1() throws Exception {
    BridgedChain first = deploy(1);
    BridgedChain second = deploy(1);
    Home registered = node(first);
    run(registered, "join");
    status(registered).prints("Warning: chain 31431 has contracts version 1.");
    statusJson(registered).has("/chains/0/contractsVersion='1.0'", "/chains/0/limits=");
    Home rotatedIn = node(first);
    run(registered, "rotate-key", "--new-key", rotatedIn.keystore(), "--fund", "1");
    run(registered, "withdraw");

    String firstRegistry = first.registry().getContractAddress();
    refused(configure(second, registered), "join", "--fund", "1").prints(REUSED, firstRegistry);
    refused(configure(second, rotatedIn), "join").prints(REUSED, firstRegistry);
    Home fresh = node(second);
    run(fresh, "join");
    refused(fresh, "rotate-key", "--new-key", registered.keystore(), "--fund", "1").prints(REUSED);
    run(configure(first, registered), "join");
  }

  @Test
  void onVersion2AUsedKeyIsRefusedUnlessAllAttestationsNameTheOutbox() throws Exception {
    Home veteran = node(deploy(1));
    run(veteran, "join");
    BridgedChain contracts = deploy(2);
    refused(configure(contracts, veteran), "join").prints(REUSED);
    Home modern = node(deploy(2));
    run(modern, "join");
    run(configure(contracts, modern), "join", "--dry-run").prints("register " + modern.key());

    open(contracts, OTHER, DUMMY_ADDRESS);
    run(veteran, "join", "--dry-run").prints("register " + veteran.key());
    open(contracts, new RsmId(31433), BridgeAddress.ZERO.toHex());
    refused(veteran, "join").prints(REUSED);
    refused(modern, "join").prints(REUSED);
  }

  @Test
  void logsOfAContractThatIsNoRegistryAreIgnored() throws Exception {
    BridgedChain contracts = deploy(1);
    Home node = node(contracts);
    String topic = EventEncoder.encode(StakeRegistry.REGISTERED_EVENT).substring(2);
    String outbox = contracts.outbox().getContractAddress().substring(2);
    // This bytecode imitates a StakeRegistry: on every call it emits a Registered event for the
    // node's key, and returns the address of a real Outbox.
    String code =
        "0x73" + node.key().substring(2) + "5f7f" + topic + "5f5fa373" + outbox + "5f5260205ff3";
    String lookAlike = "0x" + "88".repeat(20);
    chain.rpc.order("anvil_setCode", lookAlike, code);
    assertEquals(
        1,
        chain
            .client
            .transact(Wallet.open(chain.client, 0), lookAlike, BigInteger.ZERO, "0x")
            .getLogs()
            .size());
    run(node, "join");
    assertEquals(COIN, bond(contracts, node));
  }

  @Test
  void keyReuseSearchRespectsRpcRangesAndReportsGaps() throws Exception {
    Home used = node(deploy(1));
    run(used, "join");
    chain.mine(60);
    BridgedChain contracts = deploy(1);
    try (DialectProxy proxy = new DialectProxy(chain.rpcUrl())) {
      URI rpc = URI.create(proxy.url());
      proxy.setRules(List.of(DialectRules.http(DialectRules.rangeOver(20), 400, "range too wide")));
      refused(configure(contracts, used, rpc), "join").prints(REUSED);

      proxy.setRules(
          List.of(call ->
              call.is("eth_getLogs") && !call.params().getJsonObject(0).containsKey("address")
                  ? DialectProxy.error(-32701, "specify an address")
                  : null));
      Home fresh = configure(contracts, Home.create(folder), rpc);
      refused(fresh, "join").prints("could not find out", "--unused-key");
      run(fresh, "join", "--unused-key");
      run(configure(deploy(2), Home.create(folder), rpc), "join")
          .prints("Warning: could not find out");
    }
  }
}
