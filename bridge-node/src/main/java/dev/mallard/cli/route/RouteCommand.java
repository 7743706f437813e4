package dev.mallard.cli.route;

import dev.mallard.cli.admin.ArrivalGasOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandGroup;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.governance.ResumeGuard;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteChanges;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteRequest;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route} command, with its subcommands that need only a few lines. */
@Command(
    name = "route",
    description =
        "Deploy and manage token routes, with which an issuer keeps its own token on several chains.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      RouteDeployCommand.class,
      RouteStatusCommand.class,
      RouteReplaceCommand.class,
      RoutePauseCommand.class,
      RouteCancelCommand.class,
      RouteRolesCommand.class
    },
    footer = {"", "Start with `mallard route deploy`; docs/integrate/ROUTES.md has the guide."})
public final class RouteCommand extends CommandGroup {
  @Command(
      name = "list",
      description = {
        "Verify an existing route, find its contracts on the other chains, and add them to the chain files. Needs no key.",
        "Any account can deploy a route with any symbol, so take the address from the token's issuer."
      },
      mixinStandardHelpOptions = true)
  int list(
      @Mixin ListingArguments given,
      @Option(names = "--dry-run", description = "Only verify and show the route.")
          boolean isDryRun)
      throws IOException {
    ChainOptions files = given.files();
    RouteSearch search = new RouteSearch(files.chains());
    LinkedRoute route = find(given, search);
    search.requireListable(route, this::warn);
    route
        .ends()
        .forEach(end ->
            println(
                end.label() + " " + end.describeCustody() + ".",
                "  It has " + RouteEnd.describe(end.roles()) + "."));
    println(route.describeTrust());
    route.unverified().forEach(this::warn);
    route.closures().forEach(this::warn);
    LinkedRoute.partialVerification(route.roles()).ifPresent(this::warn);
    for (LinkedRoute other : RouteOptions.matching(search.listed(), route.token().symbol())) {
      if (other.isInService() && route.ends().stream().noneMatch(other.ends()::contains)) {
        warn("the listed route " + other.label() + " has the same symbol");
      }
    }
    if (isDryRun) {
      return ExitCode.OK;
    }
    files.requireWritable(route.byChain().keySet());
    boolean hasChanged = false;
    for (RouteEnd end : route.ends()) {
      hasChanged |= files.update(end.id(), listed -> listed.withRoute(end.address()));
    }
    println(hasChanged ? "The route is listed now." : "The route is listed already.");
    files.reportChanges();
    return ExitCode.OK;
  }

  static LinkedRoute find(ListingArguments given, RouteSearch search) throws IOException {
    List<RouteEnd> found = new ArrayList<>();
    for (ChainFile file : given.candidates()) {
      search.read(file.id(), given.address()).ifPresent(found::add);
    }
    if (found.isEmpty()) {
      throw new Refusal(given.describeMissing("token route"));
    }
    LinkedRoute route = search.around(List.of(found.getFirst()));
    if (!route.ends().containsAll(found)) {
      throw new Refusal(given.describeAmbiguous("routes"));
    }
    return route;
  }

  @Command(
      name = "unlist",
      description = {
        "Remove a route from the chain files: the given contract, and those that are linked with it. Needs no key.",
        "The route itself goes on working."
      },
      mixinStandardHelpOptions = true)
  int unlist(@Mixin ListingArguments given) throws IOException {
    RouteSearch search = new RouteSearch(given.files().chains());
    given.unlist(
        ListedApplications::routes,
        ListedApplications::withoutRoute,
        chain -> search.linkedWith(chain, given.address(), this::warn));
    return ExitCode.OK;
  }

  @Command(
      name = "resume",
      description = {
        "End a route's pause, as its issuer.",
        "It refuses while a forged payout or refund waits, and unless it can rule out a forgery that no rewind has undone."
      },
      mixinStandardHelpOptions = true)
  int resume(
      @Option(
              names = "--with",
              paramLabel = "CHAIN",
              converter = ChainName.class,
              description = "Only the transfers to and from this chain, by name or ID.")
          @Nullable Long with,
      @Mixin ResumeGuard guard,
      @Mixin RouteOptions route)
      throws IOException {
    route.requireLink("--with", with);
    KnownChains chains = route.files().chains();
    return route.applyAsIssuer((end, wallet) ->
        new RouteChanges(end, this::warn)
            .resume(
                wallet,
                with,
                (contract, remote) ->
                    guard.checkRoute(
                        chains.deployment(end.id()), contract, remote, chains.files())));
  }

  @Command(
      name = "limit",
      description = {
        "Change a route's rate limits, as its issuer.",
        "A changed limit begins with its whole capacity free."
      },
      mixinStandardHelpOptions = true)
  int limit(
      @Mixin RouteLimitOptions options, @Mixin LooseningGuard guard, @Mixin RouteOptions route)
      throws IOException {
    RouteRequest.Limits limits = options.parse(route.files(), guard);
    for (RsmId remote : limits.capacities().specific().keySet()) {
      route.requireLink("--limit", remote.value());
    }
    return route.applyAsIssuer((end, wallet) ->
        new RouteChanges(end, this::warn)
            .setLimits(wallet, limits, remote -> guard.check(route.files(), remote, end.id())));
  }

  @Command(
      name = "arrival-gas",
      description = {
        "Give each transfer the gas that its destination needs, now and after a scheduled hard fork.",
        "The route's issuer sets it, and senders pay for it. GAS is from 200000 to 1000000."
      },
      mixinStandardHelpOptions = true)
  int arrivalGas(@Mixin ArrivalGasOptions gas, @Mixin RouteOptions route) throws IOException {
    Optional<ArrivalTarget> chosen = gas.chosen(Carrier.Kind.ROUTE);
    Long to = gas.to();
    route.requireLink("--to", to);
    return route.applyAsIssuer((end, wallet) ->
        new RouteChanges(end, this::warn)
            .setArrivalGas(wallet, route.route(), to, chosen, route::fail));
  }
}
