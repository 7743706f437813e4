package dev.mallard.testnet.sim.chain;

import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pending transactions of a virtual chain. Blocks include them in order of arrival, but skip
 * those that are delayed or stuck. A replica's transactions are included in nonce order, without
 * gaps.
 */
final class VirtualMempool {
  private final ChainProfile profile;
  private final SeededRandom random;
  private final long salt;

  /**
   * Delivery transactions by hash, including the hashes that they had before a resubmission. The
   * map is never iterated, so its order cannot make a run nondeterministic.
   */
  private final Map<Hash32, Transaction> byHash = new HashMap<>();

  /**
   * The number of mined transactions, by replica. The map is never iterated, so its order cannot
   * make a run nondeterministic.
   */
  private final Map<Integer, Long> mined = new HashMap<>();

  private List<Transaction> waiting = new ArrayList<>();
  private long hashes;

  VirtualMempool(ChainProfile profile, SeededRandom random, long salt) {
    this.profile = profile;
    this.random = random;
    this.salt = salt;
  }

  int size() {
    return waiting.size();
  }

  /**
   * Adds a transaction of a client or of the chain itself. Unlike a delivery, it is never dropped,
   * delayed or stuck on entering the pool.
   */
  void send(Transaction.Call call) {
    waiting.add(new Transaction(call, nextHash(), 0, Transaction.State.POOLED, 0));
  }

  /** Returns the number of a replica's transactions that have been mined. */
  long minedCount(int replica) {
    return mined.getOrDefault(replica, 0L);
  }

  /** Returns a replica's lowest nonce that is neither mined nor in the pool. */
  long pendingCount(int replica) {
    long count = minedCount(replica);
    while (waiting(replica, count).isPresent()) {
      count++;
    }
    return count;
  }

  /** Returns a replica's pending transaction with the given nonce. */
  Optional<Transaction> waiting(int replica, long nonce) {
    return waiting.stream().filter(transaction -> transaction.matches(replica, nonce)).findFirst();
  }

  /**
   * Adds a replica's delivery transaction, replacing any with the same nonce. The profile's pool
   * faults may drop it, delay it or leave it stuck.
   */
  Transaction deliver(Transaction.Call.Deliver call, long nonce, long latestBlock) {
    remove(call.submitter(), nonce);
    Transaction.State state = Transaction.State.POOLED;
    if (random.happens(profile.dropPerMille())) {
      state = Transaction.State.DROPPED;
    } else if (random.happens(profile.stuckPerMille())) {
      state = Transaction.State.STUCK;
    }
    long delay =
        random.happens(profile.delayPerMille())
            ? 1 + random.nextInt(Math.max(1, profile.delayBlocksMax()))
            : 0;
    Transaction transaction =
        new Transaction(call, nextHash(), nonce, state, latestBlock + 1 + delay);
    byHash.put(transaction.hash(), transaction);
    if (state != Transaction.State.DROPPED) {
      waiting.add(transaction);
    }
    return transaction;
  }

  /**
   * Resubmits a transaction as if with a higher fee, so that it is neither dropped nor stuck. Its
   * nonce may be lower than before.
   */
  void resubmit(Transaction transaction, int replica, long nonce) {
    waiting.remove(transaction);
    remove(replica, nonce);
    transaction.onResubmitted(nextHash(), nonce);
    byHash.put(transaction.hash(), transaction);
    waiting.add(transaction);
  }

  private void remove(int replica, long nonce) {
    waiting.stream().filter(each -> each.matches(replica, nonce)).forEach(Transaction::onDropped);
    waiting.removeIf(each -> each.matches(replica, nonce));
  }

  Optional<Transaction> find(Hash32 hash) {
    return Optional.ofNullable(byHash.get(hash));
  }

  /** Returns whether a block could include some pending transaction, now or after its delay. */
  boolean hasExecutable() {
    return waiting.stream().anyMatch(each -> each.isReadyFor(Long.MAX_VALUE) && isNext(each));
  }

  /** Removes and returns up to {@code max} transactions for inclusion in the given block. */
  List<Transaction> takeFor(long block, int max) {
    if (waiting.isEmpty() || max == 0) {
      return List.of();
    }
    List<Transaction> taken = new ArrayList<>();
    int before;
    do {
      before = taken.size();
      List<Transaction> remaining = new ArrayList<>();
      for (Transaction transaction : waiting) {
        if (taken.size() < max && transaction.isReadyFor(block) && isNext(transaction)) {
          taken.add(transaction);
          onTaken(transaction);
        } else {
          remaining.add(transaction);
        }
      }
      waiting = remaining;
    } while (taken.size() > before && !waiting.isEmpty());
    return List.copyOf(taken);
  }

  private boolean isNext(Transaction transaction) {
    return !(transaction.call() instanceof Transaction.Call.Deliver call)
        || transaction.nonce() == minedCount(call.submitter());
  }

  /**
   * Marks the transaction's nonce as mined, so that the next nonce can follow in the same block.
   */
  private void onTaken(Transaction transaction) {
    if (transaction.call() instanceof Transaction.Call.Deliver call) {
      mined.put(call.submitter(), transaction.nonce() + 1);
    }
  }

  /**
   * Returns the transactions of reorged blocks to the front of the pool. Some are dropped at
   * random: a dropped delivery stays lost until its replica notices, while any other transaction is
   * resent at the back of the pool.
   */
  void restore(List<Transaction> undone) {
    List<Transaction> all = new ArrayList<>(undone.size() + waiting.size());
    List<Transaction> resent = new ArrayList<>();
    for (Transaction transaction : undone) {
      transaction.onReorged();
      if (transaction.call() instanceof Transaction.Call.Deliver call) {
        mined.merge(call.submitter(), transaction.nonce(), Math::min);
      }
      if (!random.happens(profile.dropPerMille())) {
        all.add(transaction);
      } else if (transaction.call() instanceof Transaction.Call.Deliver) {
        transaction.onDropped();
      } else {
        resent.add(transaction);
      }
    }
    all.addAll(waiting);
    all.addAll(resent);
    waiting = all;
  }

  private Hash32 nextHash() {
    hashes++;
    return Block.hash(SeededRandom.mix(salt) ^ hashes);
  }
}
