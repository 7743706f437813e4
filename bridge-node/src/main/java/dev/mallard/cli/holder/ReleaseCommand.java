package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.claim.ForgeryCheck;
import dev.mallard.operations.flow.claim.PayoutRelease;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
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

  @Override
  public Integer call() throws IOException {
    List<ChainDescriptor> files = chains();
    Optional<AccountKey> key =
        isListing ? Optional.empty() : Optional.of(options.openAccount(bridge.testUserKeystore()));
    ClaimChains chains = new ClaimChains(openChains(), bridge.findDescriptors(), key);
    PayoutRelease release =
        new PayoutRelease(
            chains,
            new ForgeryCheck(openChains(), bridge.findDescriptors()),
            new PayoutRelease.Request(Optional.ofNullable(text), number, transfer, isListing),
            accept.risks(out()),
            json.feedback(),
            error -> err().println("mallard: " + error));
    for (ChainDescriptor file : files) {
      process(release, chains, file);
      if (options.executor().hasEnded()) {
        return ExitCode.of(options.executor().ending());
      }
      if (options.executor().exportedFile().isPresent()) {
        return ExitCode.UNFINISHED;
      }
    }
    return json.render(release.report());
  }

  private void process(PayoutRelease release, ClaimChains chains, ChainDescriptor file)
      throws IOException {
    try {
      if (isListing) {
        release.list(file.id(), Optional.ofNullable(largest));
        return;
      }
      Planner payer = chains.planner(file.id());
      Executor executor = options.executor();
      Optional<Plan> plan =
          executor.hasEnded() ? Optional.empty() : release.plan(payer, Optional.ofNullable(to));
      if (plan.isPresent()) {
        Execution end =
            release.isNamedAndReady()
                ? executor.executeLast(plan.get())
                : executor.execute(plan.get());
        release.onExecuted(end);
      }
    } catch (IOException failure) {
      release.onFailure(file, failure);
    }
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
   * Returns the chains on which a payout could be redirected to the given account. The command's
   * argument must name exactly one payout there, and the account must be of that kind of chain.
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
}
