package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.audit.RouteBoundsOption;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.ChainSource;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.MintingRights;
import dev.mallard.operations.evm.issuer.OpenTransfers;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.evm.issuer.RouteSuccession;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.flow.send.Execution;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route replace} command. */
@Command(
    name = "replace",
    description = {
      "Replace a route with a successor that has the same tokens, roles and limits, on the same bridge or a new one.",
      "It closes the route, and hands over the tokens once no transfer is open. Repeat it while it exits with 75."
    })
final class RouteReplaceCommand extends BaseCommand {
  private static final String CLOSED = " The route is closed meanwhile; --abort opens it again.";
  private static final int NAMED_MAX = 20;

  @Option(
      names = "--successor",
      paramLabel = "FILE",
      converter = ChainSource.Successor.class,
      description =
          "A chain file of the bridge that the successor uses, once for each chain (default: the route's bridge)."
              + ChainSource.HELP)
  private List<Path> successors = List.of();

  @Option(
      names = "--abandon",
      paramLabel = "ID",
      split = ",",
      description =
          "An open transfer that can never finish. Its tokens are lost to its sender and recipient.")
  private List<String> abandoned = List.of();

  @Option(
      names = "--without",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "A linked chain that is gone forever. Its holders and its open transfers lose their tokens.")
  private List<Long> dropped = List.of();

  @Option(names = "--abort", description = "Open the route again, and unlist its successor.")
  private boolean isAborting;

  @Mixin private ListingArguments given = new ListingArguments();
  @Mixin private RouteBoundsOption bounds = new RouteBoundsOption();
  @Mixin private LooseningGuard guard = new LooseningGuard();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private final Map<RsmId, BridgeAddress> created = new HashMap<>();
  private final Map<RsmId, Path> targetPaths = new HashMap<>();

  /** The exit code to return if the run stops before the replacement, or its abort, is complete. */
  private int exitCode = ExitCode.OK;

  @Override
  public Integer call() throws IOException {
    ChainOptions files = given.files();
    KnownChains chains = files.chains();
    RouteEnd first = RouteCommand.find(given, new RouteSearch(chains)).ends().getFirst();
    RouteSuccession state =
        RouteSuccession.read(chains, target(), files.account(options), first, created);
    requireReadable(state.route());
    files.requireWritable(state.route().byChain().keySet());
    files.requireWritable(state.route().unread().keySet());
    try {
      return (isAborting ? abort(state) : replace(state)) ? ExitCode.OK : exitCode;
    } finally {
      files.reportChanges();
    }
  }

  private void requireReadable(LinkedRoute route) throws Refusal {
    for (long chain : dropped) {
      require(
          route.unread().keySet().stream().anyMatch(unread -> unread.value() == chain),
          "--without " + chain + ": that chain is not linked, or it still responds");
    }
    for (Map.Entry<RsmId, LinkedRoute.Unread> one : route.unread().entrySet()) {
      if (!dropped.contains(one.getKey().value())) {
        throw new Refusal(
            one.getValue().reason()
                + (one.getValue().isForeign()
                    ? ". If the route has a contract on that chain, give its address. If not"
                    : ". If that chain is gone forever, and its holders are to lose their tokens")
                + (", add --without " + one.getKey()));
      }
    }
  }

  private KnownChains target() throws IOException {
    List<ChainFile> files = new ArrayList<>();
    for (Path path : successors) {
      files.add(ChainFile.read(path));
      require(
          targetPaths.put(files.getLast().id(), path) == null,
          "--successor names two files of " + files.getLast().label());
      new ListingFile(path).requireWritable();
    }
    return files.isEmpty() ? given.files().chains() : new KnownChains(openChains(), files);
  }

  /**
   * Takes the remaining steps of the replacement, and returns whether the new route has taken over.
   */
  private boolean replace(RouteSuccession initial) throws IOException {
    RouteSuccession state = initial;
    requireSafeLinks(state);
    if (!state.remaining().isEmpty()) {
      if (!deploy(state) || !prepare(reread(state))) {
        return false;
      }
      state = reread(state);
      if (!isDrained(state) || !take(state, state::handOver)) {
        return false;
      }
      state = reread(state);
    }
    if (!take(state, state::open)) {
      return false;
    }
    finish(reread(state));
    return true;
  }

