package dev.mallard.deliver;

import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides when this replica stands in for a submitter that may have restarted ([DLV-5]).
 *
 * <p>Replicas count takeovers separately, and a restarted replica has forgotten its count. After a
 * restart they could therefore all wait for each other until the takeover timeout. But the chain
 * tells them all which replica sent the last delivery. Once a submitter has been suspected, the
 * replicas stand in one after another, in the turn's order from that replica, until the Inbox
 * advances. No replica gives up the turn for this reason, so a Byzantine submitter gains no time.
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

  private boolean hasStoodIn;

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

  /**
   * Ends the waits, because the Inbox or the turn's order has changed.
   *
   * @param expected the replica whose turn it is, by this replica's count of takeovers
   */
  void reset(ReplicaId expected, long block) {
    sinceBlock = OptionalLong.empty();
    hasStoodIn = false;
    onDelivered(expected, block);
  }

  /** Records which replica sent the Inbox's last delivery. */
  void onDelivered(ReplicaId sender, long block) {
    submitter = sender;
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
   * Returns whether this replica should take the turn now, which is true at most once for each
   * delivery. It waits one block for each suspected replica before it, but at least one, and {@code
   * stepBlocks} for each other replica before it.
   *
   * @param sequence the first bundle that the Inbox lacks
   */
  boolean poll(long sequence, DeliveryPace pace, int stepBlocks) {
    int lag = sinceBlock.isEmpty() || hasStoodIn ? 0 : pace.lagBlocks(sinceBlock.getAsLong());
    if (lag == 0) {
      return false;
    }
    List<ReplicaId> order = turns.orderFrom(sequence, submitter);
    int position = order.indexOf(self);
    if (position < 0) {
      return false;
    }
    long suspected = order.subList(0, position).stream().filter(down::contains).count();
    hasStoodIn = lag >= Math.max(1, suspected) + (position - suspected) * stepBlocks;
    return hasStoodIn;
  }
}
