package dev.mallard.cli.common;

import dev.mallard.cli.signing.ExportOptions;
import dev.mallard.cli.signing.SignerOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.ExportAccount;
import dev.mallard.keys.ExternalAccount;
import dev.mallard.keys.StoredKey;
import dev.mallard.keys.WalletAccount;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.ExportRequest;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options of commands that send transactions. They select the paying account, and say whether
 * its plans are confirmed, only shown, or exported.
 */
public final class TransactionOptions extends CommandSupport {
  private final Terminal terminal = Terminal.ofProcess();

  @Mixin private AccountOptions account = new AccountOptions();
  @Mixin private ExportOptions export = new ExportOptions();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Only show the planned transactions and their cost.")
  private boolean dryRun;

  private @Nullable Executor executor;
  private boolean isUnfinished;
  private boolean isRefunded;

  /** The options that select the account and its signer. */
  public static final List<String> ACCOUNT_NAMES =
      Stream.of(
              List.of("--key", "--password-file", "--account"),
              SignerOptions.NAMES,
              ExportOptions.NAMES)
          .flatMap(List::stream)
          .toList();

  /**
   * The names of this class's command-line options. A command that sends no transaction uses the
   * list to warn that they have no effect.
   */
  public static final List<String> NAMES =
      Stream.concat(ACCOUNT_NAMES.stream(), Stream.of("--yes", "--dry-run")).toList();

  /** The options that select the account and its key. */
  public static final class AccountOptions extends CommandSupport {
    /**
     * The mutually exclusive options that say how the account signs. Only a command that sends
     * transactions has {@code --export}.
     */
    private static final List<String> SOURCES =
        List.of("--key", "--signer", "--wallet", ExportOptions.EXPORT);

    private final Terminal terminal = Terminal.ofProcess();

    @Option(
        names = "--key",
        paramLabel = "FILE",
        converter = Converters.SecretPath.class,
        description = {
          "The paying account's keystore, from `mallard key`, geth or a wallet. Its password is read"
              + " from --password-file, or else from FILE with the extension .password, or else"
              + " prompted for."
        })
    private @Nullable Path keystore;

    @Option(
        names = "--password-file",
        paramLabel = "FILE",
        description = "A one-line file with the keystore's password.")
    private @Nullable Path passwordFile;

    @Option(
        names = "--account",
        paramLabel = "ADDRESS",
        converter = Converters.Account.class,
        description =
            "The account to act as, if no key implies it, as with --wallet. On Algorand, also an account that was rekeyed to the key.")
    private @Nullable AccountAddress account;

    @Mixin private SignerOptions signer = new SignerOptions();

    /** Returns whether the user has said how the account signs. */
    public boolean isChosen() {
      return SOURCES.stream().anyMatch(this::isGiven);
    }

    /** Opens the account, with a keystore to use if the options name no signer. */
    public AccountKey open(Optional<Path> defaultKeystore) throws IOException {
      List<String> sources = SOURCES.stream().filter(this::isGiven).toList();
      require(sources.size() <= 1, "give only one of " + String.join(" and ", sources));
      require(
          passwordFile == null || keystore != null || sources.isEmpty(),
          "--password-file needs --key");
      Optional<ExternalAccount> external = signer.open(this::walletAddress, this::usageError);
      if (isGiven(ExportOptions.EXPORT)) {
        return exportAccount();
      }
      AccountKey key = external.isPresent() ? external.get() : openStored(defaultKeystore);
      return account == null || key instanceof WalletAccount
          ? key
          : Families.rekeyed(account, key, this::usageError);
    }

    private StoredKey openStored(Optional<Path> defaultKeystore) throws IOException {
      Path key =
          Optional.ofNullable(keystore)
              .or(() -> defaultKeystore)
              .orElseThrow(() ->
                  new IOException(
                      "give the keystore of the paying account with --key, or use --signer, --wallet or --export"));
      return openKeystore(terminal, key, passwordFile);
    }

    private ExportAccount exportAccount() {
      if (account == null) {
        throw usageError("--export needs --account: a Safe, or an Algorand account");
      }
      if (!account.family().equals(ChainDescriptor.DEFAULT_FAMILY)) {
        return new ExportAccount.Algorand(account.text());
      }
      ExportOptions.WINDOW_NAMES.forEach(name ->
          require(!isGiven(name), name + " is for Algorand: a Safe's transactions do not expire"));
      return new ExportAccount.Safe(account.address());
    }

    private BridgeAddress walletAddress() {
      if (account == null || !account.family().equals(ChainDescriptor.DEFAULT_FAMILY)) {
        throw usageError("--wallet needs --account with an EVM address");
      }
      return account.address();
    }
  }

  /**
   * The idempotency key option, for a command that would otherwise pay again when it is repeated
   * after its success.
   */
  public static final class Payment {
    public static final String KEY = "--idempotency-key";

    @Option(
        names = KEY,
        paramLabel = "TEXT",
        description =
            "Pay only once for this key, such as an order number: a repeat on this machine finishes or reports the first payment. A new key makes a new payment, even while an equal one is unfinished.")
    private @Nullable String key;

    public Optional<String> key() {
      return Optional.ofNullable(key);
    }
  }

  /** Marks a command whose transactions replace the account's pending ones, as a pause must. */
  public interface Urgent {}

