package dev.mallard.cli.governance;

import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.cli.governance.StreamOptions.Route;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.flow.recover.RecoveryText;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.operations.flow.recover.StepText;
import dev.mallard.operations.flow.send.Executor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Repeats the protective steps of recoveries for weeks, as {@code recover run --wait} does. */
final class UnattendedRecovery {
  /** A pause is prolonged days before its end, so several rounds can take this long. */
  private static final TimeLimit ROUND = new TimeLimit(Duration.ofHours(6));

  private static final TimeLimit PRECAUTION = new TimeLimit(Duration.ofHours(1));

  private final TransactionOptions options;
  private final RecoveryRound.Permissions permissions;
  private final Duration interval;
  private List<String> printed = List.of();

  UnattendedRecovery(
      TransactionOptions options, RecoveryRound.Permissions permissions, Duration interval) {
    this.options = options;
    this.permissions = permissions;
    this.interval = interval;
  }

  /** Returns true if every chain could be read, and the key can prolong a pause on none. */
  boolean prolongsNothing(List<Route> routes) throws InterruptedException {
    Stream<ChainFile> files =
        routes.stream().flatMap(route -> Stream.of(route.destination(), route.source())).distinct();
    AtomicBoolean isUseless = new AtomicBoolean();
    return !routes.isEmpty()
        && attempt(PRECAUTION, round -> isUseless.set(files.noneMatch(round::mayProlong)))
            .isPresent()
        && isUseless.get();
  }

  /** Returns the first round in which no stream needs a recovery, and none is paused. */
  RecoveryRound run(List<Route> routes) throws InterruptedException {
    while (true) {
      Optional<RecoveryRound> round = attempt(ROUND, one -> one.run(routes));
      if (round.isEmpty()) {
        for (Route route : routes) {
          takePrecautions(route.destination(), route.source());
          takePrecautions(route.source(), route.destination());
        }
      } else if (round.get().isFinished()) {
        return round.get();
      } else {
        report(round.get());
      }
      Thread.sleep(interval);
    }
  }

  private void takePrecautions(ChainFile chain, ChainFile remote) throws InterruptedException {
    attempt(PRECAUTION, round -> round.takePrecautions(chain, remote.id())).ifPresent(this::report);
  }

  /** Opens the chains again for each round, because nonces, fees and endpoints change in weeks. */
  private Optional<RecoveryRound> attempt(TimeLimit limit, Consumer<RecoveryRound> work)
      throws InterruptedException {
    Executor executor = options.executor().newRound();
    try (Chains chains = new Chains(Access.COMMAND, executor.earlierRuns())) {
      RecoveryRound round = new RecoveryRound(chains, executor, options, permissions);
      return Optional.of(
          limit.call(() -> {
            // The round's own thread closes it, because an abandoned round may still be sending.
            try (executor) {
              work.accept(round);
              if (!round.hasUnfinishedPlan()) {
                executor.markComplete();
              }
            }
            return round;
          }));
    } catch (IOException failure) {
      options.warn("a check of the recovery was abandoned: " + failure.getMessage());
      return Optional.empty();
    }
  }

  /** Prints the steps when they have changed, and warns of the urgent ones each time. */
  private void report(RecoveryRound round) {
    List<String> lines = new ArrayList<>(round.notes());
    for (StreamStatus status : round.statuses()) {
      if (!status.isHealthy()) {
        lines.add(status.route().name() + ":");
        lines.addAll(RecoveryText.steps(status.facts(), status.steps()));
      }
    }
    if (!lines.equals(printed)) {
      lines.forEach(options.progressWriter()::println);
      printed = lines;
    }
    for (StreamStatus status : round.statuses()) {
      for (RecoveryStep step : Runbook.urgent(status.facts(), status.steps())) {
        if (!step.awaitsOnlyTheDelay(interval.plus(ROUND.limit()))) {
          options.warn("a person must act: " + StepText.of(step, status.facts()).text());
        }
      }
    }
  }
}
