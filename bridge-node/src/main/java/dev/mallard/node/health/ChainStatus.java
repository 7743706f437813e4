package dev.mallard.node.health;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Overdue.Cause;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the chain follower's latest observations of the local chain, and derives the chain's health
 * checks from them. Written by the follower's thread and read by any thread. Times are on the clock
 * of {@link NodeClock#nowMillis} unless their names say otherwise.
 */
public final class ChainStatus {

  /**
   * The number of blocks by which a stream's cursor may trail the finalized head and still count as
   * up to date. The cursor of an idle stream always trails by a few blocks.
   */
  private static final int CURRENT_BLOCKS_MAX = 16;

  /**
   * Sets the grace period that is added to {@code chain.head-age-seconds-max}: that limit divided
   * by this number. The grace period keeps a chain healthy whose block interval equals the limit.
   */
  private static final int HEAD_AGE_GRACE_DIVISOR = 6;

  private static final int FINALITY_LAGS_MAX = 9;

  /**
   * How far the wall clock must be ahead of the chain's block timestamps before {@link
   * #clockHealth} may report it as wrong.
   */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofHours(1);

  private final int headAgeSecondsMax;
  private final int waitSecondsMax;

  /**
   * A health check fails when less than this much of a remote validator set's trusting period is
   * left. Normally the set of a new epoch arrives earlier, and starts a new period.
   */
  private final Duration trustLeftMin;

  private final BooleanSupplier hasEmptyBlocks;
  private final Supplier<List<EndpointStatus>> endpoints;
  private final RestoreDiagnosis restores;
  private final ChainTraits traits;
  private volatile @Nullable ChainHeads heads;
  private volatile long seenMillis;
  private volatile long seenWallMillis;
  private volatile boolean hasSeenBlockArrive;
  private volatile long finalizedMillis;
  private final HeadLag lag;

  /**
   * Recent samples of the finality lag: the seconds between the newest and the finalized block,
   * taken whenever finality advanced.
   */
  private final Deque<Long> finalityLags = new ArrayDeque<>();

  private volatile long usualLagSeconds;
  private final LastingFault unavailable = new LastingFault();

  /**
   * Tracks, for each outgoing stream, the consecutive Outbox reads for which the RPC returned
   * inconsistent data.
   */
  private final Map<StreamId, LastingFault> inconsistentReads = new ConcurrentHashMap<>();

  private volatile @Nullable BlockRef readTo;
  private volatile @Nullable Funds funds;
  private volatile boolean isLowOnFunds;
  private final Map<StreamId, Long> reported = new ConcurrentHashMap<>();
  private final Map<StreamId, Long> receipted = new ConcurrentHashMap<>();
  private final Map<StreamId, EventLag> eventLags = new ConcurrentHashMap<>();
  private final Map<RsmId, Instant> trustedUntil = new ConcurrentHashMap<>();

  /** A reason why the node cannot keep up with its chain, with a remedy for the operator. */
  record Fault(Cause cause, Finding finding) {
    Fault(Cause cause, String detail, String remedy) {
      this(cause, HealthCode.CHAIN.error(detail, remedy));
    }
  }

  /**
   * Creates the status of a chain that has not been polled yet.
   *
   * @param hasEmptyBlocks whether the chain produces empty blocks; if not, the age of its newest
   *     block says nothing about its health
   * @param restores is notified whenever the chain appears to have lost blocks
   */
  public ChainStatus(
      ChainMonitor.Settings settings,
      BooleanSupplier hasEmptyBlocks,
      Supplier<List<EndpointStatus>> endpoints,
      RestoreDiagnosis restores) {
    this.headAgeSecondsMax = settings.headAgeSecondsMax();
    this.lag = new HeadLag(ageSecondsMaxWithGrace(), settings.traits().blockRules().catchUpRate());
    this.waitSecondsMax = settings.waitSecondsMax();
    this.trustLeftMin = Duration.ofHours(settings.trustHoursMin());
    this.hasEmptyBlocks = hasEmptyBlocks;
    this.endpoints = endpoints;
    this.restores = restores;
    this.traits = settings.traits();
  }

  ChainTraits traits() {
    return traits;
  }

  /** Returns the configuration key that lists the chain's nodes, for remedies. */
  String rpcKey() {
    return traits.rpcKey();
  }

  /**
   * Returns whether the chain is idle: every block is finalized, and no new block is expected
   * without a transaction.
   */
  private boolean isIdle(ChainHeads at) {
    return !hasEmptyBlocks.getAsBoolean() && at.finalized().equals(at.latest());
  }

  void onHeads(ChainHeads now, long nowMillis, long wallMillis) {
    ChainHeads before = heads;
    if (before == null || !before.latest().equals(now.latest())) {
      seenMillis = nowMillis;
      seenWallMillis = wallMillis;
      hasSeenBlockArrive = before != null;
      lag.onBlock(now.latest(), nowMillis, wallMillis);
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
   * Returns an estimate of the longest time that a block normally takes to be finalized. The
   * estimate is twice the median time lag between the newest and the finalized block, and at most
   * twice {@code waitSecondsMax}. The doubling allows for chains that finalize a whole consensus
   * epoch at once: the lag is sampled just after finality advances, when it is smallest.
   */
  long finalityMillisMax() {
    return 2_000 * (long) Math.clamp(usualLagSeconds, 0, waitSecondsMax);
  }

  /**
   * Records the balance of the account that pays for deliveries. Once the balance counts as low, it
   * must rise to a higher threshold to count as sufficient, so that the health check does not flap.
   */
  void onFunds(Funds now) {
    isLowOnFunds = !now.isEnoughFor(isLowOnFunds ? Funds.DELIVERIES_ENOUGH : Funds.DELIVERIES_MIN);
    funds = now;
  }

  /** Records that no message of the stream up to the given index still awaits a receipt. */
  void onReported(StreamId outgoing, long index) {
    reported.merge(outgoing, index, Math::max);
  }

  /**
   * Records a receipt which shows that the stream's messages up to the given index were executed.
   */
  void onReceipt(StreamId outgoing, long index) {
    receipted.merge(outgoing, index, Math::max);
    onReported(outgoing, index);
  }

  long reported(StreamId outgoing) {
    return reported.getOrDefault(outgoing, 0L);
  }

  /**
   * Returns the tracker of whether this node is behind in reading the Inbox's events, from which it
   * learns of the stream's receipts.
   */
  EventLag events(StreamId outgoing) {
    return eventLags.computeIfAbsent(outgoing, _ -> new EventLag());
  }

  long receipted(StreamId outgoing) {
    return receipted.getOrDefault(outgoing, 0L);
  }

  /** Records when the trusting period of a remote validator set ends at the local Inbox. */
  void onTrustedUntil(RsmId remote, Instant end) {
    trustedUntil.put(remote, end);
  }

  /**
   * Returns a failing check if the remote validator set's trusting period is ending. That is the
   * {@link #clockHealth} check if the wall clock appears to be wrong, and otherwise the {@link
   * #trustingPeriodHealth} check.
   */
  Optional<Health> trustHealth(RsmId remote, NodeClock clock) {
    return clockHealth(remote, clock)
        .or(() -> trustingPeriodHealth(remote, Instant.ofEpochMilli(clock.wallMillis())));
  }

  /**
   * Returns a failing check if this machine's clock is at least {@link #CLOCK_SKEW_MAX} ahead of
   * the local chain's time, and the remote validator set's trusting period ends soon or has ended
   * by this machine's clock, but not by the chain's time. Otherwise returns empty.
   */
  Optional<Health> clockHealth(RsmId remote, NodeClock clock) {
    ChainHeads now = heads;
    Instant wall = Instant.ofEpochMilli(clock.wallMillis());
    // On a chain without empty blocks, the newest block may be arbitrarily old. Its timestamp shows
    // the current time only if this node saw the block arrive.
    boolean isTimeKnown = hasSeenBlockArrive || hasEmptyBlocks.getAsBoolean();
    if (now == null || !isTimeKnown || trustingPeriodHealth(remote, wall).isEmpty()) {
      return Optional.empty();
    }
    long seconds = Math.min(now.latest().timestampSeconds(), wall.getEpochSecond());
    Instant chainTime = Instant.ofEpochSecond(seconds).plusMillis(clock.nowMillis() - seenMillis);
    if (chainTime.plus(CLOCK_SKEW_MAX).isAfter(wall)
        || trustingPeriodHealth(remote, chainTime).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        HealthCode.CLOCK
            .ofNode()
            .failing(
                "the system time is "
                    + wall.truncatedTo(ChronoUnit.SECONDS)
                    + " and the newest block's timestamp is "
                    + Instant.ofEpochSecond(seconds)
                    + "; the node stops trusting the validators of "
                    + chainLabel(remote)
                    + " when its clock passes "
                    + trustedUntil.get(remote),
                "correct the clock, or wait if the chain node is syncing; the bridge node recovers"
                    + " automatically"));
  }

  /**
   * Returns a failing check if the trusting period ends soon or has ended, and no newer validator
   * set has arrived ([EPOCH-5]). Returns empty while enough time is left.
   */
  Optional<Health> trustingPeriodHealth(RsmId remote, Instant now) {
    return Optional.ofNullable(trustedUntil.get(remote))
        .filter(end -> end.isBefore(now.plus(trustLeftMin)))
        .map(end ->
            HealthCode.TRUSTING_PERIOD
                .of(remote)
                .failing(
                    "the Inbox trusts the validators of "
                        + chainLabel(remote)
                        + " until "
                        + end
                        + ", and has no newer validator set; the system time is "
                        + now.truncatedTo(ChronoUnit.SECONDS),
                    end.isAfter(now)
                        ? "ask operators of that chain why its epoch does not end, and check whether"
                            + " messages arrive; if it is a test network with a short trusting period,"
                            + " lower delivery.trust-hours-min"
                        : traits.remedies().expiryOf(remote)));
  }

  /**
   * Returns the check of whether this node can pay for its share of the delivery transactions.
   * Returns empty while the funds are unknown, or if deliveries cost nothing.
   *
   * @param payees returns an account's address in the chain's own notation
   */
  Optional<Health> fundsHealth(Function<BridgeAddress, String> payees) {
    boolean isBad = isLowOnFunds;
    return Optional.ofNullable(funds)
        .map(now -> {
          String payee = payees.apply(now.account());
          HealthId check = HealthCode.BALANCE.ofNode();
          String detail = now.describe(payee, traits.currency());
          return isBad
              ? check.failing(detail, now.remedy(payee, traits.currency()))
              : check.passing(detail);
        });
  }

  Optional<Health> endpointNotice() {
    return new EndpointHealth(endpoints.get(), traits).notice();
  }

  /** Records that a whole poll succeeded, whether or not the chain has advanced. */
  void onPollSucceeded() {
    unavailable.onSuccess();
  }

  void onUnavailable(String reason, long nowMillis) {
    unavailable.onFailure(reason, nowMillis);
  }

  public RestoreDiagnosis restores() {
    return restores;
  }

  /** Returns the chain heads from the last poll, or empty if none were read yet. */
  public Optional<ChainHeads> heads() {
    return Optional.ofNullable(heads);
  }

  long millisSinceBlock(long nowMillis) {
    return nowMillis - seenMillis;
  }

  boolean isLowOnFunds() {
    return isLowOnFunds;
  }

  void onSuspect(StreamId outgoing, String reason, long nowMillis) {
    inconsistentReads
        .computeIfAbsent(outgoing, _ -> new LastingFault())
        .onFailure(reason, nowMillis);
  }

  /**
   * Records that the chain reports a finalized head below the given block, although this node has
   * already read that block as finalized. The chain's health check fails until the head reaches the
   * block.
   */
  void onBehind(BlockRef block) {
    restores.onLocalSymptom("it ends before block " + block + ", which this node has read");
    BlockRef before = readTo;
    if (before == null || before.number() < block.number()) {
      readTo = block;
    }
  }

  /**
   * Records that the RPC returned consistent data for a stream's Outbox, which resets the stream's
   * count of inconsistent reads.
   */
  void onProgress(StreamId outgoing) {
    inconsistentReads.remove(outgoing);
  }

  /**
   * Returns whether a stream has been read almost up to the finalized head, and {@link #readFault}
   * finds no fault. The stream has been read up to block {@code readBlock}.
   */
  boolean isCurrent(long readBlock, long nowMillis) {
    ChainHeads now = heads;
    return now != null
        && now.finalized().ref().number() - readBlock <= CURRENT_BLOCKS_MAX
        && readFault(nowMillis).isEmpty();
  }

  /**
   * Returns whether a message that this node has not read yet is more likely waiting for the node
   * to catch up than for finality. That is the case if even the newest block is finalized, or if
   * {@code readBlock}, the block up to which the stream has been read, is far behind the finalized
   * head.
   */
  boolean isCatchingUp(long readBlock) {
    ChainHeads now = heads;
    return now != null
        && (now.finalized().equals(now.latest())
            || now.finalized().ref().number() - readBlock > CURRENT_BLOCKS_MAX);
  }

  /**
   * Returns whether the finalized block has a timestamp at or after the given wall-clock time, so
   * that all messages sent earlier are finalized. Also true for an idle chain, whose blocks are all
   * finalized. False before the first poll.
   */
  boolean isFinalizedAfter(long wallMillis) {
    ChainHeads now = heads;
    return now != null && (isIdle(now) || now.finalized().timestampSeconds() >= wallMillis / 1000);
  }

  /** Returns the chain's section of the node status. */
  public NodeStatus.Chain status(ChainHealth connectorHealth) {
    ChainHeads now = heads;
    Optional<BlockHead> latest = Optional.ofNullable(now).map(ChainHeads::latest);
    Optional<BlockHead> finalized = Optional.ofNullable(now).map(ChainHeads::finalized);
    return new NodeStatus.Chain(
        latest, finalized, seenWallMillis, connectorHealth, Optional.ofNullable(funds));
  }

  /**
   * Returns the check of whether the chain responds, advances and is consistent, with a remedy if
   * it fails.
   */
  Health health(long nowMillis) {
    ChainHeads now = heads;
    Optional<Fault> fault = fault(nowMillis);
    if (now == null || fault.isPresent()) {
      HealthCode code =
          now == null && unavailable.last().isEmpty() ? HealthCode.CHAIN_UNSEEN : HealthCode.CHAIN;
      Finding found = fault.orElseThrow().finding();
      return code.ofNode().failing(found.detail(), found.remedy());
    }
    String note = isIdle(now) ? "; this chain produces blocks only for transactions" : "";
    long ageSeconds = (nowMillis - seenMillis) / 1000;
    return HealthCode.CHAIN.ofNode().passing("newest block seen " + ageSeconds + " s ago" + note);
  }

  /**
   * Returns the fault that keeps the node from seeing the chain's current state, if any. Unlike
   * {@link #health}, this method also reports a fault if the RPC endpoint in use is known to be
   * faulty.
   */
  Optional<Fault> readFault(long nowMillis) {
    EndpointHealth rpc = new EndpointHealth(endpoints.get(), traits);
    Optional<Fault> fault = fault(nowMillis);
    return rpc.isReadingFromFaulty() && fault.filter(it -> it.cause() == Cause.RPC).isEmpty()
        ? Optional.of(new Fault(Cause.RPC, rpc.detail(), rpc.remedy()))
        : fault;
  }

  /** Forgets the faults of a stream that the node no longer serves. */
  public void forget(StreamId outgoing) {
    inconsistentReads.remove(outgoing);
    eventLags.remove(outgoing);
    trustedUntil.remove(outgoing.destination());
  }

  /** Returns whether the chain has been read, and {@link #readFault} knows no fault. */
  public boolean isReadable(long nowMillis) {
    return heads != null && readFault(nowMillis).isEmpty();
  }

  private Optional<Fault> fault(long nowMillis) {
    ChainHeads now = heads;
    boolean isOld = now == null || isHeadOld(nowMillis);
    Optional<String> unread = isOld ? unavailable.last() : unavailable.lasting(nowMillis);
    if (unread.isPresent()) {
      return rpcFault(unread.get(), new EndpointHealth(endpoints.get(), traits).remedy());
    }
    if (now == null) {
      return rpcFault("no block seen yet", "wait, or check that the chain node responds");
    }
    BlockRef before = readTo;
    if (before != null && now.finalized().ref().number() < before.number()) {
      return rpcFault(
          "finalized block "
              + now.finalized().ref()
              + " is behind "
              + before
              + ", up to which this node has read already",
          "wait if the chain node is syncing; else "
              + rpcKey()
              + " names a node of another chain"
              + " with this id. If the chain itself was reset, reset its bridge too: deploy new"
              + " contracts and use a new data folder");
    }
    return stall(now, nowMillis)
        .or(() -> lagging(nowMillis))
        .or(() ->
            inconsistentReads.values().stream()
                .flatMap(suspect -> suspect.lasting(nowMillis).stream())
                .findFirst()
                .flatMap(reason ->
                    rpcFault(
                        reason,
                        "the RPC drops logs or is behind; use another or a second one in "
                            + rpcKey())));
  }

  private long ageSecondsMaxWithGrace() {
    return (long) headAgeSecondsMax + headAgeSecondsMax / HEAD_AGE_GRACE_DIVISOR;
  }

  boolean isHeadOld(long nowMillis) {
    return (nowMillis - seenMillis) / 1000 > ageSecondsMaxWithGrace()
        && hasEmptyBlocks.getAsBoolean();
  }

  /**
   * Returns a fault while the chain node delivers new blocks too long after their timestamps. On a
   * chain without empty blocks, the fault ends when blocks stop arriving, because no new block
   * would show that the chain node has caught up.
   */
  private Optional<Fault> lagging(long nowMillis) {
    OptionalLong seconds = lag.excessive();
    boolean isArriving = (nowMillis - seenMillis) / 1000 <= headAgeSecondsMax;
    if (seconds.isEmpty() || !(isArriving || hasEmptyBlocks.getAsBoolean())) {
      return Optional.empty();
    }
    return rpcFault(
        "the chain node has fallen behind: its blocks arrive "
            + seconds.getAsLong()
            + " s late (chain.head-age-seconds-max "
            + headAgeSecondsMax
            + ")",
        "check the chain node's peers, CPU and disk, or add another one to "
            + rpcKey()
            + "; the bridge node recovers automatically");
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
              traits.remedies().noBlocks()));
    }
    long finalityAgeSeconds = (nowMillis - finalizedMillis) / 1000;
    if (finalityAgeSeconds > waitSecondsMax && !isIdle(now)) {
      return Optional.of(
          new Fault(
              Cause.FINALITY,
              "no block was finalized for "
                  + finalityAgeSeconds
                  + " s, the newest finalized block is "
                  + now.finalized().ref(),
              "no message leaves this chain until it finalizes blocks again: contact its other"
                  + " validators"));
    }
    return Optional.empty();
  }

  private static Optional<Fault> rpcFault(String detail, String remedy) {
    return Optional.of(new Fault(Cause.RPC, detail, remedy));
  }
}
