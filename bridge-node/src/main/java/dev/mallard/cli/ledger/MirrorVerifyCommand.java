package dev.mallard.cli.ledger;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.JsonOption;
import java.io.IOException;
import java.net.URI;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard mirror verify}: compares an etcd copy with its primary. */
@Command(
    name = "verify",
    description = {
      "Compare every key, value and lease of a copy with its primary.",
      "It compares the revision that the copy has reached, so clients may keep writing."
    },
    footer = {"", "Exits with 1 if a key differs, or a cluster was restored from a backup."})
final class MirrorVerifyCommand extends BaseCommand {
  @Parameters(
      index = "0",
      paramLabel = "PRIMARY",
      converter = LedgerOptions.Converter.class,
      description = "A member of the primary and the bridge's prefix: http://host:2379/mallard/.")
  private URI primaryUrl = URI.create("");

  @Parameters(
      index = "1",
      paramLabel = "COPY",
      converter = LedgerOptions.Converter.class,
      description = "The same for the copy.")
  private URI copyUrl = URI.create("");

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    return LedgerOptions.withClient(
        primaryUrl,
        primary ->
            LedgerOptions.withClient(
                copyUrl,
                copy -> json.render(MirrorComparison.read(primary, copy, json::printText))));
  }
}
