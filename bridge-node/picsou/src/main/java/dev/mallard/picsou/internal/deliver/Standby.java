package dev.mallard.picsou.internal.deliver;

import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides when this replica stands in for a submitter that may have restarted ([DLV-5]).
 *
 * <p>Replicas count takeovers separately, and a restarted replica has forgotten its count. After a
 * restart they could therefore all wait for each other until the takeover timeout. But the chain
 * tells them all which replica sent the last delivery. Once a submitter has been suspected, the
 * replicas stand in one after another, in the turn's order from that replica, until the Inbox
 * advances. A replica that stands in submits until another account delivers or the turn ends.
 *
 * <p>A stand-in does not change other replicas' counts of takeovers, so they do not wait for it.
 * The exception is a replica that joins mid-turn: it follows the sender of the next delivery, once
 * per turn, whether or not that sender stands in ([DLV-2]).
 */
final class Standby {
  private final DeliveryTurns turns;
  private final ReplicaId self;
  private final int pendingBlocksMax;

  /**
   * The last block at which each replica was suspected. An entry is dropped {@link
   * #pendingBlocksMax} blocks later.
   */
  private final Map<ReplicaId, Long> lastSuspectedAt = new HashMap<>();

  private Set<ReplicaId> down = Set.of();

  /** The replica that sent the last delivery or, if that is unknown, the one whose turn it is. */
  private ReplicaId submitter;

  /** The block from which the waits count; empty while no submitter has been suspected. */
  private OptionalLong sinceBlock = OptionalLong.empty();

  private boolean hasStoodInThisTurn;
  private boolean isStandingIn;

  /**
   * Creates the standby of replica {@code self}.
   *
   * @param pendingBlocksMax how long a transaction may stay pending. A delivery within this many
   *     blocks of a suspicion may have been sent before a restart, and so does not show that its
   *     sender still submits
   */
  Standby(DeliveryTurns turns, ReplicaId self, int pendingBlocksMax) {
    this.turns = turns;
    this.self = self;
    this.pendingBlocksMax = pendingBlocksMax;
    this.submitter = self;
  }

  /** Starts a turn, or a new order of the current turn, in which {@code first} submits. */
  void onNewTurn(ReplicaId first, long block) {
    hasStoodInThisTurn = false;
    isStandingIn = false;
    onInboxMoved(first, block);
  }

  /**
   * Ends the waits, because the Inbox has moved.
   *
   * @param expected the replica whose turn it is, by this replica's count of takeovers
   */
  void onInboxMoved(ReplicaId expected, long block) {
    sinceBlock = OptionalLong.empty();
    watch(expected, block);
  }

  /** Records which validator sent the Inbox's last delivery; empty for any other account. */
  void onDelivered(Optional<ReplicaId> sender, long block) {
    isStandingIn = hasStoodInThisTurn && sender.equals(Optional.of(self));
    if (sender.isPresent()) {
      watch(sender.get(), block);
    } else if (hasStoodInThisTurn) {
      // This delivery does not show that another replica is submitting, so stand in again.
      watch(self, block);
      onSubmitterSuspected(block);
    }
  }

  private void watch(ReplicaId replica, long block) {
    submitter = replica;
    onDown(down, block);
  }

  /** Sets the replicas that are suspected to be down. */
  void onDown(Set<ReplicaId> replicas, long block) {
    down.forEach(replica -> lastSuspectedAt.put(replica, block));
    down = replicas;
    lastSuspectedAt.values().removeIf(at -> at > block || at < block - pendingBlocksMax);
    if (down.contains(submitter) || lastSuspectedAt.containsKey(submitter)) {
      onSubmitterSuspected(block);
    }
  }

  /** Starts the waits, unless they have started since the last delivery. */
  void onSubmitterSuspected(long block) {
    if (sinceBlock.isEmpty()) {
      sinceBlock = OptionalLong.of(block);
    }
  }

  /**
   * Stands in once deliveries are late by this replica's wait. That is one block for each suspected
   * replica before it (one block if there is none), plus {@code stepBlocks} for each other replica
   * before it.
   *
   * @param block the newest block's number, which decreases after a reorg or a wrong RPC response
   * @param sequence the first bundle that the Inbox lacks
   */
  void onBlock(long block, long sequence, DeliveryPace pace, int stepBlocks) {
    if (sinceBlock.isEmpty() || isStandingIn) {
      return;
    }
    sinceBlock = OptionalLong.of(Math.min(sinceBlock.getAsLong(), block));
    int lag = pace.lagBlocks(sinceBlock.getAsLong());
    List<ReplicaId> order = lag == 0 ? List.of() : turns.orderFrom(sequence, submitter);
    int position = order.indexOf(self);
    if (position >= 0) {
      long suspected = order.subList(0, position).stream().filter(down::contains).count();
      long wait = Math.max(1, suspected) + (position - suspected) * stepBlocks;
      // Otherwise a suspected validator could front-run this replica at every block.
      long waitMin = hasStoodInThisTurn ? stepBlocks : 0;
      isStandingIn = lag >= Math.max(wait, waitMin);
      hasStoodInThisTurn |= isStandingIn;
    }
  }

  /** Returns whether this replica submits in the current turn, whichever replica's turn it is. */
  boolean isStandingIn() {
    return isStandingIn;
  }
}
