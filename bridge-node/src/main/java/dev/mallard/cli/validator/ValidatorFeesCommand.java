package dev.mallard.cli.validator;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.NodeConfig;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.validator.AmountText;
import dev.mallard.operations.flow.validator.CurrencyJson;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard validator fees}: shows and claims the fees that a validator has earned on remote
 * chains.
 */
@Command(
    name = "fees",
    description = {
      "Show the fees that a validator has earned on each remote chain, and claim them.",
      "They are paid to the bridge key's account there; --key pays the gas."
    },
    footer = {
      "",
      "Without node.toml, give --bridge-key, and the chains with --chain or --dir.",
      "If one chain fails, the command continues with the others and exits with 1."
    })
final class ValidatorFeesCommand extends BaseCommand {
  /** The maximum number of epochs that one run reads on each chain. */
  private static final long EPOCHS_MAX = 1_000;

  @Mixin private ConfigOptions config = new ConfigOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  @Option(
      names = "--bridge-key",
      converter = Converters.Address.class,
      paramLabel = "ADDRESS",
      description =
          "The bridge key that earned the fees, for example a former one (default: this node's).")
  private Optional<BridgeAddress> chosenKey = Optional.empty();

  @Option(
      names = "--to-epoch",
      paramLabel = "EPOCH",
      description =
          "The last of the " + EPOCHS_MAX + " epochs that are read (default: the newest).")
  private Optional<Long> toEpoch = Optional.empty();

  @Option(
      names = "--claim",
      description = "Claim the fees that are due, with one transaction per epoch.")
  private boolean claims;

  @Option(
      names = "--include-small",
      description = "Also claim amounts that are below the gas cost of their claim.")
  private boolean includesSmall;

  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin private JsonOption json = new JsonOption();

  private final List<Account> accounts = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  private final List<ChainDescriptor> files = new ArrayList<>();
  private Optional<AccountKey> payer = Optional.empty();

  record Report(
      boolean ok,
      BridgeAddress bridgeKey,
      List<Account> accounts,
      List<String> notes,
      List<String> errors) {}

  record Account(
      long chain,
      RsmId validatorOf,
      long firstEpoch,
      long lastEpoch,
      BigInteger due,
      BigInteger claimed,
      List<Earned> epochs,
      Optional<String> paidTo,
      Optional<CurrencyJson> currency) {
    Account withClaimed(BigInteger amount) {
      return new Account(
          chain, validatorOf, firstEpoch, lastEpoch, due, amount, epochs, paidTo, currency);
    }
  }

  record Earned(
      long epoch, BigInteger byStake, BigInteger forDeliveries, BigInteger paid, BigInteger due) {
    static Earned of(EpochFees fees) {
      return new Earned(
          fees.epoch(), fees.byStake(), fees.forDeliveries(), fees.paid(), fees.due());
    }
  }

  @Override
  public Integer call() throws IOException {
    Optional<BridgeAddress> key = chosenKey;
    require(toEpoch.orElse(1L) >= 1, "--to-epoch: the first epoch is 1");
    boolean hasNodeConfig =
        isGiven("--config")
            || (Files.exists(config.file()) && (key.isEmpty() || !bridge.isChosen()));
    if (!claims) {
      warnOfUnused("without --claim", TransactionOptions.NAMES);
      warnOfUnused("without --claim", "--include-small");
    }
    if (!hasNodeConfig) {
      warnOfUnused("without a node.toml", "--set");
      return processFromChainFiles(
          key.orElseThrow(() ->
              new IOException(
                  "there is no node.toml here: name one with --config, or a validator with"
                      + " --bridge-key")));
    }
    Optional<NodeConfig> node = config.load();
    if (node.isEmpty()) {
      return ExitCode.CONFIG;
    }
    return processFromConfig(
        node.get(),
        key.isPresent()
            ? key.get()
            : node.get().identity().key().open(SignatureSchemes.fastest()).address());
  }

  private int processFromConfig(NodeConfig node, BridgeAddress key) throws IOException {
    List<ChainDescriptor> chosen = bridge.isChosen() ? bridge.findDescriptors() : List.of();
    List<ChainDescriptor> configured = ConfiguredChains.read(node);
    files.addAll(chosen);
    files.addAll(configured);
    List<NodeChain> chains = new ArrayList<>();
    for (NodeConfig.Remote remote : node.remotes()) {
      if (!remote.hasContracts()) {
        note(chainTitle(remote.id()) + " has no contracts, and pays no fees.");
      } else {
        chains.add(
            ChainDescriptor.find(chosen, remote.id())
                .map(NodeChain::of)
                .or(() -> NodeChain.remote(remote, configured))
                .orElseThrow(() ->
                    new IOException(
                        "this command does not support the family of " + chainLabel(remote.id()))));
      }
    }
    return processChains(chains, key, Optional.of(node.chain().id()));
  }

