package dev.mallard.app.cli;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.ProfileKey;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code mallard probe}: detects an EVM chain's profile, and says whether a bridge can run there.
 */
@Command(
    name = "probe",
    description = "Detect an EVM chain's profile and check that it can be bridged.",
    footer = {"", "Needs no key and spends nothing. Exits with 1 if the chain cannot be bridged."})
public final class ProbeCommand implements Callable<Integer> {
  private static final int GWEI_DECIMALS = 9;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--rpc",
      paramLabel = "URL",
      converter = Converters.Url.class,
      required = true,
      description = "JSON-RPC of a node of the chain.")
  private URI rpc = URI.create("");

  @Mixin private ProfileOptions overrides = new ProfileOptions();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    CommandLine command = spec.commandLine();
    EvmNode node = new EvmNode(rpc, overrides.over(ChainProfile.NONE, command));
    try {
      return show(node.chainId(), node.probe(true), json.text());
    } catch (IOException failed) {
      throw new IOException("could not probe " + node.name() + ": " + failed.getMessage(), failed);
    }
  }

  private int show(long chainId, ProbeReport report, PrintWriter out) {
    String gwei =
        new BigDecimal(report.gasPrice(), GWEI_DECIMALS).stripTrailingZeros().toPlainString();
    out.println(
        "Chain "
            + chainId
            + (report.client().isEmpty() ? "" : " (" + report.client() + ")")
            + ", gas at "
            + gwei
            + " gwei");
    for (ProfileKey key : ProfileKey.values()) {
      out.println(
          String.format(
              Locale.ROOT,
              "  %-21s %-10s %s",
              key,
              report.profile().settings().getOrDefault(key, "-"),
              report.evidence().getOrDefault(key, "not set")));
    }
    List<String> problems = Preflight.problems(report);
    report.warnings().forEach(warning -> out.println("Warning: " + warning + "."));
    problems.forEach(problem -> out.println("Problem: " + problem + "."));
    out.println(
        problems.isEmpty()
            ? "Verdict: this chain can be bridged. Next: mallard deploy"
            : "Verdict: this chain cannot be bridged as it is.");
    json.print(describe(chainId, report, problems));
    return problems.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private static JsonObject describe(long chainId, ProbeReport report, List<String> problems) {
    JsonObject profile = new JsonObject();
    for (ProfileKey key : ProfileKey.values()) {
      JsonObject setting = new JsonObject();
      Optional.ofNullable(report.profile().settings().get(key))
          .ifPresent(value -> setting.put("value", value));
      profile.put(
          key.toString(), setting.put("evidence", report.evidence().getOrDefault(key, "not set")));
    }
    return new JsonObject()
        .put("ok", problems.isEmpty())
        .put("chain", chainId)
        .put("client", report.client())
        .put("gasPrice", report.gasPrice().toString())
        .put("profile", profile)
        .put("warnings", new JsonArray(report.warnings()))
        .put("problems", new JsonArray(problems));
  }
}
