package dev.mallard.cli.route;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.evm.report.PoolStatus;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code mallard gas-pool status} command. */
@Command(
    name = "status",
    description = {
      "Verify the listed gas pools, and show their funds, caps and rates. Needs no key.",
      "Exits with 1 if a pool is broken, empty or unverified, as when a linked chain's file is missing, or a chain or its creation cannot be read, if a rate has expired, or if its messages may be forged. A pause is only a warning."
    })
final class PoolStatusCommand extends BaseCommand {
  @Mixin private ChainOptions files = new ChainOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    return json.render(PoolStatus.read(files.chains(), json::printText));
  }
}
