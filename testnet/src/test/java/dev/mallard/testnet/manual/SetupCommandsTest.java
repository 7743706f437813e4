package dev.mallard.testnet.manual;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.node.MallardNode;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.signer.FakeSigner;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bridges two existing chains with chain files, {@code init} and {@code validator join}, and checks
 * that a transfer arrives. One folder stands in for the machines of all administrators and
 * validators. One validator of each chain keeps its bridge key in a remote signer. The first chain
 * has a second validator with a keystore, and its certificates need both signatures.
 */
@Tag("system")
final class SetupCommandsTest {
  private static final int NODES = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path folder = Path.of("");
  private final List<DevChain> chains = new ArrayList<>();
  private final List<AutoCloseable> nodes = new ArrayList<>();
  private final List<FakeSigner> signers = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable node : nodes) {
      node.close();
    }
    chains.forEach(DevChain::close);
    signers.forEach(FakeSigner::close);
  }

  @Test
  void twoChainsAreBridgedByAHandfulOfCommands() throws Exception {
    List<Integer> ports = FreePorts.pick(2 * NODES);
    chains.add(chain(31401));
    chains.add(chain(31402));
    String admin = Accounts.keystore(folder, "admin", 0);
    String owner = Accounts.keystore(folder, "owner", 1);
    List<String> files = List.of(path("a.toml"), path("b.toml"));
    for (int side = 0; side < 2; side++) {
      String rpc = chains.get(side).rpcUrl().toString();
      mallard("deploy", "--rpc", rpc, "--key", admin, "--out", files.get(side), "--yes").succeeds();
    }
    List<Path> configs = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      int side = node % 2;
      Path home = home(node);
      Path config = home.resolve("node.toml");
      mallard(
              "init",
              "--chain",
              files.get(side),
              "--remote",
              files.get(1 - side),
              Choices.rpc(Path.of(files.get(side))),
              "--endpoint",
              "127.0.0.1:" + ports.get(node),
              "--listen-host",
              "127.0.0.1",
              "--api-port",
              ports.get(NODES + node).toString(),
              "--dir",
              home)
          .succeeds();
      String address = address(home);
      if (node < 2) {
        moveKeyToSigner(home, config);
      }
      String join = config.toString();
      mallard("validator join", "--config", join, "--bond", "40", "--key", owner, "--yes")
          .succeeds(
              address + " validates from the first epoch on",
              ", and bond 40 native tokens",
              "send it some");
      mallard("validator join", "--config", join, "--fund", "2.5", "--key", owner, "--yes")
          .succeeds("send 2.5 native tokens to", "which has 2.5 native tokens");
      configs.add(config);
    }
    mallard(
            Choices.complete(
                "connect",
                files.get(0),
                files.get(1),
                "--coin-value",
                "2",
                "--key",
                admin,
                "--yes"))
        .succeeds(
            "50 %  127.0.0.1:" + ports.getFirst(), "set the price of messages to chain 31402: 0.0");
    handOver(files, admin);
    for (Path config : configs) {
      nodes.add(node(config));
    }
    configs.forEach(SetupCommandsTest::awaitLiveCheck);

    assertATransferArrives(files, owner);
    assertTransferIsReported(files, configs.getFirst());
    int apiPort = ports.get(NODES);
    new DocExamples(folder.resolve("my-dapp"), files, "http://127.0.0.1:" + apiPort).runAll();
    assertRecoversFromSignerOutage(apiPort, files, owner);
  }

  private static void assertATransferArrives(List<String> files, String owner) {
    mallard(
            "transfer",
            "--chain",
            files.get(0),
            "--chain",
            files.get(1),
            "--amount",
            "0.5",
            "--key",
            owner,
            "--yes",
            "--wait")
        .succeeds("executed");
  }

  private static void awaitLiveCheck(Path config) {
    String[] check = {"check", "--live", "--config", config.toString()};
    waitForProcess(
        () -> "the live check to pass\n" + mallard(check).text(),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () -> mallard(check).code() == 0);
  }

  /**
   * Checks that {@code mallard message} finds the test's first transfer, both by reading the chains
   * and by querying a node, and that {@code mallard status} shows a ready node.
   */
  private static void assertTransferIsReported(List<String> files, Path config) {
    String sourceFile = files.get(0);
    String destinationFile = files.get(1);
    mallard("message 31401-31402-1", "--chain", sourceFile, "--chain", destinationFile)
        .succeeds("executed", "chain 31402, block");
    mallard("message 31401-31402-1", "--config", config).succeeds("quacked");
    mallard("status", "--chain", sourceFile, "--chain", destinationFile, "--config", config)
        .succeeds("in flight", "READY");
  }

  private static MallardNode node(Path config) throws IOException {
    return MallardNode.start(ValidatorNode.readConfig(config, Map.of()));
  }

  /**
   * Returns a node's folder. Only the first node's key is generated by {@code init}; the others get
   * a keystore that is quick to decrypt.
   */
  private Path home(int node) throws IOException {
    Path home = folder.resolve("node" + node);
    if (node > 0) {
      BridgeKey _ =
          new NodeFolder(home, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 12);
    }
    return home;
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private static String address(Path home) throws IOException {
    JsonObject keystore = new JsonObject(Files.readString(home.resolve("bridge-key.json")));
    return BridgeAddress.fromHex("0x" + keystore.getString("address")).toHex();
  }

  private DevChain chain(long id) throws IOException {
    DevChain chain = DevChain.start(folder, id, 1, 6);
    chain.localChain().startClock();
    return chain;
  }

  /** Moves a node's bridge key from its keystore to a remote signer. */
  private void moveKeyToSigner(Path home, Path config) throws IOException {
    Path keystore = home.resolve("bridge-key.json");
    Path password = home.resolve("bridge-key.password");
    BridgeKey key = BridgeKeystore.load(keystore, password, SignatureSchemes.fastest());
    FakeSigner signer = new FakeSigner(key.exportPrivateKey(), 0);
    signers.add(signer);
    Files.delete(keystore);
    Files.delete(password);
    Files.writeString(
        config,
        Files.readString(config)
            .replace("keystore = \"bridge-key.json\"", "signer = \"" + signer.url() + "\"")
            .replace(
                "password-file = \"bridge-key.password\"",
                "signer-key = \"" + signer.publicKey() + "\""));
  }

  /**
   * Stops a signer, and checks that a transfer sent during the outage arrives once the signer is
   * back.
   */
  private void assertRecoversFromSignerOutage(int apiPort, List<String> files, String key)
      throws IOException {
    NodeApi node = new NodeApi("http://127.0.0.1:" + apiPort);
    FakeSigner signer = signers.getFirst();
    signer.close();
    waitForProcess(
        () -> "the node to report the signer outage\n" + node.notReadyReason(),
        TIMEOUT,
        () -> node.notReadyReason().contains("signer: "));
    List<String> transfer =
        new ArrayList<>(List.of("transfer", "--amount=0.001", "--key", key, "--yes"));
    files.forEach(file -> transfer.addAll(List.of("--chain", file)));
    mallard(transfer.toArray(String[]::new)).succeeds();
    signers.add(signer.restart());
    transfer.add("--wait");
    mallard(transfer.toArray(String[]::new)).succeeds("executed");
    waitForProcess(() -> "the node to be ready\n" + node.notReadyReason(), TIMEOUT, node::isReady);
  }

  /**
   * Hands the administrator role over to the councils, and checks that the deploying key has lost
   * it.
   */
  private static void handOver(List<String> files, String admin) {
    String[] again = {
      "connect", files.get(0), files.get(1), "--key", admin, "--hand-over", "--yes"
    };
    mallard(again).succeeds("let the validators administer the Outbox");
    mallard(again).prints("see `mallard council`");
    mallard("council show", "--chain", files.get(0)).succeeds("There are no proposals");
  }
}
