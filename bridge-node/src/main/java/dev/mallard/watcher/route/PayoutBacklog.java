package dev.mallard.watcher.route;

import dev.mallard.chain.model.Payout;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tracks the payouts from one source chain that wait in a token route, and chooses which payout ids
 * to read next. New ids are read first. A sweep through all older ids finds the payouts that waited
 * before the watcher started, and those that a flood of payouts has pushed out of memory. Nothing
 * is stored, because the chain holds it all. Not thread-safe.
 */
public final class PayoutBacklog {
  /**
   * The most payouts that are held in memory. Later sweeps through all ids find the others again.
   */
  public static final int TRACKED_MAX = 1_024;

  /**
   * The most ids in one read request, and the most payouts in one confirming transaction, which
   * then costs about a million gas.
   */
  public static final int PAGE = 64;

  /**
   * How long after it was first seen, or its confirmation was sent, a payout is read at every poll.
   * This ends early once the payout is refuted, or is genuine and needs no confirmation.
   */
  private static final Duration RECENT = Duration.ofMinutes(2);

  /** How often all ids are read again, in case an RPC had hidden one. */
  private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

  /**
   * How long the watcher waits for a quorum of endpoints to show a payout as confirmed, before it
   * sends the confirmation again.
   */
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(10);

  /** How long new ids may stay unread while the list counts as complete. */
  private static final Duration LAG_MAX = Duration.ofSeconds(30);

  private static final int NAMES_MAX = 10;

  private final Duration reviewInterval;

  /**
   * The tracked payouts, in the order of their last read. The key includes the hash of the causing
   * entry, because endpoints may disagree on which entry caused an id.
   */
  private final SequencedMap<Key, Tracked> tracked = new LinkedHashMap<>();

  /** The ids on which no quorum has agreed yet, and since when. */
  private final Map<Long, Instant> unread = new TreeMap<>();

  private final Deque<Long> review = new ArrayDeque<>();
  private Instant reviewedAt = Instant.EPOCH;

  /**
   * The highest payout id that does not count as new; higher ids are read first. It is negative
   * until the route's count of payouts is known.
   */
  private long top = -1;

  private long count;
  private Instant countedAt = Instant.EPOCH;

  /** When new ids were last read, or there were none. */
  private Instant advancedAt = Instant.MIN;

  /**
   * The next id of the sweep, which reads all older ids down to 1. {@code sweepBlock} is a block in
   * which that payout already exists.
   */
  private long sweep;

  private long sweepBlock = Long.MAX_VALUE;
  private boolean wasSweep;
  private long lowestSwept = Long.MAX_VALUE;
  private Instant sweptAt = Instant.EPOCH;

  /**
   * Whether a payout was dropped for lack of memory since the last sweep through all ids began.
   * {@code hadLost} tells whether a payout may have been missing before that sweep, and stays set
   * until the sweep ends.
   */
  private boolean hasLost;

  private boolean hadLost = true;

  /** The source's verdict on the entry that caused a payout. */
  public enum Verdict {
    GENUINE,
    /**
     * The entry was found to be genuine, but must be checked again before its payout is confirmed.
     */
    DOUBTED,
    REFUTED,
    UNDECIDED;

    public boolean wasGenuine() {
      return this == GENUINE || this == DOUBTED;
    }
  }

  /**
   * Why payout ids are read: they are new, they are tracked and due for a review, or the sweep
   * through all older ids has reached them.
   */
  public enum Purpose {
    NEW,
    REVIEW,
    SWEEP
  }

  /** Ids to read, and why. */
  public record Task(Purpose purpose, RouteView.Query query) {}

  /**
   * A waiting payout that a quorum of endpoints has shown.
   *
   * @param sentAt when the watcher last sent its confirmation
   */
  public record Tracked(Payout payout, Verdict verdict, Instant seenAt, Instant sentAt) {
    /**
     * Returns when the payout began to wait: at its delivery, or when the watcher first saw it if
     * that is earlier.
     */
    public Instant since() {
      return payout.delivery().map(Payout.Delivery::time).filter(seenAt::isAfter).orElse(seenAt);
    }

