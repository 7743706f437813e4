package dev.mallard.picsou.internal.c3b.quack;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the quack frontier: the highest bundle that destination replicas with at least {@code u +
 * 1} stake have cumulatively acknowledged ([QUACK-1]).
 *
 * <p>At most {@code u} of the destination's stake may fail, so such a quorum includes a correct
 * replica, and a correct replica acknowledges only bundles that are on its disk or finally
 * executed. The source can therefore stop sending every bundle up to the frontier, although the
 * destination chain may not have executed them yet. A Byzantine replica can claim any number, but
 * cannot advance the frontier beyond the highest ack of any correct replica. The tracker keeps each
 * replica's highest signed ack, because these acks prove the quack to third parties ([QUACK-2]).
 */
public final class QuackTracker {
  private final StakeTable destination;
  private final StakeFrontier frontier;
  private final @Nullable SignedAck[] proofs;

  /**
   * Creates a tracker that has seen no acks.
   *
   * @param quackedDurable the number up to which all bundles are quacked, as persisted on disk
   */
  public QuackTracker(StakeTable destination, long quackedDurable) {
    this.destination = destination;
    this.frontier = new StakeFrontier(destination, new Quorum(destination).quack(), quackedDurable);
    this.proofs = new @Nullable SignedAck[destination.size()];
  }

  /**
   * Records a replica's ack. An ack lower than the replica's previous one is ignored, because
   * acknowledged bundles are durable at that replica ([G-3]).
   *
   * @return whether {@link #quacked()} advanced
   */
  public boolean onAck(int replica, long cumulative, SignedAck proof) {
    if (cumulative >= frontier.valueOf(replica)) {
      proofs[replica] = proof;
    }
    return frontier.raise(replica, cumulative);
  }

  /** Returns the quack frontier: every bundle up to this number is quacked. */
  public long quacked() {
    return frontier.frontier();
  }

  /** Returns the highest cumulative ack number received from a replica. */
  public long cumulativeOf(int replica) {
    return frontier.valueOf(replica);
  }

  /**
   * Returns the replicas whose cumulative acks cover {@code sequence}, which must be greater than
   * {@link #quacked()}.
   */
  public int[] holdersOf(long sequence) {
    return frontier.replicasAt(sequence);
  }

  /**
   * Returns the highest signed ack of each replica that has acknowledged at least {@link
   * #quacked()}. Together they prove the quack to third parties ([QUACK-2]).
   */
  public Map<ReplicaId, SignedAck> proofs() {
    Map<ReplicaId, SignedAck> supporting = new TreeMap<>();
    for (int i = 0; i < proofs.length; i++) {
      SignedAck proof = proofs[i];
      if (proof != null && frontier.valueOf(i) >= quacked()) {
        supporting.put(destination.replica(i), proof);
      }
    }
    return supporting;
  }
}
