package dev.mallard.cli.governance;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.governance.CouncilVotes;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.report.CouncilProposals;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard council} command, with which a chain's validators govern its bridge contracts
 * by vote.
 */
@Command(
    name = "council",
    description = {
      "Govern the bridge contracts by a vote of the chain's validators.",
      "The council becomes the administrator through `mallard connect --hand-over`."
    },
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "A validator creates a proposal. Once over 2/3 of the stake has approved it, it is delayed by the",
      "minimum epoch duration, and the next `approve` then executes it. Withdrawing approvals",
      "during the delay can stop it."
    })
public final class CouncilCommand extends CommandGroup {
  private static final String REFUND_LOST = "refund-lost";

  /** The calls that replace a remote validator set, which every kind of chain supports. */
  private static final List<String> REPLACEMENT_CALLS =
      List.of(
          CouncilCall.ANNOUNCE_REPLACEMENT,
          CouncilCall.WITHDRAW_REPLACEMENT,
          CouncilCall.RENEW_TABLE);

  /** The options that select the chain whose council a subcommand addresses. */
  static final class ChainSelection {
    @Option(
        names = "--at",
        paramLabel = "CHAIN",
        converter = ChainName.class,
        description = "The name or ID of the council's chain (default: the first EVM chain found).")
    private @Nullable Long at;

    @Mixin private BridgeOptions bridge = new BridgeOptions();

    EvmDeployment open() throws IOException {
      ChainDescriptor chain = descriptor();
      if (chain instanceof ChainFile) {
        return EvmDeployment.in(bridge.openChains(), bridge.named(chain.id()));
      }
      throw new IOException(
          (chain.label() + " is of the family \"" + chain.family() + "\", which has no council:")
              + (" its administrator can use `mallard council call` with "
                  + String.join(", ", REPLACEMENT_CALLS)
                  + (", " + CouncilCall.HOLD + ", " + CouncilCall.CANCEL)));
    }

    /** Returns the selected chain, of any family. Without {@code --at}, EVM chains come first. */
    ChainDescriptor descriptor() throws IOException {
      Long id = at;
      List<ChainFile> evmChains = bridge.findChains();
      if (id == null && !evmChains.isEmpty()) {
        return evmChains.getFirst();
      }
      Optional<ChainDescriptor> found =
          bridge.findDescriptors().stream()
              .filter(chain -> id == null || chain.id().value() == id)
              .findFirst();
      return found.isPresent() ? found.get() : bridge.at(id).getFirst();
    }

    /** Returns the file of another chain of the bridge, given its ID. */
    ChainDescriptor other(String id) throws IOException {
      return bridge.findDescriptors().stream()
          .filter(chain -> chain.id().toString().equals(id))
          .findFirst()
          .orElseThrow(() ->
              new IOException("the check needs chain " + id + ": name its file with --chain, too"));
    }
  }

  @Command(
      name = "show",
      description = "List proposals and the calls that can be proposed.",
      mixinStandardHelpOptions = true)
  int show(
      @Parameters(
              paramLabel = "NO",
              arity = "0..1",
              description = "Show only this proposal, with the validators that approved it.")
          @Nullable Long id,
      @Mixin ChainSelection at,
      @Mixin JsonOption json)
      throws IOException {

    DeployedChain chain = at.open().chain();
    return json.render(
        id == null
            ? CouncilProposals.all(chain, json::printText)
            : CouncilProposals.one(chain, id));
  }

  @Command(
      name = "propose",
      description = "Create a proposal and approve it.",
      mixinStandardHelpOptions = true,
      footer = {"", "`mallard council show` lists the calls that can be proposed."})
  int propose(
      @Parameters(
              paramLabel = "WHAT",
              arity = "1..*",
              description =
                  "The call and its arguments, for example TokenBridge.cancel 7, or"
                      + " Inbox.renewTable 1002")
          List<String> words,
      @Mixin ChainSelection at,
      @Mixin CallGuards guards,
      @Mixin TransactionOptions options)
      throws IOException {
    List<String> what = withChainId(words, at);
    CouncilCall call = named(what);
    return runAction(
        at,
        options,
        OptionalLong.empty(),
        (chain, votes, wallet) -> {
          String data = calls(chain.chain(), at, guards).encode(call, arguments(what), true);
          guards.check(chain, call, arguments(what), at.bridge.findDescriptors());
          return votes.planProposal(wallet, call, data);
        });
  }

