package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of a virtual chain. It moves from the pool into a block, and back into the pool if
 * that block is reorged.
 */
final class Transaction {
  /** The lifecycle state of a transaction. */
  enum State {
    /** The transaction is in the pool, and a block will include it. */
    POOLED,
    /** The transaction is in the pool, but its fee is too low for inclusion. */
    STUCK,
    /** A block has included the transaction. */
    MINED,
    /** The pool has dropped the transaction. */
    DROPPED
  }

  /** The contract call that a transaction makes. */
  sealed interface Call {
    /**
     * Returns the set of simulated contracts (Outbox, Inbox and application) that executes this
     * call.
     */
    VirtualContracts contracts();

    /** A client's call to the Outbox that sends a message. */
    record Send(VirtualContracts contracts, SendRequest request) implements Call {}

    /**
     * A call to the Outbox that announces the next validator set when an epoch ends ([EPOCH-1]).
     */
    record Announce(VirtualContracts contracts, StakeTable next) implements Call {}

    /**
     * A call to the Inbox that replaces the remote validator set ([EPOCH-8]). It comes from the
     * council, through which the chain's validators act as its administrator.
     */
    record Renew(VirtualContracts contracts, StakeTable present) implements Call {}

    /** A call to the Inbox that submits a delivery from a replica's account. */
    record Deliver(VirtualContracts contracts, Delivery delivery, int submitter) implements Call {}
  }

  private final Call call;
  private final long notBeforeBlock;
  private long nonce;
  private Hash32 hash;
  private State state;
  private @Nullable BlockRef block;
  private boolean success;

  Transaction(Call call, Hash32 hash, long nonce, State state, long notBeforeBlock) {
    this.call = call;
    this.hash = hash;
    this.nonce = nonce;
    this.state = state;
    this.notBeforeBlock = notBeforeBlock;
  }

  Call call() {
    return call;
  }

  Hash32 hash() {
    return hash;
  }

  long nonce() {
    return nonce;
  }

  State state() {
    return state;
  }

  /** Returns the block that includes this transaction, or null if it is not mined. */
  @Nullable BlockRef block() {
    return block;
  }

  /** Returns the block that includes this transaction, which must be mined. */
  BlockRef minedIn() {
    return Objects.requireNonNull(block, "not in a block");
  }

  boolean isSuccess() {
    return success;
  }

  /** Returns whether this is the given replica's delivery with the given nonce. */
  boolean matches(int replica, long expectedNonce) {
    return call instanceof Call.Deliver deliver
        && deliver.submitter() == replica
        && nonce == expectedNonce;
  }

  boolean isReadyFor(long blockNumber) {
    return state == State.POOLED && blockNumber >= notBeforeBlock;
  }

  void onMined(BlockRef in, boolean succeeded) {
    state = State.MINED;
    block = in;
    success = succeeded;
  }

  /** Makes the transaction pending again after its block was reorged. */
  void onReorged() {
    state = State.POOLED;
    block = null;
  }

  void onDropped() {
    state = State.DROPPED;
    block = null;
  }

  /** Records a resubmission with a higher fee, which has a new hash. */
  void onResubmitted(Hash32 newHash, long newNonce) {
    hash = newHash;
    nonce = newNonce;
    state = State.POOLED;
  }
}