  /**
   * Shows and, with {@code --claim}, claims the key's fees on the chains given by chain files.
   * Without a node configuration it is unknown which chain the key validates, so each chain's
   * Outbox is queried once for every chain connected to it.
   */
  private int processFromChainFiles(BridgeAddress key) throws IOException {
    files.addAll(bridge.findDescriptors());
    List<NodeChain> chains = files.stream().map(NodeChain::of).toList();
    if (chains.isEmpty()) {
      throw new IOException("fees are held on the remote chain: give its file with --chain");
    }
    return processChains(chains, key, Optional.empty());
  }

  /** Lists the chains whose validators can earn fees from a chain's Outbox. */
  private List<RsmId> earners(Deployment chain, List<NodeChain> given) throws IOException {
    List<RsmId> earners =
        chain.outbox().destinations().stream().map(id -> new RsmId(id.longValueExact())).toList();
    if (earners.isEmpty()) {
      note(chain.file().title() + " is not connected to any chain.");
    }
    for (RsmId other : earners) {
      if (given.stream().noneMatch(each -> each.id().equals(other))) {
        note("Fees held on " + chainLabel(other) + " are not shown: add its file with --chain.");
      }
    }
    return earners;
  }

  private Deployment open(NodeChain chain) throws IOException {
    if (chain.endpoints().isEmpty()) {
      throw new IOException("no RPC endpoint is configured: give the chain's file with --chain");
    }
    Optional<String> needsFile =
        chain.family().traits().texts().whyUnsupported(Feature.FEES_WITHOUT_CHAIN_FILE);
    if (chain.file().isEmpty() && needsFile.isPresent()) {
      throw new IOException(needsFile.get());
    }
    return chain.open(openChains());
  }

  private static Optional<String> whyNoHistory(Family family) {
    return family.traits().texts().whyUnsupported(Feature.FEE_HISTORY);
  }

