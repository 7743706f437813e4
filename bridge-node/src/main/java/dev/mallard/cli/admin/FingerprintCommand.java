package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.chain.Fingerprint;
import dev.mallard.text.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code mallard fingerprint} command. */
@Command(
    name = "fingerprint",
    description = "Print the fingerprint of a chain or ledger file, for the end of its URL.",
    footer = {"", "It takes no URL: a fingerprint computed from a download proves nothing."})
public final class FingerprintCommand extends BaseCommand {
  @Parameters(paramLabel = "FILE", description = "Your own copy of the file.")
  private Path file = Path.of("");

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    Fingerprint fingerprint = Fingerprint.of(file);
    if (ChainFileReader.mayHoldSecret(file)) {
      throw new IOException(
          ("the RPC URL in " + file + " has a password, path or query, which may be secret.")
              + " Before you publish the file, repeat `mallard deploy`, which moves that URL out. If the URL is public, also give it as --public-rpc");
    }
    return json.render(
        Report.of(List.of(fingerprint.toString()), Map.of("sha256", fingerprint.hex())));
  }
}
