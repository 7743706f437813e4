package dev.mallard.cli.holder;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.HaltReports;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard transfer}: sends tokens across a bridge. */
@Command(
    name = "transfer",
    description = {
      "Send native tokens, ERC-20 tokens or assets to another chain. With --wait, exit with 0 only if the"
          + " recipient has them.",
      "Refuses a transfer that could lose the tokens, and a deposit that cannot be checked. --node or"
          + " --config also asks bridge nodes whether they have halted.",
      "A Safe can use --export. For any smart account, --sender prints the calls, and --follow finds the"
          + " transfer."
    })
public final class TransferCommand extends BaseCommand {
  private static final String NATIVE = TokenChoice.NATIVE;
  private static final List<String> KEY_OPTIONS =
      Stream.concat(
              TransactionOptions.ACCOUNT_NAMES.stream(), Stream.of(TransactionOptions.Payment.KEY))
          .toList();
  private static final String BUY_GAS = "--buy-gas";
  private static final String ONLY_GAS = "--only-gas";
  private static final List<String> TOKEN_OPTIONS =
      List.of("--amount", "--token", "--route", "--deadline", "--data", "--gas", BUY_GAS);
  private static final List<String> NEW_TRANSFER_OPTIONS =
      Stream.concat(TOKEN_OPTIONS.stream(), Stream.of("--recipient", "--to", ONLY_GAS)).toList();

  private static final long MILLIS_PER_SECOND = 1000;

  private final TokenChoice choice = new TokenChoice(this);

  @Option(
      names = "--amount",
      paramLabel = "N",
      description = "In whole tokens, as in 1.5. Required, except with --only-gas or --follow.")
  private String amount = "";

  @Option(
      names = "--token",
      paramLabel = NATIVE + "|ADDRESS|ID|SYMBOL",
      description =
          "The chain's native token, an ERC-20 token, an Algorand asset, or a listed route's token (default: ${DEFAULT-VALUE}).")
  private String token = NATIVE;

  @Option(
      names = "--route",
      paramLabel = "ADDRESS",
      converter = Converters.Address.class,
      description =
          "Send over this listed token route, by its address on the source (default: the TokenBridge if it carries the token, otherwise the token's only route).")
  private @Nullable BridgeAddress route;

  @Option(
      names = BUY_GAS,
      paramLabel = "N",
      arity = "0..1",
      fallbackValue = "",
      description =
          "Also buy the recipient N of the other chain's native tokens from a listed gas pool. Without N: enough to send the tokens back, if it has less.")
  private @Nullable String buyGas;

  @Option(
      names = ONLY_GAS,
      paramLabel = "N",
      description =
          "Send no tokens, and only buy the recipient N of the other chain's native tokens, as a route's refund needs.")
  private @Nullable String onlyGas;

  @Option(
      names = "--recipient",
      paramLabel = "ADDRESS",
      description = "Account on the other chain (default: the key's own, if it has one there).")
  private @Nullable String recipient;

  @Option(
      names = "--deadline",
      paramLabel = "SECONDS",
      description = "Seconds from now; a transfer that arrives later is refunded (default: none).")
  private long deadline;

  @Option(
      names = "--data",
      paramLabel = "0x...",
      description =
          "Call the recipient with this data; if the call reverts, the transfer is refunded.")
  private String data = "0x";

  @Option(
      names = "--gas",
      paramLabel = "N",
      description = {
        "Call the recipient with this gas limit, even without --data (default with --data: the"
            + " TokenBridge's arrival gas, which is 150000 unless it was raised; otherwise no call)."
      })
  private @Nullable Long gas;

