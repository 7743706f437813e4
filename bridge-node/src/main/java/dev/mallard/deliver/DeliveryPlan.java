package dev.mallard.deliver;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import java.util.Optional;
import java.util.Set;

/**
 * When this replica submits, and what ([DLV-2]). A pure state machine driven by blocks of the
 * destination chain and by ticks: no clock, thread or IO.
 *
 * <p>Several transactions may be under way, one behind the other, as long as the turn lasts. The
 * next replica steps in, for the rest of the turn, when deliveries are behind for longer than
 * {@link DeliveryPace} allows, or after one block if the one before it is seen to be down
 * ([DLV-5]). Each replica decides that for itself; where two see it differently both may submit,
 * which costs a transaction and nothing else ([DLV-3]).
 *
 * <p>What is due already when the Inbox is first looked at, after a restart, may be in a
 * transaction of an earlier run or of who took over meanwhile: it is left alone for T blocks, or
 * until the Inbox moves.
 *
 * <p>No wait depends on a next block alone, because only a delivery may cause one: see {@link
 * #onTick}.
 */
public final class DeliveryPlan {
  /** Transactions under way, one behind the other. */
  static final int UNDER_WAY_MAX = 8;

  private static final int BACKOFF_BLOCKS_MAX = 32;

  /**
   * So long whoever starts again, or was beaten, looks on: another one may deliver. Where
   * deliveries take some blocks anyway, these come on top, but no more than as many again.
   */
  private static final int LOOK_ON_BLOCKS = 3;

  private final DeliveryTurns turns;
  private final DeliveryLimits limits;
  private final DeliveryPace pace;
  private final ReplicaId self;

  /** Runs while no block comes, on a chain without empty blocks. */
  private final BlockTimer slots = new BlockTimer();

  /** Runs while a delivery is due and the Inbox does not move, whether or not blocks come. */
  private final BlockTimer stall = new BlockTimer();

  /** Stall periods in a row with at most one block; more blocks decide a takeover by themselves. */
  private int stallsOfSubmitter;

  private long stallSinceBlock;
  private Set<ReplicaId> down = Set.of();

  private long held;
  private long accepted = Long.MAX_VALUE;

  /** The newest block's number plus {@link #emptySlots}: the unit of all deadlines. */
  private long block;

  private long emptySlots;
  private long notBeforeBlock;

  // Of the turn that the first bundle lies in which the Inbox lacks.
  private long turnSinceBlock;
  private int takeovers;
  private int behindMost;

  /** Blocks that deliveries were behind now, and when they came in of late. */
  private int behind;

  private int usuallyBehind;

  private SubmitterState state;

  /** The last bundle that the chain has told the submitter of; 0 for none. */
  private long deliveredTo;

  // Of this replica's own transactions.
  private long sent;
  private long sentMost;
  private int underWay;
  private boolean isPreparing;
  private long endedAtBlock;
  private int failures;

  /**
   * Bundles to submit in one transaction.
   *
   * @param from the first that neither the Inbox has nor a transaction under way carries
   * @param to the last that is held
   */
  public record Range(long from, long to) {}

  /**
   * A plan that knows nothing yet: nothing is due before the Inbox was seen.
   *
   * @param held what the disk remembered, without a gap; 0 for a new replica
   * @param highest the highest that it remembered: the Inbox may have closed a gap before a crash,
   *     so that what lies beyond was due
   */
  public DeliveryPlan(
      DeliveryTurns turns, DeliveryLimits limits, ReplicaId self, long held, long highest) {
    this.turns = turns;
    this.limits = limits;
    this.pace = new DeliveryPace(limits.takeoverBlocks());
    this.self = self;
    this.held = held;
    this.sentMost = highest;
    this.state = highest > 0 ? SubmitterState.JOINING : SubmitterState.ACTIVE;
  }

  // --- what happens ---

  /** Bundles up to here are held without a gap. */
  public void onHeld(long sequence) {
    held = Math.max(held, sequence);
    if (isInboxSeen()) {
      pace.onBlock(block, held, accepted);
    }
  }

