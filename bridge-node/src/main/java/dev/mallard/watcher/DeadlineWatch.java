package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.operations.flow.recover.StepText;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.key.Administrator;
import dev.mallard.watcher.view.ChainView;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Alerts before the deadlines of a stream's recovery from a forgery, and prolongs the pauses of its
 * payouts if the watcher's key is the administrator. The end of the destination's pause is read
 * from that chain's state alone, so this alert also works with Algorand, and while the source is
 * unreachable. The other deadlines come from the steps that {@code mallard recover} lists. Used by
 * one thread.
 */
final class DeadlineWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DeadlineWatch.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /**
   * The number of audit intervals between two readings of the recovery's steps. A reading is
   * expensive, because it fetches all logs of the stream.
   */
  private static final int AUDITS_PER_READING = 10;

  private static final Duration INTERVAL_MAX = Duration.ofHours(1);

  private final WatchContext context;
  private final WatchedStream stream;
  private final StreamAlerts texts;
  private final Poller<ChainView, Reading> readings;
  private final List<Prolongation> prolongations;
  private List<Alert> stepAlerts;

  /**
   * The chains whose pause is due to be prolonged, according to the recovery steps that a quorum of
   * endpoints last showed.
   */
  private List<RsmId> dueChains = List.of();

  private Optional<Instant> failingSince = Optional.empty();

  /**
   * Whether the last read of the two chains has shown any remaining steps of a recovery from a
   * forgery. Some steps can remain even after a rewind of the Inbox has undone the forgery.
   */
  private boolean isRecovering;

  private record Reading(boolean hasSteps, List<RsmId> dueChains, List<Alert> alerts) {}

  DeadlineWatch(WatchContext context, WatchedStream stream, StreamAlerts texts) {
    this.context = context;
    this.stream = stream;
    this.texts = texts;
    this.readings = new Poller<>(context, stream.destination(), TIMEOUT);
    this.prolongations =
        stream.administrators().entrySet().stream()
            .map(key -> new Prolongation(key.getKey(), key.getValue()))
            .toList();
    this.stepAlerts =
        stream.hasRecovery() ? context.findAlerts(AlertKind.DEADLINE, subjectPrefix()) : List.of();
    this.isRecovering = !stepAlerts.isEmpty();
  }

  /**
   * Returns the alerts about approaching deadlines, without waiting for a chain.
   *
   * @param isForged whether the watcher knows of a forgery that no rewind of the Inbox has undone
   * @param pauseEnd the end of the destination's pause, if that pause must not run out
   * @param now the destination's time
   */
  List<Alert> poll(
      boolean isForged, List<StandingProof> proofs, Optional<Instant> pauseEnd, Instant now) {
    List<Alert> alerts = new ArrayList<>();
    if (stream.hasRecovery() && (isForged || isRecovering)) {
      readSteps(proofs).ifPresent(alerts::add);
    } else {
      dueChains = List.of();
    }
    Set<String> keys = new HashSet<>();
    Stream.concat(
            pauseEnd.filter(end -> Runbook.isNear(end, now)).map(this::pauseAlert).stream(),
            stepAlerts.stream())
        .filter(alert -> keys.add(alert.key()))
        .forEach(alerts::add);
    return alerts;
  }

  /**
   * Starts to prolong the pauses that are due, without waiting for a chain. Call it after {@link
   * #poll}.
   *
   * @param isDestinationDue whether the destination's state alone, without the recovery's steps,
   *     shows that the administrator must keep its payouts stopped for longer
   */
  void prolong(boolean isDestinationDue) {
    for (Prolongation one : prolongations) {
      if (dueChains.contains(one.chain)
          || (isDestinationDue && one.chain.equals(stream.id().destination()))) {
        one.start();
      }
    }
  }

  /** The attempts to prolong one chain's pause, through each of its endpoints in turn. */
  private final class Prolongation {
    private final RsmId chain;
    private final Poller<Administrator, Boolean> attempts;
    private final AtomicInteger turn = new AtomicInteger();
    private Optional<String> loggedError = Optional.empty();

    Prolongation(RsmId chain, Administrator key) {
      this.chain = chain;
      this.attempts = new Poller<>(context, List.of(key), TIMEOUT);
    }

    void start() {
      boolean isSource = chain.equals(stream.id().source());
      int endpoints = (isSource ? stream.source() : stream.destination()).size();
      boolean hasSucceeded = attempts.values().contains(true);
      attempts.start(
          hasSucceeded ? context.settings().auditInterval() : RETRY_INTERVAL,
          key -> key.prolong(Math.floorMod(turn.getAndIncrement(), endpoints)));
      Optional<String> error = attempts.error();
      if (error.isPresent() && !error.equals(loggedError)) {
        LOG.error(
            "Prolonging the pause on {} failed, and will be retried: {}",
            chainLabel(chain),
            error.get());
      }
      loggedError = error;
    }
  }

  /**
   * Reads the recovery's steps, and updates the alerts about them. If too few endpoints can show
   * the steps, the earlier alerts stay active, and it returns a warning after the grace period.
   */
  private Optional<Alert> readSteps(List<StandingProof> proofs) {
    Duration interval =
        context
            .settings()
            .auditInterval()
            .multipliedBy(failingSince.isEmpty() ? AUDITS_PER_READING : 1);
    readings.start(Collections.min(List.of(interval, INTERVAL_MAX)), view -> read(view, proofs));
    List<Reading> found = readings.values();
    if (found.size() < context.quorum()) {
      // While the steps cannot be read, treat both chains' pauses as due, so that neither runs out.
      // `mallard recover run --wait` does the same.
      if (readings.error().isPresent()) {
        dueChains = List.of(stream.id().source(), stream.id().destination());
      }
      Instant since = failingSince.orElse(context.now());
      failingSince = readings.error().map(_ -> since);
      return readings
          .error()
          .filter(_ -> context.hasPassed(context.settings().grace(), since))
          .map(this::unreadableAlert);
    }
    failingSince = Optional.empty();
    List<String> agreed =
        context.agreed(
            found.stream().map(one -> one.alerts().stream().map(Alert::key).toList()).toList());
    stepAlerts =
        found.stream()
            .flatMap(one -> one.alerts().stream())
            .filter(alert -> agreed.contains(alert.key()))
            .toList();
    dueChains = context.agreed(found.stream().map(Reading::dueChains).toList());
    isRecovering = found.stream().anyMatch(Reading::hasSteps);
    return Optional.empty();
  }

  /**
   * Reads the recovery's steps through one endpoint of the destination, together with the first of
   * the source's endpoints that works.
   */
  private Reading read(ChainView destination, List<StandingProof> proofs) throws IOException {
    List<ChainView> sources = new ArrayList<>(stream.source());
    Collections.rotate(sources, -stream.destination().indexOf(destination));
    IOException failure = new IOException("there is no endpoint");
    for (ChainView source : sources) {
      try {
        return destination
            .recovery(source, proofs)
            .map(this::evaluate)
            .orElse(new Reading(false, List.of(), List.of()));
      } catch (IOException unreadable) {
        failure = unreadable;
      }
    }
    throw failure;
  }

  private Reading evaluate(RecoveryFacts facts) {
    List<RecoveryStep> steps = Runbook.steps(facts);
    List<Alert> alerts = new ArrayList<>();
    for (RecoveryStep step : Runbook.urgent(facts, steps)) {
      // Skip the step that pauses the destination, because the NOT_PAUSED alert covers it.
      if (step.action() != Action.PAUSE || !step.chain().equals(stream.id().destination())) {
        alerts.add(
            alert(
                step.action(),
                step.chain(),
                recovery() + " needs this step: " + StepText.of(step, facts).text(),
                "that party runs " + texts.recover("run")));
      }
    }
    List<RsmId> due =
        steps.stream()
            .filter(step -> step.action() == Action.PROLONG && step.isOpen())
            .map(RecoveryStep::chain)
            .toList();
    return new Reading(!steps.isEmpty(), due, alerts);
  }

  private Alert pauseAlert(Instant end) {
    RsmId destination = stream.id().destination();
    return alert(
        Action.PROLONG,
        destination,
        ("payouts from " + chainLabel(stream.id().source()) + " on " + chainLabel(destination))
            + (" are held only until " + end + ", and forged ones can be paid after that"),
        "the administrator prolongs the pause with "
            + (stream.hasRecovery()
                ? texts.recover("run") + "; with --wait it keeps doing so"
                : texts.call("prolongPause " + stream.id().source())));
  }

  private Alert unreadableAlert(String error) {
    return new Alert(
        AlertKind.AUDIT_FAILED,
        stream.id().destination().toString(),
        subjectPrefix() + "deadlines",
        "of the deadlines of " + recovery() + ", only the pause's end can be read: " + error,
        "use RPCs that have all logs since the deployment, and run " + texts.recover("status"));
  }

  private Alert alert(Action action, RsmId chain, String detail, String remedy) {
    return new Alert(
        AlertKind.DEADLINE, chain.toString(), subjectPrefix() + action.label(), detail, remedy);
  }

  private String subjectPrefix() {
    return stream.id() + "-";
  }

  private String recovery() {
    return "the recovery of the stream from " + chainLabel(stream.id().source());
  }
}