  @Option(
      names = "--wait",
      description =
          "Wait until the transfer has arrived, has failed, or is delayed by a pause or a rate"
              + " limit.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long --wait waits (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 3_600;

  @Option(
      names = "--from",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the chain to send from (default, with only two chain files: the first).")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "The name or ID of the chain to send to (default, with only two chain files: the other).")
  private @Nullable Long to;

  @Option(
      names = "--sender",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Send nothing, and print the calls that this account must make; needs --recipient. With"
              + " --follow, only this account's transfers.")
  private @Nullable AccountAddress sender;

  @Option(
      names = "--follow",
      paramLabel = "HASH",
      description =
          "Send nothing, and find the transfers in a mined transaction, or the one with this Algorand ticket.")
  private @Nullable String followed;

  @Mixin private AcceptOption accepted = new AcceptOption();
  @Mixin private JsonOption output = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();
  @Mixin final TransactionOptions.Payment payment = new TransactionOptions.Payment();

  @Override
  public Integer call() throws IOException {
    require(timeoutSeconds > 0, "--timeout " + timeoutSeconds + " must be greater than 0");
    require(
        isGiven("--amount") || onlyGas != null || followed != null,
        "give --amount: how many tokens to send, as in --amount 1.5");
    for (String name : onlyGas == null ? List.<String>of() : TOKEN_OPTIONS) {
      require(
          !isGiven(name), name + " has no meaning with " + ONLY_GAS + ", which sends no tokens");
    }
    TransferReport report = new TransferReport(options.progressWriter());
    boolean isSuccess;
    if (followed != null) {
      isSuccess = follow(followed.strip(), report);
    } else if (sender != null) {
      isSuccess = printCalls(sender, report);
    } else {
      isSuccess = send(report);
    }
    if (options.executor().exportedFile().isPresent()) {
      return ExitCode.UNFINISHED;
    }
    return output.render(Report.of(List.of(), report.json(), isSuccess));
  }

  private boolean send(TransferReport report) throws IOException {
    List<ChainDescriptor> chains = sourceAndDestination(bridge.descriptors());
    AccountKey key = options.openAccount(bridge.testUserKeystore());
    AccountAddress account = Families.of(chains.getFirst()).requireAccountOf(key);
    AccountAddress receiver =
        recipient == null ? ownAccount(chains.getLast(), key) : parseRecipient(recipient, chains);
    Optional<GasOrder> order = gasOrder(chains.getLast());
    Deployment source = openChains().open(chains.getFirst());
    Planner planner = source.as(key);
    AccountHistory history = options.executor().history(planner.payer());
    if (options.executor().hasEnded()) {
      return false; // The payment waits in an earlier file.
    }

    TransferTracker tracker = tracker(chains, report);
    boolean hasBought = order.isPresent() && tracker.findPurchase(source, history);
    var payer =
        new TransferPreparation.Payer(key, planner, history, tracker::onBought, tracker::onSent);
    Optional<List<Plan>> plans;
    if (onlyGas != null) {
      if (hasBought) {
        return tracker.trackEarlierPurchase(source.file());
      }
      plans =
          preparation(source, chains.getLast(), report)
              .planGas(payer, order.orElseThrow(), receiver);
    } else {
      try {
        if (tracker.findTransfer(source.file(), history)) {
          return tracker.track(source.file());
        }
      } catch (FollowedTransfers.PrunedException sent) {
        warn(String.valueOf(sent.getMessage()));
        return !wait;
      }
      if (hasBought) {
        report.out().println("An earlier run has sent the purchase of gas, so this one buys none.");
        order = Optional.empty();
      }
      TransferRequest request = request(chains, account, receiver);
      plans = preparation(source, chains.getLast(), report).plan(payer, request, order);
    }
    if (plans.isEmpty()) {
      return false;
    }

    Execution result = options.executor().execute(plans.get());
    return result.isDone() ? tracker.track(source.file()) : result instanceof Execution.OnlyShown;
  }

  private TransferTracker tracker(List<ChainDescriptor> chains, TransferReport report) {
    return new TransferTracker(
        openChains(),
        chains,
        report,
        wait,
        () ->
            new ArrivalWait(
                openChains(), timeoutSeconds, accepted, report.out(), options::setRefunded));
  }

  private boolean printCalls(AccountAddress address, TransferReport report) throws IOException {
    refuse(KEY_OPTIONS, "--sender");
    refuse(List.of(ONLY_GAS), "--sender");
    require(!wait, "--sender sends nothing: wait afterwards, with --follow HASH --wait");
    require(
        recipient != null,
        "--sender needs --recipient: a smart account's address may have no owner on the other"
            + " chain");
    List<ChainDescriptor> chains = sourceAndDestination(bridge.descriptors());
    ChainDescriptor source = chains.getFirst();
    requireFeature(
        source,
        Feature.PRINTED_CALLS,
        "--sender cannot print the calls of a transfer from " + source.label());
    address.requireFamily(source.family(), this::usageError);

    AccountAddress receiver = parseRecipient(Objects.requireNonNull(recipient), chains);
    Deployment opened = openChains().open(source);
    TransferRequest request = request(chains, address, receiver);
    return preparation(opened, chains.getLast(), report)
        .printCalls(request, gasOrder(chains.getLast()));
  }

  private boolean follow(String reference, TransferReport report) throws IOException {
    refuse(KEY_OPTIONS, "--follow");
    refuse(NEW_TRANSFER_OPTIONS, "--follow");
    refuse(NodeUrlOptions.NAMES, "--follow");
    String malformed =
        "--follow '"
            + reference
            + "' is not a transaction hash: expected 0x and 64 hex digits, or an Algorand chain's transaction id or ticket";
    require(
        Families.all().stream().anyMatch(family -> family.isTransferReference(reference)),
        malformed);
    List<ChainDescriptor> chains = bridge.descriptors();
    List<ChainDescriptor> sources =
        (from == null ? chains : List.of(choice.chain("--from", from, chains)))
            .stream().filter(chain -> Families.of(chain).isTransferReference(reference)).toList();
    require(!sources.isEmpty(), malformed);
    // An earlier command may have replaced the transaction by one with higher fees, so search for
    // all recorded versions of it.
    List<String> versions = options.executor().versions(reference);
    return tracker(chains, report)
        .follow(sources, reference, versions, Optional.ofNullable(sender));
  }

  private AccountAddress ownAccount(ChainDescriptor destination, AccountKey key)
      throws IOException {
    return TransferPreparation.controlledAccount(openChains(), destination, key)
        .orElseThrow(() ->
            usageError(
                (options.isExporting()
                        ? "the account may have no owner on "
                        : "this key controls no account on ")
                    + destination.label()
                    + ": give --recipient"));
  }

  private AccountAddress parseRecipient(String text, List<ChainDescriptor> chains) {
    Family family = Families.of(chains.getLast());
    try {
      return family.parseAccount(PastedText.trim(text));
    } catch (IllegalArgumentException invalid) {
      boolean isMixed = !family.traits().name().equals(chains.getFirst().family());
      throw usageError(
          ("--recipient '" + text + "' is not a valid address")
              + (isMixed ? " on " + chains.getLast().label() : "")
              + (": " + invalid.getMessage()));
    }
  }

  private void refuse(List<String> names, String mode) {
    for (String name : names) {
      require(!isGiven(name), name + " has no meaning with " + mode + ", which sends nothing");
    }
  }

  private TransferPreparation preparation(
      Deployment source, ChainDescriptor destination, TransferReport report) throws IOException {
    return new TransferPreparation(
        openChains(),
        bridge.descriptors(),
        source,
        destination,
        report,
        accepted,
        HaltReports.read(nodes, bridge.folder(), source.file(), destination),
        nodes.isChosen());
  }

  /**
   * Returns the source and destination chains, in that order, as selected by {@code --from} and
   * {@code --to}.
   */
  private List<ChainDescriptor> sourceAndDestination(List<ChainDescriptor> chains) {
    require(
        chains.size() <= 2 || (from != null && to != null),
        "give --from and --to, because there are more than two chains: "
            + chains.stream().map(ChainDescriptor::label).collect(Collectors.joining(", ")));
    ChainDescriptor source =
        from != null
            ? choice.chain("--from", from, chains)
            : to != null ? other(choice.chain("--to", to, chains), chains) : chains.getFirst();
    ChainDescriptor destination =
        to != null ? choice.chain("--to", to, chains) : other(source, chains);
    require(!source.equals(destination), "--from and --to name the same chain: name two");
    if (isGiven("--data") || isGiven("--gas")) {
      for (ChainDescriptor chain : List.of(source, destination)) {
        requireFeature(
            chain,
            Feature.RECIPIENT_CALLS,
            "a transfer to or from " + chain.label() + " cannot call its recipient");
      }
    }
    return List.of(source, destination);
  }

  private void requireFeature(ChainDescriptor chain, Feature feature, String refusal) {
    Optional<String> advice = Families.of(chain).traits().texts().whyUnsupported(feature);
    if (advice.isPresent()) {
      throw usageError(refusal + ": " + advice.get());
    }
  }

  private static ChainDescriptor other(ChainDescriptor chain, List<ChainDescriptor> pair) {
    return chain.equals(pair.getFirst()) ? pair.getLast() : pair.getFirst();
  }

  private Optional<GasOrder> gasOrder(ChainDescriptor destination) {
    String option = onlyGas == null ? BUY_GAS : ONLY_GAS;
    return Optional.ofNullable(onlyGas == null ? buyGas : onlyGas)
        .map(text ->
            new GasOrder(
                text.isEmpty() && onlyGas == null
                    ? Optional.empty()
                    : Optional.of(units(option, text, destination.currency().decimals()))));
  }

  private TransferRequest request(
      List<ChainDescriptor> chains, AccountAddress account, AccountAddress receiver)
      throws IOException {
    Bytes call = callData();

    Deployment source = openChains().open(chains.getFirst());
    TransferToken tokens =
        new TransferToken(
            choice,
            this::usageError,
            openChains(),
            bridge.descriptors(),
            source,
            chains.getLast(),
            options.progressWriter());
    TransferToken.Choice chosen =
        tokens.choose(token, isGiven("--token"), Optional.ofNullable(route));
    BigInteger units = units(amount, tokens.decimals(chosen));
    tokens.announce(chosen);
    require(
        gas == null || (gas >= 0 && gas <= Integer.MAX_VALUE),
        "--gas " + gas + " is not a valid amount of gas");
    require(deadline >= 0, "--deadline " + deadline + " is in the past");
    long now = System.currentTimeMillis() / MILLIS_PER_SECOND;
    require(
        deadline <= Long.MAX_VALUE - now, "--deadline " + deadline + " is too far in the future");
    return new TransferRequest(
        chains.getFirst().id(),
        chains.getLast().id(),
        chosen.token(),
        units,
        Optional.of(account),
        Optional.of(receiver),
        deadline == 0 ? 0 : now + deadline,
        gas != null ? gas : TransferPreparation.defaultGas(source, chains.getLast(), call),
        call,
        chosen.routeAddress(),
        /* isDataKnown= */ true);
  }

  private Bytes callData() {
    try {
      require(data.startsWith("0x"), "--data '" + data + "' doesn't begin with 0x");
      return Bytes.fromHexString(data);
    } catch (IllegalArgumentException notHex) {
      throw usageError("--data '" + data + "' is not hexadecimal");
    }
  }
}
