package dev.mallard.node;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.Funds;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.status.NodeStatus;
import dev.mallard.status.NodeStatus.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What the follower last saw of the local chain; written by its thread, read by any. */
final class ChainStatus {
  /** The cursor of an idle stream stays a few blocks behind. */
  private static final int CURRENT_BLOCKS_MAX = 16;

  /** With each new epoch there is more left. */
  static final Duration BELIEF_LEFT_MIN = Duration.ofDays(7);

  private final int headAgeSecondsMax;
  private final int waitSecondsMax;
  private final BooleanSupplier hasEmptyBlocks;
  private final RestoreDiagnosis restores;
  private volatile @Nullable ChainHeads heads;
  private volatile long seenMillis;
  private volatile long finalizedMillis;
  private volatile String unavailable = "";

  /** Streams whose last reading did not fit together, and why. */
  private final Map<StreamId, String> suspects = new ConcurrentHashMap<>();

  private volatile @Nullable BlockRef readTo;
  private volatile @Nullable Funds funds;
  private volatile boolean isShort;
  private final Map<StreamId, Long> reported = new ConcurrentHashMap<>();
  private final Map<RsmId, Instant> trustedUntil = new ConcurrentHashMap<>();

  /**
   * Before the first poll.
   *
   * @param headAgeSecondsMax how long the newest block may stand still before the chain counts as
   *     unhealthy
   * @param waitSecondsMax the same for the newest finalized block, behind which messages wait
   * @param hasEmptyBlocks if not, the age of the newest block says nothing about the chain's health
   * @param restores is told whenever the chain seems to have lost blocks
   */
  ChainStatus(
      int headAgeSecondsMax,
      int waitSecondsMax,
      BooleanSupplier hasEmptyBlocks,
      RestoreDiagnosis restores) {
    this.restores = restores;
    this.hasEmptyBlocks = hasEmptyBlocks;
    this.headAgeSecondsMax = headAgeSecondsMax;
    this.waitSecondsMax = waitSecondsMax;
  }

  /** Whether no block awaits finality, and none is expected without a transaction. */
  private boolean isIdle(ChainHeads at) {
    return !hasEmptyBlocks.getAsBoolean() && at.finalized().equals(at.latest());
  }

  void onHeads(ChainHeads now, long wallMillis) {
    ChainHeads before = heads;
    if (before == null || !before.latest().equals(now.latest())) {
      seenMillis = wallMillis;
    }
    if (before == null || !before.finalized().equals(now.finalized()) || isIdle(before)) {
      finalizedMillis = wallMillis;
    }
    heads = now;
  }

  /** What the submitting account has. Once short, it takes more to count as well. */
  void onFunds(Funds now) {
    isShort = !now.isEnoughFor(isShort ? Funds.DELIVERIES_ENOUGH : Funds.DELIVERIES_MIN);
    funds = now;
  }

  /** A stream's messages up to this one are known to be executed on the other chain. */
  void onReported(StreamId outgoing, long index) {
    reported.merge(outgoing, index, Math::max);
  }

