package dev.mallard.cli.route;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.issuer.LinkedRoute;
import dev.mallard.operations.evm.issuer.RouteSearch;
import dev.mallard.operations.evm.report.RouteStatus;
import java.io.IOException;
import java.util.List;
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
  @Option(
      names = "--route",
      paramLabel = "ROUTE",
      description =
          RouteOptions.ROUTE_HELP
              + " (default: all listed routes, except those whose successor is listed).")
  private @Nullable String name;

  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    RouteSearch.Listed listed = new RouteSearch(files.chains()).listed();
    List<LinkedRoute> routes = RouteOptions.matching(listed, name);
    if (name != null && routes.isEmpty()) {
      routes = List.of(RouteOptions.select(listed, name));
    }
    List<String> problems = name == null ? listed.errors() : List.of();
    return json.render(RouteStatus.read(files.chains(), routes, problems, json::printText));
  }
}
