package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.TransactionClient.NonceUse;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.TransactionReader;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out which transaction used one nonce of an account. A missing receipt does not prove that a
 * transaction was not mined, because the chain node's transaction index may lag, and a gateway may
 * use a different backend for each request. Only finalized blocks are conclusive.
 *
 * <p>The check searches the blocks' transactions, so it needs no historical state: geth keeps the
 * state of only 128 blocks, and Ethereum's finalized block is already 64 to 95 blocks old. Not
 * thread-safe.
 */
public final class NonceCheck {
  /** The maximum number of blocks that one search reads. Ethereum finalizes 32 at a time. */
  private static final int BLOCKS_MAX = 128;

  /**
   * The number of blocks after the caller's {@code checkpoint} that {@link #findSince} reads one by
   * one, if the chain node lacks the state for a binary search.
   */
  private static final int OLD_BLOCKS_MAX = 2_048;

  private final RpcPool pool;
  private final BridgeAddress account;
  private final long nonce;

  /**
   * The block tag up to which the search goes: {@code finalized}, or {@code latest} in a check that
   * does not wait for finality.
   */
  private final String tag;

  /** The highest block that has been searched. Later searches read only newer blocks. */
  private long searchedUpTo;

  /** The finalized transaction that used {@link #nonce}; empty until it is found. */
  private Optional<NonceUse> finalized = Optional.empty();

  public NonceCheck(RpcPool pool, BridgeAddress account, long nonce) {
    this(pool, account, nonce, "finalized");
  }

  private NonceCheck(RpcPool pool, BridgeAddress account, long nonce, String tag) {
    this.tag = tag;
    this.pool = pool;
    this.account = account;
    this.nonce = nonce;
  }

  /**
   * Returns a check that also searches the blocks that are not final yet. A reorg can therefore
   * undo its result.
   */
  NonceCheck withoutFinality() {
    return new NonceCheck(pool, account, nonce, "latest");
  }

  /**
   * Returns whether a transaction other than those in {@code own} used the checked nonce in a
   * recent finalized block. Blocks that are not final do not count, because a reorg may replace
   * them with a block that holds one of the caller's transactions.
   */
  public boolean isTakenByAnother(Set<Hash32> own) throws ChainUnavailableException {
    if (finalized.isEmpty()) {
      finalized = pool.read("the transaction that used a nonce", this::search);
    }
    return finalized.filter(use -> !own.contains(use.hash())).isPresent();
  }

  /**
   * Finds the finalized transaction that used the nonce. If the chain node has the historical
   * state, a binary search finds it at any age. Otherwise this method searches the newest finalized
   * blocks, and then the blocks that follow block {@code checkpoint}.
   */
  public Optional<NonceUse> findSince(long checkpoint) throws ChainUnavailableException {
    return pool.read(
        "the transaction that used a nonce", endpoint -> searchAll(endpoint, checkpoint));
  }

  /** Returns the number of the newest finalized block. */
  public static long finalizedNumber(RpcEndpoint endpoint) throws EndpointFaultException {
    return number(endpoint, "finalized");
  }

  private static long number(RpcEndpoint endpoint, String tag) throws EndpointFaultException {
    return BlockReader.head(endpoint.send(RpcCall.block(tag)), tag).ref().number();
  }

  private Optional<NonceUse> searchAll(RpcEndpoint endpoint, long checkpoint)
      throws EndpointFaultException {
    long newest = number(endpoint, tag);
    if (!mayBeUsed(endpoint, newest)) {
      return Optional.empty();
    }
    Optional<NonceUse> found = find(endpoint, bisect(endpoint, newest));
    if (found.isEmpty()) {
      found = search(endpoint);
    }
    long last = Math.min(newest, checkpoint + OLD_BLOCKS_MAX);
    for (long block = checkpoint + 1; found.isEmpty() && block <= last; block++) {
      found = find(endpoint, block);
    }
    return found;
  }

  /** Returns the oldest block whose state shows the nonce as used, or else the newest block. */
  private long bisect(RpcEndpoint endpoint, long newest) {
    long unused = 0;
    long used = newest;
    while (used - unused > 1) {
      long middle = unused + (used - unused) / 2;
      if (isShownAsUsed(endpoint, middle)) {
        used = middle;
      } else {
        unused = middle;
      }
    }
    return used;
  }

  private boolean isShownAsUsed(RpcEndpoint endpoint, long block) {
    try {
      return endpoint
              .send(RpcCall.nonce(account, RpcCall.quantity(block)))
              .object("the nonce")
              .asNumber()
          > nonce;
    } catch (EndpointFaultException pruned) {
      return false;
    }
  }

  private Optional<NonceUse> search(RpcEndpoint endpoint) throws EndpointFaultException {
    long newest = number(endpoint, tag);
    if (newest <= searchedUpTo || !mayBeUsed(endpoint, newest)) {
      return Optional.empty();
    }
    for (long block = newest; block > Math.max(searchedUpTo, newest - BLOCKS_MAX); block--) {
      Optional<NonceUse> found = find(endpoint, block);
      if (found.isPresent()) {
        return found;
      }
    }
    searchedUpTo = newest;
    return Optional.empty();
  }

  /**
   * Returns whether the checked nonce may have been used in or before the given block. If not,
   * searching the blocks is pointless. If that block's state is pruned, the newest state is used
   * instead. Besu reports a nonce of 0 for pruned state, so that value proves nothing.
   */
  private boolean mayBeUsed(RpcEndpoint endpoint, long block) throws EndpointFaultException {
    RpcResponse count = endpoint.send(RpcCall.nonce(account, RpcCall.quantity(block)));
    if (count instanceof RpcResponse.Failure || count.object("the nonce").asNumber() == 0) {
      count = endpoint.send(RpcCall.nonce(account, "latest"));
    }
    return count.object("the nonce").asNumber() > nonce;
  }

  private Optional<NonceUse> find(RpcEndpoint endpoint, long block) throws EndpointFaultException {
    return TransactionReader.findIn(endpoint, block, account, nonce)
        .map(found -> new NonceUse(found.hash(), found.call()));
  }
}
