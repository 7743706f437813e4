package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.evm.client.Wallet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import picocli.CommandLine;

/** What somebody types, and the accounts that pay for it. */
final class Typed {
  private Typed() {}

  /** What a command says that must succeed. */
  static String run(String... arguments) {
    StringWriter out = new StringWriter();
    assertEquals(0, execute(out, arguments), () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  /** What a command says, whatever becomes of it. */
  static String output(String... arguments) {
    StringWriter out = new StringWriter();
    execute(out, arguments);
    return out.toString();
  }

  /** What a command says that must fail with exit code 1. */
  static String refused(String... arguments) {
    StringWriter out = new StringWriter();
    assertEquals(1, execute(out, arguments), () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  static void assertSays(String told, String... parts) {
    for (String part : parts) {
      assertTrue(told.contains(part), () -> "\"" + part + "\" is missing in:\n" + told);
    }
  }

  /** The exit code. */
  static int execute(String... arguments) {
    return execute(new StringWriter(), arguments);
  }

  private static int execute(StringWriter out, String... arguments) {
    CommandLine command = MallardTestnet.commandLineFor(arguments);
    command.setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
    return command.execute(arguments);
  }

  /** A test account as a wallet keeps it; the keystore's path. */
  static String account(Path folder, String name, int index) throws IOException {
    Path password = Files.writeString(folder.resolve(name + ".password"), "open sesame");
    BridgeKey account = BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(index));
    Path keystore = folder.resolve(name + ".json");
    Files.writeString(
        keystore, BridgeKeystore.encrypt(account, password, 1 << 12, new SecureRandom()));
    return keystore.toString();
  }
}
