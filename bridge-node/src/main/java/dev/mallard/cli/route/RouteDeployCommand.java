package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.admin.NomineeCheck;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TokenChoice;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.MintingRights;
import dev.mallard.operations.evm.issuer.PerChain;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteRequest;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.evm.issuer.RouteSetup;
import dev.mallard.operations.evm.issuer.TokenProbe;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route deploy} command. */
@Command(
    name = "deploy",
    description = {
      "Deploy a route for one token, link its chains, open the links, and list it in their files.",
      "Repeat the command to finish it, to correct a link that has carried no transfer, or with one more chain to add that chain."
    },
    footer = {
      "",
      "Give --lock, --mint, --new or --reserve once for each chain, as in:",
      "  mallard route deploy --lock 1=0xTOKEN --new 10 --limit 50000 --key FILE",
      "Each new link needs a --limit. A repeat refuses another role or limit than the one that is set. For a Safe, run the command with --issuer SAFE and any --key, and then with --export FOLDER --account SAFE until it exits with 0."
    })
final class RouteDeployCommand extends BaseCommand {
  /**
   * The most batches of transactions that setting up a token route needs, each planned after the
   * one before. In order, they correct a contract's wrong record of which chain locks the token,
   * connect the contracts to each other, connect a contract of release 0.5.0, and open the
   * connections for transfers.
   */
  private static final int ROUNDS_MAX = 4;

  private static final String OPENING =
      "Last, it reads both ends of each link, and opens the link if they are right.";

  @Option(
      names = "--lock",
      paramLabel = "CHAIN=TOKEN",
      description =
          "Lock an ERC-20 token, or with native the native token. At most one chain can lock.")
  private List<String> locks = List.of();

  @Option(
      names = "--mint",
      paramLabel = "CHAIN=TOKEN[:STANDARD]",
      description =
          "Mint and burn your token. STANDARD is erc7802, xerc20 or fiat-token (default: the one that the token implements).")
  private List<String> mints = List.of();

  @Option(
      names = "--new",
      paramLabel = "CHAIN[=DECIMALS]",
      description =
          "Create a token with permit, which only the route can mint (default decimals: the existing token's).")
  private List<String> created = List.of();

  @Option(
      names = "--reserve",
      paramLabel = "CHAIN=AMOUNT",
      description =
          "Pay the chain's native token from a reserve, into which the issuer irreversibly pays this amount in total.")
  private List<String> reserves = List.of();