  @Command(
      name = "call",
      description = "Make a call without a vote: as guardian, or as an administrator with a key.",
      mixinStandardHelpOptions = true,
      footer = {
        "",
        "It takes the same calls as `mallard council propose`, with the same checks.",
        "Any account may call Outbox.withdrawReplacement once an announcement has lapsed.",
        "Algorand has only that call, Outbox.announceReplacement, Inbox.renewTable,",
        "TokenBridge.prolongPause, which there needs no running pause, and",
        "TokenBridge.cancel, which there takes a transfer's ID from `mallard release --list`."
      })
  int call(
      @Parameters(
              paramLabel = "WHAT",
              arity = "1..*",
              description =
                  "The call and its arguments, for example TokenBridge.setPaused 1002 true, or"
                      + " Inbox.reanchor 1002")
          List<String> words,
      @Mixin ChainSelection at,
      @Mixin CallGuards guards,
      @Mixin TransactionOptions options)
      throws IOException {
    List<String> what = withChainId(words, at);
    if (options.isExporting()) {
      // First open the account, which detects whether a call that an earlier run exported has
      // executed. If it has, the checks below could refuse the same call as a new proposal.
      var _ = openChains().open(at.descriptor()).as(options.openAccount());
      if (options.executor().hasEnded()) {
        return ExitCode.of(options.executor().ending());
      }
    }
    if (what.getFirst().equalsIgnoreCase(CouncilCall.CANCEL)) {
      return cancelPayout(what, at, guards, options);
    }
    CouncilCall call = named(what);
    if (REPLACEMENT_CALLS.contains(call.name())) {
      return callReplacement(call.name(), what.getLast(), at, guards, options);
    }
    ChainDescriptor file = at.descriptor();
    if (call.name().equals(CouncilCall.HOLD) && !(file instanceof ChainFile)) {
      RsmId remote = remoteId(what.getLast(), file);
      AccountKey key = options.openAccount();
      Deployment chain = openChains().open(file);
      return execute(chain.as(key).tokenBridge().holdPayouts(remote), chain, what, options);
    }
    EvmDeployment deployment = at.open();
    AdminCalls calls = calls(deployment.chain(), at, guards);
    String data = calls.encode(call, arguments(what), false);
    Wallet wallet = deployment.as(options.open()).chain().wallet();
    guards.check(deployment, call, arguments(what), at.bridge.findDescriptors());
    return execute(calls.planCall(wallet, call, data), deployment, what, options);
  }

  private AdminCalls calls(DeployedChain chain, ChainSelection at, CallGuards guards) {
    return new AdminCalls(chain, openChains(), at::other, this::warn)
        .withProofs(
            remote ->
                guards
                    .evidence()
                    .standing(
                        remote.file(),
                        openChains().open(chain.file()),
                        at.bridge.findDescriptors()),
            guards.accepts(QuoteCode.STREAM_UNCHECKED.id()));
  }

  private int execute(Plan plan, Deployment chain, List<String> what, TransactionOptions options)
      throws IOException {
    Execution end = options.executor().executeLast(plan);
    if (end.isDone()) {
      CouncilVotes.printPauseEnd(chain, named(what), arguments(what), feedback());
    }
    return ExitCode.of(end);
  }

  private int cancelPayout(
      List<String> what, ChainSelection at, CallGuards guards, TransactionOptions options)
      throws IOException {
    boolean isTransfer = what.size() == 2 && MessageId.parse(what.getLast()).isPresent();
    if (!isTransfer) {
      var _ = named(what);
    }
    ChainDescriptor file = at.descriptor();
    Optional<String> misnamed = Families.of(file).payoutNameError(what.getLast());
    if (misnamed.isPresent()) {
      throw usageError(
          (file.label() + " " + misnamed.get())
              + ": see `mallard release --list`, and name the paying chain with --at");
    }
    if (MessageId.parse(what.getLast())
            .filter(id -> id.stream().source().equals(file.id()))
            .isPresent()
        && !guards.accepts(REFUND_LOST)) {
      throw new IOException(
          "this payout is a refund, so its sender can lose the tokens unless the transfer was paid"
              + (" on the other chain. To cancel it, add --accept " + REFUND_LOST));
    }
    AccountKey key = options.openAccount();
    var _ = Families.of(file).requireAccountOf(key);
    TokenPlanner bridge = openChains().open(file).as(key).tokenBridge();
    return ExitCode.of(options.executor().executeLast(bridge.cancelPayout(what.getLast())));
  }

  private static RsmId remoteId(String remote, ChainDescriptor file) throws IOException {
    long number = Long.parseUnsignedLong(remote);
    if (number <= 0 || number == file.id().value()) {
      throw new IOException(
          (file.label() + " is not connected to " + chainLabel(remote))
              + ": name the remote chain in the call, and the administered one with --at");
    }
    return new RsmId(number);
  }

