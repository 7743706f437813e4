package dev.mallard.cli.holder;

import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.StoredKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.flow.report.KeyReport;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard key} command, which manages the keystores of the accounts that pay for
 * transactions.
 */
@Command(
    name = "key",
    description = "Create, import, inspect or fund an account for use with --key.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Keystores are encrypted (Web3 Secret Storage, version 3) and readable only by you.",
      "No command takes a private key or mnemonic as an argument, or prints one."
    })
public final class KeyCommand extends CommandGroup {
  private final Terminal terminal;
  private final int scryptCost;

  /** Creates the command with this process's terminal and the default scrypt cost. */
  public KeyCommand() {
    this(Terminal.ofProcess(), BridgeKeystore.WORK);
  }

  /**
   * Creates the command with the given terminal.
   *
   * @param scryptCost the scrypt cost parameter N for new keystores
   */
  KeyCommand(Terminal terminal, int scryptCost) {
    this.terminal = terminal;
    this.scryptCost = scryptCost;
  }

  @Override
  public CommandLine withSubcommands() {
    return new CommandLine(this).addSubcommand(new KeySendCommand());
  }

  @Command(
      name = "new",
      description = "Generate a key, and write its keystore.",
      mixinStandardHelpOptions = true)
  int create(@Mixin NewKeystore keystore, @Mixin JsonOption json) throws IOException {
    keystore.requireAvailable();
    return save(BridgeKey.generate(SignatureSchemes.fastest(), new SecureRandom()), keystore, json);
  }

  @Command(
      name = "import",
      description = "Write a keystore for an existing key.",
      mixinStandardHelpOptions = true)
  int importKey(@Mixin NewKeystore keystore, @Mixin KeySource source, @Mixin JsonOption json)
      throws IOException {
    List<String> given = source.given();
    if (given.size() > 1) {
      throw usageError("give " + given.get(0) + " or " + given.get(1) + ", not both");
    }
    keystore.requireAvailable();
    return save(source.read(terminal), keystore, json);
  }

  private int save(StoredKey key, NewKeystore keystore, JsonOption json) throws IOException {
    Optional<Path> password = keystore.write(key, terminal, scryptCost);
    return json.render(KeyReport.begin(key, keystore.file(), json.feedback()).created(password));
  }

  @Command(
      name = "show",
      description = "Check that a keystore opens, and show its addresses and balances.",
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
                  "A one-line file with the keystore's password (default: the keystore's name with"
                      + " the extension .password, or else prompt).")
          @Nullable Path passwordFile,
      @Option(
              names = "--account",
              paramLabel = "ADDRESS",
              converter = Converters.Account.class,
              description =
                  "On Algorand, show this account, and check that it was rekeyed to the key.")
          @Nullable AccountAddress account,
      @Mixin AccountChains chains,
      @Mixin JsonOption json)
      throws IOException {
    require(account == null || !chains.isEmpty(), "--account needs a chain: give --chain or --rpc");
    StoredKey stored = TransactionOptions.openKeystore(terminal, keystore, passwordFile);
    AccountKey key = account == null ? stored : Families.rekeyed(account, stored, this::usageError);
    KeyReport report = KeyReport.begin(key, keystore, json.feedback());
    try (chains) {
      for (AccountChains.Chain chain : chains.connect()) {
        report.addBalance(chain.family(), chain.network(), chain.currency());
      }
    }
    return json.render(report.shown());
  }
}
