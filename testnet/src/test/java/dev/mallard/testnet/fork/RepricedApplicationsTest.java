package dev.mallard.testnet.fork;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.chain.Geth;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.crypto.ContractUtils;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/** Gas pools and gateways between two geth chains under Amsterdam's rules, without nodes. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RepricedApplicationsTest {
  private static final long A = 7_471;
  private static final long B = 7_472;
  private static final BigInteger AMOUNT = COIN.divide(BigInteger.valueOf(100));
  private static final String MIN_GAS_LIMIT = "0x39f87ba1";

  /**
   * Deploys an ERC-7786 recipient. It accepts a message if it starts with at least the gas in the
   * payload's first word, and burns all of its gas otherwise.
   */
  private static final String GAS_METER =
      "0x601a80600b6000396000f3" + "5a6044356024013511601857" + "6004600060003760206000f3" + "5bfe";

  private final Map<Long, Geth> geths = new HashMap<>();
  private final Map<Long, BridgedChain> chains = new HashMap<>();
  private final Map<Long, BridgeKey> validators = new HashMap<>();
  private final Map<Long, String> files = new HashMap<>();
  private ChainNetwork network;
  private JsonNode beforeTheFork;
  private GasPool running;
  private String meter;
  private int accounts;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    geths.put(A, Geth.start(folder, A, Geth.Fork.ACTIVE));
    geths.put(B, Geth.start(folder, B, Geth.Fork.UNSCHEDULED));
    network = new ChainNetwork(folder);
    for (long id : List.of(A, B)) {
      network.asAdmin("deploy", "--rpc", geth(id).url(), "--out", network.file(id));
    }
    for (long id : List.of(A, B)) {
      Path home = network.join(id, other(id), geth(id).url().toString()).home;
      validators.put(id, ValidatorKeys.load(home).bridge());
      chains.put(id, BridgedChain.open(network.file(id)));
      files.put(id, Files.readString(network.file(id)));
    }
    network.connect(A, B);
    meter = chain(B).client.transact(wallet(B), "", ZERO, GAS_METER).getContractAddress();
    running = deployPool(A);
    geth(B).scheduleFork();
    beforeTheFork = status("gas-pool");
    geth(B).crossFork();
  }

  @BeforeEach
  void restoreTheChainFiles() throws IOException {
    for (long id : List.of(A, B)) {
      Files.writeString(network.file(id), files.get(id));
    }
  }

  @AfterAll
  void stop() throws IOException {
    chains.values().forEach(BridgedChain::close);
    network.close();
    for (Geth geth : geths.values()) {
      geth.close();
    }
  }

  @Test
  void aNewPoolPaysANewAccount() throws Exception {
    assertEquals(AMOUNT, buy(B, deployPool(B)));
    assertTrue(status("gas-pool").get("ok").booleanValue());
  }

  @Test
  void aRunningPoolRefundsUntilItsSponsorRaisesTheGas() throws Exception {
    assertEquals(120_000, beforeTheFork.at("/pools/0/links/0/arrivalGas").intValue());
    assertEquals(1, beforeTheFork.at("/pools/0/warnings").size());
    assertTrue(beforeTheFork.get("ok").booleanValue());
    mallard(onBoth("gas-pool", "list", running.getContractAddress(), "--at", A)).succeeds();
    assertFalse(status("gas-pool").get("ok").booleanValue());

    assertEquals(ZERO, buy(A, running));
    assertEquals(1, GasPool.getGasRefundedEvents(deliver(B)).size());
    assertEquals(ZERO, running.held().send());

    runOnBoth("gas-pool", "arrival-gas");
    assertTrue(status("gas-pool").get("ok").booleanValue());
    assertEquals(AMOUNT, buy(A, running));
    deliver(B);
    assertEquals(ZERO, running.held().send());
    assertEquals(AMOUNT, running.available().send());

    runOnBoth("gas-pool", "arrival-gas", 900_000, "--to", B);
    runOnBoth("gas-pool", "arrival-gas");
    assertEquals(900_000, running.arrivalGas(chain(B).id).send().intValue());
    runOnBoth("gas-pool", "arrival-gas", 120_000, "--to", B);
    deployPool(A);
    assertEquals(AMOUNT, buy(A, running));
    mallard("gas-pool arrival-gas 119999").prints("not between");
    mallard("gas-pool arrival-gas 120000").prints("name it with --to");
  }

  @Test
  void aPoolOf050IsReplacedAsItsStatusSays(@TempDir Path folder) throws Exception {
    String address =
        chain(A).client.transact(wallet(A), "", ZERO, released("GasPool")).getContractAddress();
    ChainFile file = file(A);
    file.with(file.applications().withGasPool(BridgeAddress.fromHex(address)))
        .write(network.file(A));
    String[] key = {"--key", Accounts.keystore(folder, "sponsor", 0), "--yes"};
    String unlist = "mallard gas-pool unlist " + address;
    mallard(with(sale(A), key)).fails(unlist);
    assertEquals(List.of(), file(B).applications().gasPools());

    GasPool old = chain(A).client.load(GasPool::load, address);
    deployPool(B);
    wallet(A)
        .send(
            old,
            ZERO,
            old.setOffer(chain(B).id, COIN, BigInteger.valueOf(Integer.MAX_VALUE).shiftLeft(1)));
    mallard(onBoth("gas-pool", "status")).fails(unlist);
    mallard(with(onBoth("gas-pool", "arrival-gas"), key)).fails(unlist);

    runOnBoth("gas-pool", "withdraw", "--amount=all", "--at", A);
    mallard(onBoth("gas-pool", "unlist", address, "--at", A)).succeeds();
    GasPool replacement = deployPool(A);
    assertNotEquals(address, replacement.getContractAddress());
    assertEquals(AMOUNT, buy(A, replacement));
  }

  @ParameterizedTest
  @CsvSource({"10000, 32", "10000, 8152", "1700000, 32", "1700000, 8152"})
  void theRecipientGetsItsMinGasLimitAndAFailureIsStored(long gas, int bytes) throws Exception {
    assertEquals(
        1, Gateway.getMessageReceivedEvents(post(List.of(minGas(gas)), gas, bytes)).size());
    assertStored(post(List.of(minGas(gas)), Long.MAX_VALUE, bytes));
  }

  @Test
  void aMessageWithoutAttributesGetsTheDefaultAndMoreInARetry() throws Exception {
    assertEquals(1, Gateway.getMessageReceivedEvents(post(List.of(), 300_000, 32)).size());
    retry(assertStored(post(List.of(), 1_700_000, 8152)));
  }

  @Test
  void aMessageIsStoredBeforeItsLinkExists() throws Exception {
    replaceGateway(A);
    replaceGateway(B);
    Gateway source = gateway(A);
    wallet(A).send(source, ZERO, source.link(chain(B).id, gateway(B).getContractAddress()));
    var failure = assertStored(post(List.of(minGas(10_000)), 0, 32));
    network.asAdmin("gateway", "link", network.file(A), network.file(B));
    retry(failure);
  }

  @Test
  void aGatewayOf050IsReportedAndNeedsTheAdvisedGas() throws Exception {
    byte[] code = Numeric.hexStringToByteArray(released("Gateway"));
    String installer =
        chain(A).client.deploy(wallet(A), GatewayInstaller.BINARY, List.of(new DynamicBytes(code)));
    String address = ContractUtils.generateCreate2ContractAddress(installer, new byte[32], code);
    file(A).withGateway(BridgeAddress.fromHex(address)).write(network.file(A));
    replaceGateway(B);
    network.asAdmin("gateway", "link", network.file(A), network.file(B));

    JsonNode status = status("gateway");
    assertTrue(status.get("linked").booleanValue());
    assertEquals(List.of("true", "false"), status.findValuesAsString("outdated"));
    assertEquals(
        List.of(1, 0), status.findValues("warnings").stream().map(JsonNode::size).toList());
    assertStored(post(List.of(), 300_000, 32));
    byte[] advised = minGas(10_000 + GatewayContract.OUTDATED_SHORTFALL_GAS);
    assertEquals(1, Gateway.getMessageReceivedEvents(post(List.of(advised), 10_000, 32)).size());
  }

  /**
   * Returns the creation code of release 0.5.0 for chain A, with the test's account as the owner.
   */
  private String released(String contract) throws IOException {
    return "0x"
        + ContractBuild.find(new Compilation("0.5.0", "prague"), contract).orElseThrow().creation()
        + FunctionEncoder.encodeConstructor(
            List.of(new Address(file(A).outbox().toHex()), new Address(wallet(A).address())));
  }

  private String[] sale(long from) {
    return onBoth(
        "gas-pool",
        "deploy",
        "--from=" + from,
        "--to=" + other(from),
        "--rate=1",
        "--purchase-max=0.1",
        "--daily-max=1",
        "--fund=1");
  }

  /**
   * Deploys gas pools that sell the other chain's native token, and returns the pool on the chain
   * {@code from}.
   */
  private GasPool deployPool(long from) throws IOException {
    network.asAdmin(sale(from));
    return chain(from)
        .client
        .load(GasPool::load, file(from).applications().gasPools().getFirst().toHex());
  }

  /** Buys gas for a new account, delivers the purchase, and returns the account's balance. */
  private BigInteger buy(long from, GasPool pool) throws Exception {
    BridgedChain to = chain(other(from));
    String recipient = new Address(BigInteger.valueOf(0xabc000 + accounts++)).getValue();
    wallet(from).send(pool, COIN, pool.buy(to.id, recipient, AMOUNT, AMOUNT, ZERO));
    deliver(from);
    return to.client.balance(recipient);
  }

  private void replaceGateway(long id) {
    network.asAdmin("gateway", "deploy", network.file(id), "--replace");
  }

  /** Sends a message from A to the gas meter on B, and returns the receipt of its delivery. */
  private TransactionReceipt post(List<byte[]> attributes, long demandedGas, int bytes)
      throws Exception {
    Gateway gateway = gateway(A);
    byte[] to =
        Numeric.hexStringToByteArray(
            "0001000002" + Long.toHexString(B) + "14" + Numeric.cleanHexPrefix(meter));
    byte[] payload = Arrays.copyOf(word(demandedGas), bytes);
    wallet(A).send(gateway, COIN, gateway.deposit(wallet(A).address(), ZERO));
    wallet(A).send(gateway, ZERO, gateway.sendMessage(to, payload, attributes, ZERO));
    return deliver(A);
  }

  private Gateway.MessageFailedEventResponse assertStored(TransactionReceipt delivery)
      throws Exception {
    var failures = Gateway.getMessageFailedEvents(delivery);
    assertEquals(1, failures.size());
    assertTrue(gateway(B).isFailed(failures.getFirst().receiveId).send());
    return failures.getFirst();
  }

  private void retry(Gateway.MessageFailedEventResponse failure) throws Exception {
    runOnBoth("gateway", "retry", A + "-" + B + "-" + failure.index);
    assertFalse(gateway(B).isFailed(failure.receiveId).send());
  }

  /**
   * Delivers all that a chain has sent. The transaction's gas limit is too low to form a reservoir,
   * the extra gas for new state under EIP-8037.
   */
  private TransactionReceipt deliver(long from) throws Exception {
    BridgedChain to = chain(other(from));
    Forger validator = new Forger(chain(from), to, List.of(validators.get(from)));
    long sequence = to.inbox().stream(chain(from).id).send().component2().longValueExact() + 1;
    return to.client.awaitReceipt(validator.deliver(validator.pending(), sequence));
  }

  private static byte[] minGas(long gas) {
    return Numeric.hexStringToByteArray(MIN_GAS_LIMIT + Numeric.toHexStringNoPrefix(word(gas)));
  }

  private static byte[] word(long value) {
    return Numeric.toBytesPadded(BigInteger.valueOf(value), 32);
  }

  private JsonNode status(String command) {
    return mallard(onBoth(command, "status", "--json")).json();
  }

  private void runOnBoth(Object... command) {
    network.asAdmin(onBoth(command));
  }

  private String[] onBoth(Object... command) {
    return with(words(command), "--chain=" + network.file(A), "--chain=" + network.file(B));
  }

  private static String[] with(String[] command, String... options) {
    return words(command, List.of(options));
  }

  private Gateway gateway(long id) throws IOException {
    return chain(id).client.load(Gateway::load, file(id).gateway().orElseThrow().toHex());
  }

  private ChainFile file(long id) throws IOException {
    return ChainFile.read(network.file(id));
  }

  private Wallet wallet(long id) throws IOException {
    return Wallet.open(chain(id).client, 0);
  }

  private BridgedChain chain(long id) {
    return chains.get(id);
  }

  private Geth geth(long id) {
    return geths.get(id);
  }

  private static long other(long id) {
    return id == A ? B : A;
  }
}
