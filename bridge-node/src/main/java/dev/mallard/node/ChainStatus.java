package dev.mallard.node;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.status.NodeStatus;
import dev.mallard.status.NodeStatus.Health;
import dev.mallard.status.Overdue.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the follower last saw of the local chain; written by its thread, read by any. Times are
 * those of {@link NodeClock#nowMillis} unless their names say otherwise.
 */
final class ChainStatus {

  /** The cursor of an idle stream stays a few blocks behind. */
  private static final int CURRENT_BLOCKS_MAX = 16;

  /** The head age may exceed its limit by this part, so that blocks at that very interval pass. */
  private static final int HEAD_AGE_GRACE_PART = 6;

  private static final int FINALITY_LAGS_MAX = 9;

  /** With each new epoch there is more left. */
  static final Duration BELIEF_LEFT_MIN = Duration.ofDays(7);

  /** The wall clock is doubted if blocks arrive whose timestamps are this far behind it. */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofHours(1);

  private final int headAgeSecondsMax;
  private final int waitSecondsMax;
  private final BooleanSupplier hasEmptyBlocks;
  private final Supplier<List<EndpointStatus>> endpoints;
  private final RestoreDiagnosis restores;
  private volatile @Nullable ChainHeads heads;
  private volatile long seenMillis;
  private volatile long seenWallMillis;
  private volatile boolean hasSeenBlockArrive;
  private volatile long finalizedMillis;

  /** How far the newest block was ahead when the last few blocks became final, in seconds. */
  private final Deque<Long> finalityLags = new ArrayDeque<>();

  private volatile long usualLagSeconds;
  private final LastingFault unavailable = new LastingFault();

  /** For each stream, its readings that were inconsistent. */
  private final Map<StreamId, LastingFault> suspects = new ConcurrentHashMap<>();

  private volatile @Nullable BlockRef readTo;
  private volatile @Nullable Funds funds;
  private volatile boolean isShort;
  private final Map<StreamId, Long> reported = new ConcurrentHashMap<>();
  private final Map<StreamId, Long> receipted = new ConcurrentHashMap<>();
  private final Map<RsmId, Instant> trustedUntil = new ConcurrentHashMap<>();

  /** Why the node does not keep up with its chain, and what an operator can do. */
  record Fault(Cause cause, String detail, String remedy) {}

  /**
   * Before the first poll.
   *
   * @param hasEmptyBlocks if not, the age of the newest block says nothing about the chain's health
   * @param restores is told whenever the chain seems to have lost blocks
   */
  ChainStatus(
      ChainMonitor.Settings settings,
      BooleanSupplier hasEmptyBlocks,
      Supplier<List<EndpointStatus>> endpoints,
      RestoreDiagnosis restores) {
    this.headAgeSecondsMax = settings.headAgeSecondsMax();
    this.waitSecondsMax = settings.waitSecondsMax();
    this.hasEmptyBlocks = hasEmptyBlocks;
    this.endpoints = endpoints;
    this.restores = restores;
  }

  /** Whether no block awaits finality, and none is expected without a transaction. */
  private boolean isIdle(ChainHeads at) {
    return !hasEmptyBlocks.getAsBoolean() && at.finalized().equals(at.latest());
  }

  void onHeads(ChainHeads now, long nowMillis, long wallMillis) {
    ChainHeads before = heads;
    if (before == null || !before.latest().equals(now.latest())) {
      seenMillis = nowMillis;
      seenWallMillis = wallMillis;
      hasSeenBlockArrive = before != null;
    }
    if (before == null || !before.finalized().equals(now.finalized()) || isIdle(before)) {
      finalizedMillis = nowMillis;
    }
    if (before == null || !before.finalized().equals(now.finalized())) {
      finalityLags.addLast(now.latest().timestampSeconds() - now.finalized().timestampSeconds());
      if (finalityLags.size() > FINALITY_LAGS_MAX) {
        finalityLags.removeFirst();
      }
      usualLagSeconds = finalityLags.stream().sorted().toList().get((finalityLags.size() - 1) / 2);
    }

    heads = now;
  }

  /**
   * How long finality may usually take. Where it moves in epochs, that is below twice its least
   * lag.
   */
  long finalityMillisMax() {
    return 2_000 * (long) Math.clamp(usualLagSeconds, 0, waitSecondsMax);
  }

  /** What the submitting account has. Once short, it takes more to count as well. */
  void onFunds(Funds now) {
    isShort = !now.isEnoughFor(isShort ? Funds.DELIVERIES_ENOUGH : Funds.DELIVERIES_MIN);
    funds = now;
  }

  /** No message of a stream up to this one still awaits a receipt. */
  void onReported(StreamId outgoing, long index) {
    reported.merge(outgoing, index, Math::max);
  }

  /** A receipt says that a stream's messages up to this one were executed. */
  void onReceipt(StreamId outgoing, long index) {
    receipted.merge(outgoing, index, Math::max);
    onReported(outgoing, index);
  }

  long reported(StreamId outgoing) {
    return reported.getOrDefault(outgoing, 0L);
  }

  long receipted(StreamId outgoing) {
    return receipted.getOrDefault(outgoing, 0L);
  }

  /** The end of the trusting period of another chain's validator set at the local Inbox. */
  void onBelieved(RsmId other, Instant end) {
    trustedUntil.put(other, end);
  }

  /** As {@link #beliefHealth}, unless only the wall clock says so. */
  Optional<Health> trustHealth(RsmId other, NodeClock clock) {
    return clockHealth(other, clock)
        .or(() -> beliefHealth(other, Instant.ofEpochMilli(clock.wallMillis())));
  }

  /** Fails if the trusting period is ending by the wall clock, but not by the chain's time. */
  Optional<Health> clockHealth(RsmId other, NodeClock clock) {
    ChainHeads now = heads;
    Instant wall = Instant.ofEpochMilli(clock.wallMillis());
    // An idle chain's last block says nothing about the time, unless this node saw it arrive.
    boolean isTimeKnown = hasSeenBlockArrive || hasEmptyBlocks.getAsBoolean();
    if (now == null || !isTimeKnown || beliefHealth(other, wall).isEmpty()) {
      return Optional.empty();
    }
    long seconds = Math.min(now.latest().timestampSeconds(), wall.getEpochSecond());
    Instant chainTime = Instant.ofEpochSecond(seconds).plusMillis(clock.nowMillis() - seenMillis);
    if (chainTime.plus(CLOCK_SKEW_MAX).isAfter(wall)
        || beliefHealth(other, chainTime).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Health.failing(
            "clock",
            "this machine's clock says "
                + wall.truncatedTo(ChronoUnit.SECONDS)
                + " and the newest block "
                + Instant.ofEpochSecond(seconds)
                + "; the node stops trusting the validators of chain "
                + other
                + " when its clock passes "
                + trustedUntil.get(other),
            "correct the clock, or wait if the chain node is syncing; the bridge node goes on by itself"));
  }

  /**
   * Fails well before the trusting period ends, if no newer validator set was named ([EPOCH-5]);
   * empty as long as there is time.
   */
  Optional<Health> beliefHealth(RsmId other, Instant now) {
    return Optional.ofNullable(trustedUntil.get(other))
        .filter(end -> end.isBefore(now.plus(BELIEF_LEFT_MIN)))
        .map(end ->
            Health.failing(
                "validators " + other,
                "the Inbox trusts the validators of chain "
                    + other
                    + " until "
                    + end
                    + ", and knows no newer ones; this machine's clock says "
                    + now.truncatedTo(ChronoUnit.SECONDS),
                end.isAfter(now)
                    ? "ask operators of that chain why its epoch does not end, and see whether messages arrive"
                    : "this chain's validators name the present ones: `mallard council propose"
                        + " Inbox.renewTable "
                        + other
                        + "`"));
  }

  /** Whether this node can pay for its turns; empty while that is not known, or costs nothing. */
  Optional<Health> fundsHealth() {
    boolean isBad = isShort;
    return Optional.ofNullable(funds)
        .map(now -> new Health("coins", !isBad, now.describe(), isBad ? now.remedy() : ""));
  }

  Optional<Health> endpointNotice() {
    return new EndpointHealth(endpoints.get()).notice();
  }

  /** A whole poll succeeded, whether or not the chain has moved. */
  void onAnswered() {
    unavailable.onSuccess();
  }

  void onUnavailable(String reason, long nowMillis) {
    unavailable.onFailure(reason, nowMillis);
    restores.onUnavailable(reason);
  }

  RestoreDiagnosis restores() {
    return restores;
  }

  /** The newest heads, if any were read. */
  Optional<ChainHeads> heads() {
    return Optional.ofNullable(heads);
  }

  void onSuspect(StreamId outgoing, String reason, long nowMillis) {
    suspects.computeIfAbsent(outgoing, _ -> new LastingFault()).onFailure(reason, nowMillis);
  }

  /** An earlier run has read a stream up to this block, which is beyond the finalized one. */
  void onBehind(BlockRef block) {
    restores.onLocalSymptom("it ends before block " + block + ", which this node has read");
    BlockRef before = readTo;
    if (before == null || before.number() < block.number()) {
      readTo = block;
    }
  }

  /** A stream was read: what looked wrong has passed. */
  void onProgress(StreamId outgoing) {
    suspects.remove(outgoing);
  }

  /** Whether the chain is well, and a reader at this block keeps up with its finalized head. */
  boolean isCurrent(long readBlock, long nowMillis) {
    ChainHeads now = heads;
    return now != null
        && now.finalized().ref().number() - readBlock <= CURRENT_BLOCKS_MAX
        && obstacle(nowMillis).isEmpty();
  }

  /** Whether entries that a reader at this block lacks can be in finalized blocks already. */
  boolean isCatchingUp(long readBlock) {
    ChainHeads now = heads;
    return now != null
        && (now.finalized().equals(now.latest())
            || now.finalized().ref().number() - readBlock > CURRENT_BLOCKS_MAX);
  }

  /**
   * Whether the finalized block was made after a moment, so that it has all that was sent until
   * then. An idle chain has no later block to show.
   */
  boolean isFinalizedAfter(long wallMillis) {
    ChainHeads now = heads;
    return now != null && (isIdle(now) || now.finalized().timestampSeconds() >= wallMillis / 1000);
  }

  /** For the status page. */
  NodeStatus.Chain status(ChainHealth rows) {
    ChainHeads now = heads;
    Optional<BlockHead> latest = Optional.ofNullable(now).map(ChainHeads::latest);
    Optional<BlockHead> finalized = Optional.ofNullable(now).map(ChainHeads::finalized);
    return new NodeStatus.Chain(
        latest, finalized, seenWallMillis, rows, Optional.ofNullable(funds));
  }

  /** Whether the chain responds, moves, and is consistent; with a remedy where it is not. */
  Health health(long nowMillis) {
    ChainHeads now = heads;
    Optional<Fault> fault = fault(nowMillis);
    if (now == null || fault.isPresent()) {
      return Health.failing("chain", fault.orElseThrow().detail(), fault.orElseThrow().remedy());
    }
    String note = isIdle(now) ? "; this chain produces blocks only for transactions" : "";
    long ageSeconds = (nowMillis - seenMillis) / 1000;
    return Health.passing("chain", "newest block seen " + ageSeconds + " s ago" + note);
  }

  /** What keeps the node from seeing its chain as it is, also if readiness does not fail for it. */
  Optional<Fault> obstacle(long nowMillis) {
    EndpointHealth rpc = new EndpointHealth(endpoints.get());
    Optional<Fault> fault = fault(nowMillis);
    return rpc.isReadingFromFaulty() && fault.filter(it -> it.cause() == Cause.RPC).isEmpty()
        ? Optional.of(new Fault(Cause.RPC, rpc.detail(), rpc.remedy()))
        : fault;
  }

  private Optional<Fault> fault(long nowMillis) {
    ChainHeads now = heads;
    boolean isOld = now == null || isHeadOld(nowMillis);
    Optional<String> unread = isOld ? unavailable.last() : unavailable.lasting(nowMillis);
    if (unread.isPresent()) {
      return rpcFault(unread.get(), new EndpointHealth(endpoints.get()).remedy());
    }
    if (now == null) {
      return rpcFault("no block seen yet", "wait, or see whether the chain node answers");
    }
    BlockRef before = readTo;
    if (before != null && now.finalized().ref().number() < before.number()) {
      return rpcFault(
          "finalized block "
              + now.finalized().ref()
              + " is behind "
              + before
              + ", up to which this node has read already",
          "wait if the chain node is syncing; else chain.rpc-urls names a node of another chain with this id. If the chain"
              + " itself was reset, reset its bridge too: deploy new contracts and use a new data folder");
    }
    return stall(now, nowMillis)
        .or(() ->
            suspects.values().stream()
                .flatMap(suspect -> suspect.lasting(nowMillis).stream())
                .findFirst()
                .flatMap(why ->
                    rpcFault(
                        why,
                        "the RPC drops logs or is behind; use another or a second one in chain.rpc-urls")));
  }

  private boolean isHeadOld(long nowMillis) {
    long secondsMax = (long) headAgeSecondsMax + headAgeSecondsMax / HEAD_AGE_GRACE_PART;
    return (nowMillis - seenMillis) / 1000 > secondsMax && hasEmptyBlocks.getAsBoolean();
  }

  private Optional<Fault> stall(ChainHeads now, long nowMillis) {
    if (isHeadOld(nowMillis)) {
      return Optional.of(
          new Fault(
              Cause.NO_BLOCKS,
              "no new block for "
                  + (nowMillis - seenMillis) / 1000
                  + " s (chain.head-age-seconds-max "
                  + headAgeSecondsMax
                  + ")",
              "see whether the chain node is synced and the chain produces blocks; if it produces them"
                  + " only for transactions, set chain.empty-blocks = false"));
    }
    long finalityAgeSeconds = (nowMillis - finalizedMillis) / 1000;
    if (finalityAgeSeconds > waitSecondsMax && !isIdle(now)) {
      return Optional.of(
          new Fault(
              Cause.FINALITY,
              "no block became final for "
                  + finalityAgeSeconds
                  + " s, newest final is "
                  + now.finalized().ref(),
              "nothing that is sent leaves this chain until it finalizes again: ask its other validators"));
    }
    return Optional.empty();
  }

  private static Optional<Fault> rpcFault(String detail, String remedy) {
    return Optional.of(new Fault(Cause.RPC, detail, remedy));
  }
}
