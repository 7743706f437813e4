package dev.mallard.testnet.orchestration;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;

import dev.mallard.config.SecretFile;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Two connected anvil chains, 1 and 2, each with the folder that {@code validator setup} wrote for
 * its one validator.
 */
final class AnvilBridge implements AutoCloseable {
  private final SecureRandom random = new SecureRandom();
  private final List<DevChain> chains = new ArrayList<>();
  private final Path folder;
  private final List<Integer> ports;

  AnvilBridge(Path folder) throws IOException {
    this.folder = folder;
    this.ports = FreePorts.pick(4);
  }

  void setUp() throws IOException {
    saveAdministrator(folder);
    for (int side = 1; side <= 2; side++) {
      chains.add(
          DevChain.startPlain(folder, 1000L + side, List.of("--block-time=1", "--mixed-mining")));
      mallard("deploy", rpc(side), "--out=" + file(side), key(), "--yes").succeeds();
    }
    for (int side = 1; side <= 2; side++) {
      ValidatorKeys.generate(random).save(Files.createDirectory(node(side)), random);
      mallard(
              "validator",
              "setup",
              "--chain=" + file(side),
              "--remote=" + file(3 - side),
              rpc(side),
              "--endpoint=127.0.0.1:" + peerPort(side),
              "--listen-host=127.0.0.1",
              "--api-port=" + ports.get(side + 1),
              "--dir=" + node(side),
              "--bond=40",
              "--fund=10",
              key(),
              "--yes")
          .succeeds();
      SecretFile.writePassword(node(side).resolve("api.token"), random);
    }
    mallard(Choices.complete(words("connect", file(1), file(2), key(), "--yes"))).succeeds();
  }

  Path node(int side) {
    return folder.resolve("node-" + side);
  }

  int peerPort(int side) {
    return ports.get(side - 1);
  }

  ChildProcess chain(int side) {
    return chains.get(side - 1).process();
  }

  /** Writes the folder of a watcher that has the guardian's key. */
  Path writeWatcher() throws IOException {
    Path watcher = Files.createDirectory(folder.resolve("watcher"));
    Files.copy(file(1), watcher.resolve("a.toml"));
    Files.copy(file(2), watcher.resolve("b.toml"));
    saveAdministrator(watcher);
    SecretFile.writePassword(watcher.resolve("api.token"), random);
    Files.writeString(
        watcher.resolve("watch.args"),
        "a.toml b.toml\n--key admin.json --pause-unchecked never\n--grace 10\n"
            + String.join("\n", WatcherProcess.rpcOptions(List.of(file(1), file(2)))));
    return watcher;
  }

  /** Sends a transfer, and waits until it has arrived. */
  void transfer() throws IOException {
    mallard(
            "transfer",
            "--chain=" + file(1),
            "--chain=" + file(2),
            "--amount=0.1",
            "--wait",
            key(),
            "--yes")
        .succeeds();
  }

  @Override
  public void close() {
    chains.forEach(DevChain::close);
  }

  private void saveAdministrator(Path into) throws IOException {
    ValidatorKeys.ofTestAccount(0)
        .save(into.resolve("admin.json"), into.resolve("admin.password"), random);
  }

  private Path file(int side) {
    return folder.resolve(side + ".toml");
  }

  private String rpc(int side) {
    return "--rpc=" + chains.get(side - 1).rpcUrl();
  }

  private String key() {
    return "--key=" + folder.resolve("admin.json");
  }
}
