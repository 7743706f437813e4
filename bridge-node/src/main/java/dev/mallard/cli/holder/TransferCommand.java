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
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.traits.FamilyTexts.Feature;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.operations.flow.token.TokenText;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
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
    output.print(report.json());
    return isSuccess ? ExitCode.OK : ExitCode.FAILED;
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
    Optional<List<SentTransfer>> bought =
        order.isEmpty() ? Optional.empty() : GasOrder.ofEarlierRun(source, history);
    List<SentTransfer> purchases = new ArrayList<>(bought.orElse(List.of()));
    if (onlyGas != null) {
      if (bought.isPresent()) {
        return track(source.file(), purchases, List.of(), chains, report)
            && !(wait && purchases.isEmpty());
      }
      Optional<ContractCall> purchase =
          check(source, chains.getLast(), report).runForGas(order.orElseThrow(), receiver);
      return purchase.isPresent()
          && execute(
              List.of(GasOrder.plan(planner, history, purchase.get(), purchases::add)),
              () -> track(source.file(), purchases, List.of(), chains, report));
    }
    Optional<FollowedTransfers> earlier;
    try {
      earlier = FollowedTransfers.ofEarlierRun(openChains(), source.file(), history);
    } catch (FollowedTransfers.PrunedException sent) {
      warn(String.valueOf(sent.getMessage()));
      return !wait;
    }
    if (earlier.isPresent()) {
      return track(source.file(), purchases, earlier.get().transfers(), chains, report);
    }
    if (bought.isPresent()) {
      report.out().println("An earlier run has sent the purchase of gas, so this one buys none.");
      order = Optional.empty();
    }
    TransferRequest request = request(chains, account, receiver);
    Optional<TransferPreparation.Passed> passed =
        check(source, chains.getLast(), report).run(request, Optional.of(key), order);
    if (passed.isEmpty()) {
      return false;
    }
    List<SentTransfer> sent = new ArrayList<>();
    List<Plan> plans = new ArrayList<>(passed.get().optIn().stream().toList());
    Plan sending = planner.tokenBridge().transfer(passed.get().transfer(), sent::add);
    Plan once = history.once(sending, List.of(Executor.TRANSFER));
    // The purchase comes first, so that a run which finds its transfer has nothing left to do.
    Optional<ContractCall> purchase = passed.get().gas();
    plans.add(
        purchase.isEmpty()
            ? once
            : GasOrder.plan(planner, history, purchase.get(), purchases::add).and(once));
    return execute(plans, () -> track(source.file(), purchases, sent, chains, report));
  }

  private boolean execute(List<Plan> plans, Step.Check onSent) throws IOException {
    Execution result = options.executor().execute(plans);
    return result.isDone() ? onSent.holds() : result instanceof Execution.OnlyShown;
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
    Optional<TransferPreparation.Passed> passed =
        check(opened, chains.getLast(), report)
            .run(request, Optional.empty(), gasOrder(chains.getLast()));
    passed.ifPresent(checked ->
        report.printCalls(
            address.plain(),
            source,
            Stream.concat(checked.gas().stream(), checked.transfer().calls().stream()).toList()));
    return passed.isPresent();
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
    // A command may have replaced the transaction by one with higher fees.
    FollowedTransfers found =
        FollowedTransfers.find(openChains(), sources, options.executor().versions(reference));
    Optional<AccountAddress> account = Optional.ofNullable(sender);
    Predicate<SentTransfer> isOwn =
        one -> account.isEmpty() || one.sender().equals(account.get().address());
    List<SentTransfer> sent = found.transfers().stream().filter(isOwn).toList();
    List<SentTransfer> purchases = found.gasPurchases().stream().filter(isOwn).toList();
    if (sent.isEmpty() && purchases.isEmpty()) {
      throw new IOException(
          ("transaction " + reference + " sent nothing over this bridge")
              + account.map(named -> " for " + named.plain()).orElse("")
              + ": the account's call may have reverted within it");
    }
    return track(found.source(), purchases, sent, chains, report);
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

  /**
   * Reports the purchases of gas and the transfers and, with {@code --wait}, waits for each.
   * Returns false if an awaited transfer did not arrive, or a purchase without a transfer.
   */
  private boolean track(
      ChainDescriptor source,
      List<SentTransfer> purchases,
      List<SentTransfer> transfers,
      List<ChainDescriptor> chains,
      TransferReport report)
      throws IOException {
    ArrivalWait waiting =
        new ArrivalWait(openChains(), timeoutSeconds, accepted, report.out(), options::setRefunded);
    boolean isSuccess = true;
    for (SentTransfer purchase : purchases) {
      report.bought(source, purchase);
      ArrivalWait.Result result = await(waiting, source, purchase, chains);
      // A script that took missing gas for a failed transfer would send the tokens again.
      isSuccess &= !wait || result.hasArrived() || !transfers.isEmpty();
      report.recordPurchase(purchase, result);
    }
    for (SentTransfer sent : transfers) {
      report.sent(source, sent);
      ArrivalWait.Result result = await(waiting, source, sent, chains);
      isSuccess &= !wait || result.hasArrived();
      report.recordResult(sent, result);
    }
    return isSuccess;
  }

  private ArrivalWait.Result await(
      ArrivalWait waiting, ChainDescriptor source, SentTransfer sent, List<ChainDescriptor> chains)
      throws IOException {
    if (!wait) {
      return ArrivalWait.Result.IN_FLIGHT;
    }
    RsmId other = sent.id().stream().destination();
    ChainDescriptor destination =
        ChainDescriptor.find(chains, other)
            .orElseThrow(
                () -> new IOException("give the file of chain " + other + " with --chain"));
    return waiting.await(List.of(source, destination), sent.id(), sent.isRouted());
  }

  private TransferPreparation check(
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

  private TransferToken.Choice token(Deployment source, ChainDescriptor destination)
      throws IOException {
    TransferToken tokens =
        new TransferToken(
            choice,
            this::usageError,
            openChains(),
            bridge.descriptors(),
            source,
            destination,
            options.progressWriter());
    return tokens.choose(token, isGiven("--token"), Optional.ofNullable(route));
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

  /**
   * Returns a token's number of decimals. If the token's contract does not report it, returns the
   * number with which the bridge created the corresponding wrapped token.
   */
  private int decimals(List<ChainDescriptor> chains, Deployment source, BridgeAddress token)
      throws IOException {
    OptionalInt reported = source.tokenBridge().metadata(token).decimals();
    if (reported.isPresent()) {
      return reported.getAsInt();
    }
    TokenCatalog catalog = TokenCatalog.open(openChains(), chains);
    return catalog.at(source.id(), token).flatMap(entry -> entry.at(source.id())).stream()
        .flatMapToInt(local -> local.metadata().decimals().stream())
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                TokenText.label(source, token)
                    + " is not a token of this bridge: see `mallard token list`"));
  }

  private TransferRequest request(
      List<ChainDescriptor> chains, AccountAddress account, AccountAddress receiver)
      throws IOException {
    Bytes call = callData();

    Deployment source = openChains().open(chains.getFirst());
    TransferToken.Choice chosen = token(source, chains.getLast());
    BridgeAddress sent = chosen.token();
    Optional<RoutePair.End> start = chosen.route();
    BigInteger units =
        units(
            amount,
            start.isPresent() ? start.get().custody().decimals() : decimals(chains, source, sent));
    if (!sent.equals(BridgeAddress.ZERO)) {
      // The plan shows only the symbol, which any token can copy.
      options.progressWriter().println("The transfer uses " + TokenText.label(source, sent) + ".");
    }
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
        sent,
        units,
        Optional.of(account),
        Optional.of(receiver),
        deadline == 0 ? 0 : now + deadline,
        callGas(source, chains.getLast(), call),
        call,
        start.map(end -> end.route().address()),
        /* isDataKnown= */ true);
  }

  /** The arrival gas follows the destination's costs, and is known without that chain's RPC. */
  private long callGas(Deployment source, ChainDescriptor destination, Bytes call)
      throws IOException {
    if (gas != null) {
      return gas;
    }
    return call.isEmpty() ? 0 : source.tokenBridge().arrivalGas(destination.id());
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
