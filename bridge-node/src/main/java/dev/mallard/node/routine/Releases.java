package dev.mallard.node.routine;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.Printable;
import dev.mallard.chain.RoutineWork;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the delayed payouts of the local TokenBridge and of the listed routes and, with a budget,
 * releases those that are due, one at a time. Only {@link #reports} and {@link #hasReportedAll} may
 * be called from other threads.
 */
final class Releases {
  /**
   * The failures after which a payout is abandoned. The waits between them double from a minute.
   */
  static final int FAILURES_MAX = 12;

  /** A transaction that reverts has cost its fee, so it counts as this many failures. */
  private static final int REVERT_FAILURES = 4;

  /** The most payouts that one poll simulates. */
  private static final int ATTEMPTS_MAX = 4;

  /** The gas bound of the empty transaction that makes an idle chain produce a block. */
  private static final long EMPTY_GAS_MAX = 500_000;

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration POSTPONEMENT = Duration.ofSeconds(10);

  /**
   * The interval between reads of the waiting payouts while the Inbox executes no entry. They are
   * still needed, because a user's request for a refund can also create a delayed payout.
   */
  private static final Duration IDLE_LISTING = Duration.ofMinutes(10);

  /**
   * How long a payout that was released may still appear as waiting in finalized blocks. After that
   * the release is tried again, because a reorg may have undone it.
   */
  private static final Duration FINALITY = Duration.ofMinutes(30);

  private static final String FAILURES = "failures.";
  private static final String FAILED_AT = "failed-at.";
  private static final Logger LOG = LoggerFactory.getLogger(Releases.class);

  private final RoutineWork work;
  private final BridgeAddress key;
  private final RoutineRecords records;
  private final DailyBudget budget;
  private final Verifier verifier;
  private final ReleaseOrder order = new ReleaseOrder();
  private final Map<BigInteger, Instant> releasedAt = new HashMap<>();
  private final Map<BigInteger, Instant> dueSince = new HashMap<>();
  private final Map<Link, Instant> pausedAt = new HashMap<>();

  /**
   * For each payout that awaits confirmation by its token route's verifier account, the time at
   * which this instance first saw it.
   */
  private Map<BigInteger, Instant> unconfirmedSince = Map.of();

  private final Map<RsmId, String> obstacles = new HashMap<>();

  /** For each part of the budget that is used up, the time of the next attempt. */
  private final Map<ReleaseOrder.Part, Instant> partRestsUntil = new HashMap<>();

  private RoutineWork.Payouts listed = new RoutineWork.Payouts(List.of(), Set.of(), false);
  private List<Long> listedProgress = List.of();
  private Instant listedAt = Instant.EPOCH;
  private long listedBlock = -1;
  private int listingsDue;
  private Instant restsUntil = Instant.EPOCH;
  private Instant blockAskedAt = Instant.EPOCH;
  private @Nullable Pending pending;
  private volatile Map<RsmId, Report> reports = Map.of();
  private volatile boolean hasReportedAll;

  /**
   * Finds a reason why no payout from a remote chain may be released at present, such as a sign of
   * forgery.
   */
  interface Verifier {
    Optional<String> objection(RsmId remote, ChainHeads heads) throws IOException;
  }

  /**
   * The waiting payouts from one chain.
   *
   * @param due those that any account may release, except for the abandoned ones
   * @param longest how long the oldest of those has been due
   * @param obstacle why this node's last attempt sent nothing, or an empty string
   * @param unconfirmed those that await a route's verifier
   * @param longestUnconfirmed how long this node has seen the oldest of those wait
   */
  record Report(
      int waiting,
      int due,
      Duration longest,
      int abandoned,
      String obstacle,
      int unconfirmed,
      Duration longestUnconfirmed) {
    static final Report NONE = new Report(0, 0, Duration.ZERO, 0, "", 0, Duration.ZERO);

    private Report plus(Report other) {
      return new Report(
          waiting + other.waiting,
          due + other.due,
          Collections.max(List.of(longest, other.longest)),
          abandoned + other.abandoned,
          obstacle,
          unconfirmed + other.unconfirmed,
          Collections.max(List.of(longestUnconfirmed, other.longestUnconfirmed)));
    }
  }

  /**
   * The scope of a pause: the payouts from one remote chain, in one token route or else in the
   * TokenBridge.
   */
  private record Link(Optional<BridgeAddress> route, RsmId remote) {
    static Link of(DelayedPayout payout) {
      return new Link(payout.route(), payout.remote());
    }
  }

  private record Pending(DelayedPayout payout, RoutineWork.Sent transaction) {}

  Releases(RoutineWork work, BridgeAddress key, DailyBudget budget, Verifier verifier) {
    this.work = work;
    this.key = key;
    this.records = budget.records();
    this.budget = budget;
    this.verifier = verifier;
  }

  Map<RsmId, Report> reports() {
    return reports;
  }

  /**
   * Returns whether all of the TokenBridge's waiting payouts have been read once. Until then,
   * {@link #reports} counts too few. It does not wait for the token routes, because one faulty
   * route would then keep all reports from being shown.
   */
  boolean hasReportedAll() {
    return hasReportedAll;
  }

  /** Takes the next step, and returns whether another may be possible at the next block. */
  boolean poll(Round round) throws IOException {
    if (pending != null && !tryFinish(pending, round)) {
      return true;
    }
    list(round);
    if (listed.waiting().isEmpty()) {
      publish(Map.of());
      return !listed.isComplete();
    }
    releasedAt.values().removeIf(time -> round.isPast(time, FINALITY));
    RoutineRecords.State state = records.read(round.now());
    List<DelayedPayout> due = due(round, state);
    try {
      return (budget.isOn() && release(due, round, state)) || !listed.isComplete();
    } finally {
      report(round, state);
    }
  }

  private boolean tryFinish(Pending sent, Round round) throws IOException {
    pending = null; // A failed check is not repeated: a reload may have closed its connector.
    RoutineWork.Progress progress = sent.transaction().check();
    if (progress == RoutineWork.Progress.PENDING) {
      pending = sent;
      return false;
    }
    if (progress == RoutineWork.Progress.SUCCEEDED) {
      LOG.info("released payout {}", sent.payout().name());
      releasedAt.put(sent.payout().key(), round.now());
    } else if (progress == RoutineWork.Progress.REVERTED) {
      onFailure(sent.payout(), REVERT_FAILURES, "its transaction has reverted", round);
    } else {
      restsUntil = round.now().plus(POSTPONEMENT);
    }
    return true;
  }

  /** Reads the payouts only if they may have changed, which keeps an idle node's calls few. */
  private void list(Round round) throws IOException {
    if (!round.progress().equals(listedProgress)) {
      listedProgress = round.progress();
      listingsDue = 2; // The round's heads may be older than its progress.
    }
    long block = round.heads().finalized().ref().number();
    boolean isActive =
        !dueSince.isEmpty()
            || !unconfirmedSince.isEmpty()
            || !listed.paused().isEmpty()
            || !listed.pausedRoutes().isEmpty();
    if (listed.isComplete()
        && !work.hasConfirmations(round.heads())
        && (listingsDue == 0 || block == listedBlock)
        && !round.isPast(listedAt, isActive ? MINUTE : IDLE_LISTING)) {
      return;
    }
    listed = work.payouts(round.heads());
    listedAt = round.now();
    listedBlock = block;
    listed.waiting().stream()
        .filter(listed::isPaused)
        .forEach(payout -> pausedAt.put(Link.of(payout), round.now()));
    unconfirmedSince =
        listed.waiting().stream()
            .filter(DelayedPayout::awaitsVerifier)
            .map(DelayedPayout::key)
            .collect(
                Collectors.toMap(id -> id, id -> unconfirmedSince.getOrDefault(id, round.now())));
    listingsDue = Math.max(0, listingsDue - 1);
    if (listed.waiting().isEmpty()) {
      dueSince.clear();
      releasedAt.clear();
    }
    if (listed.isComplete()) {
      Set<String> names =
          listed.waiting().stream().map(DelayedPayout::name).collect(Collectors.toSet());
      records.update(
          round.now(),
          state -> List.of(FAILURES, FAILED_AT).forEach(prefix -> state.retain(prefix, names)));
    }
  }

  private List<DelayedPayout> due(Round round, RoutineRecords.State state) {
    List<DelayedPayout> due =
        listed.waiting().stream()
            .filter(payout -> !payout.readyAt().isAfter(round.now()))
            .filter(payout -> !listed.isPaused(payout))
            .filter(payout -> !releasedAt.containsKey(payout.key()))
            .filter(payout -> failures(payout, state) < FAILURES_MAX)
            .toList();
    Map<BigInteger, Instant> before = Map.copyOf(dueSince);
    dueSince.clear();
    for (DelayedPayout payout : due) {
      boolean isKnown =
          payout.readyAt().isAfter(pausedAt.getOrDefault(Link.of(payout), Instant.EPOCH));
      dueSince.put(
          payout.key(),
          before.getOrDefault(payout.key(), isKnown ? payout.readyAt() : round.now()));
    }
    obstacles.keySet().removeIf(id -> due.stream().noneMatch(payout -> payout.remote().equals(id)));
    return due;
  }

  private static long failures(DelayedPayout payout, RoutineRecords.State state) {
    return state.count(FAILURES + payout.name());
  }

  private static boolean hasWaited(DelayedPayout payout, RoutineRecords.State state, Round round) {
    long failures = failures(payout, state);
    return failures == 0
        || round.isPast(
            Instant.ofEpochSecond(state.count(FAILED_AT + payout.name())),
            MINUTE.multipliedBy(1L << (failures - 1)));
  }

  private boolean release(List<DelayedPayout> due, Round round, RoutineRecords.State state)
      throws IOException {
    if (isResting(restsUntil, round)) {
      return false;
    }
    List<DelayedPayout> ready =
        due.stream()
            .filter(payout -> round.turn().owns(payout.key(), round.now()))
            .filter(payout -> payout.block() <= round.heads().finalized().ref().number())
            .filter(payout -> hasWaited(payout, state, round))
            .toList();
    Map<RsmId, Boolean> verified = new HashMap<>();
    int attempts = 0;
    for (ReleaseOrder.Candidate next :
        order.sort(ready, listed.waiting(), payout -> failures(payout, state) >= REVERT_FAILURES)) {
      RsmId remote = next.payout().remote();
      if (isResting(partRestsUntil.getOrDefault(next.part(), Instant.EPOCH), round)) {
        continue;
      }
      if (!verified.containsKey(remote)) {
        Optional<String> objection = verifier.objection(remote, round.heads());
        obstacles.put(remote, objection.orElse(""));
        verified.put(remote, objection.isEmpty());
      }
      if (verified.getOrDefault(remote, false)
          && (!attempt(next, round) || ++attempts == ATTEMPTS_MAX)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether attempts are suspended until the given time. The suspension ends early if the
   * chain's time moves far back.
   */
  private static boolean isResting(Instant until, Round round) {
    return round.now().isBefore(until) && !round.isPast(until, IDLE_LISTING);
  }

  /** Tries to release a payout, and returns whether another may be tried at once. */
  private boolean attempt(ReleaseOrder.Candidate next, Round round) throws IOException {
    DelayedPayout payout = next.payout();
    RoutineWork.Budget allowed = budget.share(next.part().percent(), next.part().isRoute());
    if (payout.readyAt().getEpochSecond() > round.heads().latest().timestampSeconds()) {
      askForBlock(allowed, round);
      return true;
    }
    switch (work.release(payout, allowed)) {
      case RoutineWork.Sent sent -> {
        pending = new Pending(payout, sent);
        order.onAttempt(payout);
        return false;
      }
      case RoutineWork.Needless _ -> releasedAt.put(payout.key(), round.now());
      case RoutineWork.Refused refused -> {
        order.onAttempt(payout);
        onFailure(payout, 1, refused.reason(), round);
      }
      case RoutineWork.Postponed postponed -> {
        obstacles.put(payout.remote(), postponed.reason());
        restsUntil = round.now().plus(POSTPONEMENT);
        return false;
      }
      case RoutineWork.OverBudget _ -> {
        boolean isPart = next.part().percent() < 100;
        obstacles.put(
            payout.remote(),
            isPart
                ? "the rest of routine.release-budget is kept for other payouts"
                : "routine.release-budget does not cover another release");
        partRestsUntil.put(next.part(), round.now().plus(MINUTE));
        restsUntil = isPart ? restsUntil : round.now().plus(MINUTE);
        return isPart;
      }
    }
    return true;
  }

  /**
   * Makes an idle chain produce a block, by sending an empty transaction. A release is first
   * simulated at the newest block, and would fail there if that block predates the payout's release
   * time.
   */
  private void askForBlock(RoutineWork.Budget allowed, Round round) throws IOException {
    if (round.isPast(blockAskedAt, MINUTE)) {
      blockAskedAt = round.now();
      RoutineWork.Attempt attempt = work.call(key, Bytes.EMPTY, EMPTY_GAS_MAX, allowed);
      LOG.debug("asked the idle chain for a block: {}", attempt);
    }
  }

  private void onFailure(DelayedPayout payout, int weight, String reason, Round round)
      throws IOException {
    String name = payout.name();
    RoutineRecords.State after =
        records.update(
            round.now(),
            state -> {
              state.put(FAILURES + name, BigInteger.valueOf(failures(payout, state) + weight));
              state.put(FAILED_AT + name, BigInteger.valueOf(round.now().getEpochSecond()));
            });
    String why = "payout " + name + " cannot be released: " + Printable.of(reason);
    obstacles.put(payout.remote(), why);
    if (failures(payout, after) >= FAILURES_MAX) {
      // The command identifies a token route's payout by its transfer's message id, which is not
      // known here, so the advice shows the placeholder ID.
      LOG.warn(
          "{}. This node no longer tries; `mallard release {}` does",
          why,
          payout.route().isPresent() ? "ID" : name);
    } else {
      LOG.debug(why);
    }
  }

  private void report(Round round, RoutineRecords.State state) {
    Map<RsmId, Report> found = new HashMap<>();
    for (DelayedPayout payout : listed.waiting()) {
      if (!releasedAt.containsKey(payout.key())) {
        Optional<Instant> since = Optional.ofNullable(dueSince.get(payout.key()));
        found.merge(
            payout.remote(),
            new Report(
                1,
                since.isPresent() ? 1 : 0,
                Duration.between(since.orElse(round.now()), round.now()),
                failures(payout, state) >= FAILURES_MAX ? 1 : 0,
                obstacles.getOrDefault(payout.remote(), ""),
                payout.awaitsVerifier() ? 1 : 0,
                Duration.between(
                    unconfirmedSince.getOrDefault(payout.key(), round.now()), round.now())),
            Report::plus);
      }
    }
    publish(found);
  }

  private void publish(Map<RsmId, Report> found) {
    reports = Map.copyOf(found);
    if (listed.isBridgeComplete()) {
      hasReportedAll = true;
    }
  }
}