  private int callReplacement(
      String call, String remote, ChainSelection at, CallGuards guards, TransactionOptions options)
      throws IOException {
    ChainDescriptor file = at.descriptor();
    RsmId id = remoteId(remote, file);
    Deployment local = openChains().open(file);
    AccountKey key = options.openAccount();
    var _ = local.family().requireAccountOf(key);
    Planner caller = local.as(key);
    Plan plan =
        switch (call) {
          case CouncilCall.ANNOUNCE_REPLACEMENT ->
              caller.outbox().setAnnounced(id, /* announces= */ true);
          case CouncilCall.WITHDRAW_REPLACEMENT ->
              caller.outbox().setAnnounced(id, /* announces= */ false);
          default -> {
            ChainDescriptor source = at.other(id.toString());
            List<StandingProof> proofs =
                guards.evidence().standing(source, local, at.bridge.findDescriptors());
            yield caller
                .inbox()
                .replaceSet(
                    openChains(), source, proofs, guards.accepts(QuoteCode.STREAM_UNCHECKED.id()));
          }
        };
    return ExitCode.of(options.executor().executeLast(plan));
  }

  private CouncilCall named(List<String> what) {
    CouncilCall call =
        CouncilCall.named(what.getFirst())
            .orElseThrow(() ->
                usageError(
                    "unknown call '"
                        + what.getFirst()
                        + "'; the calls are: "
                        + CouncilCall.all().stream()
                            .map(CouncilCall::name)
                            .collect(Collectors.joining(", "))));
    try {
      call.check(arguments(what));
    } catch (IllegalArgumentException invalid) {
      throw usageError(String.valueOf(invalid.getMessage()));
    }
    return call;
  }

  /** Replaces a chain's name among a call's arguments with its id. */
  private List<String> withChainId(List<String> words, ChainSelection at) throws IOException {
    int index = 1 + CouncilCall.named(words.getFirst()).map(CouncilCall::chainPosition).orElse(-1);
    if (index == 0 || index >= words.size() || words.get(index).matches("[+-]?[0-9]+")) {
      return words;
    }
    List<String> resolved = new ArrayList<>(words);
    try {
      resolved.set(
          index, Long.toString(ChainName.resolve(words.get(index), at.bridge.findDescriptors())));
    } catch (IllegalArgumentException unknown) {
      throw usageError("chain " + unknown.getMessage());
    }
    return resolved;
  }

  private static List<String> arguments(List<String> what) {
    return what.subList(1, what.size());
  }

  @Command(
      name = "approve",
      description = {
        "Approve a proposal.",
        "If it has enough approvals and its delay has passed, execute it instead; any account may"
            + " do that."
      },
      mixinStandardHelpOptions = true)
  int approve(
      @Parameters(
              paramLabel = "NO",
              description = "The proposal's number, as listed by `mallard council show`.")
          long id,
      @Option(names = "--not", description = "Withdraw an earlier approval of the proposal.")
          boolean isRefused,
      @Mixin ChainSelection at,
      @Mixin CallGuards guards,
      @Mixin TransactionOptions options)
      throws IOException {
    return runAction(
        at,
        options,
        OptionalLong.of(id),
        (chain, votes, wallet) ->
            isRefused
                ? votes.planWithdrawal(wallet, id)
                : votes.planApproval(
                    wallet,
                    id,
                    calls(chain.chain(), at, guards),
                    guards::accepts,
                    proposed -> guards.check(chain, proposed, at.bridge.findDescriptors())));
  }

  /** Plans the transactions of one validator's action in the council. */
  @FunctionalInterface
  private interface CouncilAction {
    Plan plan(EvmDeployment chain, CouncilVotes votes, Wallet wallet) throws IOException;
  }

  /**
   * Plans and sends one validator's transactions in the council, and returns the exit code. {@code
   * proposal} is the number of the proposal that they may execute.
   */
  private int runAction(
      ChainSelection at, TransactionOptions options, OptionalLong proposal, CouncilAction action)
      throws IOException {
    EvmDeployment deployment = at.open();
    CouncilVotes votes = CouncilVotes.open(deployment, feedback());
    Wallet wallet = deployment.as(options.open()).chain().wallet();
    if (options.executor().hasEnded()) {
      return ExitCode.of(options.executor().ending());
    }
    Plan plan = action.plan(deployment, votes, wallet);
    Execution end = options.executor().executeLast(plan);
    if (end.isDone()) {
      proposal.ifPresent(votes::printOutcome);
      println("Follow the proposal with `mallard council show`.");
    }
    return ExitCode.of(end);
  }
}
