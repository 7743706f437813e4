package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.OutboxRead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the anchor: the newest finalized block that this node knows, which every endpoint's chain
 * must contain ([OUT-2]). While no endpoint has it, the node is <i>detached</i>: it displays the
 * heads that it reads, but does not act on them. That ends only when a quorum of endpoints has the
 * anchor again. Thread-safe.
 */
public final class FinalizedAnchor {

  /** The strength of the evidence for a block's hash. */
  enum Proof {
    /**
     * An endpoint reported the block only once, so its hash may be garbled. Its parent is the
     * previous anchor, which serves as the fallback.
     */
    NAMED,
    /** An endpoint served the block twice, or a later block links to it. */
    SERVED,
    /** The block comes from the node's store, and has not been compared with any endpoint yet. */
    STORED
  }

  /**
   * A finalized block with the evidence for it.
   *
   * @param parent the parent block; present if the proof is only {@link Proof#NAMED}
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
   * Adopts a block from the node's store as the anchor, if it is higher than the current anchor.
   */
  public synchronized void onStored(BlockRef stored) {
    if (block == null || block.ref().number() < stored.number()) {
      block = new Block(stored, Proof.STORED);
    }
  }

  /**
   * Records that a stream's cursor is not on the endpoints' chain, even if their heads seemed to
   * follow the anchor. The cursor's block becomes the anchor, and the node is detached.
   */
  public synchronized void onCursorReplaced(OutboxRead.FinalityBroken replaced) {
    block = new Block(replaced.expected(), Proof.SERVED);
    onFork(replaced);
  }

  /**
   * Records that a quorum of endpoints reports a different block at a finalized height, and
   * detaches the node.
   */
  synchronized void onFork(OutboxRead.FinalityBroken replaced) {
    fork = fork == null ? replaced : fork;
    isDetached = true;
  }

  /**
   * Records that the endpoints' chain ends before the anchor, which detaches the node if the anchor
   * comes from the store. Returns whether the node is detached, in which case the caller displays
   * the endpoints' heads anyway.
   */
  synchronized boolean onShorterChain() {
    isDetached |= block != null && block.proof() == Proof.STORED;
    return isDetached;
  }

  /**
   * Advances the anchor to a block that a quorum of endpoints has finalized on top of it, and
   * reattaches the node.
   *
   * @param checked the value of {@link #block} when the read began
   */
  synchronized void onConfirmed(Optional<Block> checked, Block finalized) {
    if (!checked.equals(block())) {
      return; // Another thread has moved the anchor meanwhile, or a stored block has replaced it.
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
   * Records that an endpoint has served the state of a block, which proves that its hash was not
   * garbled.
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

  /** Returns whether the most recently read heads descend from the anchor. */
  public synchronized boolean isAttached() {
    return !isDetached;
  }
}