  /** The end of the trusting period of another chain's validator set at the local Inbox. */
  void onBelieved(RsmId other, Instant end) {
    trustedUntil.put(other, end);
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
                    + ", and knows no newer ones",
                end.isAfter(now)
                    ? "ask operators of that chain why its epoch does not end, and see whether messages arrive"
                    : "this chain's validators name the present ones: `mallard council propose"
                        + " Inbox.renewTable "
                        + other
                        + "`"));
  }

  long reported(StreamId outgoing) {
    return reported.getOrDefault(outgoing, 0L);
  }

  /** Whether this node can pay for its turns; empty while that is not known, or costs nothing. */
  Optional<Health> fundsHealth() {
    boolean isBad = isShort;
    return Optional.ofNullable(funds)
        .map(now -> new Health("coins", !isBad, now.describe(), isBad ? now.remedy() : ""));
  }

  /** A whole look went through; a chain that stands still answers too. */
  void onAnswered() {
    unavailable = "";
  }

  void onUnavailable(String reason) {
    unavailable = reason;
    restores.onUnavailable(reason);
  }

  RestoreDiagnosis restores() {
    return restores;
  }

  /** The newest heads, if any were read. */
  Optional<ChainHeads> heads() {
    return Optional.ofNullable(heads);
  }

  void onSuspect(StreamId outgoing, String reason) {
    suspects.put(outgoing, reason);
  }

  /** An earlier run has read a stream up to this block, which is beyond the finalized one. */
  void onBehind(BlockRef block) {
    restores.onLocalSymptom("it ends before block " + block + ", which this node has read");
    BlockRef before = readTo;
    if (before == null || before.number() < block.number()) {
      readTo = block;
    }
  }

  /** A stream was read on: what looked wrong has passed. */
  void onProgress(StreamId outgoing) {
    suspects.remove(outgoing);
  }

  /** Whether the chain is well, and a reader at this block keeps up with its finalized head. */
  boolean isCurrent(long readBlock, long wallMillis) {
    ChainHeads now = heads;
    return now != null
        && now.finalized().ref().number() - readBlock <= CURRENT_BLOCKS_MAX
        && health(wallMillis).ok();
  }

  /** For the status page. */
  NodeStatus.Chain status(ChainHealth endpoints) {
    ChainHeads now = heads;
    Optional<BlockHead> latest = Optional.ofNullable(now).map(ChainHeads::latest);
    Optional<BlockHead> finalized = Optional.ofNullable(now).map(ChainHeads::finalized);
    return new NodeStatus.Chain(
        latest, finalized, seenMillis, endpoints, Optional.ofNullable(funds));
  }

  /** Whether the chain answers, moves, and agrees with itself; with a remedy where it does not. */
  Health health(long wallMillis) {
    if (!unavailable.isEmpty()) {
      return bad(
          unavailable,
          "start the chain node or correct its address, chain.rpc-urls or chain.ledger; the bridge node goes on by itself");
    }
    ChainHeads now = heads;
    if (now == null) {
      return bad("no block seen yet", "wait, or see whether the chain node answers");
    }
    BlockRef before = readTo;
    if (before != null && now.finalized().ref().number() < before.number()) {
      return bad(
          "finalized block "
              + now.finalized().ref()
              + " is behind "
              + before
              + ", up to which this node has read already",
          "wait if the chain node is syncing; else chain.rpc-urls names a node of another chain with this id. If the chain"
              + " itself was reset, reset its bridge too: deploy new contracts and use a new data folder");
    }
    long ageSeconds = (wallMillis - seenMillis) / 1000;
    if (ageSeconds > headAgeSecondsMax && hasEmptyBlocks.getAsBoolean()) {
      return bad(
          "no new block for "
              + ageSeconds
              + " s (chain.head-age-seconds-max "
              + headAgeSecondsMax
              + ")",
          "see whether the chain node is synced and the chain produces blocks; if it produces them"
              + " only for transactions, set chain.empty-blocks = false");
    }
    long finalityAgeSeconds = (wallMillis - finalizedMillis) / 1000;
    if (finalityAgeSeconds > waitSecondsMax && !isIdle(now)) {
      return bad(
          "no block became final for "
              + finalityAgeSeconds
              + " s, newest final is "
              + now.finalized().ref(),
          "nothing that is sent leaves this chain until it finalizes again: ask its other validators");
    }
    Optional<String> suspect = suspects.values().stream().findFirst();
    if (suspect.isPresent()) {
      return bad(
          suspect.get(),
          "the RPC drops logs or is behind; use another or a second one in chain.rpc-urls");
    }
    String note = isIdle(now) ? "; this chain produces blocks only for transactions" : "";
    return Health.passing("chain", "newest block seen " + ageSeconds + " s ago" + note);
  }

  private static Health bad(String detail, String remedy) {
    return Health.failing("chain", detail, remedy);
  }
}
