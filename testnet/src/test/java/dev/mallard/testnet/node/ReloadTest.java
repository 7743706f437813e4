package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.signer.FakeSigner;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/**
 * Tests that running nodes apply their operators' configuration changes, and follow what their
 * contracts report.
 */
@Tag("system")
final class ReloadTest {
  private static final long A = 7_101;
  private static final long B = 7_102;
  private static final long C = 7_103;

  @AutoClose private ChainNetwork network;

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    network = new ChainNetwork(folder);
  }

  @Test
  void nodesGainAndLoseAChainAndAnRpcWithoutARestart() throws Exception {
    network.deploy(A, B, C);
    DialectProxy retired = network.newRpc(A);
    // A certificate of chain A needs both of its nodes.
    List<ValidatorNode> onA =
        List.of(network.join(A, B, retired.url()), network.join(A, B, retired.url()));
    ValidatorNode a = onA.getFirst();
    ValidatorNode b = network.join(B, A);
    ValidatorNode c = network.join(C, A);
    network.connect(A, B);
    network.connect(A, C);
    for (ValidatorNode node : List.of(a, onA.getLast(), b, c)) {
      node.start();
    }
    b.awaitStatus(network.transfer(A, B, 1), "delivered");
    b.await(
        "both peers",
        () -> b.view().peers().stream().filter(peer -> peer.status().connected()).count() == 2);
    List<Channel> socketsOfB = List.copyOf(b.peerSockets);

    String stuck = network.transfer(A, C, 1);
    a.await("the warning", () -> a.health("remote-missing").isPresent());
    mallard(a.command("doctor")).prints("chain " + C + " is connected");
    mallard(a.command("check", "--live")).prints("chain " + C + " is connected");
    for (ValidatorNode node : onA) {
      mallard(node.command("remote", "add", network.file(C))).succeeds("chain " + C + " is served");
    }
    c.awaitStatus(stuck, "delivered");
    a.awaitStatus(network.transfer(C, A, 1), "delivered");
    assertFalse(a.health("remote-missing").isPresent());
    a.await("the new chain in the API", () -> a.get("/v1/deployment").path("chains").size() == 3);

    refusesBadSettings(a, retired);
    DialectProxy next = network.newRpc(A);
    retired.setRules(
        List.of(_ -> {
          throw new DialectProxy.HttpRefusal(410, "retired");
        }));
    String waiting = network.transfer(B, A, 1);
    for (ValidatorNode node : onA) {
      node.edit(retired.url(), next.url());
      mallard(node.command("reload")).succeeds();
    }
    a.awaitStatus(waiting, "delivered");
    c.awaitStatus(network.transfer(A, C, 1), "delivered");

    mallard(a.command("remote", "remove", C)).succeeds("chain " + C + " is removed");
    b.awaitStatus(network.transfer(A, B, 1), "delivered");
    assertEquals(2, a.get("/v1/peers").path("peers").size());
    assertTrue(a.health("remote-missing").isPresent());
    String held = network.transfer(A, C, 1);
    mallard(a.command("remote", "add", network.file(C))).succeeds();
    c.awaitStatus(held, "delivered");
    assertEquals(
        2,
        socketsOfB.stream().filter(Channel::isActive).count(),
        "the connections of chain B have stayed");

    rotatesItsToken(b);
  }

  private void refusesBadSettings(ValidatorNode node, DialectProxy rpc) throws IOException {
    String good = node.edit(rpc.url(), network.newRpc(B).url());
    mallard(node.command("reload")).fails("keeps its previous", "cannot be read");
    Files.writeString(node.config(), good + "[delivery]\ntakeover-blocks = 5\n");
    mallard(node.command("reload")).fails("delivery.takeover-blocks needs a restart");
    mallard(node.command("remote", "remove", C)).fails("keeps the change");
    Files.writeString(node.config(), good + "[index]\nhistory = 1\n");
    mallard(node.command("reload")).prints("keeps its previous", "index.history");
    Files.writeString(node.config(), good + "[");
    mallard(node.command("reload")).expect(ExitCode.CONFIG);
    Files.writeString(node.config(), good);
    node.awaitStatus(network.transfer(B, A, 1), "delivered");
  }

  private static void rotatesItsToken(ValidatorNode node) throws IOException {
    node.edit("\\[api]", "[api]\ntoken-file = \"api.token\"");
    for (String token : List.of("a".repeat(32), "b".repeat(32))) {
      Files.writeString(node.home.resolve("api.token"), token);
      if (token.startsWith("b")) {
        for (String command : List.of("doctor", "status")) {
          mallard(node.command(command)).prints("refuses", "`mallard reload`");
        }
      }
      mallard(node.command("reload")).succeeds();
      assertTrue(
          node.api().withHeader("authorization", "Bearer " + token).getOrThrow("/v1/status").length
              > 0);
    }
    var stale = node.api().withHeader("authorization", "Bearer " + "a".repeat(32));
    assertEquals(
        401,
        assertThrows(HttpStatusException.class, () -> stale.getOrThrow("/v1/status")).status());
  }

  @Test
  void aNodeThatWaitsForItsFirstEpochReportsTheRoutesOfItsLastReload() throws Exception {
    network.deploy(A, B, C);
    ValidatorNode a = network.join(A, B);
    a.start();
    mallard(a.command("remote", "add", network.file(C))).succeeds();
    mallard(a.command("remote", "remove", B)).succeeds();
    assertTrue(a.view().serves(new StreamId(new RsmId(A), new RsmId(C))));
    assertFalse(a.view().serves(new StreamId(new RsmId(A), new RsmId(B))));
    mallard(a.command("remote", "remove", C)).prints("is the only remote chain");
  }

  @Test
  void aNodeSignsWithItsSignersNewUrl() throws Exception {
    network.deploy(A, B);
    byte[] key = Wallet.testKey(7);
    try (FakeSigner next = new FakeSigner(key, 0);
        FakeSigner wrongKey = new FakeSigner(Wallet.testKey(8), 0)) {
      ValidatorNode a = network.init(A, B, network.newRpc(A).url());
      ValidatorNode b = network.join(B, A);
      try (FakeSigner retired = new FakeSigner(key, 0)) {
        a.edit(
            "keystore = .*\npassword-file = .*",
            "signer = \"" + retired.url() + "\"\nsigner-key = \"" + retired.publicKey() + '"');
        network.join(a);
        network.connect(A, B);
        a.start();
        b.start();
        b.awaitStatus(network.transfer(A, B, 1), "delivered");

        a.edit(retired.url().toString(), wrongKey.url().toString());
        mallard(a.command("reload")).fails("the signer cannot be used");
        a.edit(wrongKey.url().toString(), next.url().toString());
        mallard(a.command("reload")).succeeds();
      }
      b.awaitStatus(network.transfer(A, B, 1), "delivered");
      a.awaitStatus(network.transfer(B, A, 1), "delivered");
    }
  }

  @Test
  void aStreamNamesALowFeeBoundWhichAReloadRaises() throws Exception {
    network.deploy(A, B);
    ValidatorNode a = network.join(A, B);
    ValidatorNode b = network.join(B, A);
    network.connect(A, B);
    network.holdBaseFee(B, 1_000_000_000);
    b.edit("\\[chain]", "[chain]\nfee-wei-max = 1000\ntip-wei-min = 1");
    a.start();
    b.start();
    String message = network.transfer(A, B, 1);
    b.await("the failing check", () -> b.health("stream-cannot-deliver").isPresent());
    assertContains(b.health("stream-cannot-deliver").orElseThrow().remedy(), "raise fee-wei-max");

    b.edit("fee-wei-max = 1000\n", "");
    mallard(b.command("reload")).succeeds();
    b.awaitStatus(message, "delivered");
  }

  @Test
  void removingAChainDeletesOnlyAnUnusedCopyOfItsFile() throws Exception {
    network.deploy(A, B, C);
    ValidatorNode a = network.init(A, B, network.newRpc(A).url());
    Path copy = a.home.resolve("chain-" + C + ".toml");
    Path secret = a.home.resolve("chain-" + C + ".rpc");
    String rpc = network.newRpc(C).url().replace("//", "//user:secret@");
    String[] add = a.command("remote", "add", network.file(C), "--rpc", rpc);
    String[] remove = a.command("remote", "remove", C);

    Files.setPosixFilePermissions(a.config(), PosixFilePermissions.fromString("rw-r--r--"));
    mallard(add).succeeds();
    assertEquals(
        "rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(a.config())));
    assertTrue(Files.exists(copy) && Files.exists(secret));
    Path otherNode = Files.copy(a.config(), a.home.resolve("other.toml"));
    mallard(remove).succeeds();
    assertTrue(Files.exists(copy), "another configuration lists it");
    Files.delete(otherNode);
    mallard(remove).succeeds();
    assertFalse(Files.exists(copy) || Files.exists(secret));
    assertTrue(Files.exists(network.file(C)));

    mallard(add).succeeds();
    Files.writeString(copy, Files.readString(copy) + "# A note.\n");
    mallard(remove).succeeds();
    assertTrue(Files.exists(copy), "the operator has edited it");

    Files.delete(copy);
    Files.delete(secret);
    Files.copy(network.file(C), copy);
    mallard(a.command("remote", "add", copy)).succeeds();
    mallard(remove).succeeds();
    assertTrue(Files.exists(copy), "the operator has put it there");
  }

  @Test
  void aReloadKeepsAHaltAfterAReorg() throws Exception {
    network.deploy(A, B);
    DialectProxy rpc = network.newRpc(A);
    ValidatorNode a = network.join(A, B, rpc.url());
    ValidatorNode b = network.join(B, A);
    network.connect(A, B);
    a.start();
    b.start();
    a.await("the stream", () -> a.health("stream").isPresent());
    // Failing log queries keep the outgoing stream from reading the blocks that the reorg replaces.
    // Only the connector's own check of finalized blocks can then notice the reorg.
    rpc.setRules(
        List.of(call -> call.is("eth_getLogs") ? DialectProxy.error(-32000, "busy") : null));
    network.transfer(A, B, 1);
    long kept = network.height(A);
    a.await(
        "later finalized blocks",
        () -> a.view().status().chain().finalized().orElseThrow().ref().number() > kept + 4);
    network.reorganize(A, Math.toIntExact(network.height(A) - kept));
    a.await("the halt", () -> a.health("stream-halted").isPresent());

    rpc.setRules(List.of());
    a.edit("\\[chain]", "[chain]\ntip-wei-min = 5");
    mallard(a.command("reload")).succeeds();
    network.awaitBlocks(A, 6);
    assertTrue(a.health("stream-halted").isPresent());
  }

  @Test
  void theContractsSupplyTheTokenBridgesAndStoredAnswersAreCorrected() throws Exception {
    network.deploy(A, B);
    DialectProxy rpc = network.newRpc(A);
    ValidatorNode a = network.join(A, B, rpc.url());
    ValidatorNode b = network.join(B, A);
    network.connect(A, B);
    a.edit("(?m)^(bridge|chain-files) = .*\n", "");
    // Fail the call that returns the TokenBridge's address. The node then indexes messages without
    // knowing that address.
    String getter = Hash.sha3String("bridge()").substring(0, 10);
    rpc.setRules(
        List.of(call ->
            call.is("eth_call") && call.params().encode().contains(getter)
                ? DialectProxy.error(-32000, "busy")
                : null));
    a.start();
    b.start();
    String delayed = network.transfer(B, A, 2_000);
    a.await("the execution", () -> a.get("/v1/messages/" + delayed).has("outcome"));
    assertEquals("unknown", a.get("/v1/messages/" + delayed).path("status").asString());
    a.stop();

    rpc.setRules(List.of());
    a.edit("\\[\\[remote]]", "[[remote]]\nbridge = \"0x" + "12".repeat(20) + "\"");
    a.start();
    a.await(
        "the delay",
        () -> !a.get("/v1/messages/" + delayed).path("status").asString().equals("unknown"));
    JsonNode corrected = a.get("/v1/messages/" + delayed);
    assertEquals("payout-delayed", corrected.path("status").asString());
    String account = corrected.at("/transfer/recipient").asString();
    assertContains(a.get("/v1/transfers?account=" + account).toString(), delayed);
    assertContains(a.health("settings").orElseThrow().detail(), "remote.bridge is not");

    // The node has stored the TokenBridge's real address. From its next start on, that address
    // overrides the wrong setting.
    a.await("the stored address", () -> a.view().tokenBridgeGaps().unrecognized().isEmpty());
    a.stop();
    rpc.setRules(
        List.of(call ->
            call.is("eth_call") && call.params().encode().contains(getter)
                ? DialectProxy.error(-32000, "busy")
                : null));
    a.start();
    a.awaitStatus(delayed, "payout-delayed");
    rpc.setRules(List.of());

    a.edit("(?m)^bridge = .*\n", "");
    mallard(a.command("reload")).succeeds();
    assertFalse(a.health("settings").isPresent());
    a.awaitStatus(network.transfer(B, A, 2_000), "payout-delayed");
  }
}
