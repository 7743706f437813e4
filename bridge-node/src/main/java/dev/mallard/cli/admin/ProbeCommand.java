package dev.mallard.cli.admin;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.Converters;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.ProfileOptions;
import dev.mallard.cli.common.RpcTokenOption;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.FamilyDetection;
import dev.mallard.operations.family.model.deploy.Assessment;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.operations.family.model.guide.StakeSource;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

  record Report(
      boolean ok,
      String family,
      Optional<Long> chain,
      String client,
      Optional<BigInteger> gasPrice,
      Map<String, Assessment.Setting> profile,
      List<String> warnings,
      List<String> problems,
      Optional<String> validatorSource) {}

  @Override
  public Integer call() throws IOException {
    URI url = token.applyTo(rpc);
    Map<String, String> profile = overrides.settings();
    Feedback feedback = new Feedback(json::printText, this::warn, this::usageError);
    FamilyDetection detection = new FamilyDetection(this::isGiven);
    FamilyDetection.Found<Assessment> found =
        detection.detect(url, network -> network.probe(profile, feedback));
    found.network().close();
    detection.requireSupportedOptions(found.family(), this::usageError);
    return show(found.family(), found.result());
  }

  private int show(Family family, Assessment report) {
    json.printText(report.headline());
    report.profile().forEach(this::printSetting);
    json.printText("Validators: " + report.validators().advice() + ".");
    List<String> problems = report.problems();
    report.warnings().forEach(warning -> json.printText("Warning: " + warning + "."));
    problems.forEach(problem -> json.printText("Problem: " + problem + "."));
    json.printText(
        problems.isEmpty()
            ? "Verdict: this chain can be bridged. Next: mallard deploy"
            : "Verdict: this chain cannot be bridged as it is.");
    List<String> warnings = new ArrayList<>(report.warnings());
    report.validators().failure().ifPresent(warnings::add);
    json.print(
        new Report(
            problems.isEmpty(),
            family.traits().name(),
            report.chain(),
            report.client(),
            report.gasPrice(),
            report.profile(),
            warnings,
            problems,
            report.validators().kind().map(StakeSource::label)));
    return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private void printSetting(String name, Assessment.Setting setting) {
    json.printText(
        String.format(
            Locale.ROOT,
            "  %-21s %-10s %s",
            name,
            setting.value().orElse("-"),
            setting.evidence()));
  }
}
