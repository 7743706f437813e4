package dev.mallard.testnet.commands.token;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.crypto.ContractUtils;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.utils.Numeric;

/** Tests {@code mallard gateway} on two chains without nodes; the test signs the deliveries. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class GatewayCommandsTest {
  private static final int USER = 7;
  private static final String USER_ADDRESS = Accounts.address(USER);
  private static final String RECIPIENT = "0x00000000000000000000000000000000000000ee";
  private static final String LINKED = "gateways are linked and verified";

  /**
   * EVM code that returns the function selector it was called with. An ERC-7786 recipient accepts a
   * gateway's message by returning that selector.
   */
  private static final String ACCEPTING_CODE = "0x6004600060003760206000f3";

  @AutoClose private SetupChain a;
  @AutoClose private SetupChain b;
  private String user = "";

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    a = new SetupChain(folder, 31451, 0);
    b = new SetupChain(folder, 31452, 1);
    user = Accounts.keystore(folder, "user", USER);
    for (SetupChain chain : List.of(a, b)) {
      chain.setBalance(USER_ADDRESS, Accounts.tokens(1));
    }
  }

  @Test
  void connectLinksTheGatewaysOfDeployAndCreditPays() throws Exception {
    deploy(2);
    mallard(onBoth("status")).fails("incomplete", "`mallard connect`");
    mallard(link(a.key)).fails("has not connected chain");
    assertContains(connect(), LINKED);
    mallard(link(a.key, "--seal")).succeeds("done: seal", "31452 can be sealed only by");
    assertTrue(gatewayIn(status(), 0).getBoolean("sealed"));
    assertEquals(b.admin().address(), gatewayIn(status(), 1).getString("admin"));

    String own = "--app=" + USER_ADDRESS;
    mallard(asUser("deposit", "--app", RECIPIENT, "--amount=1")).fails("is not a contract");
    mallard(asUser("withdraw", own)).fails("has no credit");
    mallard(asUser("deposit", own, "--amount=0.5")).succeeds("credit is now 0.5");
    mallard(asUser("withdraw", own, "--at=31452")).fails("has no credit");
    String paid = send();
    assertEquals(BigInteger.ONE, a.outbox().stream(b.id).send().component1());
    BigInteger fee = gateway(a).quote(b.id, BigInteger.valueOf(300_000), BigInteger.ONE).send();
    assertEquals(
        new BigInteger("500000000000000000").subtract(fee).toString(),
        gatewayIn(status(own, "--account", USER_ADDRESS), 0).getString("credit"));
    mallard(asUser("pay", paid)).fails("waits for its fee");
    mallard(asUser("withdraw", own)).succeeds("credit is now 0 ");
    assertEquals(BigInteger.ZERO, a.client.balance(gateway(a).getContractAddress()));
    mallard(asUser("pay", send())).succeeds("sent 31451-31452-2");
  }

  @Test
  void aNewDeploymentConnectsToVersion20AndLinksTheGatewayOfItsRelease() throws Exception {
    resetChains();
    a.beginVersion20(4);
    for (SetupChain chain : List.of(a, b)) {
      chain.deploy(2);
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
    assertEquals(ReleasedContracts.VERSION_2_0, a.deployed().version());
    installReleased(ReleasedContracts.istanbulBinary(ReleasedContracts.VERSION_2_0, Gateway.class));
    assertTrue(GatewayContract.find(a.deployed()).isPresent());
    installReleased(ReleasedContracts.binary(ReleasedContracts.VERSION_2_0, Gateway.class));

    assertContains(connect("--hand-over"), LINKED);
    mallard(asUser("pay", send())).succeeds("sent 31451-31452-1");
  }

  @Test
  void anRpcOfAnotherChainIsReportedAsABrokenLink() throws Exception {
    deploy(2);
    Files.writeString(b.path, b.file().withRpc(a.file().rpc()).toToml());

    String output = mallard(onBoth("status", "--json")).fails().text();

    assertContains(output, "\"links\"");
    JsonObject report = new JsonObject(output);
    assertEquals("broken", report.getJsonArray("links").getJsonObject(0).getString("state"));
    assertEquals(a.admin().address(), gatewayIn(report, 0).getString("admin"));
  }

  @Test
  void bothGatewayBuildsOfRelease030AreVerified() throws Exception {
    resetChains();
    a.deploy(2);
    installReleased(ReleasedContracts.istanbulBinary(ReleasedContracts.VERSION_2_1, Gateway.class));
    assertTrue(GatewayContract.find(a.deployed()).isPresent());
    installReleased(ReleasedContracts.binary(ReleasedContracts.VERSION_2_1, Gateway.class));
    assertTrue(GatewayContract.find(a.deployed()).isPresent());
  }

  /**
   * Deploys the given ERC-7786 gateway bytecode on chain A as past releases do, and records its
   * address in the chain file.
   */
  private void installReleased(String binary) throws IOException {
    String arguments =
        FunctionEncoder.encodeConstructor(
            List.of(new Address(a.file().outbox().toHex()), new Address(a.admin().address())));
    byte[] code = Numeric.hexStringToByteArray(binary + arguments);
    String installer =
        a.client.deploy(a.admin(), GatewayInstaller.BINARY, List.of(new DynamicBytes(code)));
    String gateway = ContractUtils.generateCreate2ContractAddress(installer, new byte[32], code);
    Files.writeString(a.path, a.file().withGateway(BridgeAddress.fromHex(gateway)).toToml());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anOutsiderAddsGatewaysAfterTheHandOverAndAFailureIsRetried(int version) throws Exception {
    deploy(version);
    for (SetupChain chain : List.of(a, b)) {
      Files.writeString(chain.path, Files.readString(chain.path).replaceAll("(?m)^gateway.*$", ""));
    }
    mallard(a.deployCommand()).succeeds("has no ERC-7786 gateway");
    assertContains(connect("--hand-over"), "`mallard gateway deploy FILE`");
    assertFalse(a.chainEnd().isAdmin() || b.chainEnd().isAdmin());
    mallard(install(a, "--dry-run")).succeeds("Permanent: the gateway's administrator is");
    assertTrue(a.file().gateway().isEmpty());
    mallard(install(a)).succeeds();
    mallard(install(b)).succeeds();
    mallard(install(b)).succeeds("already");
    mallard(link(a.key)).fails("is not linked yet: its administrator");
    mallard(link(user)).succeeds(LINKED);

    String transaction = send();
    JsonObject unpaid = gatewayIn(status(), 0).getJsonArray("unpaid").getJsonObject(0);
    assertEquals(transaction, unpaid.getString("transaction"));
    assertTrue(gatewayIn(status("--app", a.admin().address()), 0).getJsonArray("unpaid").isEmpty());
    mallard(asUser("pay", unpaid.getString("sendId"))).succeeds("sent 31451-31452-1");
    mallard(asUser("retry", "31451-31452-1")).fails("has not arrived");
    a.deliverFirst(b);
    mallard(onBoth("status")).succeeds("can't be called", "gateway retry 31451-31452-1");
    message().prints("failed in the gateway", "can't be called", "gateway retry 31451-31452-1");
    JsonObject stored = new JsonObject(message("--json").text());
    assertEquals("executed", stored.getString("state"));
    assertEquals("failed", stored.getString("status"));
    assertEquals(
        "mallard gateway retry 31451-31452-1",
        stored.getJsonObject("gatewayFailure").getString("retry"));
    mallard(asUser("retry", "31451-31452-1")).fails("would fail again");
    b.rpc.order("anvil_setCode", RECIPIENT, ACCEPTING_CODE);
    b.send(b.inbox(), b.inbox().setPaused(a.id, true));
    mallard(asUser("retry", "31451-31452-1")).fails("paused");
    b.send(b.inbox(), b.inbox().setPaused(a.id, false));
    mallard(asUser("retry", "31451-31452-1")).succeeds("done: retry");
    assertTrue(gatewayIn(status(), 1).getJsonArray("failed").isEmpty());
    mallard(asUser("retry", "31451-31452-1")).fails("it has run");
    message().prints("31451-31452-1: executed");
    message("--json").omits("gateway");
    assertEquals("delivered", new JsonObject(message("--json").text()).getString("status"));
  }

  @Test
  void aFakeOrWronglyLinkedGatewayIsNeverLinked() throws Exception {
    deploy(2);
    ChainFile genuine = b.file();
    // A fake gateway with the genuine runtime code must be rejected, because its constructor could
    // have written arbitrary storage.
    String code =
        b.client
            .web3j()
            .ethGetCode(gateway(b).getContractAddress(), DefaultBlockParameterName.LATEST)
            .send()
            .getCode();
    b.rpc.order("anvil_setCode", RECIPIENT, code);
    genuine.withGateway(BridgeAddress.fromHex(RECIPIENT)).write(b.path);
    assertContains(connect(), "The chains are connected", "Warning: no application may use");
    for (BridgeAddress wrong :
        List.of(
            BridgeAddress.fromHex(RECIPIENT),
            genuine.outbox(),
            BridgeAddress.fromHex(USER_ADDRESS))) {
      genuine.withGateway(wrong).write(b.path);
      mallard(link(a.key)).fails("is not this release's gateway");
    }
    mallard(asUser("deposit", "--app", RECIPIENT, "--amount=1", "--at=31452"))
        .fails("is not this release's gateway");

    genuine.write(b.path);
    b.send(gateway(b), gateway(b).link(a.id, USER_ADDRESS));
    mallard(link(a.key)).fails("links are permanent");
    mallard(onBoth("status", "--json")).fails("\"broken\"");
    assertEquals(BridgeAddress.ZERO.toHex(), gateway(a).links(b.id).send());
    mallard(install(b, "--replace")).succeeds();
    assertNotEquals(genuine.gateway(), b.file().gateway());
    mallard(link(a.key)).succeeds("the gateway of chain 31452 is not linked yet");
    mallard(link(user)).succeeds(LINKED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pay 0x12",
        "retry 7",
        "status --blocks=0",
        "status --account=" + RECIPIENT,
        "deposit --amount=0 --app=" + RECIPIENT,
        "deposit --amount=1 --app=0xee"
      })
  void aBadValueIsAUsageError(String line) {
    mallard("gateway " + line).expect(2);
  }

  /** Returns both chains to their state before any deployment. */
  private void resetChains() throws IOException {
    a.restore();
    b.restore();
    a.forgetDeployment();
    b.forgetDeployment();
  }

  /**
   * Resets both chains, so that they have no earlier logs, then deploys the given contracts version
   * on each and starts its first epoch.
   */
  private void deploy(int version) throws Exception {
    resetChains();
    for (SetupChain chain : List.of(a, b)) {
      chain.deploy(version);
      Unrecorded.run(FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining());
    }
  }

  /**
   * Runs {@code connect} alternately as each administrator that still has the role, and returns the
   * output of the last run.
   */
  private String connect(String... options) throws IOException {
    String output = "";
    for (SetupChain turn : List.of(a, b, a, b)) {
      if (turn.chainEnd().isAdmin()) {
        output =
            mallard(
                    Choices.complete(
                        with(
                            options,
                            "connect",
                            a.path.toString(),
                            b.path.toString(),
                            "--key",
                            turn.key,
                            "--yes")))
                .endsTurn()
                .text();
      }
    }
    return output;
  }

  /**
   * Sends a one-byte message from the user's account on chain A to the recipient on chain B, and
   * returns the transaction hash.
   */
  private String send() throws IOException {
    byte[] to =
        Numeric.hexStringToByteArray(
            "0001000002" + b.id.toString(16) + "14" + RECIPIENT.substring(2));
    String call =
        gateway(a).sendMessage(to, new byte[1], List.of(), BigInteger.ZERO).encodeFunctionCall();
    return a.client
        .transact(
            Wallet.open(a.client, USER), gateway(a).getContractAddress(), BigInteger.ZERO, call)
        .getTransactionHash();
  }

  private static Gateway gateway(SetupChain chain) throws IOException {
    String address = chain.file().gateway().orElseThrow().toHex();
    return chain.client.load(Gateway::load, address);
  }

  private Result message(String... options) {
    return mallard(
            with(options, "message", "31451-31452-1", "--chain=" + a.path, "--chain=" + b.path))
        .succeeds();
  }

  private JsonObject status(String... options) {
    return new JsonObject(mallard(with(options, onBoth("status", "--json"))).succeeds().text());
  }

  private static JsonObject gatewayIn(JsonObject status, int index) {
    return status.getJsonArray("gateways").getJsonObject(index);
  }

  private String[] install(SetupChain chain, String... options) {
    return with(options, "gateway", "deploy", chain.path.toString(), "--key", user, "--yes");
  }

  private String[] link(String key, String... options) {
    return with(
        options, "gateway", "link", a.path.toString(), b.path.toString(), "--key", key, "--yes");
  }

  private String[] asUser(String command, String... options) {
    return with(options, onBoth(command, "--key", user, "--yes"));
  }

  private String[] onBoth(String command, String... options) {
    return with(options, "gateway", command, "--chain=" + a.path, "--chain=" + b.path);
  }

  private static String[] with(String[] options, String... command) {
    return words(command, List.of(options));
  }
}