    private boolean isAmongFirst(long entries) {
      return payout.delivery().filter(by -> by.lastEntry() <= entries).isPresent();
    }

    private boolean isConfirmable() {
      return verdict == Verdict.GENUINE && payout.awaitsVerifier();
    }

    private boolean isSettled() {
      return verdict == Verdict.REFUTED || (verdict == Verdict.GENUINE && !payout.awaitsVerifier());
    }
  }

  private record Key(long id, Hash32 cause) {
    static Key of(Payout payout) {
      return new Key(payout.id(), payout.cause());
    }
  }

  /** Creates an empty backlog that reads each tracked payout again at this interval. */
  public PayoutBacklog(Duration reviewInterval) {
    this.reviewInterval = reviewInterval;
  }

  /** Records the id of the route's newest payout, which a reorg can lower. */
  public void onCount(long newest, Instant now) {
    if (top < 0) {
      top = Math.max(0, newest - PAGE);
      sweep = top;
      sweptAt = now;
      hadLost = sweep > 0;
    }
    count = newest;
    top = Math.min(top, newest);
    sweep = Math.min(sweep, newest);
    lowestSwept = Math.min(lowestSwept, sweep + 1);
    tracked.keySet().removeIf(key -> key.id() > newest);
    unread.keySet().removeIf(id -> id > newest);
    countedAt = now;
    if (top == count) {
      advancedAt = now;
    }
  }

  /**
   * Returns the task of reading the new ids, and the recent payouts that are neither confirmed nor
   * refuted. {@link #onCount} must have been called before.
   */
  public Optional<Task> nextRecent(Instant now) {
    Stream<Long> fresh = LongStream.rangeClosed(top + 1, count).limit(PAGE).boxed();
    Stream<Long> unsettled =
        tracked.values().stream()
            .filter(one ->
                !one.isSettled()
                    && Stream.of(one.seenAt(), one.sentAt()).anyMatch(now.minus(RECENT)::isBefore))
            .limit(PAGE)
            .map(one -> one.payout().id());
    Stream<Long> retried =
        unread.entrySet().stream()
            .filter(one -> now.minus(RECENT).isBefore(one.getValue()) && one.getKey() > top - PAGE)
            .map(Map.Entry::getKey);
    return task(
        Purpose.NEW, Stream.of(fresh, unsettled, retried).flatMap(ids -> ids), Long.MAX_VALUE);
  }

  /**
   * Returns the next older ids to read. It alternates between reviewing the tracked payouts and
   * sweeping through all ids.
   */
  public Optional<Task> nextOld(Instant now) {
    if (review.isEmpty() && hasPassed(reviewInterval, reviewedAt, now)) {
      reviewedAt = now;
      // A reorg can give the newest ids to other payouts.
      Stream<Long> newest = LongStream.rangeClosed(Math.max(1, top - PAGE + 1), top).boxed();
      Stream.of(newest, tracked.keySet().stream().map(Key::id), unread.keySet().stream())
          .flatMap(ids -> ids)
          .distinct()
          .sorted()
          .forEach(review::add);
    }
    if (sweep == 0 && hasPassed(hasLost ? reviewInterval : SWEEP_INTERVAL, sweptAt, now)) {
      sweep = Math.max(0, top);
      sweepBlock = Long.MAX_VALUE;
      sweptAt = now;
      hadLost = hasLost;
      hasLost = false;
    }
    wasSweep = sweep > 0 && (review.isEmpty() || !wasSweep);
    if (wasSweep) {
      return task(
          Purpose.SWEEP,
          LongStream.rangeClosed(Math.max(1, sweep - PAGE + 1), sweep).boxed(),
          sweepBlock);
    }
    return task(
        Purpose.REVIEW,
        Stream.generate(review::poll).limit(Math.min(PAGE, review.size())),
        Long.MAX_VALUE);
  }

