package dev.mallard.app.cli;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.BridgeKeystore;
import dev.mallard.certify.SignatureSchemes;
import dev.mallard.config.Amounts;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * What commands that send transactions have in common: whose account pays, and that they say what
 * they will do and what it costs before they do it.
 */
final class TransactionOptions extends CommandSupport {
  private final Terminal terminal = Terminal.ofProcess();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      converter = Converters.SecretPath.class,
      description = {
        "The paying account's keystore, from `mallard key`, geth or a wallet. Its password is in FILE",
        "with the ending .password, or in --password-file, or is asked for."
      })
  private @Nullable Path chosen;

  @Option(names = "--password-file", paramLabel = "FILE", description = "One line: the password.")
  private @Nullable Path passwordFile;

  @Option(names = "--yes", description = "Goes on without asking.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Only says what would be done, and what it costs.")
  private boolean dryRun;

  /** These options, for a run that sends nothing. */
  static final List<String> NAMES = List.of("--key", "--password-file", "--yes", "--dry-run");

  /** What became of the work. */
  enum End {
    DONE,
    ONLY_SHOWN,
    REFUSED;

    boolean isDone() {
      return this == DONE;
    }

    int exitCode() {
      return this == REFUSED ? ExitCode.FAILED : ExitCode.OK;
    }
  }

  boolean isDryRun() {
    return dryRun;
  }

  /** Opens the keystore. */
  BridgeKey open() throws IOException {
    return open(Optional.empty());
  }

  /** Opens the keystore, or the given one if none was chosen. */
  BridgeKey open(Optional<Path> usual) throws IOException {
    Path key =
        Optional.ofNullable(chosen)
            .or(() -> usual)
            .orElseThrow(
                () -> new IOException("give the keystore of the paying account with --key"));
    return open(terminal, key, passwordFile);
  }

  /**
   * Opens any keystore.
   *
   * @param file its password; if missing, it is beside the keystore or asked for
   */
  static BridgeKey open(Terminal terminal, Path key, @Nullable Path file) throws IOException {
    if (Files.notExists(key)) {
      throw new IOException(
          "keystore "
              + key
              + " does not exist; `mallard key new` and `mallard key import` make one");
    }
    Path beside = beside(key);
    if (file != null || Files.exists(beside)) {
      return BridgeKeystore.load(key, file == null ? beside : file, SignatureSchemes.fastest());
    }
    String password =
        terminal
            .askSecret("Password of " + key + ": ")
            .orElseThrow(() ->
                new IOException(
                    "no password for "
                        + key
                        + ": write it into "
                        + beside
                        + ", readable for you alone"));
    return BridgeKeystore.open(key, password, SignatureSchemes.fastest());
  }

  /** Where a keystore's password is looked for. */
  static Path beside(Path key) {
    String name = String.valueOf(key.getFileName());
    int dot = name.lastIndexOf('.');
    return key.resolveSibling((dot < 0 ? name : name.substring(0, dot)) + ".password");
  }

  /** For the plan and its progress: standard error if {@code --json} takes standard output. */
  PrintWriter dialog() {
    return command().getParseResult().matchedOptionValue("--json", false) ? err() : out();
  }

  End carryOut(TransactionPlan work) throws IOException {
    return carryOut(List.of(work));
  }

  /** Shows what is left to do, asks, and does it. */
  End carryOut(List<TransactionPlan> works) throws IOException {
    PrintWriter out = dialog();
    List<TransactionPlan> open = new ArrayList<>();
    for (TransactionPlan work : works) {
      TransactionPlan left = work.open();
      if (!left.steps().isEmpty()) {
        open.add(left);
        show(left, out);
      }
    }
    if (open.isEmpty()) {
      return End.DONE;
    }
    if (dryRun) {
      return End.ONLY_SHOWN;
    }
    // Without a key of one's own there is nothing of one's own to spend.
    if (!yes && chosen != null && !isAgreed()) {
      return End.REFUSED;
    }
    for (TransactionPlan work : open) {
      work.chain().reportTo(progress(out));
      work.carryOut(step -> progress(out).accept("done: " + step.what()));
    }
    return End.DONE;
  }

  /** Shows each line at once. */
  static Consumer<String> progress(PrintWriter out) {
    return line -> out.println("  " + line);
  }

  private boolean isAgreed() throws IOException {
    return terminal
        .ask("Go on? [y/N] ")
        .orElseThrow(() -> new IOException("there is no terminal to confirm on: add --yes"))
        .strip()
        .toLowerCase(Locale.ROOT)
        .startsWith("y");
  }

  private static void show(TransactionPlan work, PrintWriter out) throws IOException {
    Wallet payer = work.payer();
    BigInteger balance = work.chain().balance(payer.address());
    BigInteger cost = work.cost();
    out.println("On chain " + work.chain().chainId() + ", account " + payer.address() + " will");
    for (Step step : work.steps()) {
      out.println("  - " + step.what());
    }
    out.println(
        "  for about "
            + Amounts.rounded(cost)
            + " native tokens; it has "
            + Amounts.rounded(balance)
            + ".");
    if (balance.compareTo(cost) < 0) {
      throw new IOException(
          "account "
              + payer.address()
              + " on chain "
              + work.chain().chainId()
              + " has "
              + Amounts.rounded(balance)
              + " native tokens and needs about "
              + Amounts.rounded(cost)
              + ": send it some with `mallard key send`");
    }
  }
}