  /** Gives the command its executor, before it runs. */
  public void use(Executor ofCommand) {
    executor = ofCommand;
  }

  /** Returns the executor of the running command, which follows these options. */
  public Executor executor() {
    return Objects.requireNonNull(executor);
  }

  /**
   * Records whether the command's payment is refunded to its payer. If so, repeating the command
   * makes a new payment.
   */
  public void setRefunded(boolean goesBack) {
    isRefunded = goesBack;
  }

  public boolean isRefunded() {
    return isRefunded;
  }

  /** Returns whether the executor writes unsigned transactions to a file, instead of sending. */
  public boolean isExporting() {
    return isGiven(ExportOptions.EXPORT);
  }

  public Optional<ExportRequest> exportRequest() {
    return export.request(this::usageError);
  }

  public boolean isDryRun() {
    return dryRun;
  }

  /**
   * Records that another account must still act, so that the command does not exit with 0. This is
   * ignored in a dry run, which changes nothing anyway. It is also ignored with {@code --export},
   * because the user repeats that for as long as the exit code reports unfinished work.
   */
  public void markUnfinished() {
    isUnfinished = !dryRun && !isExporting();
  }

  public boolean isUnfinished() {
    return isUnfinished;
  }

  /** Returns the file given with {@code --key}. */
  public Optional<Path> keystore() {
    return Optional.ofNullable(account.keystore);
  }

  /** Opens the account that the options select, and fails unless it has an EVM address. */
  public AccountKey open() throws IOException {
    return open(Optional.empty());
  }

  /**
   * Opens the account that the options select, or the default keystore if they name no signer. It
   * fails unless the account has an EVM address.
   */
  public AccountKey open(Optional<Path> defaultKeystore) throws IOException {
    AccountKey key = openAccount(defaultKeystore);
    BridgeAddress _ = key.evmAddress();
    return key;
  }

  /** Opens the given keystore, which must hold a secp256k1 key. */
  public static BridgeKey open(Terminal terminal, Path key, @Nullable Path file)
      throws IOException {
    return openKeystore(terminal, key, file).secp256k1();
  }

  /** Opens the account that the options select, for any kind of chain. */
  public AccountKey openAccount() throws IOException {
    return openAccount(Optional.empty());
  }

  /**
   * Opens the account that the options select, for any kind of chain. It uses the default keystore
   * if they name no signer.
   */
  public AccountKey openAccount(Optional<Path> defaultKeystore) throws IOException {
    return account.open(defaultKeystore);
  }

  /**
   * Opens the given keystore.
   *
   * @param file the password file; if null, the password is read from the default file beside the
   *     keystore, or else prompted for
   */
  public static StoredKey openKeystore(Terminal terminal, Path key, @Nullable Path file)
      throws IOException {
    if (Files.notExists(key)) {
      throw new IOException(
          "keystore "
              + key
              + " does not exist; `mallard key new` and `mallard key import` make one");
    }
    Path defaultFile = defaultPasswordFile(key);
    if (file != null || Files.exists(defaultFile)) {
      return BridgeKeystore.loadAny(
          key, file == null ? defaultFile : file, SignatureSchemes.fastest());
    }
    String password =
        terminal
            .askSecret("Password of " + key + ": ")
            .orElseThrow(() ->
                new IOException(
                    "no password for "
                        + key
                        + ": type it in a terminal, or give --password-file (default: "
                        + defaultFile
                        + ")"));
    return BridgeKeystore.open(key, password, SignatureSchemes.fastest());
  }

  /** Returns a keystore's default password file: its path with the extension {@code .password}. */
  public static Path defaultPasswordFile(Path key) {
    String name = String.valueOf(key.getFileName());
    int dot = name.lastIndexOf('.');
    return key.resolveSibling((dot < 0 ? name : name.substring(0, dot)) + ".password");
  }

  /**
   * Returns the writer for listing planned transactions and their progress. It is standard output,
   * or standard error if {@code --json} reserves standard output for the JSON document.
   */
  public PrintWriter progressWriter() {
    return command().getParseResult().matchedOptionValue("--json", false) ? err() : out();
  }

  /** Returns a consumer that prints each progress line immediately, indented. */
  public static Consumer<String> progress(PrintWriter out) {
    return line -> out.println("  " + line);
  }

  /** Asks a question on the terminal, unless {@code --yes} has answered it. */
  public boolean confirms(String question) throws IOException {
    // If no option names a signer, the command uses a local test network's default key, which needs
    // no confirmation.
    if (yes || !account.isChosen()) {
      return true;
    }
    return terminal
        .ask(question + " [y/N] ")
        .orElseThrow(NoTerminalException::new)
        .strip()
        .toLowerCase(Locale.ROOT)
        .startsWith("y");
  }

  /**
   * Asks for one confirmation that also covers all later ones of this run, and returns the answer.
   */
  public boolean confirmsAll(String question) throws IOException {
    yes = confirms(question);
    return yes;
  }

  /** Signals that a plan needs a confirmation, and that there is no terminal to ask on. */
  public static final class NoTerminalException extends IOException {
    private static final long serialVersionUID = 1L;

    NoTerminalException() {
      super("there is no terminal to confirm on: add --yes");
    }
  }
}