  /**
   * Others validate here or there now. If it is here, a turn begins in which nobody is late yet.
   * Whoever has a transaction under way goes on with it; all others look on for some blocks, until
   * the chain tells who that is.
   */
  public void onTablesChanged() {
    if (turns.renew() && isInboxSeen()) {
      boolean isBusy = underWay > 0;
      takeovers = isBusy ? (int) turns.takeovers(accepted + 1, self.key()).orElse(0) : 0;
      turnSinceBlock = block;
      state = state.inNewTurn(!isBusy);
      if (!isBusy) {
        notBeforeBlock = Math.max(notBeforeBlock, block + LOOK_ON_BLOCKS);
      }
    }
  }

  /** These replicas are seen to be down: a hint ([DLV-5]). */
  public void onDown(Set<ReplicaId> replicas) {
    down = Set.copyOf(replicas);
  }

  /** The Inbox in the newest block; it may stand back after a reorganisation. */
  public void onInbox(long sequence, long blockNumber) {
    if (blockNumber + emptySlots != block) {
      slots.reset();
    }
    advance(sequence, blockNumber + emptySlots);
  }

  /**
   * Lets deadlines expire by time, because blocks may be rare or absent.
   *
   * @param hasEmptyBlocks false if the chain is known to produce blocks only for transactions
   * @return whether {@link #next} may have a new answer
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
   * Nothing was delivered for a long time: the chain has halted, its blocks are rare, or replicas
   * wait for each other. The submitter stops waiting. The turn passes only later, because on a
   * halted chain each takeover costs a duplicate transaction.
   *
   * <p>Replicas may disagree about how often the turn has passed, but never about who had it first.
   * That replica therefore takes it back, which ends any mutual wait.
   */
  private void onStalled(boolean hasEmptyBlocks) {
    notBeforeBlock = 0;
    state = state.resumed();
    if (underWay == 0 && !isPreparing) {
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
      notBeforeBlock = sequence < sentMost ? blockNumber + limits.takeoverBlocks() : 0;
    } else if (blockNumber < block) {
      onBlocksBack(blockNumber);
    }
    block = blockNumber;
    if (sequence != accepted) {
      onMoved(sequence);
    }
    pace.onBlock(block, held, accepted);
    judge();
    if (underWay == 0 && !isPreparing && block > endedAtBlock) {
      sent = 0; // what was mined and is not there was taken back
    }
  }

  /**
   * The chain tells whose transaction brought a bundle, and those before it. Who has not seen the
   * whole turn takes it that he goes on: others know why he stepped in. Once a turn, so that nobody
   * can use it to hold others off. What this replica sent before it went down is no news of it:
   * more may be under way.
   */
  public void onDelivered(long sequence, BridgeAddress submitter) {
    long from = deliveredTo == 0 ? sequence : deliveredTo + 1;
    deliveredTo = sequence;
    boolean isOwnPast = submitter.equals(self.key()) && sequence < sentMost;
    boolean isInTurn = turns.turnOf(from) == turns.turnOf(sequence + 1);
    if (state.isUnsure() && sequence == accepted && isInTurn && !isOwnPast) {
      turns
          .takeovers(sequence, submitter)
          .ifPresent(count -> {
            takeovers = (int) count;
            turnSinceBlock = block;
            state = SubmitterState.ACTIVE;
          });
    }
  }

  private boolean isInboxSeen() {
    return accepted != Long.MAX_VALUE;
  }

  /**
   * A reorganisation, or an RPC that had named a block far too high: what was to happen so many
   * blocks later happens no later than that from here on.
   */
  private void onBlocksBack(long blockNumber) {
    long waits = Math.max(0, notBeforeBlock - block);
    notBeforeBlock = Math.min(notBeforeBlock, blockNumber + waits);
    turnSinceBlock = Math.min(turnSinceBlock, blockNumber);
    endedAtBlock = Math.min(endedAtBlock, blockNumber);
  }

