package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.operations.flow.report.TokenOverview;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code mallard token list}: lists the tokens that the chains have registered. */
@Command(
    name = "list",
    description =
        "List the tokens that the chains have registered, with their rate limits, and the token routes and gas pools that the chain files list.",
    footer = {
      "",
      "Needs no key and no bridge node; on EVM chains, it reads the TokenBridge's logs."
    })
final class TokenListCommand extends BaseCommand {
  @Mixin private JsonOption json = new JsonOption();
  @Mixin private BridgeOptions bridge = new BridgeOptions();

  @Override
  public Integer call() throws IOException {
    TokenOverview list = new TokenOverview(openChains(), bridge.descriptors(), json.feedback());
    int code = json.render(list.read());
    list.requireComplete();
    return code;
  }
}
