package dev.mallard.operations.flow.validator;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.config.NodeConfig;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.operations.flow.node.NodeChain;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import dev.mallard.text.Report;
import dev.mallard.text.TextTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Shows the fees that a validator has earned on remote chains, and plans their claims, for {@code
 * mallard validator fees}. The caller selects the chains, reads them in turn, and executes each
 * claim before it reads on.
 */
public final class FeeStatement {
  /** The maximum number of epochs that one run reads on each chain. */
  public static final long EPOCHS_MAX = 1_000;

  private final Chains chains;
  private final BridgeAddress key;
  private final Optional<Long> toEpoch;
  private final Consumer<String> text;
  private final List<NodeChain> paying = new ArrayList<>();
  private final List<Account> accounts = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<ChainDescriptor> files = new ArrayList<>();

  /** The chain that the key validates, if that is known. */
  private Optional<RsmId> own = Optional.empty();

  private boolean isDeclined;

  /**
   * The account that pays the gas of claims.
   *
   * @param includesSmall whether it also claims amounts below the cost of their claim
   */
  public record Claimant(AccountKey payer, boolean includesSmall) {}

  /** The transactions that claim the fees of some epochs on one chain. */
  public record Claim(Deployment chain, List<EpochFees> epochs, Plan plan) {}

  record Document(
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

  /**
   * Creates the statement of one bridge key.
   *
   * @param toEpoch the last epoch to read, if not the newest
   * @param text receives each line as soon as it is known
   */
  public FeeStatement(
      Chains chains, BridgeAddress key, Optional<Long> toEpoch, Consumer<String> text) {
    this.chains = chains;
    this.key = key;
    this.toEpoch = toEpoch;
    this.text = text;
  }

  /**
   * Selects and returns a node's remote chains that have contracts.
   *
   * @param chosen chain files that take precedence over the node's configuration
   */
  public List<NodeChain> selectRemotes(NodeConfig node, List<ChainDescriptor> chosen)
      throws IOException {
    List<ChainDescriptor> configured = ConfiguredChains.read(node);
    files.addAll(chosen);
    files.addAll(configured);
    own = Optional.of(node.chain().id());
    for (NodeConfig.Remote remote : node.remotes()) {
      if (!remote.hasContracts()) {
        note(chainTitle(remote.id()) + " has no contracts, and pays no fees.");
      } else {
        paying.add(
            ChainDescriptor.find(chosen, remote.id())
                .map(NodeChain::of)
                .or(() -> NodeChain.remote(remote, configured))
                .orElseThrow(() ->
                    new IOException(
                        "this command does not support the family of " + chainLabel(remote.id()))));
      }
    }
    return List.copyOf(paying);
  }

  /**
   * Selects and returns the chains of these files. It is then unknown which chain the key
   * validates, so each chain's Outbox is queried once for every chain connected to it.
   */
  public List<NodeChain> select(List<ChainDescriptor> given) throws IOException {
    if (given.isEmpty()) {
      throw new IOException("fees are held on the remote chain: give its file with --chain");
    }
    files.addAll(given);
    given.stream().map(NodeChain::of).forEach(paying::add);
    return List.copyOf(paying);
  }

  /** Returns the first line of the text. */
  public String heading() {
    return "Fees of bridge key " + key.toHex() + ", in the paying chain's native tokens.";
  }

  /** Notes that a chain has failed, which does not keep the others from being read. */
  public void addFailure(NodeChain chain, IOException failure) {
    errors.add(chainLabel(chain.id()) + ": " + failure.getMessage());
  }

  /** Returns the report, which fails if a chain has failed or the user has declined a claim. */
  public Report report() {
    boolean isComplete = errors.isEmpty() && !isDeclined;
    return Report.of(List.of(), new Document(isComplete, key, accounts, notes, errors), isComplete);
  }

  /**
   * Returns the chains that the key may have validated to earn fees from a chain's Outbox: its own
   * chain if that is known, and otherwise all connected chains.
   */
  public List<RsmId> earners(Deployment chain) throws IOException {
    if (own.isPresent()) {
      return List.of(own.get());
    }
    List<RsmId> earners =
        chain.outbox().destinations().stream().map(id -> new RsmId(id.longValueExact())).toList();
    if (earners.isEmpty()) {
      note(chain.file().title() + " is not connected to any chain.");
    }
    for (RsmId other : earners) {
      if (paying.stream().noneMatch(each -> each.id().equals(other))) {
        note("Fees held on " + chainLabel(other) + " are not shown: add its file with --chain.");
      }
    }
    return earners;
  }

  /** Opens a selected chain. */
  public Deployment open(NodeChain chain) throws IOException {
    if (chain.endpoints().isEmpty()) {
      throw new IOException("no RPC endpoint is configured: give the chain's file with --chain");
    }
    Optional<String> needsFile =
        chain.family().traits().texts().whyUnsupported(Feature.FEES_WITHOUT_CHAIN_FILE);
    if (chain.file().isEmpty() && needsFile.isPresent()) {
      throw new IOException(needsFile.get());
    }
    return chain.open(chains);
  }

  /** Returns why a family's chains keep no fees of earlier epochs, or empty if they keep them. */
  public static Optional<String> whyNoHistory(Family family) {
    return family.traits().texts().whyUnsupported(Feature.FEE_HISTORY);
  }

  /**
   * Shows the fees that one chain holds for a validator of {@code validatorChain}. If there is a
   * claimant, returns the claim of the unpaid ones.
   */
  public Optional<Claim> read(Deployment chain, RsmId validatorChain, Optional<Claimant> claimant)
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
      return Optional.empty();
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
    text.accept(title + epochs + (earned.isEmpty() ? nothing : ""));
    if (!earned.isEmpty()) {
      new FeesText(currency).table(earned).forEach(text);
      if (payee.isEmpty() && !currency.equals(Currency.EVM)) {
        text.accept("Amounts are in " + currency.label() + ".");
      }
      payee.ifPresent(
          address -> text.accept("Claims pay " + currency.label() + " to " + address + "."));
      whyNoHistory(chain.family()).ifPresent(why -> note(chain.file().title() + ": " + why + "."));
    }
    if (hasHistory && first > 1) {
      text.accept("Older epochs were not read: add --to-epoch " + (first - 1) + " for them.");
    }
    List<EpochFees> due = earned.stream().filter(fees -> fees.due().signum() > 0).toList();
    if (due.isEmpty()) {
      return Optional.empty();
    }
    if (claimant.isEmpty()) {
      text.accept("To claim what is due, add --claim --key FILE.");
      return Optional.empty();
    }
    return planClaim(chain, validatorChain, claimant.get(), due, earnings.claimCost());
  }

