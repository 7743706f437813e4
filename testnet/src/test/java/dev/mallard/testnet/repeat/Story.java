package dev.mallard.testnet.repeat;

import dev.mallard.config.SecretFile;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/**
 * A scenario that starts fresh chains, and runs on them every command that sends transactions on
 * their chain family.
 */
@FunctionalInterface
public interface Story {
  /** Starts the chains in the folder, has them observed, and runs the commands. */
  void tell(Path folder, Interrupter interrupter, Commands commands) throws Exception;

  /** Runs a command to its end, perhaps with interruptions. It must send a transaction. */
  @FunctionalInterface
  interface Commands {
    void run(String line) throws Exception;
  }

  /**
   * Returns the expected exit code of a story's command. It is 75 for the commands that leave
   * further steps to another account.
   */
  static int exitCode(String line) {
    return line.matches(
            "route deploy --issuer .*|gas-pool deploy --sponsor .*|role set .* --contract Inbox .*")
        ? 75
        : 0;
  }

  /** Writes {@code NAME.json} and its password for a test account, and returns its options. */
  static String key(Path folder, String name, int account) throws IOException {
    Path password = Files.createDirectories(folder).resolve(name + ".password");
    Path keystore = folder.resolve(name + ".json");
    SecretFile.write(password, "open sesame");
    BridgeKey key = Accounts.key(account);
    SecretFile.write(keystore, BridgeKeystore.encrypt(key, password, 2, new SecureRandom()));
    return " --yes --key " + keystore;
  }

  /** Returns the command that sets up a validator with a test account as its bridge key. */
  static String setup(Path home, int account, String chain, String remote) throws IOException {
    key(home, "bridge-key", account);
    List<Integer> ports = FreePorts.pick(2);
    return ("validator setup --dir " + home + " --chain " + chain + " --remote " + remote)
        + (" --endpoint 127.0.0.1:" + ports.getFirst() + " --api-port " + ports.getLast())
        + (" " + Choices.rpc(fileOf(home, chain)))
        + " --listen-host 127.0.0.1 --set chain.head-age-seconds-max=86400 --bond 10 --fund 20";
  }

  /**
   * Finds a file of the story's folder, by searching the node's folder {@code home} and then each
   * of its parents.
   */
  private static Path fileOf(Path home, String name) throws IOException {
    for (Path folder = home; folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(name))) {
        return folder.resolve(name);
      }
    }
    throw new NoSuchFileException(name);
  }
}
