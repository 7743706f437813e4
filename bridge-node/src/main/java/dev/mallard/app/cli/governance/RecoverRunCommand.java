package dev.mallard.app.cli.governance;

import dev.mallard.app.cli.BaseCommand;
import dev.mallard.app.cli.ExitCode;
import dev.mallard.app.cli.JsonOption;
import dev.mallard.app.cli.NodeUrlOptions;
import dev.mallard.app.cli.TransactionOptions;
import dev.mallard.app.cli.governance.StreamOptions.Route;
import dev.mallard.bridge.recover.RecoveryText;
import dev.mallard.bridge.recover.Runbook;
import dev.mallard.bridge.recover.StepText;
import dev.mallard.bridge.send.Runner;
import dev.mallard.client.NodeApi;
import dev.mallard.family.Access;
import dev.mallard.family.Chains;
import dev.mallard.family.model.recover.RecoveryStep;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mallard recover run}: takes the steps of a recovery that one key may take. */
@Command(
    name = "run",
    description = {
      "Take the steps of a recovery that this key may take, and say who must act next.",
      "In a council it proposes, approves or executes. Every party runs the same command."
    },
    footer = {
      "",
      "Exits with 1 if a step failed or was not confirmed, or a stream could not be read."
    },
    mixinStandardHelpOptions = true)
public final class RecoverRunCommand extends BaseCommand {
  private static final Duration INTERVAL_MAX = Duration.ofHours(12);

  @Mixin private StreamOptions streams = new StreamOptions();
  @Mixin private EvidenceOptions evidence = new EvidenceOptions();
  @Mixin private NodeUrlOptions nodeOptions = new NodeUrlOptions();

  @Option(
      names = "--confirm",
      paramLabel = "STEP",
      split = ",",
      description =
          "With --yes, also take these steps, which otherwise need a confirmation on the terminal:"
              + " ${COMPLETION-CANDIDATES}.")
  private Set<Consent> consents = Set.of();

  @Option(
      names = "--wait",
      description =
          "Keep running until the recovery has ended, and take only its protective steps: prolong"
              + " pauses, and deliver the reverse stream.")
  private boolean waits;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "With --wait, the time between checks (default: ${DEFAULT-VALUE}).")
  private int intervalSeconds = 600;

  @Mixin private JsonOption json = new JsonOption();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    checkOptions();
    List<Route> routes = streams.routes();
    evidence.requireReadable(routes);
    List<NodeApi> nodes = nodeOptions.nodes(streams.folder());
    AccountKey key = options.open();
    RecoveryRound.Terms terms =
        new RecoveryRound.Terms(
            key, nodes, evidence, waits, isGiven("--yes") ? consents : Set.of(Consent.values()));
    if (waits) {
      return protect(routes, terms);
    }
    RecoveryRound round = new RecoveryRound(openChains(), options, terms);
    round.run(routes);
    requireStream(round);
    round.statuses().forEach(status -> status.lines().forEach(this::tell));
    printReport(round);
    return round.hasFailed() ? ExitCode.FAILED : ExitCode.OK;
  }

  private void checkOptions() {
    require(consents.isEmpty() || isGiven("--yes"), "--confirm needs --yes");
    require(
        !waits || consents.isEmpty(), "--wait takes only protective steps: leave out --confirm");
    require(
        !waits || !(options.isDryRun() || options.isExporting()),
        "--wait must send its transactions: leave out --dry-run and --export");
    require(waits || !isGiven("--interval"), "--interval needs --wait");
    require(
        intervalSeconds > 0 && intervalSeconds <= INTERVAL_MAX.toSeconds(),
        "--interval " + intervalSeconds + " is not between 1 and " + INTERVAL_MAX.toSeconds());
  }

  /** Opens the chains again for each round, because nonces, fees and endpoints change in weeks. */
  private int protect(List<Route> routes, RecoveryRound.Terms terms) throws IOException {
    if (terms.nodes().isEmpty()) {
      warn("without --node, this command cannot keep the reverse stream alive");
    }
    if (!options.confirmsAll("Prolong pauses and deliver messages until the recovery ends?")) {
      return ExitCode.FAILED;
    }
    List<String> printed = List.of();
    do {
      try (Chains chains = new Chains(Access.COMMAND)) {
        RecoveryRound round = new RecoveryRound(chains, options, terms);
        int _ =
            Runner.current()
                .orElseThrow()
                .runRound(() -> {
                  round.run(routes);
                  return round.hasUnfinishedPlan() ? ExitCode.FAILED : ExitCode.OK;
                });
        requireStream(round);
        if (round.isHealthy()) {
          tell("No stream needs a recovery.");
          printReport(round);
          return ExitCode.OK;
        }
        List<String> lines = stepLines(round);
        if (!lines.equals(printed)) {
          lines.forEach(this::tell);
          printed = lines;
        }
        round.statuses().forEach(this::warnOfUrgentSteps);
      }
    } while (sleep());
    return ExitCode.FAILED;
  }

  private static List<String> stepLines(RecoveryRound round) {
    List<String> lines = new ArrayList<>();
    for (StreamStatus status : round.statuses()) {
      if (!status.isHealthy()) {
        lines.add(status.route().name() + ":");
        lines.addAll(RecoveryText.steps(status.facts(), status.steps()));
      }
    }
    return lines;
  }

  private void warnOfUrgentSteps(StreamStatus status) {
    for (RecoveryStep step : Runbook.urgent(status.facts(), status.steps())) {
      warn("a person must act: " + StepText.of(step, status.facts()).text());
    }
  }

  /** Returns false if the thread was interrupted. */
  private boolean sleep() {
    try {
      Thread.sleep(Duration.ofSeconds(intervalSeconds));
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void requireStream(RecoveryRound round) throws IOException {
    if (round.statuses().isEmpty() && round.isHealthy()) {
      throw streams.notConnected();
    }
  }

  private void printReport(RecoveryRound round) throws IOException {
    json.print(
        new StreamStatus.Report(
            round.isHealthy(),
            round.statuses().stream().map(StreamStatus::report).toList(),
            streams.skipped()));
  }

  private void tell(String line) {
    options.progressWriter().println(line);
  }
}
