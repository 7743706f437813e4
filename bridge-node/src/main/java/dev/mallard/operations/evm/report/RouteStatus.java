package dev.mallard.operations.evm.report;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.issuer.KnownChains;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteEnd;
import dev.mallard.operations.evm.issuer.RouteReport;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.text.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Verifies token routes and describes their state, for {@code mallard route status}. */
public final class RouteStatus {
  private static final Set<String> STOPPED = Set.of("closed", "draining");

  private RouteStatus() {}

  /**
   * The JSON document.
   *
   * @param problems the errors for addresses in the chain files that are no route, or could not be
   *     read
   */
  record Document(boolean ok, List<RouteReport> routes, List<String> problems) {}

  /**
   * Checks the routes in turn, and passes the lines about each to {@code text}. The report fails if
   * there is a problem, or a route is unverified.
   *
   * @param problems the errors of the listed addresses that have led to no route
   */
  public static Report read(
      KnownChains chains, List<LinkedRoute> routes, List<String> problems, Consumer<String> text)
      throws IOException {
    List<RouteReport> reports = new ArrayList<>();
    for (LinkedRoute route : routes) {
      // A route that a successor has replaced is skipped. It stays in the chain files only for the
      // history of its transfers.
      if (routes.stream().noneMatch(route::isReplacedBy)) {
        reports.add(RouteReport.read(chains, route));
        lines(route, reports.getLast()).forEach(text);
      }
    }
    List<String> lines = new ArrayList<>();
    for (String problem : problems) {
      if (reports.stream()
          .noneMatch(report ->
              report.problems().contains(problem) || report.unverified().contains(problem))) {
        lines.add("Problem: " + problem + ".");
      }
    }
    if (reports.isEmpty() && problems.isEmpty()) {
      lines.add(
          "The chain files list no route; see `mallard route deploy` and `mallard route list`.");
    }
    boolean isOk = problems.isEmpty() && reports.stream().allMatch(RouteReport::ok);
    return Report.of(lines, new Document(isOk, reports, problems), isOk);
  }

  private static List<String> lines(LinkedRoute route, RouteReport report) {
    List<String> lines = new ArrayList<>();
    String symbol = report.symbol().isEmpty() ? "" : " " + report.symbol();
    lines.add("Route" + symbol + ": " + StatusText.verdict(report.problems(), report.unverified()));
    for (RouteReport.End state : report.at()) {
      RouteEnd end = Objects.requireNonNull(route.byChain().get(state.chain()));
      lines.add("  " + chainTitle(end.id()) + ": " + Eip55.checksummed(end.address()));
      describe(end, state).forEach(line -> lines.add("    " + line));
    }
    lines.add("  " + report.trust());
    lines.addAll(StatusText.lines(report.problems(), report.unverified(), report.warnings()));
    return lines;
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
