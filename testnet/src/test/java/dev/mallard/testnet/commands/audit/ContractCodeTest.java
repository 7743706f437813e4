package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.evm.gateway.GatewayContract;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.operations.flow.send.EarlierRuns;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.StakeStubs;
import dev.mallard.testnet.harness.contract.StubContract;
import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests how {@code mallard audit} and {@code mallard sources} identify deployed code. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ContractCodeTest {
  @AutoClose private TestBridge bridge;
  private SetupChain chain;
  private String chainFile;
  private Path out;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2);
    chain = bridge.b;
    Unrecorded.run(CouncilClient.handOver(chain.chainEnd()).remaining());
    chainFile = GatewayContract.install(chain.chainEnd()).toToml();
  }

  @BeforeEach
  void reset(@TempDir Path temp) throws IOException {
    out = temp;
    bridge.restore();
    Files.writeString(chain.path, chainFile);
  }

  static List<Compilation> builds() {
    return Compilation.ALL;
  }

  @Tag("daily")
  @ParameterizedTest
  @MethodSource("builds")
  void everyReleaseIsRecognizedWithItsArguments(Compilation build) throws Exception {
    FullDeployment deployment =
        new FullDeployment(
            chain, build, build.target().equals("prague") ? "SonicStake" : "QbftContractStake");
    for (var exported : deployment.export(out).entrySet()) {
      Path folder = exported.getValue();
      String name = Files.readString(folder.resolve("contract-name.txt")).split(":", 2)[1];
      assertEquals(
          deployment.creations.get(exported.getKey()),
          ContractBuild.find(build, name).orElseThrow().creation()
              + Files.readString(folder.resolve("constructor-arguments.txt")),
          name);
      assertEquals(
          new String(sourceOf(name, build).standardInput(), StandardCharsets.UTF_8),
          Files.readString(folder.resolve("standard-input.json")),
          name);
    }
  }

  /**
   * Returns the compilation whose sources are expected for a contract of the given build. Since
   * release 0.4.0, those are the sources of the release that added or last changed the contract.
   */
  private static Compilation sourceOf(String contract, Compilation build) {
    if (!Set.of("0.5.0", "0.6.0").contains(build.release())) {
      return build;
    }
    String release =
        switch (contract) {
          case "TokenRoute", "RouteToken", "GasPool" -> build.release();
          case "Gateway", "GatewayInstaller" -> build.release().equals("0.6.0") ? "0.6.0" : "0.4.0";
          default -> "0.4.0";
        };
    return new Compilation(release, build.target());
  }

  @Test
  void bothCommandsListEveryContract() {
    JsonNode code =
        json(mallard(bridge.auditCommand("--json")).succeeds().text()).at("/chains/1/code");
    assertEquals(
        List.of(
            "Outbox",
            "Inbox",
            "StakeRegistry",
            "TokenBridge",
            "BridgedToken",
            "Council",
            "Gateway",
            "GatewayInstaller"),
        code.findValuesAsString("contract"));
    assertEquals(Set.of("released"), Set.copyOf(code.findValuesAsString("status")));
    JsonNode report = json(mallard(sources("--json")).succeeds().text());
    assertEquals(code, report.get("code"));
    assertEquals(code.size(), report.findValues("constructorArguments").size());
  }

  @Test
  void otherCodeInACoreContractOrATokenIsAMismatch() throws Exception {
    ChainFile file = chain.file();
    List<String> changed =
        List.of(
            file.outbox().toHex(),
            file.inbox().toHex(),
            file.registry().toHex(),
            file.bridge().toHex(),
            bridge.token(chain));
    for (String address : changed) {
      appendByte(address);
    }
    JsonNode mismatches =
        json(mallard(bridge.auditCommand("--json")).fails().text()).get("mismatches");
    assertContains(mismatches.toString(), changed.toArray(String[]::new));
    mallard(sources()).fails("does not have the code of a Mallard release");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bridgedCode", "bridgedCodeHash"})
  void aTokenBridgeThatWouldCreateOtherTokensIsAMismatch(String variable) throws IOException {
    setImmutable("TokenBridge", chain.file().bridge().toHex(), variable, "1");

    mallard(sources()).fails("the TokenBridge at", "does not have the code");
  }

  @Test
  void anInboxWithAnotherSigningDomainIsAMismatch() throws IOException {
    setImmutable("Inbox", chain.file().inbox().toHex(), "domain", "1");

    assertAuditLists(ExitCode.FAILED, "/mismatches", chain.file().inbox().toHex());
  }

  @Test
  void aTokenWithAnotherMinterIsAMismatch() throws Exception {
    setImmutable("BridgedToken", bridge.token(chain), "bridge", "1");

    assertAuditLists(ExitCode.FAILED, "/mismatches", bridge.token(chain));
  }

  @Test
  void aCouncilWithoutItsDelayIsAWarning() throws Exception {
    setImmutable("Council", chain.inbox().admin().send(), "delaySeconds", "0");

    mallard(bridge.auditCommand()).succeeds("Warning: the Council at");
    assertHandOverIsRefused();
  }

  @Test
  void anUnknownCouncilOrGatewayIsAWarning() throws Exception {
    appendByte(chain.inbox().admin().send());
    Files.writeString(chain.path, chain.file().withGateway(chain.file().inbox()).toToml());
    mallard(bridge.auditCommand()).succeeds("Warning: the Council at", "Warning: the Gateway at");
  }

  @Test
  void aContractThatOnlyRespondsLikeACouncilIsNotTrustedAsOne() throws Exception {
    mallard(bridge.auditCommand("--json")).succeeds().hasItem("/chains/1/roles", "/isCouncil=true");
    appendByte(chain.inbox().admin().send());

    mallard(bridge.auditCommand("--json"))
        .succeeds()
        .lacksItem("/chains/0/roles", "/isCouncil=true")
        .lacksItem("/chains/1/roles", "/isCouncil=true");
    assertHandOverIsRefused();
  }

  /** Asserts the audit's exit code, and that a list of its findings names a contract. */
  private void assertAuditLists(int code, String findings, String address) {
    JsonNode report = mallard(bridge.auditCommand("--json")).expect(code).json();
    assertContains(report.at(findings).toString(), address);
  }

  private void assertHandOverIsRefused() {
    assertContains(
        assertThrows(IOException.class, () -> CouncilClient.handOver(chain.chainEnd()))
            .getMessage(),
        "is not the Council of a release");
  }

  @Test
  void anOperatorsOwnAdapterIsAWarning() throws IOException {
    StubContract.install(chain.rpc, StakeStubs.STUB)
        .answer("stakeOf", new Address(chain.admin().address()), Accounts.tokens(1));
    setImmutable(
        "StakeRegistry", chain.file().registry().toHex(), "stakeModule", StakeStubs.STUB.toHex());

    mallard(bridge.auditCommand()).succeeds("Warning: the stake adapter at");
    mallard(sources()).succeeds("the stake adapter at");
  }

  @Test
  void aClaimOfALaterVersionGetsNoVerdict() throws IOException {
    appendByte(chain.file().registry().toHex());
    String selector = chain.outbox().VERSION().encodeFunctionCall();
    String later =
        "0x"
            + FunctionEncoder.encodeConstructor(
                List.of(
                    new Uint256(ContractsVersion.CURRENT.major()),
                    new Uint256(ContractsVersion.CURRENT.minor() + 1)));
    try (var _ =
        proxy(call ->
            call.is("eth_call") && call.params().encode().contains(selector)
                ? JsonObject.of("result", later)
                : call.forward())) {
      assertAuditLists(ExitCode.UNAVAILABLE, "/unverified", chain.file().registry().toHex());
      mallard(sources()).expect(ExitCode.UNAVAILABLE);
    }
  }

  @Test
  void aRepeatedAuditKeepsOnlyRecognizedCode() throws Exception {
    String token = bridge.token(chain);
    AtomicInteger reads = new AtomicInteger();
    try (var _ =
            proxy(call ->
                call.is("eth_getCode")
                        && call.params().getString(0).equals(token)
                        && reads.incrementAndGet() <= 2
                    ? JsonObject.of("result", "0x")
                    : call.forward());
        EvmDeployment deployment =
            EvmDeployment.open(chain.file(), Access.COMMAND, EarlierRuns.NONE)) {
      SnapshotSeries series = new SnapshotSeries(deployment, bridge.a.file().id());
      for (CodeCheck.Status expected :
          List.of(
              CodeCheck.Status.UNVERIFIED, CodeCheck.Status.RELEASED, CodeCheck.Status.RELEASED)) {
        assertEquals(expected, series.next().summary().code().get(4).status());
      }
    }
    assertEquals(3, reads.get(), "an empty response, its confirmation, and the code");
  }

  @Test
  void prunedBlocksLeaveOutOnlyTheirArguments() throws IOException {
    try (var _ =
        proxy(call ->
            call.is("eth_getTransactionBy")
                ? new JsonObject().putNull("result")
                : call.forward())) {
      mallard(sources()).expect(ExitCode.UNAVAILABLE);
    }
    Path inbox = out.resolve(chain.id + "/Inbox-" + chain.file().inbox().toHex());
    assertTrue(Files.exists(inbox.resolve("standard-input.json")));
    assertFalse(Files.exists(inbox.resolve("constructor-arguments.txt")));
  }

  @Test
  void badArgumentsAreExplained() {
    mallard(sources("--contract=" + TestBridge.HOLDER)).fails("is not a release's Migrator");
    mallard("sources", chain.path, "--out=" + chain.path).prints("is not a folder");
  }

  private DialectProxy proxy(DialectProxy.Rule rule) throws IOException {
    DialectProxy proxy = new DialectProxy(chain.rpcUrl());
    proxy.setRules(List.of(rule));
    Files.writeString(chain.path, chainFile.replace(chain.rpcUrl().toString(), proxy.url()));
    return proxy;
  }

  private String[] sources(String... options) {
    return words("sources", chain.path.toString(), "--out=" + out, options);
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  /** Changes a contract's code, but not its behaviour. */
  private void appendByte(String address) throws IOException {
    setCode(address, chain.client.code(address) + "00");
  }

  private void setImmutable(String contract, String address, String variable, String hex)
      throws IOException {
    StringBuilder code = new StringBuilder(Numeric.cleanHexPrefix(chain.client.code(address)));
    String word = Numeric.toHexStringNoPrefixZeroPadded(Numeric.toBigInt(hex), 64);
    var build = ContractBuild.identify(code.toString(), contract).getFirst().contract();
    for (int offset : build.immutables().get(variable)) {
      code.replace(2 * offset, 2 * offset + 64, word);
    }
    setCode(address, "0x" + code);
  }

  private void setCode(String address, String code) throws IOException {
    chain.rpc.order("anvil_setCode", address, code);
    chain.rpc.order("evm_mine");
  }
}
