package dev.mallard.cli.common;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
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
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.flow.send.ExportRequest;
import dev.mallard.operations.flow.send.Runner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options and logic shared by commands that send transactions: selects the paying account, and
 * shows the planned transactions and their cost before sending them.
 */
public final class TransactionOptions extends CommandSupport {
  private final Terminal terminal = Terminal.ofProcess();

  @Mixin private AccountOptions account = new AccountOptions();
  @Mixin private ExportOptions export = new ExportOptions();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Only show the planned transactions and their cost.")
  private boolean dryRun;

  private boolean isUnfinished;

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
    /** The options that each say how the account signs. Only a sending command has the last. */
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

  /** The option of a command that pays again when it is repeated after its success. */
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

  /** The result of executing a transaction plan. */
  public enum Result {
    DONE,
    ONLY_SHOWN,
    REFUSED;

    public boolean isDone() {
      return this == DONE;
    }

    public int exitCode() {
      return this == REFUSED ? ExitCode.FAILED : ExitCode.OK;
    }
  }

  /** Returns whether {@link #execute} writes a file and ends the command, instead of sending. */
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
   * Notes that another account must still act, so that the command does not exit with 0. A dry run
   * changes nothing anyway, and an export is repeated for as long as it reports unfinished work.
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

  /** Like {@link #openAccount()}, for a command that acts only on EVM chains. */
  public AccountKey open() throws IOException {
    return open(Optional.empty());
  }

  /** Like {@link #open()}, with a keystore to use if the options name no signer. */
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

  /** Opens the account that the options select, for any family. */
  public AccountKey openAccount() throws IOException {
    return openAccount(Optional.empty());
  }

  /** Like {@link #openAccount()}, with a keystore to use if the options name no signer. */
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

  /**
   * Executes the whole work of a command that would refuse or redo it when repeated. With {@code
   * --export}, the repeat that finds it executed ends as soon as it opens the account on that
   * chain. Its last step must send one transaction.
   */
  public Result executeLast(Plan plan) throws IOException {
    Runner.current().orElseThrow().markLastPlan();
    return execute(plan);
  }

  public Result execute(Plan plan) throws IOException {
    return execute(List.of(plan));
  }

  /**
   * Prints the plans' transactions that have not been made yet, with their cost, and sends them
   * unless this is a dry run. If a signer was named without {@code --yes}, asks for confirmation
   * first.
   */
  public Result execute(List<? extends Plan> plans) throws IOException {
    PrintWriter out = progressWriter();
    Runner runner = Runner.current().orElseThrow();
    runner.prepare(List.copyOf(plans));
    List<Plan> open = new ArrayList<>();
    for (Plan plan : plans) {
      Plan remaining = plan.remaining();
      if (!remaining.descriptions().isEmpty()) {
        open.add(remaining);
        show(remaining, out);
      }
    }
    if (open.isEmpty()) {
      return Result.DONE;
    }
    runner.announceBlockers(open);
    if (dryRun) {
      return Result.ONLY_SHOWN;
    }
    if (!confirms("Continue?")) {
      out.println("Cancelled: this plan was not sent.");
      return Result.REFUSED;
    }
    runner.execute(open, progress(out));
    return Result.DONE;
  }

  /** Returns a consumer that prints each progress line immediately, indented. */
  public static Consumer<String> progress(PrintWriter out) {
    return line -> out.println("  " + line);
  }

  /** Asks a question on the terminal, unless {@code --yes} has answered it. */
  public boolean confirms(String question) throws IOException {
    // Only the default key needs no confirmation, because it belongs to a test network.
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

  /** Asks one question in place of all later ones, and returns the answer. */
  public boolean confirmsAll(String question) throws IOException {
    yes = confirms(question);
    return yes;
  }

  /** Prints a plan, and fails if its payer cannot afford it. */
  static void show(Plan plan, PrintWriter out) throws IOException {
    Plan.Estimate estimate = plan.estimate();
    Currency currency = estimate.currency();
    boolean sends = estimate.sent().signum() > 0;
    String sent = currency.exact(estimate.sent());
    String fees = currency.estimate(estimate.fees());
    String costs =
        estimate.mayIncludeDeposits()
            ? "network fees and any deposits (minimum balances)"
            : "network costs";
    String balance = currency.balance(estimate.balance());
    out.println("On " + chainLabel(estimate.chain()) + ", account " + estimate.payer() + " will");
    plan.descriptions().forEach(step -> out.println("  - " + step));
    String paid = sends ? sent : "no network costs";
    String needed = "the " + sent + " that it sends";
    if (estimate.fees().signum() != 0) {
      paid = (sends ? sent + ", plus " : "") + fees + " in " + costs;
      needed = fees + " for " + costs + (sends ? ", plus " + needed : "");
    }
    out.println("  It pays " + paid + "; it has " + balance + ".");
    plan.permanentEffects()
        .forEach(effect -> out.println("  Permanent: " + Printable.of(effect) + "."));
    if (estimate.balance().compareTo(estimate.cost()) < 0) {
      throw new IOException(
          ("account " + estimate.payer() + " on " + chainLabel(estimate.chain()))
              + (" has " + balance + " and needs " + needed)
              + ": fund it with `mallard key send`");
    }
  }

  /** Signals that a plan needs a confirmation, and that there is no terminal to ask on. */
  public static final class NoTerminalException extends IOException {
    private static final long serialVersionUID = 1L;

    NoTerminalException() {
      super("there is no terminal to confirm on: add --yes");
    }
  }
}
