package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import picocli.CommandLine;

/**
 * Runs {@code mallard} commands in this JVM for tests, and creates keystores for the accounts that
 * pay for them.
 */
final class TestCli {
  private TestCli() {}

  /** Runs a command, asserts that it succeeds, and returns its output. */
  static String run(String... arguments) {
    return run(new StringWriter(), arguments);
  }

  /** Like {@link #run(String...)}, with output that another thread can read meanwhile. */
  static String run(StringWriter out, String... arguments) {
    assertEquals(0, execute(out, arguments), () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  /** Runs a command and returns its output, whatever the exit code. */
  static String output(String... arguments) {
    StringWriter out = new StringWriter();
    execute(out, arguments);
    return out.toString();
  }

  /** Runs a command, asserts that it fails with exit code 1, and returns its output. */
  static String runFailing(String... arguments) {
    StringWriter out = new StringWriter();
    assertEquals(1, execute(out, arguments), () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  /** Runs a command, asserts that another account must still act, and returns its output. */
  static String runUnfinished(String... arguments) {
    StringWriter out = new StringWriter();
    assertEquals(75, execute(out, arguments), () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  /** Runs one of several administrators' turns of a set-up, which may finish it or not. */
  static String runTurn(String... arguments) {
    StringWriter out = new StringWriter();
    int code = execute(out, arguments);
    assertTrue(code == 0 || code == 75, () -> String.join(" ", arguments) + "\n" + out);
    return out.toString();
  }

  static void assertContains(String output, String... parts) {
    for (String part : parts) {
      assertTrue(output.contains(part), () -> "\"" + part + "\" is missing in:\n" + output);
    }
  }

  /** Runs a command and returns its exit code. */
  static int execute(String... arguments) {
    return execute(new StringWriter(), arguments);
  }

  static int execute(StringWriter out, String... arguments) {
    CommandLine command = MallardTestnet.commandLineFor(arguments);
    command.setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
    int code = command.execute(arguments);
    RawAmounts.assertNone(out.toString(), arguments);
    return code;
  }

  /**
   * Writes an encrypted keystore and a password file for a test account, and returns the keystore's
   * path.
   */
  static String account(Path folder, String name, int index) throws IOException {
    Path password = Files.writeString(folder.resolve(name + ".password"), "open sesame");
    BridgeKey account = BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(index));
    Path keystore = folder.resolve(name + ".json");
    Files.writeString(
        keystore, BridgeKeystore.encrypt(account, password, 1 << 4, new SecureRandom()));
    return keystore.toString();
  }
}
