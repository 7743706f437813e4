package dev.mallard.watcher;

import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.view.InboxTrack;
import dev.mallard.watcher.view.Witnesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Watches one stream, and decides when to pause its payouts. One thread polls it. */
final class StreamWatch {
  /**
   * How long before a payout of an unverified entry is due the watcher pauses, so that the pause
   * arrives in time.
   */
  static final Duration PAYOUT_LEAD = Duration.ofMinutes(10);

  /**
   * How often the source is asked again about a forgery that needs no pause. The interval is long
   * because the check can read many logs.
   */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

  /**
   * For this long after the Inbox's validator set has expired, a forgery still causes a first
   * pause. The forging validators can make their own set expire, so a recent expiry does not show
   * that a recovery has begun. They also choose the expiry's date, so the watcher pauses too if it
   * has itself seen an unexpired set within this time.
   */
  private static final Duration RECENT_EXPIRY = Duration.ofDays(1);

  /**
   * After an earlier pause, how long the reason for another pause must persist before the watcher
   * acts. This keeps a single faulty RPC response from causing a pause.
   */
  private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(20);

  private final WatchContext context;
  private final WatchedStream stream;
  private final String name;
  private final StreamAlerts texts;
  private final InboxQuorum inbox;
  private final PayoutWatch payouts;
  private final PauseAttempts pauses;
  private final StandingProofs proofs;
  private final StreamMemory memory;
  private final DeadlineWatch deadlines;
  private volatile List<RouteWatch> routes;
  private Optional<Alert> unchecked;

  /**
   * The end of the current pause, as a quorum of endpoints last showed it. It is empty unless
   * forged payouts could be paid once the pause runs out.
   */
  private Optional<Instant> neededPauseEnd = Optional.empty();

  /**
   * Whether the watcher has seen a pause, or the cooldown that follows one, since the Inbox began
   * to hold forged or uncheckable entries.
   */
  private boolean wasPaused;

  /**
   * The last time, rounded down to the hour, at which the watcher knew that no recovery from a
   * forgery had begun.
   */
  private Optional<Instant> lastBeforeRecovery;

  private long replacements;
  private Instant lastProtected;
  private Instant lastPaused;

  /**
   * The last time at which the watcher could not check the stream: it could not read the Inbox, had
   * not started, or had never read the source.
   */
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

  /** The state that survives a restart, in the form that release 0.4.0 also reads. */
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

    static Saved read(WatchStore store, StreamId stream) throws IOException {
      return store.read(name(stream), Saved.class).orElse(NONE);
    }