  /** Has all tracked payouts read again soon, as after a change of the verifier. */
  public void reviewSoon() {
    reviewedAt = Instant.EPOCH;
  }

  private static boolean hasPassed(Duration time, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(time) >= 0;
  }

  private Optional<Task> task(Purpose purpose, Stream<Long> wanted, long lastBlock) {
    List<Long> ids = wanted.distinct().toList();
    Set<Hash32> genuine =
        tracked.values().stream()
            .filter(one -> one.verdict() == Verdict.GENUINE && ids.contains(one.payout().id()))
            .map(one -> one.payout().cause())
            .collect(Collectors.toSet());
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(new Task(purpose, new RouteView.Query(ids, genuine, lastBlock)));
  }

  /**
   * Records the result of reading a task's ids.
   *
   * @param waiting the payouts that a quorum of endpoints has shown
   * @param ended the ids for which a quorum has shown no waiting payout from this source chain
   */
  public void onRead(Task task, Map<Payout, Verdict> waiting, Set<Long> ended, Instant now) {
    Set<Long> shown = waiting.keySet().stream().map(Payout::id).collect(Collectors.toSet());
    Set<Key> keys = waiting.keySet().stream().map(Key::of).collect(Collectors.toSet());
    tracked
        .keySet()
        .removeIf(
            key -> !keys.contains(key) && (shown.contains(key.id()) || ended.contains(key.id())));
    waiting.entrySet().stream()
        .sorted(Comparator.comparingLong(entry -> entry.getKey().id()))
        .forEach(entry -> put(entry.getKey(), entry.getValue(), now));
    List<Long> ids = task.query().ids();
    for (long id : ids) {
      if (shown.contains(id) || ended.contains(id) || id > count) {
        unread.remove(id);
      } else if (unread.size() < TRACKED_MAX) {
        unread.putIfAbsent(id, now);
      } else {
        hasLost = true;
      }
    }
    if (task.purpose() == Purpose.NEW) {
      advancedAt = now;
      top = Math.min(count, Math.max(top, Collections.max(ids)));
    } else if (task.purpose() == Purpose.SWEEP) {
      sweep = Math.min(sweep, ids.getFirst() - 1);
      waiting.keySet().stream()
          .flatMap(payout -> payout.delivery().stream())
          .forEach(delivery -> sweepBlock = Math.min(sweepBlock, delivery.block()));
      hadLost &= sweep > 0;
    }
  }

  /**
   * Records that too few endpoints have responded to a task. Its ids are read again later, so that
   * a batch whose logs are pruned blocks no other batch.
   */
  public void onFailure(Task task, Instant now) {
    onRead(task, Map.of(), Set.of(), now);
  }

  private void put(Payout payout, Verdict verdict, Instant now) {
    Tracked before = tracked.remove(Key.of(payout));
    tracked.put(
        Key.of(payout),
        before == null
            ? new Tracked(payout, verdict, now, Instant.EPOCH)
            : new Tracked(
                payout.withDelivery(payout.delivery().or(before.payout()::delivery)),
                verdict == Verdict.UNDECIDED || before.verdict() == Verdict.GENUINE
                    ? before.verdict()
                    : verdict,
                before.seenAt(),
                before.sentAt()));
    if (tracked.size() > TRACKED_MAX) {
      // Evict a payout that cannot be confirmed at present, if there is such a payout, and
      // otherwise the newest. A flood of payouts thus cannot keep older payouts from being
      // confirmed.
      Tracked evicted =
          Stream.<Predicate<Tracked>>of(Tracked::isSettled, one -> !one.isConfirmable())
              .flatMap(isEvictable -> tracked.values().stream().filter(isEvictable))
              .findFirst()
              .orElseGet(() -> all().getLast());
      tracked.remove(Key.of(evicted.payout()));
      hasLost = true;
    }
  }

