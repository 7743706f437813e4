package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.OutboxRead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest finalized block that this node knows. Every endpoint's chain must contain it
 * ([OUT-2]). While none does, the node is <i>detached</i>: it shows the heads that it gets, and
 * acts on none of them. That ends only when a quorum of endpoints has this block again.
 * Thread-safe.
 */
final class FinalizedAnchor {

  /** How well a block is established. */
  enum Proof {
    /** An endpoint named it once; the response may have been garbled. Its parent is certain. */
    NAMED,
    /** An endpoint served it twice, or a later block links to it. */
    SERVED,
    /** It comes from the node's store, and no endpoint has been compared with it yet. */
    STORED
  }

  /**
   * A finalized block.
   *
   * @param parent known for a block that is only {@link Proof#NAMED}
   */
  record Block(BlockRef ref, Proof proof, Optional<BlockRef> parent) {
    Block(BlockRef ref, Proof proof) {
      this(ref, proof, Optional.empty());
    }
  }

  private @Nullable Block block;

  private boolean isDetached;
  private OutboxRead.@Nullable FinalityBroken fork;

  synchronized Optional<Block> block() {
    return Optional.ofNullable(block);
  }

  /** The store names this block. */
  synchronized void onStored(BlockRef stored) {
    if (block == null || block.ref().number() < stored.number()) {
      block = new Block(stored, Proof.STORED);
    }
  }

  /** A stream's cursor is not on the endpoints' chain, whatever their heads seemed to follow. */
  synchronized void onCursorReplaced(OutboxRead.FinalityBroken replaced) {
    block = new Block(replaced.expected(), Proof.SERVED);
    onFork(replaced);
  }

  /** A quorum of endpoints has replaced the block. */
  synchronized void onFork(OutboxRead.FinalityBroken replaced) {
    fork = fork == null ? replaced : fork;
    isDetached = true;
  }

  /** The endpoints' chain ends before the block; returns whether to show their heads anyway. */
  synchronized boolean onShorterChain() {
    isDetached |= block != null && block.proof() == Proof.STORED;
    return isDetached;
  }

  /**
   * A quorum of endpoints has finalized a block that follows {@code checked}.
   *
   * @param checked what {@link #block} returned when the read began
   */
  synchronized void onConfirmed(Optional<Block> checked, Block finalized) {
    if (!checked.equals(block())) {
      return; // another thread was faster, or a stored block has come
    }
    block = finalized;
    isDetached = false;
    fork = null;
  }

  /** Present while a reorg of a finalized block is suspected. */
  synchronized Optional<OutboxRead.FinalityBroken> fork() {
    return Optional.ofNullable(fork);
  }

  /** An endpoint has served the state of this block, so its hash was not garbled. */
  synchronized void onServed(BlockRef ref) {
    if (block != null && block.proof() == Proof.NAMED && block.ref().equals(ref)) {
      block = new Block(ref, Proof.SERVED);
    }
  }

  synchronized Continuity continuity() {
    if (fork != null) {
      return new Continuity.Replaced(fork.expected(), fork.found());
    }
    return isDetached ? new Continuity.Unreached() : new Continuity.Confirmed();
  }

  /** Whether the heads that were last read follow the block. */
  synchronized boolean isAttached() {
    return !isDetached;
  }
}
