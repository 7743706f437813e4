package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.Mallard;
import dev.mallard.cli.common.CommandRun;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.Terminal;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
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
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.web3j.crypto.exception.CipherException;

final class KeyCommandTest {
  /** The private key of the first default account of development chains such as Anvil, in hex. */
  private static final String KEY = HexFormat.of().formatHex(Wallet.testKey(0));

  private static final String ADDRESS = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";

  /** A mnemonic and its address, both from algosdk 3.8.0. */
  private static final String WORDS =
      "question vicious half afford object treat virus plug filter sample leave shrimp senior nut"
          + " trick ready track sunny where insect lake wire breeze able vacuum";

  private static final String ACCOUNT =
      "6OOEJKF63FETWLRWZMGQXNFUE4UDFGHIS665H6L4RFTCCCBHEHZALXDB6A";

  /** An ARC-52 phrase, and from xhd-wallet-api 1.0.3 its address at account 2, index 3. */
  private static final String HD_WORDS =
      "destroy shy same bicycle what peanut magnet wait best olive humor desk"
          + " cabbage excuse animal gorilla wool flower caught develop dog act polar harbor";

  private static final String HD_ACCOUNT =
      "FBZL3ZTW2BXT3SXO4TR6G35XZ7AGVSTPRCVRQPVMSDDYKRMDJUWEXMREV4";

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
    assertFalse(
        (run.out() + run.err()).matches("(?s).*(question|viciou|vacuum).*"), "a word is shown");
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
    String address = address(key("new ./a.json --json", "sesame", "sesame"));
    assertEquals(List.of("a.json"), files());
    for (String file : files()) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file))));
    }
    assertRefused(key("new ./a.json"), "already exists");
    assertRefused(key("import ./a.json", KEY), "already exists");
    assertEquals(address, address(key("show ./a.json --json", "sesame")));
    assertNotEquals(address, address(key("new ./more/b.json --json", "sesame", "sesame")));

    Files.createSymbolicLink(folder.resolve("link.json"), folder.resolve("elsewhere"));
    assertRefused(key("new ./link.json"), "already exists");
    assertRefused(key("new ./c.password"), "its own password file");
  }

  @Test
  void withoutAPasswordNothingIsWritten() throws IOException {
    assertRefused(key("new ./a.json"), "--password-file");
    assertRefused(key("new ./a.json", " "), "--password-file");
    assertRefused(key("import ./a.json", KEY), "--password-file");
    assertEquals(List.of(), files());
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
    Files.writeString(folder.resolve("a.password"), "old\n");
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

  private static String algorandAccount(CommandRun run) {
    assertNull(address(run), "an Ed25519 key has no EVM address");
    JsonObject accounts = new JsonObject(run.out()).getJsonObject("accounts");
    assertEquals(Set.of("algorand"), accounts.fieldNames());
    return accounts.getString("algorand");
  }

  static Stream<String> savedMnemonics() {
    AtomicInteger number = new AtomicInteger();
    return Stream.of(
        WORDS,
        "\ufeff" + WORDS.toUpperCase(Locale.ROOT).replace(" ", "\r\n"),
        WORDS.replace(" ", ",\u00a0").replace("fi", "\ufb01"),
        Pattern.compile("\\w+ ?")
            .matcher(WORDS)
            .replaceAll(_ -> number.incrementAndGet() + ":\t$0\n"),
        "[\"" + WORDS.replace(" ", "\", \"") + "\"]",
        "# my account\nexport DEPLOYER_MNEMONIC='" + WORDS + "'\n",
        "Exported key for account " + ACCOUNT + ": \"" + WORDS + "\"\n",
        "Private key mnemonic: " + WORDS + "\nPublic key: " + ACCOUNT + "\n");
  }

  @ParameterizedTest
  @MethodSource("savedMnemonics")
  void importsAMnemonicAsPeopleSaveIt(String text) throws IOException {
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
      Files.writeString(folder.resolve("words"), text, charset);
      assertEquals(
          ACCOUNT,
          algorandAccount(
              key("import ./" + charset + " --mnemonic-file ./words --json", "sesame", "sesame")));
    }
  }

  /**
   * Imports the Algorand seeds whose bits are all zero and all one. The import must work although
   * neither is a valid secp256k1 key.
   */
  @Test
  void importsTheLowestAndTheHighestSeed() {
    assertEquals(
        "HNVCPPGOW2SC2YVDVDICU3YNONSTEFLXDXREHJR2YBEKDC2Z3IUZSC6YGI",
        algorandAccount(
            key("import ./a --mnemonic --json", "abandon ".repeat(24) + "invest", "p", "p")));
    key("import ./b --mnemonic", "zoo ".repeat(23) + "abstract adapt", "p", "p");
    assertEquals(
        "O2QVSICEU3SPKEJGLPFHHJQE3EFQKKOR35QCXYYKDGUSK5TA2H2Q3YZHOY",
        algorandAccount(key("show ./b --json", "p")));
  }

  @Test
  void readsAMnemonicPastedOnManyLinesAndChangesItsPassword() {
    key("import ./a.json --mnemonic", (WORDS + " sesame sesame").split(" ", -1));
    key("import ./b.json --keystore ./a.json", "sesame", "new", "new");
    assertEquals(ACCOUNT, algorandAccount(key("show ./b.json --json", "new")));
  }

  @Test
  void blankLinesDoNotEndAPastedMnemonic() {
    key(
        "import ./a.json --mnemonic",
        (WORDS.replace(" ", ",, ,") + ",sesame,sesame").split(",", -1));
    key("import ./b.json --keystore ./a.json", "sesame", "new", "new");
    assertEquals(ACCOUNT, algorandAccount(key("show ./b.json --json", "new")));
  }

  @Test
  void importsTheNamedAccountOf24WordsAndChangesItsPassword() {
    key(
        "import ./a.json --mnemonic --address " + HD_ACCOUNT,
        (HD_WORDS + " sesame sesame").split(" ", -1));
    key("import ./b.json --keystore ./a.json", "sesame", "new", "new");
    assertEquals(HD_ACCOUNT, algorandAccount(key("show ./b.json --json", "new")));
  }

  @Test
  void theWordsMustDeriveTheAddress() throws IOException {
    String line = "import ./a.json --mnemonic --address ";
    assertRefused(key("import ./a.json --mnemonic", HD_WORDS), "add --address");
    assertRefused(key(line + ACCOUNT, HD_WORDS), "do not derive " + ACCOUNT);
    assertRefused(key(line + HD_ACCOUNT, WORDS), "do not derive " + HD_ACCOUNT);
    assertRefused(key(line + ADDRESS, HD_WORDS), "takes an Algorand address");
    assertRefused(key("import ./a.json --address " + ACCOUNT, KEY), "needs --mnemonic");
    assertEquals(List.of(), files());
  }

  @Test
  void theFirst24Of25WordsAreNotMistakenForABip39Phrase() {
    String both =
        "lamp shed curious goddess deny lens unaware moral story raise stable pave"
            + " idea glare ranch swing sleep palm build tuna stem like engine absent";
    assertRefused(key("import ./a --mnemonic", both, "q"), "one is missing");
    assertEquals(
        "EBBVXT7KXSMSX3GHHULADLAAUFYBFDGLIWTYATTB2K25KGQ3HQQIIC6TX4",
        algorandAccount(key("import ./a --mnemonic --json", both, "smoke", "p", "p")));
    String derived = "5PCIHM2UHR3VBMXIUE4VTNQUIOX4PZWCNY2LV7YJIBPUHCWRG273FYIADE";
    assertEquals(
        derived,
        algorandAccount(
            key("import ./b --mnemonic --json --address " + derived, both, "q", "p", "p")));
  }

  @Test
  void anIncompleteMnemonicEndsOnRequest() {
    assertRefused(key("import ./a.json --mnemonic", "zoo zoo", "q", "zoo"), "2 words, not 25");
  }

  @Test
  void anInvalidMnemonicIsExplainedAndWritesNothing() throws IOException {
    Map.of(
            "",
            "0 words, not 25",
            WORDS.replace(" vacuum", ""),
            "BIP-39 phrase",
            WORDS + " zoo",
            "26 words",
            WORDS.replace("vicious", "viciouz"),
            "word 2 is not in the word list",
            WORDS.replace("half afford", "afford half"),
            "checksum",
            "zoo ".repeat(24) + "adapt",
            "checksum")
        .forEach((text, cause) -> assertRefused(key("import ./a.json --mnemonic", text), cause));
    assertRefused(key("import ./a.json", WORDS), "needs --mnemonic");
    assertRefused(key("import ./a.json --mnemonic"), "give --mnemonic-file");
    assertRefused(key("import ./a.json --mnemonic --keystore ./b"), "not both");
    assertEquals(List.of(), files());
    Files.writeString(folder.resolve("words"), WORDS);
    assertRefused(key("show ./words", "sesame"), "not a Web3 keystore");
  }

  @Test
  void aMnemonicInTheArgumentsIsNotRepeated() throws IOException {
    String out = folder.resolve("a.json").toString();
    for (List<String> rest :
        List.of(
            List.of(WORDS),
            List.of(WORDS.split(" ", -1)),
            List.of(out, "--mnemonic", WORDS),
            List.of(out, "--mnemonic=" + WORDS),
            List.of(out, "--mnemonic-file", WORDS))) {
      String[] arguments =
          Stream.concat(Stream.of("key", "import"), rest.stream()).toArray(String[]::new);
      StringWriter err = new StringWriter();
      assertEquals(
          2, Mallard.commandLineFor(arguments).setErr(new PrintWriter(err)).execute(arguments));
      assertTrue(err.toString().contains("clear your shell's history"), err::toString);
      assertFalse(err.toString().contains("vicious"), err::toString);
    }
    assertEquals(List.of(), files());
  }

  @Test
  void anEd25519KeystoreNeverOpensAsSecp256k1() throws IOException {
    Path password = Files.writeString(folder.resolve("a.password"), "sesame");
    key("import ./a.json --mnemonic", WORDS);
    Path file = folder.resolve("a.json");
    IOException refused =
        assertThrows(
            IOException.class,
            () -> BridgeKeystore.load(file, password, SignatureSchemes.fastest()));
    assertTrue(refused.toString().contains("or be a bridge key"), refused::toString);

    String json = Files.readString(file);
    // web3j must refuse this Ed25519 keystore, also without the suffix of the cipher's name. The
    // form without it simulates a program that ignores that name.
    for (String text : List.of(json, json.replace("/ed25519", ""))) {
      Files.writeString(file, text);
      assertThrows(
          CipherException.class,
          () -> org.web3j.crypto.WalletUtils.loadCredentials("sesame", file.toFile()));
    }
    Files.writeString(file, json.replaceFirst("\"iv\": \"\\w+", "\"iv\": \"" + "0".repeat(32)));
    assertRefused(key("show ./a.json"), "is damaged");
  }
}