  /** Returns whether every id has been read, and no waiting payout is missing from {@link #all}. */
  public boolean isComplete() {
    return count - top <= PAGE
        && advancedAt.isAfter(countedAt.minus(LAG_MAX))
        && unread.isEmpty()
        && !hasLost
        && !hadLost;
  }

  /** Returns the tracked payouts, oldest first. */
  public List<Tracked> all() {
    return tracked.values().stream()
        .sorted(Comparator.comparingLong(one -> one.payout().id()))
        .toList();
  }

  /** Returns the sum of the genuine payouts, or empty while one is unread or undecided. */
  public Optional<BigInteger> genuineTotal() {
    return Optional.of(total(one -> one.verdict().wasGenuine()))
        .filter(
            _ -> isComplete() && total(one -> one.verdict() == Verdict.UNDECIDED).signum() == 0);
  }

  /** Returns the sum of some tracked payouts. */
  public BigInteger total(Predicate<Tracked> counts) {
    return tracked.values().stream()
        .filter(counts)
        .map(one -> one.payout().amount())
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Returns the genuine payouts whose confirmation is due to be sent, oldest first. It includes
   * only payouts that were caused by the stream's first {@code entries} entries.
   */
  List<Tracked> confirmable(long entries, Instant now) {
    return all().stream()
        .filter(one -> one.isConfirmable() && hasPassed(RESEND_INTERVAL, one.sentAt(), now))
        .filter(one -> one.isAmongFirst(entries))
        .toList();
  }

  /** Returns whether a genuine payout awaits the verifier. */
  public boolean hasConfirmable() {
    return tracked.values().stream().anyMatch(Tracked::isConfirmable);
  }

  /**
   * Returns the id of the oldest genuine payout that awaits the watcher's confirmation. If there is
   * none, returns the lowest id that still counts as new.
   */
  long oldestConfirmable() {
    return tracked.values().stream()
        .filter(one -> one.verdict().wasGenuine() && one.payout().awaitsVerifier())
        .mapToLong(one -> one.payout().id())
        .min()
        .orElse(top + 1);
  }

  /** Returns whether the first sweep, which reads the payout ids downwards, has reached this id. */
  boolean hasReadFrom(long id) {
    return lowestSwept <= id;
  }

  /** Returns whether a payout is known to be confirmed, refuted or ended. */
  boolean needsNoConfirmation(long id, Hash32 cause) {
    Tracked known = tracked.get(new Key(id, cause));
    return known == null ? isComplete() && top == count : known.isSettled();
  }

  /**
   * Marks the payouts that were caused by entries with a higher index than {@code entry}, so that
   * they are checked against the source again. Those entries may be replaced by others.
   */
  public void doubtAfter(long entry) {
    tracked.replaceAll((_, one) ->
        one.verdict() == Verdict.GENUINE && !one.isAmongFirst(entry)
            ? new Tracked(one.payout(), Verdict.DOUBTED, one.seenAt(), one.sentAt())
            : one);
  }

  /** Lists the first few of the payouts for an alert, and says how many more there are. */
  public String describe(List<Tracked> payouts) {
    return payouts.stream()
            .limit(NAMES_MAX)
            .map(one -> one.payout().describe())
            .collect(Collectors.joining(", "))
        + (payouts.size() > NAMES_MAX
            ? " and " + (isComplete() ? "" : "at least ") + (payouts.size() - NAMES_MAX) + " more"
            : "");
  }

  /** Records an attempt to confirm these payouts. */
  public void onSent(List<Tracked> batch, Instant now) {
    for (Tracked sent : batch) {
      tracked.computeIfPresent(
          Key.of(sent.payout()),
          (_, one) -> new Tracked(one.payout(), one.verdict(), one.seenAt(), now));
    }
  }
}
