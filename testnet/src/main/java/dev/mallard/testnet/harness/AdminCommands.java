package dev.mallard.testnet.harness;

import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs operators' commands with the first test account, which administers the chains and owns all
 * bonds.
 */
final class AdminCommands {
  private AdminCommands() {}

  /**
   * Runs a {@code mallard} command that sends transactions.
   *
   * @throws IOException with the command's output, if it fails
   */
  static void run(NetworkFolder folder, Object... arguments) throws IOException {
    Path home = folder.chains();
    saveKey(home);
    Stream<String> key =
        Stream.of(
            "--yes",
            "--key=" + home.resolve(ValidatorKeys.KEYSTORE),
            "--password-file=" + home.resolve(ValidatorKeys.PASSWORD));
    CommandResult.mallard(Stream.concat(Stream.of(arguments), key).toArray()).orThrow();
  }

  /**
   * Runs {@code mallard connect} on the given chain files, and admits every validator that has
   * registered on those chains to its chain's first validator set.
   */
  static void connect(NetworkFolder folder, List<Path> chains, Object... more) throws IOException {
    List<Object> arguments = new ArrayList<>(List.of("connect"));
    arguments.addAll(chains);
    arguments.addAll(List.of(more));
    for (Path chain : chains) {
      arguments.addAll(RegisteredKeys.admitOptions(chain));
    }
    run(folder, arguments.toArray());
  }

  private static synchronized void saveKey(Path home) throws IOException {
    if (Files.notExists(home.resolve(ValidatorKeys.KEYSTORE))) {
      ValidatorKeys.ofTestAccount(0).save(home, new SecureRandom());
    }
  }
}
