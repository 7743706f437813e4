package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.holder.AcceptOption;
import dev.mallard.cli.setup.LedgerFile;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.flow.connect.AdmittedKeys;
import dev.mallard.operations.flow.connect.Connection;
import dev.mallard.operations.flow.connect.ConnectionTerms;
import dev.mallard.operations.flow.connect.Dialog;
import dev.mallard.operations.flow.connect.LedgerConnection;
import dev.mallard.operations.flow.connect.WaitProgress;
import dev.mallard.operations.flow.connect.WaitingConnection;
import dev.mallard.operations.flow.register.LimitSetup;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard connect} command, which registers each chain's validator set, token bridge and
 * tokens on the other chain.
 */
@Command(
    name = "connect",
    description = {
      "Register each chain's validator set, token bridge and tokens on the other chain.",
      "On a chain without an epoch, lists the registered validators and starts the first epoch with"
          + " them.",
      "Sets the rate limit of --limit for each token and direction that has none."
    },
    footer = {
      "",
      "Every step is irreversible, and is verified against both chains first.",
      "Each chain's administrator performs that chain's steps. If they are different accounts, each"
          + " runs this once with --wait, or they run it in turn until it exits with 0 instead of"
          + " 75. Always list the chains in the same order."
    })
public final class ConnectCommand extends BaseCommand {
  private static final long TIMEOUT_SECONDS_MAX = Duration.ofDays(7).toSeconds();

  @Parameters(
      arity = "2",
      paramLabel = "CHAIN",
      converter = ChainSource.class,
      description =
          "The two chain files written by `mallard deploy`. One may instead be a ledger file"
              + " written by `mallard ledger describe`."
              + ChainSource.HELP)
  private List<Path> files = List.of();

  @Option(
      names = "--wei-per-gas",
      paramLabel = "N",
      description =
          "The price that a message pays per unit of gas, in wei of the first chain (default: the"
              + " higher of the two chains' current gas prices). The first chain must be an EVM"
              + " chain.")
  private @Nullable BigInteger weiPerGas;

  @Option(
      names = "--coin-value",
      converter = Converters.Decimal.class,
      paramLabel = "N",
      description =
          "The value of one native token of the first chain in native tokens of the second."
              + " Required until both chains have a price of messages, which depends on it and can later change only slowly.")
  private @Nullable BigDecimal coinValue;

  @Option(
      names = "--leave-out",
      paramLabel = "KEY",
      converter = Converters.Address.class,
      description =
          "The bridge key of a registered candidate to exclude; may be given more than once.")
  private List<BridgeAddress> excludedKeys = List.of();

  @Option(
      names = "--admit",
      paramLabel = "[CHAIN=]KEY",
      description =
          "The bridge key of an expected validator; give it once for each. All other keys of its chain are"
              + " excluded. With --yes, required to begin a first epoch. CHAIN is a name or ID (default: the one chain"
              + " on which KEY has registered).")
  private List<String> admissions = List.of();

  @Option(
      names = "--hand-over",
      description = {
        "After connecting, irreversibly transfer administration to the chain's validators: see"
            + " `mallard council`.",
        "Use it only after all other chains are connected. Algorand has no council, so its"
            + " administrator stays."
      })
  private boolean isHandOverRequested;

  @Option(
      names = "--wait",
      description = {
        "Wait for the other chain's administrator, and finish in one run. The validators of both chains must have registered.",
        "Shows both lists of validators at the start, and stops if either changes, also with --yes. --leave-out may then name keys of either chain."
      })
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long --wait waits in total, at most a week (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 7_200;

  @Mixin private AcceptOption risks = new AcceptOption();

  @Mixin private LimitOptions limitOptions = new LimitOptions(risks::accepts);
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    require(
        coinValue == null || coinValue.signum() > 0,
        "--coin-value " + coinValue + " must be greater than 0");
    require(
        weiPerGas == null || weiPerGas.signum() >= 0,
        "--wei-per-gas " + weiPerGas + " is negative");
    require(
        timeoutSeconds > 0 && timeoutSeconds <= TIMEOUT_SECONDS_MAX,
        "--timeout " + timeoutSeconds + " is not between 1 and " + TIMEOUT_SECONDS_MAX);
    require(
        !wait || !options.isExporting(),
        "--wait checks both chains just before each transaction, which --export cannot: omit --wait, and repeat the command after each file");
    if (!wait) {
      warnOfUnused("without --wait", "--timeout");
    }
    for (String admission : admissions) {
      BridgeAddress key = admittedKey(admission);
      require(!excludedKeys.contains(key), "--admit and --leave-out both name " + key.toHex());
    }
    for (List<Path> pair : List.of(files, files.reversed())) {
      Optional<LedgerFile> ledger = LedgerFile.read(pair.getLast());
      if (ledger.isPresent()) {
        warnOfUnused("for a ledger, which has no native token", "--coin-value");
        warnOfUnused("for a ledger, which has no tokens", LimitOptions.NAMES);
        warnOfUnused("for a ledger, whose owner acts afterwards", "--wait");
        return connect(Families.read(pair.getFirst()), ledger.get());
      }
    }
    ChainDescriptor firstFile = Families.read(files.getFirst());
    ChainDescriptor secondFile = Families.read(files.getLast());
    AccountKey key = options.openAccount();
    try {
      return exitCode(connect(firstFile, secondFile, key));
    } catch (ConnectionTerms.Unsuitable | LimitSetup.Unchosen unsuitable) {
      throw usageError(String.valueOf(unsuitable.getMessage()));
    }
  }

