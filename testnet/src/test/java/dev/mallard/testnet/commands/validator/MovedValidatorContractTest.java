package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.server.DialectRules.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.evm.stake.QbftContractSource;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.Sources;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StubContract;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Tests a QBFT chain that has moved to a second validator contract, while Besu's {@code
 * admin_nodeInfo} still names the first. If the contract that supplies the stake disagrees with the
 * chain's real validators, {@code deploy} refuses it and {@code audit} warns.
 */
@Tag("EPOCH-10")
final class MovedValidatorContractTest {
  private static final BridgeAddress ABANDONED = BridgeAddress.fromHex("0x" + "77".repeat(20));
  private static final BridgeAddress PRESENT = BridgeAddress.fromHex("0x" + "78".repeat(20));
  private static final String REMOVED = "0x" + "11".repeat(20);
  private static final String BESU = "besu/v26.2.0";
  private static final String CONSENSUS = "qbft_getValidatorsByBlockNumber";

  @AutoClose private SetupChain chain;
  @AutoClose private DialectProxy proxy;
  @AutoClose private ChainClient client;
  private JsonObject block;
  private String proposer;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    Path recorded = Path.of("../contracts-abi/src/test/recorded/goquorum-contract.json");
    block = new JsonObject(Files.readString(recorded)).getJsonObject("block");
    proposer = block.getString("miner");
    chain = new SetupChain(folder, 31_493, 0);
    proxy = new DialectProxy(chain.rpcUrl());
    client = ChainClient.connect(URI.create(proxy.url()));
    list(ABANDONED, proposer, REMOVED);
    list(PRESENT, proposer);
  }

  private void list(BridgeAddress contract, String... validators) throws IOException {
    Stream<BigInteger> head =
        Stream.of(BigInteger.valueOf(32), BigInteger.valueOf(validators.length));
    StubContract.install(chain.rpc, contract)
        .answer(
            "getValidators",
            Stream.concat(head, Stream.of(validators).map(Numeric::toBigInt))
                .toArray(BigInteger[]::new));
  }

  private void serve(String clientName, DialectProxy.Rule consensus) {
    JsonObject qbft = JsonObject.of("validatorcontractaddress", ABANDONED.toHex());
    JsonObject eth = JsonObject.of("config", JsonObject.of("qbft", qbft));
    proxy.setRules(
        List.of(
            result("web3_clientVersion", clientName),
            result("admin_nodeInfo", JsonObject.of("protocols", JsonObject.of("eth", eth))),
            result("eth_getBlockByNumber", block),
            consensus));
  }

  private Source source(BridgeAddress contract) {
    return new QbftContractSource(client, contract);
  }

  @Test
  void theConsensusListTellsThePresentContractFromTheAbandonedOne() throws IOException {
    serve(BESU, result(CONSENSUS, List.of(proposer)));
    assertEquals(Optional.empty(), source(PRESENT).discrepancy(BridgeAddress.ZERO));
    assertTrue(source(ABANDONED).discrepancy(BridgeAddress.ZERO).isPresent());
    assertEquals(Optional.empty(), Sources.detect(client).source());
    assertEquals(Optional.empty(), source(PRESENT).caveat());
  }

  @Test
  void deployTakesOnlyThePresentContractAndALaterMoveIsNoticed() throws IOException {
    serve(BESU, result(CONSENSUS, List.of(proposer)));
    mallard(deploy(ABANDONED)).fails("other validators");
    mallard(deploy(PRESENT)).succeeds();
    DeployedChain deployed = new DeployedChain(chain.file(), client);
    assertFalse(DeploymentCheck.run(deployed).toString().contains("other validators"));
    assertTrue(CoverageReader.ofRunningNodes(deployed).share().isPresent());

    serve(BESU, result(CONSENSUS, List.of(proposer, REMOVED)));
    assertContains(DeploymentCheck.run(deployed).toString(), "other validators");
    assertTrue(CoverageReader.ofRunningNodes(deployed).share().isEmpty());

    serve(BESU, DialectRules.http(call -> call.is(CONSENSUS), 502, "Bad Gateway"));
    assertThrows(IOException.class, () -> CoverageReader.ofRunningNodes(deployed));
    assertTrue(CoverageReader.forAudit(deployed).share().isEmpty());
  }

  private String[] deploy(BridgeAddress contract) {
    String[] command =
        chain.deployCommand("--stake=chain", "--validator-contract=" + contract.toHex());
    command[1] = "--rpc=" + proxy.url();
    return command;
  }

  @Test
  void aContractThatConsensusConfirmsIsDetected() throws IOException {
    serve(BESU, result(CONSENSUS, List.of(REMOVED, proposer)));
    assertEquals(Optional.of(source(ABANDONED)), Sources.detect(client).source());
    list(PRESENT, proposer, REMOVED);
    assertTrue(source(PRESENT).caveat().orElseThrow().contains(ABANDONED.toHex()));
  }

  @Test
  void aFailedRequestIsNotTakenForAMissingApi() {
    serve(BESU, DialectRules.http(call -> call.is(CONSENSUS), 502, "Bad Gateway"));
    assertThrows(IOException.class, () -> source(ABANDONED).discrepancy(BridgeAddress.ZERO));
  }

  @Test
  void aGatewayMayForbidTheConsensusList() throws IOException {
    serve(BESU, DialectRules.http(call -> call.is(CONSENSUS), 403, "Forbidden"));
    assertTrue(source(PRESENT).caveat().orElseThrow().contains("QBFT API"));
  }

  @Test
  void aDifferentListIsAlsoACaveat() throws IOException {
    serve(BESU, result(CONSENSUS, List.of(proposer)));
    assertTrue(source(ABANDONED).caveat().orElseThrow().contains("other validators"));
  }

  @Test
  void withoutTheConsensusListBesusContractIsDetectedWithAWarning() throws IOException {
    serve(BESU, DialectRules.lacks(CONSENSUS));
    assertEquals(Optional.of(source(ABANDONED)), Sources.detect(client).source());
    assertTrue(source(ABANDONED).caveat().orElseThrow().contains("QBFT API"));
    assertEquals(Optional.empty(), source(PRESENT).discrepancy(BridgeAddress.ZERO));
    assertTrue(source(PRESENT).caveat().orElseThrow().contains("QBFT API"));
  }

  @Test
  void goQuorumsConfigurationIsConclusive() throws IOException {
    serve("Geth/v1.10.3-stable(quorum-v24.4.1)", DialectRules.lacks(CONSENSUS));
    assertEquals(Optional.of(source(ABANDONED)), Sources.detect(client).source());
    assertTrue(source(PRESENT).discrepancy(BridgeAddress.ZERO).isPresent());
  }
}
