package dev.mallard.cli.ledger;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.JsonOption;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Shows the shared keys, replication progress and problems of ledgers. It implements {@code mallard
 * mirror status}, {@code reconcile status} and {@code ledger status}.
 */
@Command(
    name = "status",
    description = {
      "Show shared keys, replication progress and problems.",
      "Given a primary and its copy, also counts the changes that a failover would lose now."
    },
    footer = {"", "Exits with 1 if a cluster is unreachable or a problem needs attention."})
final class LedgerStatusCommand extends BaseCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "LEDGER",
      converter = LedgerOptions.Converter.class,
      description = "A member of each cluster, and the bridge's prefix: http://host:2379/mallard/.")
  private List<URI> urls = List.of();

  @Option(
      names = "--dismiss",
      description =
          "Clear the findings that are shown, and the reminder of a pending revision bump.")
  private boolean isDismissing;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    return json.render(LedgerStatus.read(urls, isDismissing, json.feedback()));
  }
}
