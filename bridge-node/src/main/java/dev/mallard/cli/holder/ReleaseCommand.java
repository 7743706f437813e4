package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.Payout;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mallard release}: lists or pays the payouts that a pause or a rate limit has delayed. */
@Command(
    name = "release",
    description = {
      "List or pay the payouts that a pause, a rate limit or a route's verifier has delayed.",
      "On Algorand, a refund also waits while its account cannot receive it.",
      "Tokens go only to each payout's recipient. Any other account may pay the gas, but on an EVM"
          + " chain it must have no code: no Safe, and no EIP-7702 delegation.",
      "Another account's payout is released only if its source chain shows no forgery."
    },
    footer = {
      "",
      "Exits with 1 if the named payout cannot be released, if one may be forged, or if a chain fails."
    })
public final class ReleaseCommand extends BaseCommand {
  private static final String TO_USAGE =
      "--to needs a payout's number, and no --list; on Algorand it needs the transfer's ID";

  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description =
          "A transfer, as in 31337-31338-7, or a payout's number (default: all that are ready,"
              + " except those that need over 1,000,000 gas, or 4,895,000 under Amsterdam).")
  private @Nullable String text;

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "The name or ID of the chain that pays (default: every known chain).")
  private @Nullable Long at;

  @Option(names = "--list", description = "Only list the payouts; needs no key.")
  private boolean isListing;

  @Option(
      names = "--largest",
      paramLabel = "N",
      description =
          "With --list, show only the N largest payouts of each token from each chain, largest first.")
  private @Nullable Integer largest;

  @Option(
      names = "--to",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Pay this account instead. Needs the payout's number (on Algorand, the transfer's ID),"
              + " and its recipient's --key.")
  private @Nullable AccountAddress to;

  @Mixin private AcceptOption accept = new AcceptOption();
  @Mixin private JsonOption json = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private Optional<BigInteger> number = Optional.empty();
  private Optional<MessageId> transfer = Optional.empty();
  private final List<Listed> listed = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private boolean isAnyFound;
  private boolean isRefused;

  record Report(boolean ok, List<Listed> payouts, List<String> errors) {}

  record Listed(
      RsmId chain,
      Optional<BigInteger> number,
      long remote,
      long index,
      String token,
      BigInteger amount,
      String recipient,
      boolean ready,
      Optional<Instant> readyAt,
      Optional<String> obstacle,
      String name,
      String account,
      Optional<BridgeAddress> route) {}

  @Override
  public Integer call() throws IOException {
    List<ChainDescriptor> files = chains();
    Optional<AccountKey> key =
        isListing ? Optional.empty() : Optional.of(options.openAccount(bridge.testUserKeystore()));
    ClaimChains chains = new ClaimChains(openChains(), bridge.findDescriptors(), key);
    for (ChainDescriptor file : files) {
      process(chains, file);
      if (options.executor().hasEnded()) {
        return ExitCode.of(options.executor().ending());
      }
      if (options.executor().exportedFile().isPresent()) {
        return ExitCode.UNFINISHED;
      }
    }
    if (!isAnyFound && errors.isEmpty()) {
      json.printText(
          text == null
              ? "No payout is waiting."
              : "No payout is waiting for "
                  + text
                  + ": it has not arrived, or was paid or cancelled.");
      transfer.ifPresent(_ -> json.printText(ClaimChains.IGNORED_PAYOUTS));
    }
    if (!listed.isEmpty()) {
      json.printText(
          "This list does not show whether a payout is genuine: even a ready one may be forged."
              + " `mallard audit` checks for forgeries.");
    }
    json.print(new Report(errors.isEmpty(), listed, errors));
    boolean isMissing = text != null && !isAnyFound && !isListing;
    return errors.isEmpty() && !isRefused && !isMissing ? ExitCode.OK : ExitCode.FAILED;
  }

  private void process(ClaimChains chains, ChainDescriptor file) throws IOException {
    try {
      Deployment chain = chains.get(file.id());
      Optional<Planner> payer =
          isListing ? Optional.empty() : Optional.of(chains.planner(file.id()));
      if (options.executor().hasEnded()) {
        return;
      }
      List<Payout> payouts = find(chains, chain);
      isAnyFound |= !payouts.isEmpty();
      if (payer.isEmpty()) {
        List<Payout> shown = largest == null ? payouts : largestOf(payouts, largest);
        list(chains, chain, shown);
        if (shown.size() < payouts.size()) {
          json.printText(
              "Not shown: "
                  + Plural.of(payouts.size() - shown.size(), "smaller payout")
                  + " on "
                  + chain.label()
                  + ".");
        }
      } else {
        release(chains, payer.get(), payouts);
      }
    } catch (IOException failure) {
      if (text != null) {
        throw failure;
      }
      reportError(file.label() + ": " + failure.getMessage());
    }
  }

  private void reportError(String error) {
    errors.add(error);
    err().println("mallard: " + error);
  }

  /** Parses and validates the arguments, and returns the chains that may hold the payouts. */
  private List<ChainDescriptor> chains() throws IOException {
    Optional<String> typed = Optional.ofNullable(text).map(PastedText::trim);
    number = typed.filter(id -> id.matches("[0-9]{1,19}")).map(BigInteger::new);
    transfer = typed.filter(id -> number.isEmpty()).map(id -> messageId(id));
    require(isListing || !json.isChosen(), "--json requires --list");
    require(largest == null || isListing, "--largest requires --list");
    require(largest == null || largest > 0, "--largest must be at least 1");
    require(to == null || (typed.isPresent() && !isListing), TO_USAGE);
    if (isListing) {
      warnOfUnused("with --list", TransactionOptions.NAMES);
    }
    List<ChainDescriptor> files = bridge.descriptorsAt(at);
    require(
        number.isEmpty() || files.size() == 1,
        "each chain numbers its own payouts: name one with --at");
    require(
        number.isEmpty() || namesOnePayout(typed.orElseThrow(), files.getFirst()),
        files.getFirst().label() + " does not number its payouts: give the transfer's ID");
    if (transfer.isPresent()) {
      files = bridge.ends(transfer.get()).stream().filter(files::contains).toList();
      require(!files.isEmpty(), "--at " + at + " is not a chain of " + transfer.get());
    }
    return to == null ? files : redirecting(files, to);
  }

  /**
   * Returns the chains on which the argument names exactly one payout that the account could take.
   */
  private List<ChainDescriptor> redirecting(List<ChainDescriptor> files, AccountAddress account) {
    if (number.isPresent()) {
      account.requireFamily(files.getFirst().family(), this::usageError);
      return files;
    }
    List<ChainDescriptor> named =
        files.stream()
            .filter(file -> namesOnePayout(transfer.orElseThrow().toString(), file))
            .filter(file -> file.family().equals(account.family()))
            .toList();
    require(!named.isEmpty(), TO_USAGE + ", and an Algorand address");
    return named;
  }

  private static boolean namesOnePayout(String name, ChainDescriptor file) {
    return Families.of(file).payoutNameError(name).isEmpty();
  }

  private List<Payout> find(ClaimChains chains, Deployment chain) throws IOException {
    if (transfer.isPresent()) {
      return chains.payouts(chain.id(), transfer.get());
    }
    if (number.isEmpty()) {
      return chains.allPayouts(chain.id(), Payout.Selection.ALL, this::reportError);
    }
    return chain.tokenBridge().payoutsOf(Payout.Selection.ALL).stream()
        .filter(payout -> number.equals(payout.number()))
        .toList();
  }

  /** Amounts of different tokens cannot be compared, so each token has its own ranking. */
  private static List<Payout> largestOf(List<Payout> payouts, int count) {
    return payouts.stream()
        .collect(
            Collectors.groupingBy(
                payout -> List.of(payout.remote(), payout.token()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .flatMap(group ->
            group.stream().sorted(Comparator.comparing(Payout::amount).reversed()).limit(count))
        .toList();
  }

  private void release(ClaimChains chains, Planner payer, List<Payout> payouts) throws IOException {
    Deployment chain = payer.deployment();
    Optional<String> alternateRecipient = Optional.ofNullable(to).map(AccountAddress::text);
    List<Payout> ready = new ArrayList<>();
    for (Payout payout : payouts) {
      Optional<String> obstacle = payer.tokenBridge().releaseObstacle(payout, alternateRecipient);
      if (obstacle.isEmpty() && text == null) {
        obstacle = chain.tokenBridge().releaseObstacle(payout);
      }
      if (obstacle.isEmpty() && text == null) {
        obstacle = payer.tokenBridge().costObstacle(payout);
      }
      if (obstacle.isEmpty()) {
        ready.add(payout);
      } else {
        isRefused |= text != null;
        json.printText(ClaimText.unreleasable(payout, chain.label(), obstacle.get()));
        if (text != null && payer.tokenBridge().cancelRefused(payout).isPresent()) {
          json.printText(
              "Its recipient can cancel it now, and any other account after seven days, so that"
                  + (" the transfer is refunded:  mallard claim " + payout.name()));
        }
      }
    }
    ready.removeAll(unconfirmed(chains, chain, ready));
    if (to != null && !ready.isEmpty() && !mayReceive(chain, ready.getFirst(), to)) {
      isRefused = true;
    } else if (!ready.isEmpty()) {
      Plan plan =
          text == null
              ? payer.tokenBridge().releaseUnselected(ready)
              : payer.tokenBridge().release(ready, alternateRecipient);
      Execution end =
          text == null || isRefused
              ? options.executor().execute(plan)
              : options.executor().executeLast(plan);
      isRefused |= end instanceof Execution.Declined;
      if (end instanceof Execution.Skipped(String reason)) {
        warn(reason);
      }
    }
  }

  /** Checks the account of {@code --to} as the recipient of a return, without the source chain. */
  private boolean mayReceive(Deployment chain, Payout payout, AccountAddress account)
      throws IOException {
    boolean isOwn = chain.file().hasContract(account.address());
    if (!isOwn && !chain.isContract(account.address())) {
      return true;
    }
    var stream = new StreamWarning(new StreamId(new RsmId(payout.remote()), chain.id()));
    Finding found = isOwn ? stream.bridgeContract(account.text()) : stream.contract(account.text());
    return accept.review(List.of(found.withSeverity(Severity.RISK)), out());
  }

  /**
   * Reports and returns the payouts that may be forged. The payer's own are never among them, and
   * neither is one that was found by comparing it with the named transfer.
   */
  private Set<Payout> unconfirmed(ClaimChains chains, Deployment chain, List<Payout> payouts)
      throws IOException {
    if (transfer.isPresent() && chain.family().tickets().isEmpty()) {
      return Set.of();
    }
    List<Payout> others = payouts.stream().filter(payout -> !chains.isOwn(payout)).toList();
    List<Payout> refused = new ArrayList<>();
    ForgeryCheck check = new ForgeryCheck(openChains(), bridge.findDescriptors());
    for (long remote : others.stream().map(Payout::remote).distinct().toList()) {
      var doubt = check.of(new StreamId(new RsmId(remote), chain.id()));
      if (doubt.isPresent() && !accept.accepts(doubt.get().code().id())) {
        others.stream().filter(payout -> payout.remote() == remote).forEach(refused::add);
        reportError(
            ("other accounts' payouts from " + chains.label(remote) + " on " + chain.label())
                + (" were not released, because " + doubt.get().refusal()));
      }
    }
    return Set.copyOf(refused);
  }

  private void list(ClaimChains chains, Deployment chain, List<Payout> payouts) throws IOException {

    for (Payout payout : payouts) {
      Optional<String> obstacle = chain.tokenBridge().releaseObstacle(payout);
      json.printText(
          "Payout "
              + payout.name()
              + " on "
              + chain.label()
              + ", from "
              + chains.label(payout.remote())
              + ": "
              + TokenText.amount(chain, payout.token(), payout.amount())
              + " to "
              + payout.owner()
              + payout.route().map(route -> ", by the route " + route.toHex()).orElse(""));
      json.printText("  " + obstacle.map(why -> "waits: " + why).orElse("ready"));
      listed.add(
          new Listed(
              payout.chain(),
              payout.number(),
              payout.remote(),
              payout.index(),
              payout.token().toHex(),
              payout.amount(),
              payout.recipient().toHex(),
              obstacle.isEmpty(),
              payout.readyAt().filter(_ -> !payout.awaitsVerifier()),
              obstacle,
              payout.name(),
              payout.owner(),
              payout.route()));
    }
  }
}
