package dev.mallard.app.cli.validator;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.BridgeOptions;
import dev.mallard.app.cli.ConfigOptions;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.config.NodeConfig;
import dev.mallard.family.ConfiguredChains;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Currency;
import dev.mallard.family.validator.Earnings;
import dev.mallard.family.validator.EpochFees;
import dev.mallard.family.validator.FeeLedger;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    List<FeeChain> chains = new ArrayList<>();
    for (NodeConfig.Remote remote : node.remotes()) {
      if (!remote.hasContracts()) {
        note("Chain " + remote.id() + " has no contracts, and pays no fees.");
      } else {
        chains.add(FeeChain.of(remote, chosen, configured));
      }
    }
    return processChains(chains, key, (chain, ledger) -> List.of(node.chain().id()));
  }

  /**
   * Shows and, with {@code --claim}, claims the key's fees on the chains given by chain files.
   * Without a node configuration it is unknown which chain the key validates, so each chain's
   * Outbox is queried once for every chain connected to it.
   */
  private int processFromChainFiles(BridgeAddress key) throws IOException {
    List<FeeChain> chains = bridge.findDescriptors().stream().map(FeeChain::of).toList();
    if (chains.isEmpty()) {
      throw new IOException("fees are held on the remote chain: give its file with --chain");
    }
    return processChains(
        chains,
        key,
        (chain, ledger) -> {
          List<RsmId> validatorChains = ledger.earners();
          if (validatorChains.isEmpty()) {
            note("Chain " + chain.id() + " is not connected to any chain.");
          }
          for (RsmId other : validatorChains) {
            if (chains.stream().noneMatch(given -> given.id().equals(other))) {
              note("Fees held on chain " + other + " are not shown: add its file with --chain.");
            }
          }
          return validatorChains;
        });
  }

  /** Lists the chains whose validators can earn fees from a given chain's Outbox. */
  @FunctionalInterface
  private interface ValidatorChains {
    List<RsmId> on(FeeChain chain, FeeLedger ledger) throws IOException;
  }

  private int processChains(
      List<FeeChain> chains, BridgeAddress key, ValidatorChains validatorChains)
      throws IOException {
    checkToEpoch(chains);
    payer = claims ? Optional.of(options.openAccount()) : Optional.empty();
    report("Fees of bridge key " + key.toHex() + ", in the paying chain's native tokens.");
    boolean isComplete = true;
    for (FeeChain chain : chains) {
      report("");
      try (FeeLedger ledger = chain.connect()) {
        for (RsmId validatorChain : validatorChains.on(chain, ledger)) {
          isComplete &=
              showAndClaim(chain, validatorChain, key, ledger.earnings(validatorChain, key));
        }
      } catch (IOException failed) {
        isComplete = false;
        errors.add("chain " + chain.id() + ": " + failed.getMessage());
        err().println("chain " + chain.id() + ": " + failed.getMessage());
      }
    }
    json.print(new Report(isComplete, key, accounts, notes, errors));
    return isComplete ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Shows the fees that one chain holds for a validator of {@code validatorChain} and, with {@code
   * --claim}, claims the unpaid ones. Returns false if the user declined to send the transactions.
   */
  private boolean showAndClaim(
      FeeChain chain, RsmId validatorChain, BridgeAddress key, Earnings account)
      throws IOException {
    String title = "On chain " + chain.id() + ", as a validator of chain " + validatorChain;
    boolean hasHistory = chain.whyNoHistory().isEmpty();
    long last = hasHistory && toEpoch.isPresent() ? toEpoch.get() : account.newestEpoch();
    if (last <= 0) {
      note(title + ": the chains are not connected.");
      return true;
    }
    long first = hasHistory ? Math.max(1, last - EPOCHS_MAX + 1) : last;
    Currency currency = chain.currency();
    Optional<String> payee =
        Optional.of(chain.family().notation().account(key))
            .filter(address -> !address.equals(key.toHex()));
    List<EpochFees> earned = account.read(first, last);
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
      chain.whyNoHistory().ifPresent(why -> note("Chain " + chain.id() + ": " + why + "."));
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
    return claim(chain, account, due, payer.get());
  }

  /** Refuses {@code --to-epoch} if no chain keeps earlier epochs, and warns if only some do. */
  private void checkToEpoch(List<FeeChain> chains) {
    List<FeeChain> without =
        chains.stream().filter(chain -> chain.whyNoHistory().isPresent()).toList();
    for (FeeChain chain : without) {
      require(
          toEpoch.isEmpty() || without.size() < chains.size(),
          "--to-epoch: " + chain.whyNoHistory().orElseThrow());
      warnOfUnused("on chain " + chain.id() + ", which keeps no earlier epochs", "--to-epoch");
    }
  }

  private static BigInteger due(List<EpochFees> epochs) {
    return epochs.stream().map(EpochFees::due).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private boolean claim(FeeChain chain, Earnings account, List<EpochFees> due, AccountKey from)
      throws IOException {
    Currency currency = chain.currency();
    BigInteger minimum = includesSmall ? BigInteger.ZERO : account.claimCost();
    List<EpochFees> small = due.stream().filter(fees -> fees.due().compareTo(minimum) < 0).toList();
    List<EpochFees> worthwhile = due.stream().filter(fees -> !small.contains(fees)).toList();
    if (!small.isEmpty()) {
      report(
          "Skipping "
              + (small.size() == 1 ? "1 epoch" : small.size() + " epochs")
              + " with less due than the "
              + currency.rounded(minimum)
              + " "
              + currency.label()
              + " that a claim may cost; --include-small claims that too.");
    }
    if (worthwhile.isEmpty()) {
      return true;
    }
    TransactionOptions.Result result = options.execute(account.planClaim(from, worthwhile));
    if (result.isDone()) {
      accounts.add(accounts.removeLast().withClaimed(due(worthwhile)));
      report(
          "Claimed "
              + currency.labelled(new FeesText(currency).sum(worthwhile, EpochFees::due))
              + " for the bridge key's account on chain "
              + chain.id()
              + ".");
    }
    return result != TransactionOptions.Result.REFUSED;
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
}