  private Dialog.Result connect(
      ChainDescriptor firstFile, ChainDescriptor secondFile, AccountKey key) throws IOException {
    Dialog dialog = new CommandDialog(options);
    ConnectionTerms terms = terms(List.of(firstFile, secondFile));
    if (wait) {
      if (!options.isDryRun()) {
        dialog.println(
            "If this command is interrupted, repeat it: it skips the steps that are complete.");
      }
      WaitingConnection connection =
          new WaitingConnection(() -> open(firstFile), () -> open(secondFile), key, terms, dialog);
      return options.isDryRun()
          ? connection.preview()
          : connection.run(new WaitProgress(Duration.ofSeconds(timeoutSeconds), dialog::println));
    }
    return new Connection(open(firstFile).as(key), open(secondFile).as(key), terms, dialog).run();
  }

  private int connect(ChainDescriptor file, LedgerFile ledger) throws IOException {
    AccountKey key = options.open();
    try {
      Dialog.Result end =
          new LedgerConnection(
                  open(file).as(key),
                  ledger.validators(),
                  terms(List.of(file)),
                  new CommandDialog(options))
              .run();
      if (end.isDone()) {
        println(
            "Next: the ledger's owner runs `mallard ledger connect`. Each validator here needs this"
                + " in node.toml:");
        println(NodeFolder.remoteOf(ledger.id(), ledger.contacts()));
      }
      return exitCode(end);
    } catch (ConnectionTerms.Unsuitable unsuitable) {
      throw usageError(String.valueOf(unsuitable.getMessage()));
    }
  }

  private ConnectionTerms terms(List<ChainDescriptor> chains) {
    return new ConnectionTerms(
        Optional.ofNullable(coinValue),
        Optional.ofNullable(weiPerGas),
        Set.copyOf(excludedKeys),
        new AdmittedKeys(admissions.stream().map(text -> admission(text, chains)).toList()),
        options.isDryRun() || !isGiven("--yes"),
        limitOptions,
        risks::accepts,
        isHandOverRequested);
  }

  private AdmittedKeys.Entry admission(String text, List<ChainDescriptor> chains) {
    int split = text.lastIndexOf('=');
    if (split < 0) {
      return new AdmittedKeys.Entry(Optional.empty(), admittedKey(text));
    }
    try {
      long id = ChainName.resolve(text.substring(0, split), chains);
      RsmId chain = new TokenChoice(this).chain("--admit", id, chains).id();
      return new AdmittedKeys.Entry(Optional.of(chain), admittedKey(text));
    } catch (IllegalArgumentException unknown) {
      throw usageError("--admit: " + unknown.getMessage());
    }
  }

  private BridgeAddress admittedKey(String admission) {
    return address("--admit", admission.substring(admission.lastIndexOf('=') + 1));
  }

  /**
   * Opens a chain without verifying its chain id, because the later comparison of the two chains
   * reports a wrong id.
   */
  private Deployment open(ChainDescriptor file) throws IOException {
    return openChains().openUnchecked(file);
  }

  private int exitCode(Dialog.Result end) {
    if (end == Dialog.Result.UNFINISHED) {
      options.markUnfinished();
    }
    return switch (end) {
      case REFUSED -> ExitCode.FAILED;
      case EXPORTED -> ExitCode.UNFINISHED;
      case DONE, UNFINISHED, ONLY_SHOWN -> ExitCode.OK;
    };
  }

  /**
   * Shows the connection's progress and plans on the command's terminal, and executes the plans as
   * {@code --yes} and {@code --dry-run} direct.
   */
  record CommandDialog(TransactionOptions options) implements Dialog {
    @Override
    public void println(String line) {
      options.println(line);
    }

    @Override
    public Dialog.Result execute(List<? extends Plan> plans) throws IOException {
      try {
        return switch (options.executor().execute(plans)) {
          case Execution.Executed _ -> Dialog.Result.DONE;
          case Execution.OnlyShown _ -> Dialog.Result.ONLY_SHOWN;
          case Execution.Declined _ -> Dialog.Result.REFUSED;
          case Execution.Exported _ -> Dialog.Result.EXPORTED;
          case Execution.Skipped _, Execution.Completed _ ->
              throw new IllegalStateException(
                  "a connection has no optional step, and no last plan");
        };
      } catch (TransactionOptions.NoTerminalException permanent) {
        throw new Refusal(permanent);
      }
    }
  }
}
