package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.CommandSupport;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that select one of the listed routes, and the chains on which a command changes it.
 */
final class RouteOptions extends CommandSupport {
  static final String ROUTE_HELP =
      "The route: its token's symbol, or the address of its contract or token on any chain";

  @Option(
      names = "--route",
      paramLabel = "ROUTE",
      description = ROUTE_HELP + " (default: the only listed route).")
  private @Nullable String name;

  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description =
          "Only the route's contract on this chain, by name or ID (default: on all its chains).")
  private @Nullable Long at;

  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  private @Nullable LinkedRoute route;
  private @Nullable AccountKey key;
  private boolean isIncomplete;

  /** Plans a command's steps for one of the route's contracts. */
  @FunctionalInterface
  interface Change {
    List<Step> plan(RouteEnd end, Wallet wallet) throws IOException;
  }

  /**
   * Returns the only listed route with the name, or without a name the only listed route. If both a
   * route and its replacement match, it takes the one that controls the tokens.
   */
  static LinkedRoute select(RouteSearch.Listed listed, @Nullable String name) throws IOException {
    List<LinkedRoute> named = matching(listed, name);
    if (named.size() > 1 && named.stream().anyMatch(LinkedRoute::isInService)) {
      named = named.stream().filter(LinkedRoute::isInService).toList();
    }
    if (named.size() > 1) {
      throw new Refusal(
          "several routes fit: give --route with the address of one of "
              + named.stream().map(LinkedRoute::label).collect(Collectors.joining(", ")));
    }
    if (named.isEmpty()) {
      throw new Refusal(
          (name == null
                  ? "the chain files list no route"
                  : "no listed route has the symbol or address '" + name + "'")
              + (listed.errors().isEmpty()
                  ? "; see `mallard route list`"
                  : "; " + listed.errors().getFirst()));
    }
    return named.getFirst();
  }

  static List<LinkedRoute> matching(RouteSearch.Listed listed, @Nullable String name) {
    return listed.routes().stream()
        .filter(one -> name == null || one.isNamed(PastedText.trim(name)))
        .toList();
  }

  ChainOptions files() {
    return files;
  }

  TransactionOptions transactions() {
    return options;
  }

  LinkedRoute route() throws IOException {
    if (route == null) {
      route = select(new RouteSearch(files.chains()).listed(), name);
    }
    return route;
  }

  AccountKey key() throws IOException {
    if (key == null) {
      key = files.account(options);
    }
    return key;
  }

  Wallet wallet(RouteEnd end) throws IOException {
    return files.chains().wallet(end.id(), key());
  }

  /** Returns the selected contracts, and reports those that cannot be read. */
  List<RouteEnd> ends() throws IOException {
    route()
        .unread()
        .forEach((chain, unread) -> {
          if (at == null || at == chain.value()) {
            fail(unread.reason());
          }
        });
    List<RouteEnd> ends =
        route().ends().stream().filter(end -> at == null || end.id().value() == at).toList();
    if (ends.isEmpty()) {
      throw new Refusal("the route has no readable contract on " + chainLabel(String.valueOf(at)));
    }
    return ends;
  }

  /**
   * Fails if none of the token route's selected contracts is connected to the remote chain that an
   * option names.
   */
  void requireLink(String option, @Nullable Long remote) throws IOException {
    require(at == null || !at.equals(remote), "--at and " + option + " name the same chain");
    if (route().ends().stream()
        .filter(end -> at == null || end.id().value() == at)
        .allMatch(end -> end.remotes(remote).isEmpty())) {
      throw new Refusal("the route has no such link; `mallard route status` shows its links");
    }
  }

  /** Reports a chain on which the command cannot do its work, and goes on with the others. */
  void fail(String reason) {
    err().println("mallard: " + reason);
    isIncomplete = true;
  }

  /**
   * Returns the given exit code, or {@link ExitCode#FAILED} if the command could not do its work on
   * some chain.
   */
  int exitCode(int code) {
    return isIncomplete ? ExitCode.FAILED : code;
  }

  /** Makes a change that only the issuer may make, and returns the exit code. */
  int applyAsIssuer(Change change) throws IOException {
    List<Plan> plans = new ArrayList<>();
    for (RouteEnd end : ends()) {
      Wallet wallet = wallet(end);
      Plan plan = wallet.plan(change.plan(end, wallet)).remaining();
      if (plan.steps().isEmpty()) {
        continue;
      }
      if (end.roles().issuer().equals(key().evmAddress())) {
        plans.add(plan);
      } else {
        fail(
            "only the issuer "
                + Eip55.checksummed(end.roles().issuer())
                + " can change "
                + end.label());
      }
    }
    if (plans.isEmpty() && !isIncomplete) {
      println("The route has these settings already.");
    }
    return exitCode(ChainPlans.execute(options, plans));
  }
}
