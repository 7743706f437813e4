package dev.mallard.cli.holder;

import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.StoredKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.account.AccountBalance;
import dev.mallard.operations.family.model.account.NetworkId;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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

  record Created(
      Optional<String> address,
      Map<String, String> accounts,
      String keystore,
      Optional<String> passwordFile) {}

  record Shown(
      Optional<String> address,
      Map<String, String> accounts,
      String keystore,
      List<Balance> balances) {}

  record Balance(
      Optional<Long> chain,
      BigInteger balance,
      Optional<BigInteger> spendable,
      Optional<String> warning) {}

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
    Map<String, String> accounts = printIdentity(key, keystore.file(), json);
    password.ifPresent(file -> json.printText("Password  in " + file));
    json.printText(
        "Back up the keystore, and its password separately. For gas, fund the account with `mallard key"
            + " send`.");
    json.print(
        new Created(
            hexAddress(key), accounts, keystore.file().toString(), password.map(Path::toString)));
    return ExitCode.OK;
  }

  /** Prints a key's addresses and keystore path, and returns the addresses by family. */
  private static Map<String, String> printIdentity(AccountKey key, Path keystore, JsonOption json) {
    Map<String, String> accounts = new LinkedHashMap<>();
    for (Family family : Families.all()) {
      family
          .accountOf(key)
          .map(AccountAddress::text)
          .ifPresent(address -> {
            json.printText(
                String.format(
                    Locale.ROOT, "%-9s %s", family.traits().texts().addressLabel(), address));
            accounts.put(family.traits().name(), address);
          });
    }
    json.printText("Keystore  " + keystore);
    return accounts;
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
    Map<String, String> accounts = printIdentity(key, keystore, json);
    List<Balance> balances = new ArrayList<>();
    try (chains) {
      for (AccountChains.Chain chain : chains.connect()) {
        NetworkId id = chain.network().id();
        if (chain.family().accountOf(key).isEmpty()) {
          warn("this account does not exist on " + id.label());
          continue;
        }
        AccountBalance balance = chain.network().balance(key);
        balance.signingObstacle().ifPresent(this::warn);
        Currency currency = chain.currency();
        json.printText(
            ("Balance   " + currency.exact(balance.total()))
                + (" on " + id.label())
                + balance
                    .spendable()
                    .map(part -> "; " + currency.exact(part) + " can be spent")
                    .orElse(""));
        balances.add(
            new Balance(
                id.chain(), balance.total(), balance.spendable(), balance.signingObstacle()));
      }
    }
    json.print(new Shown(hexAddress(key), accounts, keystore.toString(), balances));
    return ExitCode.OK;
  }

  private static Optional<String> hexAddress(AccountKey key) {
    return key instanceof BridgeKey own
        ? Optional.of(Eip55.checksummed(own.address()))
        : Optional.empty();
  }
}
