package dev.mallard.testnet.localnet;

import dev.mallard.testnet.localnet.node.ValidatorKeys;
import dev.mallard.testnet.localnet.process.CommandResult;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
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

  private static synchronized void saveKey(Path home) throws IOException {
    if (Files.notExists(home.resolve(ValidatorKeys.KEYSTORE))) {
      ValidatorKeys.ofTestAccount(0).save(home, new SecureRandom());
    }
  }
}
