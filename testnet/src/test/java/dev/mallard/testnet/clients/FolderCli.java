package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.Mallard;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.fixture.RawAmounts;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/** Runs commands in this JVM on a folder of chain files. */
record FolderCli(Path folder) {
  /** Writes the keystore of a test account, and returns the options that pay with it. */
  String keyOptions(int account) throws IOException {
    Path password = Files.writeString(folder.resolve(account + ".password"), "open sesame");
    Files.writeString(
        folder.resolve(account + ".json"),
        BridgeKeystore.encrypt(key(account), password, 1 << 4, new SecureRandom()));
    return " --key ./" + account + ".json --yes";
  }

  static BridgeKey key(int account) {
    return BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(account));
  }

  /**
   * Asserts a command's exit code and parts of its output, and returns the output. In the command,
   * "./" stands for the folder, which is also the {@code --dir} of a command that needs a chain and
   * names no chain file.
   */
  String expect(int exitCode, String command, String... parts) {
    String[] arguments =
        Pattern.compile(" ")
            .splitAsStream(
                command.contains(".toml") || command.startsWith("key import")
                    ? command
                    : command + " --dir ./")
            .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word)
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    int code =
        Mallard.commandLineFor(arguments)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute(arguments);
    String text = out.toString();
    assertEquals(exitCode, code, command + "\n" + text);
    for (String part : parts) {
      assertTrue(text.contains(part), () -> command + ": \"" + part + "\" is missing in:\n" + text);
    }
    RawAmounts.assertNone(text, arguments);
    return text;
  }
}