  private static BigInteger due(List<EpochFees> epochs) {
    return epochs.stream().map(EpochFees::due).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private Optional<Claim> planClaim(
      Deployment chain,
      RsmId validatorChain,
      Claimant claimant,
      List<EpochFees> due,
      BigInteger cost)
      throws IOException {
    Currency currency = chain.file().currency();
    BigInteger minimum = claimant.includesSmall() ? BigInteger.ZERO : cost;
    List<EpochFees> small = due.stream().filter(fees -> fees.due().compareTo(minimum) < 0).toList();
    List<EpochFees> worthwhile = due.stream().filter(fees -> !small.contains(fees)).toList();
    if (!small.isEmpty()) {
      text.accept(
          "Skipping "
              + Plural.of(small.size(), "epoch")
              + " with less due than the "
              + currency.rounded(minimum)
              + " "
              + currency.label()
              + " that a claim may cost; --include-small claims that too.");
    }
    if (worthwhile.isEmpty()) {
      return Optional.empty();
    }
    Plan plan = chain.as(claimant.payer()).outbox().claimFees(validatorChain, key, worthwhile);
    return Optional.of(new Claim(chain, worthwhile, plan));
  }

  /** Notes the outcome of the claim that {@link #read} has just returned. */
  public void addOutcome(Claim claim, Execution result) {
    Currency currency = claim.chain().file().currency();
    if (result.isDone()) {
      accounts.add(accounts.removeLast().withClaimed(due(claim.epochs())));
      text.accept(
          "Claimed "
              + currency.labelled(new FeesText(currency).sum(claim.epochs(), EpochFees::due))
              + " for the bridge key's account on "
              + claim.chain().label()
              + ".");
    }
    isDeclined |= result instanceof Execution.Declined;
  }

  private void note(String line) {
    text.accept(line);
    notes.add(line);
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
