package dev.mallard.cli.governance;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.flow.recover.RouteAttention;
import dev.mallard.text.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
  private static final String CANNOT_PROLONG = "cannot-prolong";

  @Mixin private StreamOptions streams = new StreamOptions();
  @Mixin private EvidenceOptions evidence = new EvidenceOptions();
  @Mixin private SlashGuard slashGuard = new SlashGuard();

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
          "Keep running while a stream is paused or needs a recovery, and take only the protective"
              + " steps: prolong pauses, and deliver the reverse stream.")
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
    Path folder = streams.folder();
    List<NodeApi> nodes = slashGuard.nodes().nodes(folder);
    AccountKey key = options.open();
    RecoveryRound.Permissions permissions =
        new RecoveryRound.Permissions(
            key,
            nodes,
            evidence,
            route -> slashGuard.check(route, folder),
            waits,
            isGiven("--yes") ? consents : Set.of(Consent.values()));
    if (waits) {
      return protect(routes, permissions);
    }
    RecoveryRound round = new RecoveryRound(openChains(), options.executor(), options, permissions);
    round.run(routes);
    if (round.hasExported()) {
      return ExitCode.UNFINISHED;
    }
    requireStream(round);
    round.notes().forEach(this::tell);
    round.statuses().forEach(status -> status.lines().forEach(this::tell));
    return finish(round, !round.hasFailed());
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

  private int protect(List<Route> routes, RecoveryRound.Permissions permissions)
      throws IOException {
    if (permissions.nodes().isEmpty()) {
      warn("without --node, this command cannot keep the reverse stream alive");
    }
    if (!options.confirmsAll("Prolong pauses and deliver messages until the recovery ends?")) {
      return ExitCode.FAILED;
    }
    try {
      var recovery =
          new UnattendedRecovery(options, permissions, Duration.ofSeconds(intervalSeconds));
      if (!slashGuard.risks().accepts(CANNOT_PROLONG) && recovery.prolongsNothing(routes)) {
        throw new IOException(
            ("this key cannot prolong a pause on any chain" + RecoveryRound.PROLONGING_KEY)
                + (". To only deliver the reverse stream, add --accept " + CANNOT_PROLONG));
      }
      RecoveryRound last = recovery.run(routes);
      requireStream(last);
      tell("No stream needs a recovery.");
      return finish(last, /* isOk= */ true);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return ExitCode.FAILED;
    }
  }

  private void requireStream(RecoveryRound round) throws IOException {
    if (round.statuses().isEmpty() && round.isHealthy()) {
      throw streams.notConnected();
    }
  }

  private int finish(RecoveryRound round, boolean isOk) throws IOException {
    List<RouteAttention> tokenRoutes = round.tokenRoutes();
    tokenRoutes.forEach(route -> tell(route.text()));
    var document =
        new StreamStatus.Document(
            round.isHealthy() && tokenRoutes.stream().allMatch(RouteAttention::isSafe),
            round.statuses().stream().map(StreamStatus::report).toList(),
            streams.skipped(),
            tokenRoutes);
    return json.render(Report.of(List.of(), document, isOk));
  }

  private void tell(String line) {
    options.progressWriter().println(line);
  }
}
