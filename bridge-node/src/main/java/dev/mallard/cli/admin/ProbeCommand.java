package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.ProfileOptions;
import dev.mallard.cli.common.RpcTokenOption;
import dev.mallard.operations.family.FamilyDetection;
import dev.mallard.operations.flow.report.ProbeSummary;
import java.io.IOException;
import java.net.URI;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard probe}: detects a chain's properties, such as its finality rule, and reports
 * whether a bridge can run on the chain.
 */
@Command(
    name = "probe",
    description = "Detect a chain's profile and check that it can be bridged.",
    footer = {"", "Needs no key and spends nothing. Exits with 1 if the chain cannot be bridged."})
public final class ProbeCommand extends BaseCommand {
  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      required = true,
      description = "The URL of a node of the chain: EVM JSON-RPC, or algod's REST API.")
  private URI rpc = URI.create("");

  @Mixin private RpcTokenOption token = new RpcTokenOption();
  @Mixin private ProfileOptions overrides = new ProfileOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    URI url = token.applyTo(rpc);
    FamilyDetection detection = new FamilyDetection(this::isGiven);
    return json.render(ProbeSummary.read(url, overrides.settings(), detection, json.feedback()));
  }
}
