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

/**
 * Implements {@code recover run --wait}: for as long as a recovery from a forgery lasts, which can
 * be weeks, it keeps prolonging pauses and delivering the reverse stream.
 */
final class UnattendedRecovery {
  /**
   * The time limit of one pass over all streams. A pause is prolonged days before its end, so it
   * survives several passes that take this long.
   */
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

  /**
   * Returns true if every chain could be read, and each shows that the key lacks the role to
   * prolong its pauses.
   */
  boolean prolongsNothing(List<Route> routes) throws InterruptedException {
    Stream<ChainFile> files =
        routes.stream().flatMap(route -> Stream.of(route.destination(), route.source())).distinct();
    AtomicBoolean isUseless = new AtomicBoolean();
    return !routes.isEmpty()
        && attempt(PRECAUTION, round -> isUseless.set(files.noneMatch(round::mayProlong)))
            .isPresent()
        && isUseless.get();
  }

  /**
   * Repeats the protective steps until no stream needs a recovery and none is paused, and returns
   * that last pass.
   */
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

  /**
   * Runs one pass under a time limit, and returns empty if it was abandoned. Each pass opens the
   * chains again, because nonces, fees and endpoints change over the weeks.
   */
  private Optional<RecoveryRound> attempt(TimeLimit limit, Consumer<RecoveryRound> work)
      throws InterruptedException {
    Executor executor = options.executor().newRound();
    try (Chains chains = new Chains(Access.COMMAND, executor.earlierRuns())) {
      RecoveryRound round = new RecoveryRound(chains, executor, options, permissions);
      return Optional.of(
          limit.call(() -> {
            // The worker thread closes the executor itself, because a pass that has timed out may
            // still be sending.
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
