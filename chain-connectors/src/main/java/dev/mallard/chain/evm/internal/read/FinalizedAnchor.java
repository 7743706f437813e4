package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.OutboxRead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the anchor: the newest finalized block that this node knows, which every endpoint's chain
 * must contain ([OUT-2]). The node becomes <i>detached</i> if a quorum of endpoints reports a
 * different block at a finalized height, or if the endpoints have not reached an anchor loaded from
 * the database. It then displays the heads that it reads, but does not act on them, until a quorum
 * of endpoints has the anchor again. Thread-safe.
 *
 * <p>A backup endpoint on a fork can look like a reorg while the other endpoints are down. If those
 * endpoints had finalized further blocks after the backup forked, the node treats the situation as
 * an outage. Otherwise it cannot tell the two cases apart, and halts until an endpoint confirms its
 * blocks. It attests nothing in either case.
 */
public final class FinalizedAnchor {

  /**
   * How well a finalized block's hash is confirmed. A hash from a single RPC response may be
   * garbled.
   */
  enum Proof {
    /**
     * An endpoint reported the block only once, so its hash may be garbled. If endpoints later
     * report another hash at this height, that is a reorg only if the parent block, which was the
     * previous finalized head, differs too.
     */
    NAMED,
    /** An endpoint served the block twice, or a later block links to it. */
    SERVED,
    /**
     * The block comes from the node's database, and has not been compared with any endpoint yet.
     */
    STORED,
    /**
     * The block was known before the watchdog rebuilt the node's stalled chain follower. Endpoints
     * may have pruned it since.
     */
    OUTDATED
  }

  /**
   * A finalized block, and how well its hash is confirmed.
   *
   * @param parent the parent block; present only if the block was reported just once ({@link
   *     Proof#NAMED}), so that its own hash may be garbled
   */
  public record Block(BlockRef ref, Proof proof, Optional<BlockRef> parent) {
    Block(BlockRef ref, Proof proof) {
      this(ref, proof, Optional.empty());
    }
  }

  private @Nullable Block block;

  private boolean isDetached;
  private OutboxRead.@Nullable FinalityBroken fork;

  public synchronized Optional<Block> block() {
    return Optional.ofNullable(block);
  }

  /**
   * Adopts a block from the node's database as the newest known finalized block, unless an equally
   * high or higher one is already known.
   */
  public synchronized void onStored(BlockRef stored) {
    if (block == null || block.ref().number() < stored.number()) {
      block = new Block(stored, Proof.STORED);
    }
  }

  /**
   * Records that the node's chain follower was rebuilt. Endpoints may then have pruned the newest
   * known finalized block, as after a restart. Their finalized heads must still not be below that
   * block, and a suspected reorg stays in force.
   */
  synchronized void onRebuilt() {
    if (block != null && fork == null && block.proof() != Proof.STORED) {
      block = new Block(block.ref(), Proof.OUTDATED, block.parent());
    }
  }

  /**
   * Records that the finalized block up to which a stream was read is not on the endpoints' chain.
   * The node then stops acting on the heads that it reads, until a quorum of endpoints has that
   * block again.
   */
  public synchronized void onCursorReplaced(OutboxRead.FinalityBroken replaced) {
    block = new Block(replaced.expected(), Proof.SERVED);
    onFork(replaced);
  }

  /**
   * Records that a quorum of endpoints reports a different block at a finalized height. The node
   * then stops acting on the heads that it reads, until {@link #onConfirmed} finds the original
   * chain again.
   */
  synchronized void onFork(OutboxRead.FinalityBroken replaced) {
    fork = fork == null ? replaced : fork;
    isDetached = true;
  }

  /**
   * Records that the endpoints' finalized heads are below the newest finalized block that this node
   * knows. If that block comes from the node's database, the node stops acting on the heads that it
   * reads. Returns whether it has stopped, now or earlier; the caller then reads the heads for
   * display only.
   */
  synchronized boolean onShorterChain() {
    isDetached |= block != null && block.proof() == Proof.STORED;
    return isDetached;
  }

  /**
   * Records a finalized head that a quorum of endpoints has confirmed as the newest known finalized
   * block or a descendant of it. This clears any suspected reorg, and the node acts on the heads
   * again.
   *
   * @param checked the value of {@link #block} against which the head was checked; if it has
   *     changed since, the call does nothing
   */
  synchronized void onConfirmed(Optional<Block> checked, Block finalized) {
    if (!checked.equals(block())) {
      return; // The head was checked against a block that has since been superseded.
    }
    block = finalized;
    isDetached = false;
    fork = null;
  }

  /** Returns the suspected reorg of a finalized block, or empty if none is suspected. */
  public synchronized Optional<OutboxRead.FinalityBroken> fork() {
    return Optional.ofNullable(fork);
  }

  /**
   * Records that an endpoint has returned contract state for this block hash, which proves that the
   * hash was not garbled. Has an effect only for the newest known finalized block.
   */
  public synchronized void onServed(BlockRef ref) {
    if (block != null && block.proof() == Proof.NAMED && block.ref().equals(ref)) {
      block = new Block(ref, Proof.SERVED);
    }
  }

  public synchronized Continuity continuity() {
    if (fork != null) {
      return new Continuity.Replaced(fork.expected(), fork.found());
    }
    return isDetached ? new Continuity.Unreached() : new Continuity.Confirmed();
  }

  /**
   * Returns whether the node may act on the heads that it reads. It may not after a quorum of
   * endpoints has reported a reorg of a finalized block, or while the endpoints have not reached
   * the finalized block from the node's database.
   */
  public synchronized boolean isAttached() {
    return !isDetached;
  }
}
