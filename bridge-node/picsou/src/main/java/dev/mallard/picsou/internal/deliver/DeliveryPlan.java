package dev.mallard.picsou.internal.deliver;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.internal.Backoff;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides when this replica submits bundles to the Inbox, and which ([DLV-2]). It is a pure state
 * machine, driven by destination blocks and ticks, with no clock, thread or I/O.
 *
 * <p>Any replica can deliver, but each duplicate costs a fee, so replicas take stake-weighted turns
 * ({@link DeliveryTurns}). The submitter may have several consecutive transactions pending during
 * its turn. The next replica takes over for the rest of the turn when deliveries are late by the
 * number of blocks that {@link DeliveryPace} computes, or by one block if the submitter is
 * suspected to be down ([DLV-5]). Each replica decides this from its own view of the Inbox, without
 * agreement. If two disagree, both may submit, which wastes a transaction but is safe ([DLV-3]). If
 * they wait for each other after a submitter's restart, {@link Standby} ends that wait.
 *
 * <p>After a restart, undelivered bundles recovered from disk may already be in a pending
 * transaction, sent before the restart or by a replica that took over. This replica therefore waits
 * for {@link DeliveryLimits#takeoverBlocks} blocks, or until the Inbox advances, before it submits
 * them.
 *
 * <p>Waits also expire by elapsed time ({@link #onTick}), because some chains produce no block
 * until a transaction is sent.
 */
public final class DeliveryPlan {
  /** The maximum number of consecutive transactions that this replica has pending at once. */
  static final int PENDING_MAX = 8;

  /**
   * The longest back-off after a failed delivery. It delays only this replica's retry; other
   * replicas do not wait for it.
   */
  private static final int BACKOFF_BLOCKS_MAX = 32;

  /**
   * The base wait, in blocks, of a replica that holds back its deliveries because another replica
   * may be submitting. After a change of the local validators, it waits this long. After a restart,
   * or after another replica has delivered during this replica's turn, it waits until deliveries
   * are late by this value plus {@link #usualLag}, or by the takeover timeout if that is less.
   */
  private static final int YIELD_BLOCKS = 3;

  /**
   * The most running replicas that stand in, one after another, within one takeover timeout. This
   * limits duplicate transactions on a slow chain, which has a long timeout.
   */
  private static final int STANDBY_STEPS = 4;

  private final DeliveryTurns turns;
  private final DeliveryLimits limits;
  private final DeliveryPace pace;
  private final Standby standby;
  private final ReplicaId self;

  /**
   * Measures idle time on a chain that produces no empty blocks, so that each {@code slotMillis}
   * without a block can count as one block for timeouts.
   */
  private final BlockTimer slots = new BlockTimer();

  /**
   * Measures how long this replica has had undelivered bundles while the Inbox has not advanced,
   * whether or not blocks arrive.
   */
  private final BlockTimer stall = new BlockTimer();

  /**
   * The number of consecutive {@code stallMillis} periods in which the current submitter delivered
   * nothing and the chain produced at most one block. After enough of them the next replica takes
   * over, since a timeout counted in blocks would take too long.
   */
  private int stallsOfSubmitter;

  private long stallSinceBlock;
  private Set<ReplicaId> down = Set.of();

  private long held;
  private long accepted = Long.MAX_VALUE;

  /**
   * The clock for all deadlines that are counted in blocks: the newest block's number, plus one for
   * each {@code slotMillis} that a chain without empty blocks has spent idle.
   */
  private long block;

  private long emptySlots;
  private long notBeforeBlock;

  // The next three fields describe the current turn, which contains the first bundle that the Inbox
  // lacks.
  private long turnSinceBlock;
  private int takeovers;
  private int worstLag;

  /**
   * The number of blocks by which deliveries are currently late, as measured by {@link
   * DeliveryPace}.
   */
  private int lag;

  /** The number of blocks by which recent deliveries were late, at most {@link #YIELD_BLOCKS}. */
  private int usualLag;

  private SubmitterState state;

  /**
   * The last bundle of the most recent delivery passed to {@link #onDelivered}, or 0 if there has
   * been none.
   */
  private long deliveredTo;

  /** The account that submitted that delivery. */
  private Optional<BridgeAddress> deliveredBy = Optional.empty();

  /**
   * The values that {@link #accepted} has had in the current turn, since the last reorg or change
   * of the local validators.
   */
  private final NavigableSet<Long> seenInTurn = new TreeSet<>();

  // The following fields track this replica's own transactions.
  private long sent;
  private long highestSent;
  private int pending;
  private boolean isPreparing;
  private long endedAtBlock;
  private int failures;

  /**
   * The bundles that this replica may submit next. One transaction carries all of them, or only the
   * first few.
   *
   * @param from the first bundle that is neither in the Inbox nor in a pending transaction of this
   *     replica
   * @param to the last bundle that this replica holds without a gap
   */
  public record Range(long from, long to) {}

  /**
   * Creates the delivery state of one replica. It submits nothing until {@link #onInbox} has been
   * called.
   *
   * @param held the last bundle recovered from disk without a gap; 0 for a new replica
   * @param highest the highest bundle recovered from disk, even after a gap. This replica may have
   *     submitted bundles up to it before the restart, if another replica had delivered the missing
   *     ones
   */
  public DeliveryPlan(
      DeliveryTurns turns, DeliveryLimits limits, ReplicaId self, long held, long highest) {
    this.turns = turns;
    this.limits = limits;
    this.pace = new DeliveryPace(limits.takeoverBlocks());
    this.standby = new Standby(turns, self, limits.takeoverBlocks());
    this.self = self;
    this.held = held;
    this.highestSent = highest;
    this.state = highest > 0 ? SubmitterState.JOINING : SubmitterState.ACTIVE;
  }

  // --- Chain and replica events ---

  /** Records that this replica holds all bundles up to {@code sequence}. */
  public void onHeld(long sequence) {
    held = Math.max(held, sequence);
    if (isInboxSeen()) {
      pace.onBlock(block, held, accepted);
    }
  }

  /**
   * Handles a change of the local or remote validator set. Only a change of the local validators
   * has an effect: it changes the order of submitters, and restarts the delivery timeout. If this
   * replica then has a pending transaction, it remains the submitter. Otherwise it waits a few
   * blocks, to learn from the next delivery on chain which replica is submitting.
   */
  public void onTablesChanged() {
    if (turns.refresh() && isInboxSeen()) {
      boolean isBusy = pending > 0;
      seenInTurn.retainAll(Set.of(accepted));
      takeovers = isBusy ? (int) turns.takeovers(accepted + 1, self.key()).orElse(0) : 0;
      turnSinceBlock = block;
      state = state.inNewTurn(!isBusy);
      standby.onNewTurn(submitter(accepted + 1), block);
      if (!isBusy) {
        notBeforeBlock = Math.max(notBeforeBlock, block + YIELD_BLOCKS);
      }
    }
  }

  /**
   * Sets the replicas that are suspected to be down. If the current submitter is one of them, the
   * next replica takes over sooner ([DLV-5]).
   */
  public void onDown(Set<ReplicaId> replicas) {
    down = Set.copyOf(replicas);
    standby.onDown(down, block);
  }

  /**
   * Records the last bundle that the Inbox has accepted as of the newest block. Both {@code
   * sequence} and {@code blockNumber} may decrease after a reorg.
   */
  public void onInbox(long sequence, long blockNumber) {
    if (blockNumber + emptySlots != block) {
      slots.reset();
    }
    advance(sequence, blockNumber + emptySlots);
  }

  /**
   * Expires deadlines by elapsed time, because blocks may be rare or absent.
   *
   * @param hasEmptyBlocks false if the chain is known to produce blocks only for transactions
   * @return whether the result of {@link #next} may have changed
   */
  public boolean onTick(long nowMillis, boolean hasEmptyBlocks) {
    if (!isInboxSeen()) {
      return false;
    }
    boolean isSlotOver = !hasEmptyBlocks && slots.onTick(nowMillis, limits.slotMillis());
    if (isSlotOver) {
      emptySlots++;
      advance(accepted, block + 1);
    }
    if (accepted >= held) {
      resetStall();
    } else if (stall.onTick(nowMillis, limits.stallMillis())) {
      onStalled(hasEmptyBlocks);
      return true;
    }
    return isSlotOver;
  }

  /**
   * Called when bundles have waited for {@code stallMillis} without any delivery: the chain has
   * halted, its blocks are rare, or replicas are waiting for each other. This replica stops holding
   * back its own deliveries. Unless the submitter is suspected to be down, the next replica takes
   * over only after several such periods, because on a halted chain each takeover costs a duplicate
   * transaction.
   *
   * <p>Replicas may disagree about who has taken over, and so wait for each other. They do agree on
   * the turn's first submitter, so that replica resumes submitting to break the deadlock.
   */
  private void onStalled(boolean hasEmptyBlocks) {
    notBeforeBlock = 0;
    state = state.resumed();
    if (pending == 0 && !isPreparing) {
      sent = 0;
    }
    stallsOfSubmitter = block - stallSinceBlock > 1 ? 0 : stallsOfSubmitter + 1;
    stallSinceBlock = block;
    if (turns.submitter(accepted + 1, 0).equals(self)) {
      takeovers = 0;
      turnSinceBlock = block;
    } else if (hasEmptyBlocks
        && (stallsOfSubmitter >= limits.takeoverStalls()
            || down.contains(submitter(accepted + 1)))) {
      takeOver();
    }
  }

  private void resetStall() {
    stall.reset();
    stallsOfSubmitter = 0;
    stallSinceBlock = block;
  }

  private void advance(long sequence, long blockNumber) {
    if (!isInboxSeen()) {
      accepted = sequence;
      stallSinceBlock = blockNumber;
      state = sequence > 0 ? SubmitterState.JOINING_UNSURE : state;
      turnSinceBlock = blockNumber;
      notBeforeBlock = sequence < highestSent ? blockNumber + limits.takeoverBlocks() : 0;
      standby.onNewTurn(submitter(accepted + 1), blockNumber);
    } else if (blockNumber < block) {
      onBlockNumberDecreased(blockNumber);
    }
    block = blockNumber;
    if (sequence != accepted) {
      onInboxMoved(sequence);
    }
    seenInTurn.add(accepted);
    pace.onBlock(block, held, accepted);
    checkTimeouts();
    if (pending == 0 && !isPreparing && block > endedAtBlock) {
      sent = 0; // If the Inbox lacks a mined delivery, a reorg undid it: send it again.
    }
  }

  /**
   * Records which account delivered the bundles up to {@code sequence}.
   *
   * <p>If this replica did not observe the start of the current turn, it cannot know which replica
   * has taken over, so it treats that account as the current submitter. The delivery must lie
   * within the current turn, and this replica must have seen it as the Inbox's latest; it need not
   * be the latest any longer, because events can arrive late. This replica adopts a submitter only
   * once per turn, so that a Byzantine replica cannot keep restarting the timeout. It ignores its
   * own delivery if it may have sent later ones that are still pending, as after a restart. It
   * ignores another replica's delivery while its own later one is pending: if that were mined next,
   * each replica would leave the turn to the other.
   */
  public void onDelivered(long sequence, BridgeAddress submitter) {
    if (sequence < deliveredTo && sequence != accepted) {
      return; // A backlog of events is read after the newest ones.
    }
    if (sequence == deliveredTo && deliveredBy.equals(Optional.of(submitter))) {
      return; // The backlog repeats the newest event.
    }
    long from = deliveredTo == 0 ? sequence : deliveredTo + 1;
    deliveredTo = sequence;
    deliveredBy = Optional.of(submitter);
    boolean isOwnEarlierDelivery =
        submitter.equals(self.key()) && sequence < Math.max(highestSent, accepted);
    boolean isInTurn =
        seenInTurn.lower(sequence) != null || turns.turnOf(from) == turns.turnOf(sequence + 1);
    if (!seenInTurn.contains(sequence) || !isInTurn) {
      return;
    }
    OptionalLong count = turns.takeovers(sequence, submitter);
    standby.onDelivered(
        count.stream().mapToObj(each -> turns.submitter(sequence, each)).findAny(), block);
    boolean isRacing = !submitter.equals(self.key()) && sent > sequence;
    if (count.isPresent() && state.isUnsure() && !isOwnEarlierDelivery && !isRacing) {
      takeovers = (int) count.getAsLong();
      turnSinceBlock = block;
      state = SubmitterState.ACTIVE;
    }
  }

  private boolean isInboxSeen() {
    return accepted != Long.MAX_VALUE;
  }

  /**
   * Moves deadlines back when the block number decreases, after a reorg or after an RPC endpoint
   * reported too high a number, so that no remaining wait gets longer.
   */
  private void onBlockNumberDecreased(long blockNumber) {
    long remainingBlocks = Math.max(0, notBeforeBlock - block);
    notBeforeBlock = Math.min(notBeforeBlock, blockNumber + remainingBlocks);
    turnSinceBlock = Math.min(turnSinceBlock, blockNumber);
    endedAtBlock = Math.min(endedAtBlock, blockNumber);
  }

  private void onInboxMoved(long sequence) {
    boolean isSameTurn = turns.turnOf(sequence + 1) == turns.turnOf(accepted + 1);
    boolean isOwnTurn = sequence > accepted && submitter(accepted + 1).equals(self);
    failures = 0;
    notBeforeBlock = 0;
    resetStall();
    if (sequence > accepted && lag < pace.timeoutBlocks()) {
      usualLag = Math.min(YIELD_BLOCKS, Math.max(lag, usualLag - 1));
    }
    if (!isSameTurn) {
      pace.onTurnEnded(takeovers == 0 ? worstLag : limits.takeoverBlocks());
      takeovers = 0;
      worstLag = 0;
      turnSinceBlock = block;
      // If a reorg moved the Inbox back into an earlier turn, its current submitter is unknown.
      state = state.resumed().inNewTurn(sequence < accepted);
    } else if (state.isJoining()) {
      state = state.resumed();
      if (isOwnTurn) {
        takeOver(); // This replica was just restarted, so assume that the next one took over.
      }
    } else if (sequence > Math.max(accepted, highestSent) && isSubmitter(accepted + 1)) {
      state = state.preempted();
    }
    if (!isSameTurn || sequence < accepted) {
      seenInTurn.clear();
    }
    accepted = sequence;
    if (isSameTurn) {
      standby.onInboxMoved(submitter(accepted + 1), block);
    } else {
      standby.onNewTurn(submitter(accepted + 1), block);
    }
  }

  /**
   * Recomputes by how many blocks deliveries are late. Once this lag reaches a few blocks, this
   * replica stops holding back for other submitters; once it reaches the timeout, the turn passes
   * to the next replica. The timeout is one block if the submitter is suspected to be down. This
   * replica may also stand in earlier ({@link Standby}).
   */
  private void checkTimeouts() {
    lag = pace.lagBlocks(turnSinceBlock);
    int yieldBlocks = Math.min(YIELD_BLOCKS + usualLag, pace.timeoutBlocks());
    if (lag >= yieldBlocks && (!state.isJoining() || block >= notBeforeBlock)) {
      state = state.resumed();
    }
    if (takeovers == 0) {
      worstLag = Math.max(worstLag, lag);
    }
    boolean isDown = down.contains(submitter(accepted + 1));
    if (isDown) {
      standby.onSubmitterSuspected(block);
    }
    if (lag >= (isDown ? 1 : pace.timeoutBlocks())) {
      takeOver();
    }
    if (!state.isJoining() || block >= notBeforeBlock) {
      int stepBlocks = Math.max(yieldBlocks, Math.ceilDiv(pace.timeoutBlocks(), STANDBY_STEPS));
      standby.onBlock(block, accepted + 1, pace, stepBlocks);
    }
  }

  private void takeOver() {
    takeovers++;
    stallsOfSubmitter = 0;
    turnSinceBlock = block;
  }

  // --- This replica's transactions ---

  /**
   * Returns the bundles to submit now, or empty if this replica should not submit. After a
   * non-empty result the caller must call {@link #onSent}, {@link #onNotSent} or {@link
   * #onSendDeferred}.
   */
  public Optional<Range> next() {
    long from = Math.max(accepted, sent) + 1;
    if (!isInboxSeen()
        || isPreparing
        || pending == PENDING_MAX
        || from > held
        || !state.isActive()
        || block < notBeforeBlock
        || !isSubmitter(from)) {
      return Optional.empty();
    }
    isPreparing = true;
    return Optional.of(new Range(from, held));
  }

  /**
   * Records that a transaction with the bundles up to {@code to} is pending. The caller must later
   * call {@link #onMined}, {@link #onPreempted} or {@link #onFailed}.
   */
  public void onSent(long to) {
    isPreparing = false;
    pending++;
    sent = to;
    highestSent = Math.max(highestSent, to);
  }

  /** Records that the range from {@link #next} was not sent, and may be retried at once. */
  public void onNotSent() {
    isPreparing = false;
  }

  /**
   * Records that the range from {@link #next} was not sent, and defers the next attempt by one
   * block. For example, the bundles may have been delivered in a block that {@link #onInbox} has
   * not reported yet, or sending may have failed while earlier transactions are pending.
   */
  public void onSendDeferred() {
    isPreparing = false;
    notBeforeBlock = block + 1;
  }

  /** Records that the oldest pending transaction was mined. */
  public void onMined() {
    pending--;
    endedAtBlock = block;
  }

  /**
   * Records that the oldest pending transaction was mined after another submitter had delivered its
   * bundles. If it is this replica's turn, this replica stops submitting for as long as the other
   * one keeps delivering.
   */
  public void onPreempted() {
    onMined();
    state = isSubmitter(accepted + 1) ? state.preempted() : state.resumed();
  }

  /**
   * Records that a transaction could not be sent or has failed. Forgets all pending transactions,
   * and retries the undelivered bundles with exponential back-off, counted in blocks.
   */
  public void onFailed() {
    pending = 0;
    sent = 0;
    failures++;
    notBeforeBlock = block + Backoff.delay(1, failures, BACKOFF_BLOCKS_MAX);
  }

  // --- Queries ---

  /**
   * Returns the replica whose turn it is to submit, or this replica while it stands in. The result
   * is empty if this replica has no undelivered bundles.
   */
  public Optional<ReplicaId> currentSubmitter() {
    if (accepted >= held) {
      return Optional.empty();
    }
    return Optional.of(standby.isStandingIn() ? self : submitter(accepted + 1));
  }

  /** Returns the lag, in blocks, at which the next replica takes over from the submitter. */
  int timeoutBlocks() {
    return pace.timeoutBlocks();
  }

  /** Returns whether this replica submits a bundle, in its own turn or as a stand-in. */
  private boolean isSubmitter(long sequence) {
    return submitter(sequence).equals(self) || (standby.isStandingIn() && isCurrentTurn(sequence));
  }

  private ReplicaId submitter(long sequence) {
    return turns.submitter(sequence, isCurrentTurn(sequence) ? takeovers : 0);
  }

  private boolean isCurrentTurn(long sequence) {
    return turns.turnOf(sequence) == turns.turnOf(accepted + 1);
  }
}