  private void onMoved(long sequence) {
    boolean isSameTurn = turns.turnOf(sequence + 1) == turns.turnOf(accepted + 1);
    boolean isMine = sequence > accepted && submitter(accepted + 1).equals(self);
    failures = 0;
    notBeforeBlock = 0;
    resetStall();
    if (sequence > accepted && behind < pace.patience()) {
      usuallyBehind = Math.min(LOOK_ON_BLOCKS, Math.max(behind, usuallyBehind - 1));
    }
    if (!isSameTurn) {
      pace.onTurn(takeovers == 0 ? behindMost : limits.takeoverBlocks());
      takeovers = 0;
      behindMost = 0;
      turnSinceBlock = block;
      // After a reorganisation nothing is remembered of that turn.
      state = state.resumed().inNewTurn(sequence < accepted);
    } else if (state.isJoining()) {
      state = state.resumed();
      if (isMine) {
        takeOver(); // another one has stepped in
      }
    } else if (isMine && sequence > sentMost) {
      state = state.beaten();
    }
    accepted = sequence;
  }

  /** Whether the next replica's time has come. */
  private void judge() {
    behind = pace.behind(turnSinceBlock);
    int looksOn = Math.min(LOOK_ON_BLOCKS + usuallyBehind, pace.patience());
    if (behind >= looksOn && (!state.isJoining() || block >= notBeforeBlock)) {
      state = state.resumed();
    }
    if (takeovers == 0) {
      behindMost = Math.max(behindMost, behind);
    }
    boolean isDown = down.contains(submitter(accepted + 1));
    if (behind >= (isDown ? 1 : pace.patience())) {
      takeOver();
    }
  }

  private void takeOver() {
    takeovers++;
    stallsOfSubmitter = 0;
    turnSinceBlock = block;
  }

  // --- this replica's transactions ---

  /**
   * What to submit now, if it is this replica's turn; the caller owes {@link #onSent}, {@link
   * #onNotSent} or {@link #onNothingSent}.
   */
  public Optional<Range> next() {
    long from = Math.max(accepted, sent) + 1;
    if (!isInboxSeen()
        || isPreparing
        || underWay == UNDER_WAY_MAX
        || from > held
        || !state.isActive()
        || block < notBeforeBlock
        || !submitter(from).equals(self)) {
      return Optional.empty();
    }
    isPreparing = true;
    return Optional.of(new Range(from, held));
  }

  /** The transaction is under way; the caller owes {@link #onMined} or {@link #onFailed}. */
  public void onSent(long to) {
    isPreparing = false;
    underWay++;
    sent = to;
    sentMost = Math.max(sentMost, to);
  }

  /** It was not sent, and may be tried again. */
  public void onNotSent() {
    isPreparing = false;
  }

  /** There was nothing to send: the Inbox has it, and shows it soon. */
  public void onNothingSent() {
    isPreparing = false;
    notBeforeBlock = block + 1;
  }

  /** The first of those under way is in a block. */
  public void onMined() {
    underWay--;
    endedAtBlock = block;
  }

  /** The same, but the Inbox had it already: whoever was faster may go on. */
  public void onBeaten() {
    onMined();
    state = submitter(accepted + 1).equals(self) ? state.beaten() : state.resumed();
  }

  /**
   * One could not be sent, or failed: nothing is under way any more, and what the Inbox lacks is
   * tried again after a growing number of blocks.
   */
  public void onFailed() {
    underWay = 0;
    sent = 0;
    failures++;
    notBeforeBlock = block + Math.min(BACKOFF_BLOCKS_MAX, 1 << Math.min(failures, 10));
  }

  // --- views ---

  /** Whose turn it is; empty when nothing is due. */
  public Optional<ReplicaId> turn() {
    return accepted < held ? Optional.of(submitter(accepted + 1)) : Optional.empty();
  }

  /** Blocks that the replica is given whose turn it is. */
  int patience() {
    return pace.patience();
  }

  private ReplicaId submitter(long sequence) {
    boolean isPresent = turns.turnOf(sequence) == turns.turnOf(accepted + 1);
    return turns.submitter(sequence, isPresent ? takeovers : 0);
  }
}
