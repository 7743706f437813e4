package dev.mallard.testnet.sim.chain;

import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Transactions that wait for a block, in the order in which they came; those of one replica's
 * account in the order of their nonces, and none before the one ahead of it.
 */
final class Pool {
  private final ChainProfile profile;
  private final Chance chance;
  private final long salt;

  /** Deliveries by every hash they had; only looked up, never walked. */
  private final Map<Hash32, Transaction> byHash = new HashMap<>();

  /** Nonces that blocks hold, by replica; only looked up, never walked. */
  private final Map<Integer, Long> mined = new HashMap<>();

  private List<Transaction> waiting = new ArrayList<>();
  private long hashes;

  Pool(ChainProfile profile, Chance chance, long salt) {
    this.profile = profile;
    this.chance = chance;
    this.salt = salt;
  }

  int size() {
    return waiting.size();
  }

  /** Of a client or of the chain itself: always included in the next block. */
  void send(Transaction.Call call) {
    waiting.add(new Transaction(call, nextHash(), 0, Transaction.State.POOLED, 0));
  }

  /** How many nonces of a replica's account blocks hold. */
  long minedCount(int replica) {
    return mined.getOrDefault(replica, 0L);
  }

  /** The same, and what waits here without a gap. */
  long pendingCount(int replica) {
    long count = minedCount(replica);
    while (waiting(replica, count).isPresent()) {
      count++;
    }
    return count;
  }

  /** What waits here of a replica under a nonce. */
  Optional<Transaction> waiting(int replica, long nonce) {
    return waiting.stream().filter(transaction -> transaction.isOf(replica, nonce)).findFirst();
  }

  /** A replica's transaction, with the whims of this pool; in place of one with that nonce. */
  Transaction deliver(Transaction.Call.Deliver call, long nonce, long latestBlock) {
    remove(call.submitter(), nonce);
    Transaction.State state = Transaction.State.POOLED;
    if (chance.happens(profile.dropPerMille())) {
      state = Transaction.State.DROPPED;
    } else if (chance.happens(profile.stuckPerMille())) {
      state = Transaction.State.STUCK;
    }
    long delay =
        chance.happens(profile.delayPerMille())
            ? 1 + chance.below(Math.max(1, profile.delayBlocksMax()))
            : 0;
    Transaction transaction =
        new Transaction(call, nextHash(), nonce, state, latestBlock + 1 + delay);
    byHash.put(transaction.hash(), transaction);
    if (state != Transaction.State.DROPPED) {
      waiting.add(transaction);
    }
    return transaction;
  }

  /** Once more, without whims: it pays more, and may have moved to a lower nonce. */
  void sendAgain(Transaction transaction, int replica, long nonce) {
    waiting.remove(transaction);
    remove(replica, nonce);
    transaction.onSentAgain(nextHash(), nonce);
    byHash.put(transaction.hash(), transaction);
    waiting.add(transaction);
  }

  private void remove(int replica, long nonce) {
    waiting.stream().filter(each -> each.isOf(replica, nonce)).forEach(Transaction::onDropped);
    waiting.removeIf(each -> each.isOf(replica, nonce));
  }

  Optional<Transaction> find(Hash32 hash) {
    return Optional.ofNullable(byHash.get(hash));
  }

  /** Whether blocks would take a transaction, after its delay if it has one. */
  boolean hasExecutable() {
    return waiting.stream().anyMatch(each -> each.isReadyFor(Long.MAX_VALUE) && isNext(each));
  }

  /** Takes out what a block includes, at most {@code max}. */
  List<Transaction> takeFor(long block, int max) {
    if (waiting.isEmpty() || max == 0) {
      return List.of();
    }
    List<Transaction> taken = new ArrayList<>();
    int before;
    do {
      before = taken.size();
      List<Transaction> left = new ArrayList<>();
      for (Transaction transaction : waiting) {
        if (taken.size() < max && transaction.isReadyFor(block) && isNext(transaction)) {
          taken.add(transaction);
          onTaken(transaction);
        } else {
          left.add(transaction);
        }
      }
      waiting = left;
    } while (taken.size() > before && !waiting.isEmpty());
    return taken;
  }

  private boolean isNext(Transaction transaction) {
    return !(transaction.call() instanceof Transaction.Call.Deliver call)
        || transaction.nonce() == minedCount(call.submitter());
  }

  /** The next nonce may follow in the same block. */
  private void onTaken(Transaction transaction) {
    if (transaction.call() instanceof Transaction.Call.Deliver call) {
      mined.put(call.submitter(), transaction.nonce() + 1);
    }
  }

  /**
   * Transactions of replaced blocks come back, before all others. Some get lost: a delivery for
   * ever, as its replica will find out; what a client sent is sent again, behind all others.
   */
  void putBack(List<Transaction> undone) {
    List<Transaction> all = new ArrayList<>(undone.size() + waiting.size());
    List<Transaction> resent = new ArrayList<>();
    for (Transaction transaction : undone) {
      transaction.onUndone();
      if (transaction.call() instanceof Transaction.Call.Deliver call) {
        mined.merge(call.submitter(), transaction.nonce(), Math::min);
      }
      if (!chance.happens(profile.dropPerMille())) {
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
    return Block.hash(Chance.mix(salt) ^ hashes);
  }
}