  @Option(
      names = "--route",
      paramLabel = "ROUTE",
      description =
          RouteOptions.ROUTE_HELP
              + ", to which the chains are added (default: the issuer's listed route for the token)."
              + " A contract that first had another issuer must be named by its own address.")
  private @Nullable String existing;

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      converter = Converters.Name.class,
      description = "The name of new tokens (default: the existing token's).")
  private String name = "";

  @Option(
      names = "--symbol",
      paramLabel = "TEXT",
      converter = Converters.Symbol.class,
      description = "The symbol of new tokens (default: the existing token's).")
  private String symbol = "";

  @Mixin private RouteLimitOptions limits = new RouteLimitOptions();

  @Option(
      names = "--issuer",
      paramLabel = "[CHAIN=]ADDRESS",
      description =
          "The account that controls the route, such as a Safe (default: the paying account).")
  private List<String> issuers = List.of();

  @Option(
      names = "--guardian",
      paramLabel = "[CHAIN=]ADDRESS",
      description =
          "An account that may also pause the route and cancel its payouts, or none (default: the route's).")
  private List<String> guardians = List.of();

  @Option(
      names = "--verifier",
      paramLabel = "[CHAIN=]ADDRESS",
      description =
          "The account with which `mallard watch` confirms the payouts above the limit, or none (default: the route's).")
  private List<String> verifiers = List.of();

  @Option(
      names = "--fund",
      paramLabel = "[CHAIN=]AMOUNT",
      description =
          "Top up the guardian's and the verifier's accounts to this many native tokens on each chain, for gas. The issuer pays. With CHAIN, only there. May be repeated.")
  private List<String> funds = List.of();

  @Mixin private LooseningGuard guard = new LooseningGuard();
  @Mixin private NomineeCheck nominees = new NomineeCheck();
  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    RouteRequest request = request();
    AccountKey key = files.account(options);
    RouteSetup setup =
        RouteSetup.prepare(files.chains(), request, key, guard::accepts, this::println, this::warn);
    files.requireWritable(setup.routeChains());
    checkIssuers(setup.newRoles(), key.evmAddress());
    for (StreamId stream : setup.newStreams()) {
      guard.check(files, stream.source(), stream.destination());
    }
    for (Map.Entry<RsmId, RouteRoles> one : setup.unfundedRoles().entrySet()) {
      RoleChecks.warnOfUnfunded(
          this,
          files.chains().open(one.getKey()),
          one.getValue(),
          "add --fund AMOUNT to this command");
    }
    try {
      return deploy(setup, key.evmAddress(), request.onlyPays());
    } finally {
      files.reportChanges();
    }
  }

  private int deploy(RouteSetup setup, BridgeAddress account, boolean onlyPays) throws IOException {
    Execution deployed = options.executor().execute(setup.planDeployments(this::list));
    if (deployed instanceof Execution.OnlyShown) {
      println("The issuer then takes these steps:");
      setup.describeLaterSteps().forEach(step -> println("  - " + step));
      if (!setup.newStreams().isEmpty()) {
        println(OPENING);
      }
    }
    if (!deployed.isDone()) {
      return ExitCode.of(deployed);
    }
    LinkedRoute route = setup.read();
    SequencedMap<RouteEnd, Plan> plans = setup.planRound(route, /* fundsRoles= */ true);
    if (!options.isDryRun()) {
      for (RouteEnd end : route.ends()) {
        list(end.id(), end.address());
      }
    }
    // Collect the issuers that have work to do from every batch of plans, not only the last. Only
    // the first batch plans the funding of the route's guardian and verifier accounts, so later
    // batches omit an issuer that has only that left to do.
    Map<RsmId, BridgeAddress> turns = new LinkedHashMap<>();
    plans.keySet().forEach(end -> turns.put(end.id(), end.roles().issuer()));
    int code = ExitCode.OK;
    for (int round = 0; !plansOf(account, plans).isEmpty(); round++) {
      if (round == ROUNDS_MAX) {
        throw new IOException("the chains do not show the executed steps yet: repeat the command");
      }
      code = ChainPlans.execute(options, plansOf(account, plans));
      if (code != ExitCode.OK || options.isDryRun()) {
        break;
      }
      route = setup.read();
      plans = setup.planRound(route, /* fundsRoles= */ false);
      plans.keySet().forEach(end -> turns.put(end.id(), end.roles().issuer()));
    }
    if (code == ExitCode.FAILED) {
      return code;
    }
    boolean mustReturn = !onlyPays && describe(setup, route, account);
    Map<BridgeAddress, List<RsmId>> others = new LinkedHashMap<>();
    turns.forEach(
        (chain, issuer) -> others.computeIfAbsent(issuer, _ -> new ArrayList<>()).add(chain));
    others.remove(account);
    ChainPlans.leaveTo("issuer", others, options);
    return mustReturn && !options.isDryRun() ? ExitCode.UNFINISHED : code;
  }

  private static List<Plan> plansOf(BridgeAddress account, SequencedMap<RouteEnd, Plan> plans) {
    return plans.entrySet().stream()
        .filter(one -> one.getKey().roles().issuer().equals(account))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Describes the route, and returns whether the account must repeat the command to open it. */
  private boolean describe(RouteSetup setup, LinkedRoute route, BridgeAddress account)
      throws IOException {
    boolean isLone = route.ends().size() + route.unread().size() < 2;
    // Also read from the contracts which of the route's connections between chains are still
    // closed, because no plan covers a connection to a chain whose file is missing.
    Set<RsmId> closed = new HashSet<>();
    setup.remainingLinks(route).forEach(link -> closed.add(link.source()));
    route.ends().stream()
        .filter(end -> !end.links().values().stream().allMatch(RouteLink::isOpen))
        .forEach(end -> closed.add(end.id()));
    describe(
        route,
        !isLone && closed.isEmpty() && setup.planRound(route, /* fundsRoles= */ false).isEmpty());
    boolean hasClosed =
        route.ends().stream()
            .anyMatch(end -> end.roles().issuer().equals(account) && closed.contains(end.id()));
    if (isLone) {
      println("Next: repeat this command with the route's other chains and a --limit.");
    } else if (hasClosed) {
      println(
          options.isDryRun()
              ? OPENING
              : "A link opens only once both of its ends are right. Repeat this command after the pending steps, until it exits with 0.");
    }
    return isLone || hasClosed;
  }

  private void list(RsmId chain, BridgeAddress contract) throws IOException {
    if (files.update(chain, listed -> listed.withRoute(contract))) {
      println(
          "  listed the route's contract "
              + Eip55.checksummed(contract)
              + " on "
              + chainLabel(chain));
    }
  }

  private void describe(LinkedRoute route, boolean isLinked) throws IOException {
    println(isLinked ? "The route is linked:" : "The route is not complete yet:");
    route.ends().forEach(end -> println("  " + end.label() + " " + end.describeCustody()));
    if (isLinked) {
      println(route.describeTrust());
    }
    for (RouteEnd end : route.ends()) {
      MintingRights.of(end)
          .flatMap(MintingRights::remedy)
          .ifPresent(remedy -> println("Next, so that the route can mint: " + remedy + "."));
    }
    if (isLinked) {
      if (route.ends().stream().anyMatch(end -> end.roles().verifier().isPresent())) {
        println(
            "On a chain with a verifier, payouts above the limit wait until its `mallard watch` confirms them.");
      }
      println(
          "Check it with `mallard route status`. Operators and holders add it to their chain files with:",
          "  " + RoleChecks.listCommand(route),
          "A payout that has waited for the limit or the verifier still needs a release, which costs gas.",
          "Ask a node operator of each chain to list the route and to set routine.release-budget.",
          "Otherwise such a payout waits until an account with gas on that chain runs `mallard release`.");
      RoleChecks.watcherSteps(route, route.roles()).forEach(this::println);
    }
  }

  /**
   * Verifies each new issuer's address, because with a mistyped issuer the route could never be
   * linked or resumed. The other roles need no check, because the issuer can replace their holders.
   */
  private void checkIssuers(Map<RsmId, RouteRoles> roles, BridgeAddress account)
      throws IOException {
    PerChain<String> typed = files.perChain("--issuer", issuers, Function.identity());
    for (Map.Entry<RsmId, RouteRoles> one : roles.entrySet()) {
      DeployedChain chain = files.chains().open(one.getKey());
      if (!one.getValue().issuer().equals(account)) {
        RoleChecks.verifyOwner(nominees, chain, "issuer", typed.on(chain.id()).orElseThrow());
      }
    }
  }

  private RouteRequest request() throws IOException {
    require(
        locks.size() <= 1,
        "only one chain of a route can lock the token: use --mint, --new or --reserve for the others");
    List<RouteRequest.End> ends = new ArrayList<>();
    for (String text : locks) {
      String token = valueOf("--lock", text);
      boolean isNative = PastedText.trim(token).equalsIgnoreCase(TokenChoice.NATIVE);
      ends.add(
          new RouteRequest.Lock(
              chainOf("--lock", text), isNative ? BridgeAddress.ZERO : address("--lock", token)));
    }
    for (String text : mints) {
      String[] parts = valueOf("--mint", text).split(":", 2);
      ends.add(
          new RouteRequest.Mint(
              chainOf("--mint", text),
              address("--mint", parts[0]),
              parts.length == 1 ? Optional.empty() : Optional.of(standard(parts[1]))));
    }
    for (String text : created) {
      ends.add(
          new RouteRequest.NewToken(
              chainOf("--new", text),
              text.contains("=") ? OptionalInt.of(decimals(text)) : OptionalInt.empty()));
    }
    for (String text : reserves) {
      ends.add(
          new RouteRequest.Reserve(
              chainOf("--reserve", text), wei("--reserve", valueOf("--reserve", text))));
    }
    require(
        !ends.isEmpty() || existing != null,
        "give --lock, --mint, --new or --reserve for each of the route's chains");
    Set<RsmId> seen = new HashSet<>();
    ends.forEach(end ->
        require(
            seen.add(end.chain()),
            "a route has one contract on each chain, but two options name "
                + chainLabel(end.chain())));
    if (created.isEmpty()) {
      warnOfUnused("without --new", "--name", "--symbol");
    }
    require(
        TokenMetadata.fit(name).equals(name),
        "--name must have at most " + TokenMetadata.TEXT_BYTES_MAX + " bytes");
    List<RouteEnd> selected =
        existing == null
            ? List.of()
            : RouteOptions.select(new RouteSearch(files.chains()).listed(), existing).ends();
    String typed = existing == null ? "" : PastedText.trim(existing);
    return new RouteRequest(
        ends,
        selected,
        selected.stream().filter(end -> typed.equalsIgnoreCase(end.address().toHex())).toList(),
        name,
        symbol,
        limits.parseIfAny(files, guard),
        files.accounts("--issuer", issuers),
        holders("--guardian", guardians),
        holders("--verifier", verifiers),
        files.perChain("--fund", funds, text -> wei("--fund", text)));
  }

  private PerChain<BridgeAddress> holders(String option, List<String> values) throws IOException {
    return files.perChain(
        option,
        values,
        text ->
            PastedText.trim(text).equalsIgnoreCase(RouteRolesCommand.NONE)
                ? BridgeAddress.ZERO
                : address(option, text));
  }

  private RsmId chainOf(String option, String text) throws IOException {
    return files.named(
        option, text.contains("=") ? text.substring(0, text.lastIndexOf('=')) : text);
  }

  private String valueOf(String option, String text) {
    require(
        text.contains("="),
        option
            + " '"
            + text
            + "' must have the form "
            + command().getCommandSpec().findOption(option).paramLabel());
    return text.substring(text.lastIndexOf('=') + 1);
  }

  private RouteMode standard(String word) {
    return Stream.of(RouteMode.ERC7802, RouteMode.XERC20, RouteMode.FIAT_TOKEN)
        .filter(mode ->
            mode.word().replace("-", "").equalsIgnoreCase(PastedText.trim(word).replace("-", "")))
        .findFirst()
        .orElseThrow(
            () -> usageError("--mint: '" + word + "' is not erc7802, xerc20 or fiat-token"));
  }

  private int decimals(String text) {
    String number = PastedText.trim(valueOf("--new", text));
    require(
        number.matches("[0-9]{1,2}") && Integer.parseInt(number) <= TokenProbe.DECIMALS_MAX,
        "--new '" + text + "': the decimals must be between 0 and " + TokenProbe.DECIMALS_MAX);
    return Integer.parseInt(number);
  }

  private BigInteger wei(String option, String text) {
    try {
      return Amounts.toWei(files.amount(option, text));
    } catch (IllegalArgumentException invalid) {
      throw usageError(option + " '" + text + "': " + invalid.getMessage());
    }
  }
}
