package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.chain.TextFile;
import dev.mallard.config.Amounts;
import dev.mallard.config.Eip55;
import dev.mallard.config.PrivateKeys;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code mallard key}: keystores for the accounts that commands pay with. */
@Command(
    name = "key",
    description = "Create, import, inspect or fund an account, as --key takes it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Keystores are encrypted (Web3 Secret Storage, version 3) and readable only by you.",
      "No command takes a private key as an argument, or prints one."
    })
public final class KeyCommand implements Runnable {
  private final Terminal terminal;
  private final int work;

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * @param work scrypt's n in new keystores
   */
  KeyCommand(Terminal terminal, int work) {
    this.terminal = terminal;
    this.work = work;
  }

  /**
   * The command with its subcommands.
   *
   * @param terminal who is asked
   */
  public static CommandLine commandLine(Terminal terminal) {
    return new CommandLine(new KeyCommand(terminal, BridgeKeystore.WORK))
        .addSubcommand(new KeySendCommand(terminal));
  }

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "new",
      description = "Generate a key, and write its keystore.",
      mixinStandardHelpOptions = true)
  int create(@Mixin NewKeystore keystore, @Mixin JsonOption json) throws IOException {
    keystore.requireFree();
    return save(BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom()), keystore, json);
  }

  /** Where an existing key comes from. */
  static final class Source {
    @Option(
        names = "--private-key-file",
        paramLabel = "FILE",
        converter = Converters.SecretPath.class,
        description = "The key as 64 hex digits; /dev/stdin for a pipe (default: it is asked for).")
    private @Nullable Path hex;

    @Option(
        names = "--keystore",
        paramLabel = "FILE",
        converter = Converters.SecretPath.class,
        description =
            "Another keystore, to change its password. The old one is in FILE with the ending .password, or is asked for.")
    private @Nullable Path keystore;

    private BridgeKey read(Terminal terminal) throws IOException {
      if (keystore != null) {
        return TransactionOptions.open(terminal, keystore, null);
      }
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
      } catch (IllegalArgumentException wrong) {
        throw new IOException(
            (hex == null ? "that is" : hex + " has") + " no private key: " + wrong.getMessage(),
            wrong);
      }
    }
  }

  @Command(
      name = "import",
      description = "Write a keystore for an existing key.",
      mixinStandardHelpOptions = true)
  int adopt(@Mixin NewKeystore keystore, @Mixin Source source, @Mixin JsonOption json)
      throws IOException {
    if (source.hex != null && source.keystore != null) {
      throw new ParameterException(
          spec.subcommands().get("import"), "give --private-key-file or --keystore, not both");
    }
    keystore.requireFree();
    return save(source.read(terminal), keystore, json);
  }

  private int save(BridgeKey key, NewKeystore keystore, JsonOption json) throws IOException {
    Optional<Path> password = keystore.write(key, terminal, work);
    JsonObject document = describe(key, keystore.file(), json.text());
    password.ifPresent(file -> {
      json.text().println("Password  in " + file);
      document.put("passwordFile", file.toString());
    });
    json.text()
        .println(
            "Back up the keystore and its password. For gas, fund the account with `mallard key send`.");
    json.print(document);
    return ExitCode.OK;
  }

  private static JsonObject describe(BridgeKey key, Path keystore, PrintWriter out) {
    String address = Eip55.checksummed(key.address());
    out.println("Address   " + address);
    out.println("Keystore  " + keystore);
    return new JsonObject().put("address", address).put("keystore", keystore.toString());
  }

  @Command(
      name = "show",
      description = "Check that a keystore opens, and show its address and balances.",
      mixinStandardHelpOptions = true)
  int show(
      @Parameters(
              paramLabel = "FILE",
              converter = Converters.SecretPath.class,
              description = "The keystore.")
          Path keystore,
      @Option(
              names = "--password-file",
              paramLabel = "FILE",
              description =
                  "One line: its password (default: FILE with the ending .password, or it is asked for).")
          @Nullable Path passwordFile,
      @Option(
              names = "--chain",
              paramLabel = "FILE",
              description = "Also show the native balance on this chain; once for each.")
          @Nullable List<Path> chains,
      @Mixin JsonOption json)
      throws IOException {
    BridgeKey key = TransactionOptions.open(terminal, keystore, passwordFile);
    JsonObject document = describe(key, keystore, json.text());
    JsonArray balances = new JsonArray();
    for (Path file : Objects.requireNonNullElse(chains, List.<Path>of())) {
      try (ChainClient chain = ChainEnds.connect(ChainFile.read(file))) {
        BigInteger wei = chain.balance(key.address().toHex());
        String amount = Amounts.ofWei(wei);
        json.text().println("Balance   " + amount + " native tokens on chain " + chain.chainId());
        balances.add(new JsonObject().put("chain", chain.chainId()).put("balance", wei.toString()));
      }
    }
    json.print(document.put("balances", balances));
    return ExitCode.OK;
  }
}
