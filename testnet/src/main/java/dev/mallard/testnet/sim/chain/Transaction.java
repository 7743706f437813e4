package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A transaction on its way into a block, and back into the pool if that block is replaced. */
final class Transaction {
  /** Where it is. */
  enum State {
    /** In the pool; a block includes it. */
    POOLED,
    /** In the pool, but pays too little to be included. */
    STUCK,
    /** In a block. */
    MINED,
    /** Gone. */
    DROPPED
  }

  /** What it does. */
  sealed interface Call {
    /** The contracts that it calls. */
    VirtualContracts contracts();

    /** Of the Outbox. */
    record Send(VirtualContracts contracts, SendRequest request) implements Call {}

    /** Of the Outbox, when an epoch ends ([EPOCH-1]). */
    record Announce(VirtualContracts contracts, StakeTable next) implements Call {}

    /** Of the Inbox, by the council ([EPOCH-8]). */
    record Renew(VirtualContracts contracts, StakeTable present) implements Call {}

    /** Of the Inbox, with the account of a replica. */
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

  /** Where it was mined. */
  @Nullable BlockRef block() {
    return block;
  }

  /** The same, once it was. */
  BlockRef minedIn() {
    return Objects.requireNonNull(block, "not in a block");
  }

  boolean isSuccess() {
    return success;
  }

  /** Of a replica's account, under this nonce. */
  boolean isOf(int replica, long itsNonce) {
    return call instanceof Call.Deliver deliver
        && deliver.submitter() == replica
        && nonce == itsNonce;
  }

  boolean isReadyFor(long blockNumber) {
    return state == State.POOLED && blockNumber >= notBeforeBlock;
  }

  void onMined(BlockRef in, boolean succeeded) {
    state = State.MINED;
    block = in;
    success = succeeded;
  }

  /** Its block was replaced. */
  void onUndone() {
    state = State.POOLED;
    block = null;
  }

  void onDropped() {
    state = State.DROPPED;
    block = null;
  }

  /** It pays more now, under a new hash. */
  void onSentAgain(Hash32 newHash, long newNonce) {
    hash = newHash;
    nonce = newNonce;
    state = State.POOLED;
  }
}