  private int processChains(List<NodeChain> chains, BridgeAddress key, Optional<RsmId> own)
      throws IOException {
    checkToEpoch(chains);
    payer = claims ? Optional.of(options.openAccount()) : Optional.empty();
    report("Fees of bridge key " + key.toHex() + ", in the paying chain's native tokens.");
    boolean isComplete = true;
    for (NodeChain chain : chains) {
      report("");
      try {
        Deployment paying = open(chain);
        if (payer.isPresent() && options.isExporting()) {
          // This finds an executed file, also if nothing is due any more.
          var _ = paying.as(payer.get());
        }
        for (RsmId validatorChain :
            own.isPresent() ? List.of(own.get()) : earners(paying, chains)) {
          isComplete &= showAndClaim(paying, validatorChain, key);
          if (options.executor().exportedFile().isPresent()) {
            return ExitCode.UNFINISHED;
          }
        }
      } catch (IOException failed) {
        isComplete = false;
        errors.add(chainLabel(chain.id()) + ": " + failed.getMessage());
        err().println(chain.label() + ": " + failed.getMessage());
      }
    }
    json.print(new Report(isComplete, key, accounts, notes, errors));
    return isComplete ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Shows the fees that one chain holds for a validator of {@code validatorChain} and, with {@code
   * --claim}, claims the unpaid ones. Returns false if the user declined to send the transactions.
   */
  private boolean showAndClaim(Deployment chain, RsmId validatorChain, BridgeAddress key)
      throws IOException {
    String title =
        "On "
            + chain.label()
            + ", as a validator of "
            + ChainDescriptor.find(files, validatorChain)
                .map(ChainDescriptor::label)
                .orElse("chain " + validatorChain);
    boolean hasHistory = whyNoHistory(chain.family()).isEmpty();
    long last =
        hasHistory && toEpoch.isPresent()
            ? toEpoch.get()
            : chain.inbox().stream(validatorChain).epoch().longValue();
    if (last <= 0) {
      note(title + ": the chains are not connected.");
      return true;
    }
    long first = hasHistory ? Math.max(1, last - EPOCHS_MAX + 1) : last;
    Currency currency = chain.file().currency();
    Optional<String> payee =
        Optional.of(chain.family().traits().notation().account(key))
            .filter(address -> !address.equals(key.toHex()));
    Earnings earnings = chain.outbox().fees(validatorChain, key, first, last);
    List<EpochFees> earned = earnings.epochs();
    List<Earned> rows = earned.stream().map(Earned::of).toList();
    accounts.add(
        new Account(
            chain.id().value(),
            validatorChain,
            first,
            last,
            due(earned),
            BigInteger.ZERO,
            rows,
            payee,
            CurrencyJson.of(currency)));
    String epochs =
        last == first ? ", epoch " + last + ":" : ", epochs " + first + " to " + last + ":";
    String nothing = hasHistory ? " nothing earned." : " nothing is due.";
    report(title + epochs + (earned.isEmpty() ? nothing : ""));
    if (!earned.isEmpty()) {
      new FeesText(currency).table(earned).forEach(this::report);
      if (payee.isEmpty() && !currency.equals(Currency.EVM)) {
        report("Amounts are in " + currency.label() + ".");
      }
      payee.ifPresent(address -> report("Claims pay " + currency.label() + " to " + address + "."));
      whyNoHistory(chain.family()).ifPresent(why -> note(chain.file().title() + ": " + why + "."));
    }
    if (hasHistory && first > 1) {
      report("Older epochs were not read: add --to-epoch " + (first - 1) + " for them.");
    }
    List<EpochFees> due = earned.stream().filter(fees -> fees.due().signum() > 0).toList();
    if (due.isEmpty()) {
      return true;
    }
    if (payer.isEmpty()) {
      report("To claim what is due, add --claim --key FILE.");
      return true;
    }
    return claim(chain, validatorChain, key, due, earnings.claimCost());
  }

  /** Refuses {@code --to-epoch} if no chain keeps earlier epochs, and warns if only some do. */
  private void checkToEpoch(List<NodeChain> chains) {
    List<NodeChain> without =
        chains.stream().filter(chain -> whyNoHistory(chain.family()).isPresent()).toList();
    for (NodeChain chain : without) {
      require(
          toEpoch.isEmpty() || without.size() < chains.size(),
          "--to-epoch: " + whyNoHistory(chain.family()).orElseThrow());
      warnOfUnused("on " + chain.label() + ", which keeps no earlier epochs", "--to-epoch");
    }
  }

  private static BigInteger due(List<EpochFees> epochs) {
    return epochs.stream().map(EpochFees::due).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private boolean claim(
      Deployment chain,
      RsmId validatorChain,
      BridgeAddress key,
      List<EpochFees> due,
      BigInteger cost)
      throws IOException {
    Currency currency = chain.file().currency();
    BigInteger minimum = includesSmall ? BigInteger.ZERO : cost;
    List<EpochFees> small = due.stream().filter(fees -> fees.due().compareTo(minimum) < 0).toList();
    List<EpochFees> worthwhile = due.stream().filter(fees -> !small.contains(fees)).toList();
    if (!small.isEmpty()) {
      report(
          "Skipping "
              + Plural.of(small.size(), "epoch")
              + " with less due than the "
              + currency.rounded(minimum)
              + " "
              + currency.label()
              + " that a claim may cost; --include-small claims that too.");
    }
    if (worthwhile.isEmpty()) {
      return true;
    }
    Execution result =
        options
            .executor()
            .execute(
                chain.as(payer.orElseThrow()).outbox().claimFees(validatorChain, key, worthwhile));
    if (result.isDone()) {
      accounts.add(accounts.removeLast().withClaimed(due(worthwhile)));
      report(
          "Claimed "
              + currency.labelled(new FeesText(currency).sum(worthwhile, EpochFees::due))
              + " for the bridge key's account on "
              + chain.label()
              + ".");
    }
    return !(result instanceof Execution.Declined);
  }

  private void note(String line) {
    report(line);
    notes.add(line);
  }

  /**
   * Prints a line of the report. With {@code --json}, standard output is reserved for the JSON: the
   * line then goes to standard error if {@code --claim} is given, and is dropped otherwise.
   */
  private void report(String line) {
    (claims ? options.progressWriter() : json.text()).println(line);
  }

  /** Formats a validator's fees on one remote chain as a table. */
  record FeesText(Currency currency) {

    private static final List<Function<EpochFees, BigInteger>> COLUMNS =
        List.of(EpochFees::byStake, EpochFees::forDeliveries, EpochFees::paid, EpochFees::due);

    /** Returns the table's lines, with one row per epoch and a total. */
    List<String> table(List<EpochFees> epochs) {
      TextTable table =
          new TextTable(List.of("epoch", "by stake", "for deliveries", "paid", "due"));
      epochs.forEach(fees -> table.row(row(String.valueOf(fees.epoch()), List.of(fees))));
      return table.row(row("total", epochs)).lines();
    }

    private List<String> row(String name, List<EpochFees> epochs) {
      return Stream.concat(Stream.of(name), COLUMNS.stream().map(column -> sum(epochs, column)))
          .toList();
    }

    /** Returns the sum of a column in native tokens. */
    String sum(List<EpochFees> epochs, Function<EpochFees, BigInteger> column) {
      BigInteger units = epochs.stream().map(column).reduce(BigInteger.ZERO, BigInteger::add);
      return AmountText.detailed(currency, units);
    }
  }
}
