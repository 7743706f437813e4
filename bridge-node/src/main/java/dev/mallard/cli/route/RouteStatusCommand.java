package dev.mallard.cli.route;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteReport;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.family.model.token.Rate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard route status} command. */
@Command(
    name = "status",
    description = {
      "Verify the listed routes, and show their roles, links, limits and waiting payouts. Needs no key.",
      "Exits with 1 if a route is broken, unfinished or unverified, as when a chain's file is missing, or a chain or a contract's creation cannot be read, or if its messages may be forged. A pause is only a warning."
    })
final class RouteStatusCommand extends BaseCommand {
  private static final Set<String> STOPPED = Set.of("closed", "draining");

  @Option(
      names = "--route",
      paramLabel = "ROUTE",
      description =
          RouteOptions.ROUTE_HELP
              + " (default: all listed routes, except those whose successor is listed).")
  private @Nullable String name;

  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private JsonOption json = new JsonOption();

  /**
   * The JSON document.
   *
   * @param problems those of listed addresses that are no route, or could not be read
   */
  record Report(boolean ok, List<RouteReport> routes, List<String> problems) {}

  @Override
  public Integer call() throws IOException {
    RouteSearch.Listed listed = new RouteSearch(files.chains()).listed();
    List<LinkedRoute> routes = RouteOptions.matching(listed, name);
    if (name != null && routes.isEmpty()) {
      routes = List.of(RouteOptions.select(listed, name));
    }
    List<RouteReport> reports = new ArrayList<>();
    for (LinkedRoute route : routes) {
      // A replaced route stays listed for the history of its transfers.
      if (routes.stream().anyMatch(route::isReplacedBy)) {
        continue;
      }
      reports.add(RouteReport.read(files.chains(), route));
      print(route, reports.getLast());
    }
    List<String> problems = name == null ? listed.errors() : List.of();
    problems.stream()
        .filter(problem ->
            reports.stream()
                .noneMatch(report ->
                    report.problems().contains(problem) || report.unverified().contains(problem)))
        .forEach(problem -> json.printText("Problem: " + problem + "."));
    if (reports.isEmpty() && problems.isEmpty()) {
      json.printText(
          "The chain files list no route; see `mallard route deploy` and `mallard route list`.");
    }
    boolean isOk = problems.isEmpty() && reports.stream().allMatch(RouteReport::ok);
    json.print(new Report(isOk, reports, problems));
    return isOk ? ExitCode.OK : ExitCode.FAILED;
  }

  private void print(LinkedRoute route, RouteReport report) {
    json.printText(
        "Route"
            + (report.symbol().isEmpty() ? "" : " " + report.symbol())
            + ": "
            + StatusText.verdict(report.problems(), report.unverified()));
    for (RouteReport.End state : report.at()) {
      RouteEnd end = Objects.requireNonNull(route.byChain().get(state.chain()));
      json.printText("  " + chainTitle(end.id()) + ": " + Eip55.checksummed(end.address()));
      describe(end, state).forEach(line -> json.printText("    " + line));
    }
    json.printText("  " + report.trust());
    StatusText.lines(report.problems(), report.unverified(), report.warnings())
        .forEach(json::printText);
  }

  private static List<String> describe(RouteEnd end, RouteReport.End state) {
    List<String> lines =
        new ArrayList<>(List.of(end.describeCustody(), RouteEnd.describe(end.roles())));
    state
        .held()
        .ifPresent(held ->
            lines.add(
                "holds "
                    + end.format(held)
                    + state
                        .circulating()
                        .map(paid -> "; " + end.format(paid) + " may leave the chain")
                        .orElse("")));
    state
        .minting()
        .ifPresent(rights ->
            lines.add(
                "minting rights: "
                    + (rights.granted() ? "granted" : "missing")
                    + rights
                        .available()
                        .map(left -> ", for " + end.format(left) + " now")
                        .orElse("")));
    for (RouteReport.Link link : state.links()) {
      lines.add(
          ("link with "
                  + chainLabel(link.chain())
                  + (STOPPED.contains(link.stage()) ? " (" + link.stage() + ")" : ""))
              + (link.paused() ? " (paused)" : "")
              + (": limit " + end.describe(new Rate(link.capacity(), link.perSecond())))
              + (link.capacity().signum() == 0 ? "" : "; " + end.format(link.free()) + " free")
              + ("; arrival gas " + link.arrivalGas()));
    }
    for (RouteReport.Waiting payout : state.payouts()) {
      String until =
          payout.awaitsVerifier()
              ? "awaits the verifier"
              : payout.readyAt().map(time -> "is due at " + time).orElse("is due");
      lines.add(
          (payout.transfer().startsWith(state.chain() + "-") ? "the refund of " : "the payout of ")
              + payout.transfer()
              + " "
              + until
              + ": "
              + end.format(payout.amount())
              + " to "
              + Eip55.checksummed(payout.recipient()));
    }
    if (state.waiting() > state.payouts().size()) {
      lines.add("these are the oldest of " + state.waiting() + " waiting payouts");
    }
    return lines;
  }
}
