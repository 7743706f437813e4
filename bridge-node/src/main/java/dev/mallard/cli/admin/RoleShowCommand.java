package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.flow.report.RoleList;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard role show}: lists each chain's administrator and guardian. */
@Command(name = "show", description = "List each chain's administrator and guardian.")
final class RoleShowCommand extends BaseCommand {
  @Option(
      names = "--at",
      paramLabel = "CHAIN",
      converter = ChainName.class,
      description = "Only this chain, by name or ID (default: all known chains).")
  private @Nullable Long at;

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    return json.render(RoleList.read(openChains(), bridge.descriptorsAt(at), json::printText));
  }
}
