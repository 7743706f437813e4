package dev.mallard.cli.holder;

import dev.mallard.chain.TextFile;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.PrivateKeys;
import dev.mallard.keys.AlgorandMnemonic;
import dev.mallard.keys.Arc52Wallet;
import dev.mallard.keys.Ed25519Key;
import dev.mallard.keys.StoredKey;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the source of a key to import. */
final class KeySource extends CommandSupport {
  private static final String QUIT = "q";

  @Option(
      names = "--private-key-file",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description =
          "A file with the key as 64 hex digits; /dev/stdin for a pipe (default: prompt).")
  private @Nullable Path hex;

  @Option(
      names = "--keystore",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description =
          "An existing keystore to re-encrypt with a new password. The old password is read from"
              + " FILE with the extension .password, or prompted for.")
  private @Nullable Path keystore;

  @Option(
      names = "--mnemonic-file",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description =
          "A file with the 25 or 24 words of an Algorand account; /dev/stdin for a pipe. Its keystore works only on Algorand.")
  private @Nullable Path mnemonicFile;

  @Option(
      names = "--mnemonic",
      description = "Prompt for the 25 or 24 words of an Algorand account.")
  private boolean asksMnemonic;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "The Algorand address whose key to import; required with 24 words. Fails unless the words"
              + " derive it.")
  private @Nullable AccountAddress address;

  /** Returns the names of the given options, which exclude each other. */
  List<String> given() {
    return Stream.of("--private-key-file", "--keystore", "--mnemonic-file", "--mnemonic")
        .filter(this::isGiven)
        .toList();
  }

  StoredKey read(Terminal terminal) throws IOException {
    boolean isMnemonic = asksMnemonic || mnemonicFile != null;
    if (address != null) {
      require(isMnemonic, "--address needs --mnemonic or --mnemonic-file");
      require(address.bytes().size() == Bytes32.SIZE, "--address takes an Algorand address");
    }
    if (keystore != null) {
      return TransactionOptions.openKeystore(terminal, keystore, null);
    }
    return isMnemonic ? select(readMnemonic(terminal)) : readHex(terminal);
  }

  private StoredKey readHex(Terminal terminal) throws IOException {
    String text =
        hex != null
            ? TextFile.read(hex)
            : terminal
                .askSecret("Private key (64 hex digits, not shown): ")
                .orElseThrow(() ->
                    new IOException(
                        "there is no terminal to type the key on: give --private-key-file"));
    try {
      return PrivateKeys.parse(text, SignatureSchemes.fastest());
    } catch (IllegalArgumentException invalid) {
      throw new IOException(
          (hex == null ? "the input is not a" : hex + " contains no")
              + " valid private key: "
              + invalid.getMessage(),
          invalid);
    }
  }

  private Ed25519Key select(Stream<Ed25519Key> keys) throws IOException {
    AccountAddress wanted = address;
    if (wanted != null) {
      return keys.filter(key -> key.publicKey().equals(wanted.bytes()))
          .findFirst()
          .orElseThrow(() -> notDerived(wanted));
    }
    Ed25519Key first = keys.findFirst().orElseThrow();
    // A 24-word phrase needs --address as a check. A Ledger's phrase, and sometimes 25 words with
    // one missing, also derive valid ARC-52 accounts, but not the user's.
    require(
        first.hasSeed(),
        "24 words derive many accounts: add --address with the address that your wallet shows. If"
            + " the wallet gave you 25 words, one is missing");
    return first;
  }

  private static IOException notDerived(AccountAddress wanted) {
    return new IOException(
        ("the words do not derive " + wanted.text())
            + ". If that account was rekeyed, name the address that signs for it. For 24 words, the"
            + (" search covers ARC-52 accounts and indexes below " + Arc52Wallet.NUMBERS_SEARCHED)
            + ", without a passphrase; a Ledger's words are not supported");
  }

  private Stream<Ed25519Key> readMnemonic(Terminal terminal) throws IOException {
    String text = mnemonicFile == null ? askMnemonic(terminal) : TextFile.read(mnemonicFile);
    try {
      return AlgorandMnemonic.keys(text);
    } catch (IllegalArgumentException invalid) {
      throw new IOException(
          (mnemonicFile == null ? "the input is not a" : mnemonicFile + " contains no")
              + " valid Algorand mnemonic: "
              + invalid.getMessage(),
          invalid);
    }
  }

  /**
   * Prompts for a mnemonic, and keeps reading lines, even blank ones, while words are missing. The
   * rest of a pasted phrase would otherwise reach the shell.
   */
  private static String askMnemonic(Terminal terminal) throws IOException {
    StringBuilder text =
        new StringBuilder(
            terminal
                .askSecret("Mnemonic (25 or 24 words, not shown): ")
                .orElseThrow(() ->
                    new IOException(
                        "there is no terminal to type the words on: give --mnemonic-file")));
    while (AlgorandMnemonic.mayContinue(text.toString())) {
      int words = AlgorandMnemonic.countWords(text.toString());
      String line =
          terminal
              .askSecret("From word " + (words + 1) + " on (" + QUIT + ": no more): ")
              .orElse(QUIT);
      if (line.strip().equalsIgnoreCase(QUIT)) {
        break;
      }
      text.append('\n').append(line);
    }
    return text.toString();
  }
}
