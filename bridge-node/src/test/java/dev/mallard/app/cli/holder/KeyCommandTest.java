package dev.mallard.app.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.cli.CommandRun;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.Terminal;
import dev.mallard.evm.client.Wallet;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyCommandTest {
  /** The private key of the first default account of development chains such as Anvil, in hex. */
  private static final String KEY = HexFormat.of().formatHex(Wallet.testKey(0));

  private static final String ADDRESS = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";

  @TempDir private Path folder = Path.of("");

  /**
   * Runs {@code mallard key} with a fake terminal on which the given secrets are typed. Once they
   * are used up, it behaves as if there were no terminal.
   */
  private CommandRun key(String line, String... secrets) {
    Iterator<String> typed = List.of(secrets).iterator();
    Terminal terminal =
        new Terminal() {
          @Override
          public Optional<String> ask(String question) {
            throw new AssertionError("the answer to '" + question + "' would be shown");
          }

          @Override
          public Optional<String> askSecret(String question) {
            return typed.hasNext() ? Optional.of(typed.next()) : Optional.empty();
          }
        };
    CommandRun run =
        CommandRun.of(
            new KeyCommand(terminal, 1 << 4), line.replace("./", folder + "/").split(" ", -1));
    assertFalse((run.out() + run.err()).contains(KEY.substring(8, 24)), "the key is shown");
    return run;
  }

  private static String address(CommandRun run) {
    assertEquals(ExitCode.OK, run.exitCode(), run.err());
    return new JsonObject(run.out()).getString("address");
  }

  private static void assertRefused(CommandRun run, String cause) {
    assertNotEquals(ExitCode.OK, run.exitCode());
    assertTrue(run.err().contains(cause), run.err());
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void aNewKeyIsPrivateAndIsNeverReplaced() throws IOException {
    String address = address(key("new ./a.json --json"));
    assertEquals(List.of("a.json", "a.password"), files());
    for (String file : files()) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file))));
    }
    assertRefused(key("new ./a.json"), "already exists");
    assertRefused(key("import ./a.json", KEY), "already exists");
    assertEquals(address, address(key("show ./a.json --json")));
    assertNotEquals(address, address(key("new ./more/b.json --json")));

    Files.createSymbolicLink(folder.resolve("link.json"), folder.resolve("elsewhere"));
    assertRefused(key("new ./link.json"), "already exists");
    assertRefused(key("new ./c.password"), "its own password file");
  }

  @Test
  void aTypedPasswordIsConfirmedAndNotStored() throws IOException {
    assertRefused(key("new ./a.json", "sesame", "sesamo"), "the two passwords differ");
    assertEquals(List.of(), files());
    assertEquals(ADDRESS, address(key("import ./a.json --json", KEY, "sesame", "sesame")));
    assertEquals(List.of("a.json"), files());
    assertTrue(key("show ./a.json", "sesame").out().contains(ADDRESS));
    assertRefused(key("show ./a.json", "sesamo"), "cannot be decrypted");
  }

  @Test
  void importsAKeyAsEditorsSaveItAndChangesItsPassword() throws Exception {
    Files.writeString(
        folder.resolve("hex"),
        " 0x" + KEY.toUpperCase(Locale.ROOT) + "\r\n",
        StandardCharsets.UTF_16);
    assertEquals(ADDRESS, address(key("import ./a.json --private-key-file ./hex --json")));

    Files.writeString(folder.resolve("secret"), "sesame\n");
    address(key("import ./b.json --keystore ./a.json --password-file ./secret --json"));
    assertEquals(
        ADDRESS.toLowerCase(Locale.ROOT),
        org.web3j.crypto.WalletUtils.loadCredentials("sesame", folder.resolve("b.json").toFile())
            .getAddress(),
        "another program opens it");
  }

  @Test
  void sendRefusesBadInputBeforeItOpensTheKey() {
    String chain = " --chain ./a.toml --amount ";
    Map.of(
            ADDRESS + " --amount 1", "--chain or --rpc",
            ADDRESS + chain + "0", "must be greater than 0",
            ADDRESS + chain + "0.0000000000000000001", "decimals",
            ADDRESS.replace('F', 'f') + chain + "1", "checksum",
            ADDRESS + " " + ADDRESS + chain + "1", "named twice",
            "0x" + "0".repeat(40) + chain + "1", "the zero address")
        .forEach((line, cause) ->
            assertRefused(CommandRun.of(new KeySendCommand(), line.split(" ", -1)), cause));
  }

  @Test
  void invalidKeyInputIsExplainedAndWritesNothing() throws IOException {
    assertRefused(key("import ./a.json", KEY.substring(1)), "it has 63 digits, not 64");
    assertRefused(key("import ./a.json", "0".repeat(64)), "it is zero");
    assertRefused(key("import ./a.json", "f".repeat(64)), "not below the order");
    assertRefused(key("import ./a.json", "test test junk"), "not a recovery phrase");
    assertRefused(key("import ./a.json", "{}"), "--keystore");
    assertRefused(key("import ./a.json"), "give --private-key-file");
    assertRefused(key("import ./a.json --keystore ./b --private-key-file ./c"), "not both");
    assertRefused(key("new ./a.json --password-file ./absent"), "cannot be read");
    assertRefused(key("show ./a.json"), "does not exist");
    assertEquals(List.of(), files());
  }
}
