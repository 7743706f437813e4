package dev.mallard.testnet.clients;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Runs commands in this JVM on a folder of chain files. */
record FolderCli(Path folder) {

  /** Writes the keystore of a test account, and returns the options that pay with it. */
  String keyOptions(int account) throws IOException {
    Accounts.keystore(folder, Integer.toString(account), account);
    return " --key ./" + account + ".json --yes";
  }

  /**
   * Runs a command in which "./" stands for the folder. The folder is also the {@code --dir} of a
   * command that needs a chain and names no chain file.
   */
  Result run(String command) {
    boolean needsNoFolder = command.contains(".toml") || command.startsWith("key import");
    return mallard(
        Pattern.compile(" ")
            .splitAsStream(needsNoFolder ? command : command + " --dir ./")
            .map(word -> word.startsWith("./") ? folder.resolve(word) : word)
            .toArray());
  }
}
