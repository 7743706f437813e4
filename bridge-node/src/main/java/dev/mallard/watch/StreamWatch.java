package dev.mallard.watch;

import dev.mallard.watch.evidence.Proof;
import dev.mallard.watch.view.InboxTrack;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Watches one stream, and decides when to pause its payouts. One thread polls it. */
final class StreamWatch {
  /**
   * How long before an unchecked payout is due the watcher pauses, so that the pause is in time.
   */
  static final Duration PAYOUT_LEAD = Duration.ofMinutes(10);

  /** How often a forgery that needs no pause is checked again, because that can read many logs. */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

  /**
   * Forgers can make their own set expire, so a recent expiry does not show that a recovery runs.
   * They also choose its date, so what the watcher itself has seen within this time counts too.
   */
  private static final Duration RECENT_EXPIRY = Duration.ofDays(1);

  /** How long the reason for a further pause must last, so that no single response causes one. */
  private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(20);

  private final WatchContext context;
  private final WatchedStream stream;
  private final String name;
  private final StreamAlerts texts;
  private final InboxQuorum inbox;
  private final PayoutWatch payouts;
  private final PauseAttempts pauses;
  private Optional<EvidenceFile> evidence = Optional.empty();
  private Optional<Alert> unchecked;

  /** Whether payouts were paused since the stream became forged or unchecked. */
  private boolean wasPaused;

  /** The last hour in which the watcher knew that no recovery had begun. */
  private Optional<Instant> lastBeforeRecovery;

  private Instant lastProtected;
  private Instant lastPaused;

  /** When the watcher last could not see the Inbox, which includes the time before its start. */
  private Instant lastBlind;

  private volatile Optional<Status> status = Optional.empty();

  /** The stream as a quorum of the destination's endpoints last showed it. */
  record Status(
      String stream,
      long accepted,
      long verified,
      boolean paused,
      boolean guarded,
      Instant checkedAt) {}

  /** The state that survives a restart. */
  record Saved(
      Map<String, InboxTrack.Saved> endpoints,
      PayoutWatch.Saved payouts,
      Optional<Proof> proof,
      Optional<Alert> unchecked,
      Optional<Instant> lastBeforeRecovery,
      boolean wasPaused) {
    static final Saved NONE =
        new Saved(
            Map.of(),
            PayoutWatch.Saved.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            /* wasPaused= */ false);
  }

  StreamWatch(WatchContext context, WatchedStream stream) throws IOException {
    this.context = context;
    this.stream = stream;
    this.name = "stream-" + stream.id();
    Saved saved = context.store().read(name, Saved.class).orElse(Saved.NONE);
    this.texts = new StreamAlerts(stream);
    this.inbox = new InboxQuorum(context, stream, saved.endpoints());
    this.payouts = new PayoutWatch(context, stream.source(), stream.destination(), saved.payouts());
    this.pauses = new PauseAttempts(context, stream);
    this.unchecked = saved.unchecked();
    this.lastBeforeRecovery = saved.lastBeforeRecovery();
    this.wasPaused = saved.wasPaused();
    this.lastProtected = context.now();
    this.lastPaused = context.now();
    this.lastBlind = context.now();
    if (saved.proof().isPresent()) {
      evidence =
          Optional.of(
              EvidenceFile.reopen(context, stream.id(), stream.destination(), saved.proof().get()));
    }
  }

  /** Returns empty until a quorum has responded. Thread-safe. */
  Optional<Status> status() {
    return status;
  }

  /** Returns whether a quorum of the destination's endpoints shows a recent block. Thread-safe. */
  boolean isDestinationAdvancing() {
    return inbox.isAdvancing();
  }

  void poll() {
    inbox.poll();
    Optional<Proof> proof =
        inbox.verify(evidence.isPresent() && !isExposed() ? RECHECK_INTERVAL : Duration.ZERO);
    boolean needsPause = false;
    if (status
        .filter(last ->
            !context.hasPassed(
                context.settings().grace().plus(context.settings().poll()), last.checkedAt()))
        .isEmpty()) {
      lastBlind = context.now();
    }
    if (inbox.hasQuorum()) {
      update(proof);
      // A stored proof does not count: the RPC that gave it may have been replaced as faulty.
      needsPause =
          isExposed()
              && (!wasPaused || context.hasPassed(CONFIRMATION_TIME, lastProtected))
              && (inbox.isRefuted() || isUncheckedTooLong());
      status =
          Optional.of(
              new Status(
                  stream.id().toString(),
                  inbox.accepted(),
                  inbox.verified(),
                  inbox.isPaused(),
                  stream.guardian().isPresent(),
                  context.now()));
    }
    if (needsPause) {
      pauses.pause(inbox.witnesses());
    }
    evidence.ifPresent(EvidenceFile::poll);
    context
        .store()
        .write(
            name,
            new Saved(
                inbox.save(),
                payouts.save(),
                evidence.map(EvidenceFile::proof),
                unchecked,
                lastBeforeRecovery,
                wasPaused));
    context.alerts().update(name, alerts(needsPause));
  }

