package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.contracts.Gateway;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.scenarios.demo.forgery.ForgedDelivery;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests that no node of either chain reports a message as successful merely because the Inbox has
 * executed it without an error.
 */
@Tag("system")
public final class TrueStatusTest {
  private static final long A = 31_961;
  private static final long B = 31_962;
  private static final String APPLICATION = "0x" + "ee".repeat(20);

  /** EVM code that returns its call's selector, as a recipient does to accept a message. */
  private static final String ACCEPTING_CODE = "0x6004600060003760206000f3";

  @AutoClose private ChainNetwork network;
  @AutoClose private final Chains opened = new Chains(Access.COMMAND);
  private List<ValidatorNode> nodes;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    network = new ChainNetwork(folder);
    nodes = network.deployConnected(A, B);
    for (ValidatorNode node : nodes) {
      node.start();
    }
  }

  @Test
  void aMessageThatTheGatewayStoresHasFailedUntilItsRetry() throws IOException {
    String id = sendThroughTheGateway();
    for (ValidatorNode node : nodes) {
      node.await("a result", () -> !status(node, id).matches("pending|unknown"));
      JsonNode stored = message(node, id);
      assertEquals("failed", stored.path("status").asString());
      assertEquals("CannotBeCalled", stored.at("/error/name").asString());
      assertTrue(stored.path("isRetryable").asBoolean());
      assertFalse(stored.path("isFinal").asBoolean());
      mallard("message", id, "--node=http://127.0.0.1:" + node.apiPort)
          .succeeds("failed in the gateway");
    }

    network.rpc(B).order("anvil_setCode", APPLICATION, ACCEPTING_CODE);
    network.asAdmin("gateway", "retry", id, "--chain", network.file(A), "--chain", network.file(B));
    awaitFinalDelivery(id);
    awaitFinalDelivery(sendThroughTheGateway());
  }

  @Test
  void aForgedEntrysOutcomeIsNotThatOfTheGenuineMessage() throws Exception {
    ValidatorNode destination = nodes.getFirst();
    ValidatorNode source = nodes.getLast();
    awaitFinalDelivery(network.transfer(A, B, 1));
    source.stop();
    BridgeKey key =
        new NodeFolder(source.home, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 4);
    DeployedChain a = deployment(A).chain();
    String forgery =
        new ForgedDelivery(deployment(B), deployment(A), List.of(key))
            .callData(List.of(BigInteger.TEN));
    a.chain().transact(Wallet.open(a.chain(), 1), a.file().inbox().toHex(), ZERO, forgery);
    String id = B + "-" + A + "-2";
    network
        .asAdmin(
            "transfer",
            "--amount=1",
            "--from=" + B,
            "--chain=" + network.file(A),
            "--chain=" + network.file(B),
            "--accept=stream-diverged")
        .prints("sent " + id);

    assertAll(
        () -> assertNeverSucceeds(destination, id),
        () -> {
          source.start();
          assertNeverSucceeds(source, id);
        });
    for (ValidatorNode node : nodes) {
      node.await(
          "the verdict",
          () -> message(node, id).at("/unknown/reason").asString("").equals("diverged"));
    }
  }

  /** Asserts that a node reaches the conclusion that a message's stream may be forged. */
  public static void assertNeverSucceeds(ValidatorNode node, String id) throws IOException {
    node.await(
        "a conclusion",
        () -> {
          JsonNode seen = message(node, id);
          return seen.path("isFinal").asBoolean()
              || seen.has("awaitsOnlyReceipt")
              || seen.at("/unknown/reason").asString("").equals("diverged");
        });
    JsonNode message = message(node, id);
    assertEquals("unknown", message.path("status").asString(), message::toString);
    assertFalse(message.path("isFinal").asBoolean());
    mallard("message", id, "--node=http://127.0.0.1:" + node.apiPort)
        .fails("unknown", "--accept stream-diverged");
  }

  private void awaitFinalDelivery(String id) throws IOException {
    for (ValidatorNode node : nodes) {
      node.await(id + " to be final", () -> message(node, id).path("isFinal").asBoolean());
      assertEquals("delivered", status(node, id));
    }
  }

  private String sendThroughTheGateway() throws IOException {
    DeployedChain a = deployment(A).chain();
    Gateway gateway = a.load(Gateway::load, a.file().gateway().orElseThrow());
    byte[] to =
        Numeric.hexStringToByteArray(
            "0001000002" + Long.toHexString(B) + "14" + APPLICATION.substring(2));
    String call = gateway.sendMessage(to, new byte[1], List.of(), ZERO).encodeFunctionCall();
    String unpaid =
        a.chain()
            .transact(Wallet.open(a.chain(), 1), gateway.getContractAddress(), ZERO, call)
            .getTransactionHash();
    String output =
        network
            .asAdmin(
                "gateway", "pay", unpaid, "--chain", network.file(A), "--chain", network.file(B))
            .text();
    String id = Result.find(output, "sent ([0-9-]+)");
    nodes.forEach(node -> node.await(id, () -> message(node, id).has("status")));
    return id;
  }

  private static String status(ValidatorNode node, String id) throws IOException {
    return message(node, id).path("status").asString();
  }

  private static JsonNode message(ValidatorNode node, String id) throws IOException {
    return node.get("/v1/messages/" + id);
  }

  private EvmDeployment deployment(long chain) throws IOException {
    return EvmDeployment.in(opened, ChainFile.read(network.file(chain)));
  }
}
