package dev.mallard.testnet.campaign.chain;

import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The transaction pool that a chain's nodes share, with geth's rules and error messages. */
public final class ModelPool {

  private final List<NavigableMap<Long, ModelTransaction>> bySender = new ArrayList<>();

  private final Minimums minimums;

  ModelPool(int senders, Minimums minimums) {
    this.minimums = minimums;
    for (int i = 0; i < senders; i++) {
      bySender.add(new TreeMap<>());
    }
  }

  /** Adds a transaction, and returns the rejection message, or empty if it was accepted. */
  Optional<String> add(ModelTransaction offered, long minedNonce, ChainRules rules) {
    @Nullable ModelTransaction before = bySender.get(offered.sender()).get(offered.nonce());
    if (before != null && before.hash().equals(offered.hash())) {
      return Optional.of("already known");
    }
    if (offered.gas() > Math.min(rules.blockGasMax(), rules.transactionGasMax())) {
      return Optional.of("exceeds block gas limit");
    }

    Optional<String> belowMinimum = minimums.onOffer(offered, rules);
    if (belowMinimum.isPresent()) {
      return belowMinimum;
    }
    if (offered.tip() < rules.tipMin()) {
      return Optional.of("transaction underpriced");
    }
    if (offered.nonce() < minedNonce) {
      return Optional.of("nonce too low");
    }
    if (before != null
        && (offered.tip() < before.tip() + before.tip() / 10
            || offered.fee() < before.fee() + before.fee() / 10)) {
      return Optional.of("replacement transaction underpriced");
    }
    bySender.get(offered.sender()).put(offered.nonce(), offered);
    return Optional.empty();
  }

  /**
   * Returns the sender's transaction with this nonce if it pays enough for a block to include it
   * now. First drops the sender's transactions that have a lower nonce or violate the chain's gas
   * limits.
   */
  Optional<ModelTransaction> executable(int sender, long nonce, ChainRules rules) {
    NavigableMap<Long, ModelTransaction> own = bySender.get(sender);
    own.headMap(nonce).clear();
    own.values()
        .removeIf(it -> it.gas() > Math.min(rules.blockGasMax(), rules.transactionGasMax()));
    own.values().removeIf(it -> minimums.isEvicted(it, rules));
    return Optional.ofNullable(own.get(nonce))
        .filter(it -> minimums.isPaid(it, rules))
        .filter(it -> Math.min(it.tip(), it.fee() - rules.baseFee()) >= rules.tipMin());
  }

  /** Puts a transaction back into the pool after a reorg has removed its block. */
  void restore(ModelTransaction transaction) {
    bySender.get(transaction.sender()).putIfAbsent(transaction.nonce(), transaction);
  }

  /**
   * Returns the lowest nonce, starting at {@code mined}, for which the pool has no transaction from
   * this sender.
   */
  public long pendingNonce(int sender, long mined) {
    long nonce = mined;
    while (bySender.get(sender).containsKey(nonce)) {
      nonce++;
    }
    return nonce;
  }

  /** Returns whether the pool holds the sender's transaction with this hash. */
  public boolean has(int sender, Hash32 hash) {
    return bySender.get(sender).values().stream().anyMatch(it -> it.hash().equals(hash));
  }
}