  private void update(Optional<Proof> proof) {
    if (proof.isEmpty()) {
      evidence = evidence.filter(file -> !inbox.isGenuineSince(file.proof()));
    } else if (evidence.isEmpty()) {
      evidence =
          Optional.of(EvidenceFile.create(context, stream.id(), stream.destination(), proof.get()));
    }
    unchecked =
        inbox
            .uncheckedSince()
            .filter(
                since -> evidence.isEmpty() && context.hasPassed(context.settings().grace(), since))
            .map(since -> texts.unchecked(inbox.verified(), since, inbox.describeResponses()));
    boolean isInDoubt = evidence.isPresent() || unchecked.isPresent();
    wasPaused = isInDoubt && (wasPaused || inbox.isPaused());
    if (inbox.isPaused()) {
      lastPaused = context.now();
    }
    if (isInDoubt ? isBeforeRecovery() : inbox.hasUnexpiredSet()) {
      // Whole hours keep an idle watcher from writing its state at each poll.
      lastBeforeRecovery = Optional.of(context.now().truncatedTo(ChronoUnit.HOURS));
    }
    payouts.poll(inbox.verified(), isInDoubt);
    if (!isExposed()) {
      lastProtected = context.now();
    }
  }

  /**
   * Returns whether a pause would protect anything. A recovery needs 30 days without one, which
   * begin once the forgers' set has expired and their payouts are cancelled.
   */
  private boolean isExposed() {
    return !inbox.isPaused()
        && (inbox.isOpen(wasPaused ? Duration.ZERO : RECENT_EXPIRY)
            || (isBeforeRecovery() && inbox.isOpen(ChronoUnit.FOREVER.getDuration()))
            || payouts.hasSuspectsSince(lastPaused)
            || (payouts.isUnknown() && !payouts.suspects().isEmpty()));
  }

  /** A recovery begins with a pause, which a watcher without a long outage would have seen. */
  private boolean isBeforeRecovery() {
    return !wasPaused
        && lastBeforeRecovery.filter(time -> !context.hasPassed(RECENT_EXPIRY, time)).isPresent();
  }

  /** After the watcher's own outage, the source first gets the grace period to respond. */
  private boolean isUncheckedTooLong() {
    Duration grace = context.settings().grace();
    Optional<Duration> limit = context.settings().pauseUnchecked();
    Optional<Instant> since = inbox.uncheckedSince().filter(time -> context.hasPassed(grace, time));
    if (limit.isEmpty() || since.isEmpty() || !context.hasPassed(grace, lastBlind)) {
      return false;
    }
    Instant now = inbox.time();
    return context.hasPassed(limit.get(), since.get())
        || payouts.isUnknown()
        || payouts.suspects().stream()
            .anyMatch(payout -> payout.readyAt().minus(PAYOUT_LEAD).isBefore(now));
  }

  /** Returns an alert until a pause for unchecked entries ends. */
  private Optional<Alert> pauseWithoutProof() {
    Optional<Alert> earlier =
        context.alerts().find(AlertKind.PAUSED, stream.id().destination(), "");
    if (!inbox.hasQuorum()) {
      return earlier;
    }
    if (!inbox.isPaused()) {
      return Optional.empty();
    }
    if (evidence.isPresent()) {
      return earlier.map(_ -> texts.paused(/* isVerified= */ false));
    }
    if (unchecked.isPresent()) {
      return Optional.of(texts.paused(/* isVerified= */ false));
    }
    return earlier.map(alert ->
        inbox.verified() < inbox.accepted() ? alert : texts.paused(/* isVerified= */ true));
  }

  private List<Alert> alerts(boolean needsPause) {
    List<Alert> alerts = new ArrayList<>();
    if (evidence.isPresent()) {
      alerts.add(texts.forgery(evidence.get()));
      if (payouts.suspects().isEmpty()) {
        payouts.error().map(texts::unlistedPayouts).ifPresent(alerts::add);
      } else {
        alerts.add(texts.forgedPayouts(payouts.suspects()));
      }
    }
    if (needsPause || (evidence.isPresent() && isExposed())) {
      alerts.add(texts.notPaused(pauses.error()));
    } else if (!inbox.hasQuorum()) {
      context
          .alerts()
          .find(AlertKind.NOT_PAUSED, stream.id().destination(), "")
          .ifPresent(alerts::add);
    }
    unchecked.ifPresent(alerts::add);
    pauseWithoutProof().ifPresent(alerts::add);
    alerts.addAll(inbox.alerts());
    pauses.checkReady().ifPresent(alerts::add);
    return alerts;
  }
}