  private RouteSuccession reread(RouteSuccession state) throws IOException {
    return RouteSuccession.read(
        state.chains(), state.target(), state.key(), state.route().ends().getFirst(), created);
  }

  /**
   * Fails if a stream between the route's chains may carry forged messages. The new route starts
   * with unused rate limits, which would let a forgery take their whole capacity again.
   */
  private void requireSafeLinks(RouteSuccession state) throws IOException {
    state.requireConnections();
    for (RouteEnd old : state.route().ends()) {
      for (RouteEnd peer : state.peersOf(old)) {
        guard.check(state.target(), peer.id(), old.id());
      }
    }
  }

  private boolean deploy(RouteSuccession state) throws IOException {
    Execution result =
        options
            .executor()
            .execute(
                state.planDeployments((chain, address) -> {
                  created.put(chain, address);
                  updateTarget(chain, listed -> listed.withRoute(address));
                }));
    exitCode = ExitCode.of(result);
    if (result instanceof Execution.OnlyShown) {
      println(
          "The issuer then links these contracts and closes the route. Once no transfer is open, it hands over the tokens and opens the successor.");
    }
    return result.isDone();
  }

  /**
   * Connects the new route's contracts to each other, and closes the old route unless the new one
   * still lacks the right to mint. Returns whether the replacement can go on.
   */
  private boolean prepare(RouteSuccession state) throws IOException {
    List<String> remedies = new ArrayList<>();
    for (RouteEnd heir : state.next().values()) {
      updateTarget(heir.id(), listed -> listed.withRoute(heir.address()));
      MintingRights.of(heir).flatMap(MintingRights::remedy).ifPresent(remedies::add);
    }
    boolean isLinked =
        take(
            state,
            (old, issuer) -> {
              List<Step> steps = new ArrayList<>(state.link(old, issuer));
              steps.addAll(remedies.isEmpty() ? state.close(old, issuer) : List.of());
              return steps;
            });
    remedies.forEach(remedy -> println("Next, so that the successor can mint: " + remedy + "."));
    return isLinked && (remedies.isEmpty() || postpone("Then repeat this command."));
  }

  private boolean isDrained(RouteSuccession state) throws IOException {
    OpenTransfers open = OpenTransfers.of(openChains(), state.route(), bounds.bounds());
    requireAccepted(
        "audit-incomplete", "is incomplete, so transfers may be open", open.unverified());
    requireAccepted("audit-failed", "has failed", open.mismatches());
    List<String> ids =
        open.amounts().keySet().stream().filter(id -> !abandoned.contains(id)).toList();
    if (!ids.isEmpty()) {
      return postpone(
          "The tokens were not handed over, because these transfers are neither paid nor refunded: "
              + ids.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
              + (ids.size() > NAMED_MAX ? " and " + (ids.size() - NAMED_MAX) + " more" : "")
              + ". `mallard message ID` shows how to finish one. Then repeat this command."
              + CLOSED);
    }
    open.amounts()
        .keySet()
        .forEach(id -> warn("the abandoned transfer " + id + " will never be paid or refunded"));
    return open.notFinal().isEmpty()
        || postpone(
            "No transfer is open. Repeat this command once the route's last changes are final on "
                + (String.join(" and ", open.notFinal()) + "." + CLOSED));
  }

  private void requireAccepted(String code, String verdict, Collection<String> findings)
      throws Refusal {
    if (!findings.isEmpty() && !guard.accepts(code)) {
      throw new Refusal(
          ("the tokens were not handed over, because the route's audit " + verdict + ": ")
              + (String.join("; ", findings) + "." + CLOSED)
              + (" To hand them over at the holders' risk, add --accept " + code));
    }
  }

  private boolean postpone(String reason) {
    println(reason);
    exitCode = options.isDryRun() ? ExitCode.OK : ExitCode.UNFINISHED;
    return false;
  }

