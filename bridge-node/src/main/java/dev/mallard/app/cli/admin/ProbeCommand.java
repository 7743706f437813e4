package dev.mallard.app.cli.admin;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.Converters;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.Preflight;
import dev.mallard.app.cli.ProfileOptions;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.config.input.Amounts;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.deploy.RegistryRules;
import dev.mallard.evm.stake.Sources;
import dev.mallard.guide.StakeSource;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard probe}: detects an EVM chain's properties, such as its finality rule, and reports
 * whether a bridge can run on the chain.
 */
@Command(
    name = "probe",
    description = "Detect an EVM chain's profile and check that it can be bridged.",
    footer = {"", "Needs no key and spends nothing. Exits with 1 if the chain cannot be bridged."})
public final class ProbeCommand extends BaseCommand {
  private static final int GWEI_DECIMALS = 9;

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      required = true,
      description = "JSON-RPC of a node of the chain.")
  private URI rpc = URI.create("");

  @Mixin private ProfileOptions overrides = new ProfileOptions();
  @Mixin private JsonOption json = new JsonOption();

  record Report(
      boolean ok,
      long chain,
      String client,
      BigInteger gasPrice,
      Map<String, Setting> profile,
      List<String> warnings,
      List<String> problems,
      Optional<String> validatorSource) {}

  record Setting(Optional<String> value, String evidence) {}

  @Override
  public Integer call() throws IOException {

    EvmNode node = new EvmNode(rpc, overrides.applyTo(ChainProfile.NONE));
    try {
      long chainId = node.chainId();
      ProbeReport report = node.probe(true);
      try (ChainClient chain = ChainClient.open(chainId, rpc.toString())) {
        return show(chainId, report, Sources.detect(chain));
      }
    } catch (IOException failed) {
      throw new IOException("could not probe " + node.name() + ": " + failed.getMessage(), failed);
    }
  }

  private int show(long chainId, ProbeReport report, Sources.Detection validators) {
    String gwei = Amounts.format(report.gasPrice(), GWEI_DECIMALS);
    json.printText(
        "Chain "
            + chainId
            + (report.client().isEmpty() ? "" : " (" + report.client() + ")")
            + ", gas at "
            + gwei
            + " gwei");
    Map<String, Setting> profile = new LinkedHashMap<>();
    for (ProfileKey key : ProfileKey.values()) {
      Optional<String> value = Optional.ofNullable(report.profile().settings().get(key));
      String evidence = report.evidence().getOrDefault(key, "not set");
      json.printText(
          String.format(Locale.ROOT, "  %-21s %-10s %s", key, value.orElse("-"), evidence));
      profile.put(key.toString(), new Setting(value, evidence));
    }
    json.printText("Validators: " + validators.advise(RegistryRules.UNBONDING_MIN) + ".");
    List<String> problems = Preflight.problems(report);
    report.warnings().forEach(warning -> json.printText("Warning: " + warning + "."));
    problems.forEach(problem -> json.printText("Problem: " + problem + "."));
    json.printText(
        problems.isEmpty()
            ? "Verdict: this chain can be bridged. Next: mallard deploy"
            : "Verdict: this chain cannot be bridged as it is.");
    List<String> warnings = new ArrayList<>(report.warnings());
    if (validators.failure().isPresent()) {
      warnings.add(validators.describe());
    }
    json.print(
        new Report(
            problems.isEmpty(),
            chainId,
            report.client(),
            report.gasPrice(),
            profile,
            warnings,
            problems,
            validators.kind().map(StakeSource::label)));
    return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }
}