    static String name(StreamId stream) {
      return "stream-" + stream;
    }
  }

  StreamWatch(WatchContext context, WatchedStream stream) throws IOException {
    this.context = context;
    this.stream = stream;
    this.name = Saved.name(stream.id());
    Saved saved = Saved.read(context.store(), stream.id());
    this.texts = new StreamAlerts(stream, context.store().folder());
    this.inbox = new InboxQuorum(context, stream, saved.endpoints());
    this.payouts = new PayoutWatch(context, stream.source(), stream.destination(), saved.payouts());
    this.pauses = new PauseAttempts(context, stream);
    this.unchecked = saved.unchecked();
    this.lastBeforeRecovery = saved.lastBeforeRecovery();
    this.wasPaused = saved.wasPaused();
    this.lastProtected = context.now();
    this.lastPaused = context.now();
    this.lastBlind = context.now();
    this.proofs = new StandingProofs(context, stream, saved.proof());
    this.memory = new StreamMemory(context, stream);
    this.deadlines = new DeadlineWatch(context, stream, texts);
    this.routes = RouteWatch.of(context, stream, List.of());
    publish(proofs.mayStand());
  }

  /**
   * Returns the stream's status, or empty until a quorum of endpoints has responded. Thread-safe.
   */
  Optional<Status> status() {
    return status;
  }

  /**
   * Returns the status of each watched token route that is connected to the stream's source.
   * Thread-safe.
   */
  List<RouteWatch.Status> routes() {
    return routes.stream().flatMap(route -> route.status().stream()).toList();
  }

  /** Returns whether a quorum of the destination's endpoints shows a recent block. Thread-safe. */
  boolean isDestinationAdvancing() {
    return inbox.isAdvancing();
  }

  void poll() {
    inbox.poll();
    proofs.removeDismissed();
    boolean isContained =
        !proofs.isEmpty() && inbox.isRefuted() && !isExposed(inbox.witnessesOf(proofs.all()));
    Optional<Proof> proof = inbox.verify(isContained ? RECHECK_INTERVAL : Duration.ZERO);
    boolean needsPause = false;
    if (!memory.hasReadBothChains()
        || status
            .filter(last ->
                !context.hasPassed(
                    context.settings().grace().plus(context.settings().poll()), last.checkedAt()))
            .isEmpty()) {
      lastBlind = context.now();
    }
    if (inbox.hasQuorum()) {
      update(proof);
      needsPause = pauseIfNeeded();
      status =
          Optional.of(
              new Status(
                  stream.id().toString(),
                  inbox.accepted(),
                  inbox.verified(),
                  inbox.isPaused(),
                  stream.isGuarded(),
                  context.now()));
    }
    publish(proof.isPresent() || proofs.mayStand());
    pollRoutes();
    proofs.save();
    memory.save();
    context
        .store()
        .write(
            name,
            new Saved(
                inbox.save(),
                payouts.save(),
                proofs.all().stream().findFirst(),
                unchecked,
                lastBeforeRecovery,
                wasPaused));
    context.report(name, alerts(needsPause));
    // On Algorand, the administrator's call that prolongs a pause also stops payouts when no pause
    // is running. So use it too when the TokenBridge refuses a needed pause because its last pause
    // is too recent.
    deadlines.prolong(
        (needsPause && pauses.isCoolingDown())
            || neededPauseEnd
                .filter(end -> Runbook.isProlongationDue(end, inbox.time()))
                .isPresent());
  }

  private void publish(boolean isProven) {
    context.proven().update(stream.id(), isProven, !stream.routes().addresses().isEmpty());
  }

  private void pollRoutes() {
    if (!routes.stream().map(RouteWatch::address).toList().equals(stream.routes().addresses())) {
      try {
        routes = RouteWatch.of(context, stream, routes);
      } catch (IOException damaged) {
        throw new UncheckedIOException(damaged);
      }
    }
    routes.forEach(RouteWatch::read);
    if (inbox.hasQuorum()) {
      // After a rewind of the Inbox, a route of release 0.5.0 still lists the payouts of the undone
      // entries. Other entries can take their indexes, so check those payouts again.
      routes.forEach(route -> route.doubtAfter(inbox.accepted()));
    }
    long prefix =
        routes.stream().anyMatch(RouteWatch::isVerifier)
            ? inbox.recheck(routes.stream().anyMatch(RouteWatch::wantsToConfirm))
            : 0;
    routes.forEach(route -> act(route, prefix));
  }

  /**
   * Lets a token route's watch pause the route or confirm its payouts. A route is paused for the
   * same reasons as the TokenBridge. One reason is that an unverified payout is nearly due, and for
   * that only the route's own payouts count.
   */
  private void act(RouteWatch route, long prefix) {
    route.act(
        inbox.hasQuorum()
            ? Optional.of(
                witnesses(() -> route.mayPaySuspectBefore(inbox.time().plus(PAYOUT_LEAD))))
            : Optional.empty(),
        !proofs.isEmpty(),
        prefix);
  }

  /** Returns the endpoints that show a forgery, or else entries that are unchecked for too long. */
  private Witnesses witnesses(BooleanSupplier isSuspectDue) {
    Witnesses ofProof = inbox.witnessesOf(proofs.causingPauses());
    return !ofProof.isQuorum() && isUncheckedTooLong(isSuspectDue)
        ? inbox.witnessesOfUnverified()
        : ofProof;
  }

  private void update(Optional<Proof> proof) {
    boolean hadProof = !proofs.isEmpty();
    proofs.update(inbox, proof);
    if (hadProof == proofs.isEmpty() || replacements != inbox.replacements()) {
      routes.forEach(route -> route.doubtAfter(0));
    }
    replacements = inbox.replacements();
    memory.update(inbox);
    boolean isProven = proof.isPresent() || proofs.all().stream().anyMatch(inbox::stillShows);
    unchecked =
        inbox
            .uncheckedSince()
            .filter(since -> !isProven && context.hasPassed(context.settings().grace(), since))
            .map(since ->
                texts.unchecked(
                    inbox.verified(),
                    since,
                    inbox.describeResponses(),
                    memory.hasReadBothChains()));
    boolean isInDoubt = !proofs.isEmpty() || unchecked.isPresent();
    wasPaused = isInDoubt && (wasPaused || inbox.isPaused() || pauses.isCoolingDown());
    if (inbox.isPaused()) {
      lastPaused = context.now();
    }
    if (isInDoubt ? isBeforeRecovery() : inbox.hasUnexpiredSet()) {
      // Whole hours keep an idle watcher from writing its state at each poll.
      lastBeforeRecovery = Optional.of(context.now().truncatedTo(ChronoUnit.HOURS));
    }
    payouts.poll(inbox.verified(), isInDoubt);
  }

  /** Starts an attempt to pause if one is needed, and returns whether it is. */
  private boolean pauseIfNeeded() {
    Witnesses witnesses = witnesses(this::isSuspectDue);
    if (!isExposed(witnesses)) {
      lastProtected = context.now();
      pauses.onNoPauseNeeded();
      return false;
    }
    if (wasPaused
        && !pauses.isCoolingDown()
        && !context.hasPassed(CONFIRMATION_TIME, lastProtected)) {
      return false;
    }
    // A recovery from a forgery needs 30 days without a pause, and pausing the Inbox restarts that
    // period too. So pause the Inbox in place of the TokenBridge only if that prevents new forged
    // payouts.
    pauses.pause(
        witnesses.endpoints(),
        stream.hasInboxSwitch() && !inbox.isInboxPaused() && witnesses.allowsNewPayouts());
    return true;
  }

  /**
   * Returns whether a pause would protect any funds. A needless pause does harm, because a recovery
   * needs 30 days without a pause. Those days begin once the forging validator set has expired and
   * its payouts are cancelled.
   */
  private boolean isExposed(Witnesses witnesses) {
    return witnesses.isQuorum()
        && !inbox.isPaused()
        && (witnesses.allowsNewPayouts()
            || (!wasPaused && witnesses.isOpen(RECENT_EXPIRY))
            || (isBeforeRecovery() && witnesses.isOpen(ChronoUnit.FOREVER.getDuration()))
            || mayHaveForgedPayouts());
  }

  private boolean mayHaveForgedPayouts() {
    return payouts.hasSuspectsSince(lastPaused)
        || (payouts.isUnknown() && !payouts.suspects().isEmpty())
        || memory.expirySeenAt().filter(payouts::isUnlistedSince).isPresent();
  }

  /**
   * Returns whether the watcher is sure that no recovery from a forgery has begun. A recovery
   * begins with a pause, which the watcher would have seen unless it had a long outage.
   */
  private boolean isBeforeRecovery() {
    return !wasPaused
        && lastBeforeRecovery.filter(time -> !context.hasPassed(RECENT_EXPIRY, time)).isPresent();
  }

  /**
   * Returns whether accepted entries have stayed unverified for so long that they justify a pause.
   * After the watcher's own outage, the source first gets the grace period to respond.
   */
  private boolean isUncheckedTooLong(BooleanSupplier isSuspectDue) {
    Duration grace = context.settings().grace();
    Optional<Duration> limit = context.settings().pauseUnchecked();
    Optional<Instant> since = inbox.uncheckedSince().filter(time -> context.hasPassed(grace, time));
    if (!memory.hasReadBothChains()
        || limit.isEmpty()
        || since.isEmpty()
        || !context.hasPassed(grace, lastBlind)) {
      return false;
    }
    return context.hasPassed(limit.get(), since.get()) || isSuspectDue.getAsBoolean();
  }

  private boolean isSuspectDue() {
    Instant now = inbox.time();
    return payouts.isUnknown()
        || payouts.suspects().stream()
            .anyMatch(payout -> payout.readyAt().minus(PAYOUT_LEAD).isBefore(now));
  }

  /**
   * Returns an alert while the stream is paused because its entries could not be checked, rather
   * than because a forgery was proven.
   */
  private Optional<Alert> pauseWithoutProof() {
    Optional<Alert> earlier = context.findAlert(AlertKind.PAUSED, stream.id().destination(), "");
    if (!inbox.hasQuorum()) {
      return earlier;
    }
    if (!inbox.isPaused() && !inbox.isInboxPaused()) {
      return Optional.empty();
    }
    if (!proofs.isEmpty()) {
      return earlier.map(_ -> texts.paused(/* isVerified= */ false, inbox.isPaused()));
    }
    if (unchecked.isPresent()) {
      return Optional.of(texts.paused(/* isVerified= */ false, inbox.isPaused()));
    }
    return earlier.map(alert ->
        inbox.verified() < inbox.accepted()
            ? alert
            : texts.paused(/* isVerified= */ true, inbox.isPaused()));
  }

  private List<Alert> deadlineAlerts() {
    boolean isForged =
        !proofs.isEmpty()
            || context
                .findAlert(AlertKind.BUNDLE_NUMBER, stream.id().destination(), "")
                .isPresent();
    if (inbox.hasQuorum()) {
      Witnesses witnesses =
          proofs.isEmpty() ? inbox.witnessesOfUnverified() : inbox.witnessesOf(proofs.all());
      boolean mustHold =
          (!proofs.isEmpty() || unchecked.isPresent())
              && (witnesses.allowsNewPayouts()
                  || !payouts.suspects().isEmpty()
                  || payouts.isUnknown());
      neededPauseEnd = inbox.pausedUntil().filter(_ -> mustHold);
    }
    return deadlines.poll(
        isForged,
        proofs.standing().stream()
            .map(one -> one.file().proof().asStanding(stream.id(), one.file().path()))
            .toList(),
        neededPauseEnd,
        inbox.time());
  }

  private List<Alert> alerts(boolean needsPause) {
    List<Alert> alerts = new ArrayList<>();
    proofs.standing().forEach(one -> alerts.add(texts.forgery(one)));
    if (!proofs.isEmpty()) {
      if (payouts.suspects().isEmpty()) {
        payouts
            .error()
            .map(error -> texts.unlistedPayouts(error, inbox.isPaused()))
            .ifPresent(alerts::add);
      } else {
        alerts.add(texts.forgedPayouts(payouts.suspects(), inbox.isPaused()));
      }
    }
    if (needsPause || isExposed(inbox.witnessesOf(proofs.causingPauses()))) {
      alerts.add(texts.notPaused(pauses.error(), pauses.isCoolingDown(), inbox.isInboxPaused()));
    } else if (isExposed(inbox.witnessesOf(proofs.all()))) {
      alerts.add(texts.notPausedForOlderProof());
    } else if (!inbox.hasQuorum()) {
      context.findAlert(AlertKind.NOT_PAUSED, stream.id().destination(), "").ifPresent(alerts::add);
    }
    unchecked.ifPresent(alerts::add);
    pauseWithoutProof().ifPresent(alerts::add);
    alerts.addAll(deadlineAlerts());
    alerts.addAll(inbox.alerts());
    pauses.checkReady().ifPresent(alerts::add);
    return alerts;
  }
}