  private void finish(RouteSuccession state) throws IOException {
    for (RouteEnd heir : state.next().values()) {
      updateTarget(heir.id(), listed -> listed.withRoute(heir.address()));
    }
    for (RouteEnd old : state.route().ends()) {
      if (!options.isDryRun()) {
        given.files().update(old.id(), listed -> listed.withoutRoute(old.address()));
        for (Map.Entry<RsmId, RouteLink> link : old.links().entrySet()) {
          if (dropped.contains(link.getKey().value())) {
            given
                .files()
                .update(link.getKey(), listed -> listed.withoutRoute(link.getValue().peer()));
          }
        }
      }
    }
    LinkedRoute route = new LinkedRoute(state.next(), Map.of(), Set.of());
    println("The successor has taken over:");
    route.ends().forEach(end -> println("  " + end.label() + " " + end.describeCustody()));
    if (route.ends().stream()
        .flatMap(end -> end.links().values().stream())
        .anyMatch(RouteLink::isPaused)) {
      println("It is paused, as the route was. `mallard route resume` ends that.");
    }
    reportClosed(route);
    if (route.ends().stream().anyMatch(end -> end.roles().verifier().isPresent())) {
      println(
          "If the verifier's --daily-allowance names any route, it must now name the successor too.");
    }
    println(
        "The operators of nodes and watchers, and holders, add it to "
            + (successors.isEmpty() ? "their" : "the new bridge's")
            + " chain files with:",
        "  " + RoleChecks.listCommand(route));
  }

  private boolean abort(RouteSuccession state) throws IOException {
    if (state.remaining().size() < state.route().ends().size()) {
      throw new Refusal(
          "a contract has handed over its token already: repeat the command without --abort");
    }
    if (!take(state, state::reopen)) {
      return false;
    }
    for (RouteEnd heir : state.next().values()) {
      updateTarget(heir.id(), listed -> listed.withoutRoute(heir.address()));
    }
    println("The route keeps its tokens.");
    reportClosed(reread(state).route());
    return true;
  }

  private void reportClosed(LinkedRoute route) {
    if (route.ends().stream()
        .flatMap(end -> end.links().values().stream())
        .anyMatch(link -> !link.isOpen())) {
      println("Some links are closed: `mallard route status` names them, and their remedy.");
    }
  }

  /**
   * Sends this account's steps of one phase of the replacement, and returns whether the phase is
   * complete on every chain.
   */
  private boolean take(RouteSuccession state, RouteSuccession.Phase phase) throws IOException {
    List<Plan> own = new ArrayList<>();
    Map<BridgeAddress, List<RsmId>> others = new LinkedHashMap<>();
    for (RouteEnd old : state.route().ends()) {
      Wallet wallet = state.chains().wallet(old.id(), state.key());
      Plan plan = wallet.plan(phase.plan(old, wallet)).remaining();
      BridgeAddress issuer = state.issuerOn(old);
      if (plan.steps().isEmpty()) {
        continue;
      }
      if (issuer.equals(state.key().evmAddress())) {
        own.add(plan);
      } else {
        others.computeIfAbsent(issuer, _ -> new ArrayList<>()).add(old.id());
      }
    }
    exitCode = ChainPlans.execute(options, own);
    if (exitCode != ExitCode.FAILED) {
      ChainPlans.leaveTo("issuer", others, options);
    }
    if (exitCode == ExitCode.OK && !others.isEmpty() && !options.isDryRun()) {
      exitCode = ExitCode.UNFINISHED;
    }
    return exitCode == ExitCode.OK && others.isEmpty() && (own.isEmpty() || !options.isDryRun());
  }

  private void updateTarget(RsmId chain, UnaryOperator<ListedApplications> change)
      throws IOException {
    if (options.isDryRun()) {
      return;
    }
    Path path = targetPaths.get(chain);
    if (path == null ? given.files().update(chain, change) : given.files().update(path, change)) {
      println(
          "  changed the routes in the "
              + (path == null ? "file of " + chainLabel(chain) : "file " + path));
    }
  }
}
