package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The account from which one replica pays for deliveries, modelled on {@code NonceQueue}. All
 * streams into the chain share it. Each delivery gets the next nonce, and all pending deliveries
 * are resubmitted if none is mined within a number of blocks or seconds.
 */
final class VirtualAccount {
  private static final int RESEND_AFTER_BLOCKS = 3;
  private static final int RESEND_AFTER_SECONDS = 20;
  private static final long GAS_USED = 100_000;

  private final VirtualChain chain;
  private final VirtualRpc rpc;
  private final int replica;

  /**
   * The submitted deliveries, in nonce order. A mined delivery stays in the list until a status
   * check finds that it was mined, or until it is abandoned.
   */
  private final List<PendingDelivery> pending = new ArrayList<>();

  /**
   * Nonces that became free when a delivery was abandoned, and that lie below the nonce of a
   * delivery that is still pending. New deliveries reuse them.
   */
  private final TreeSet<Long> nonceGaps = new TreeSet<>();

  private long nextNonce;
  private long mined;
  private long waitStartBlock;
  private long waitStartSeconds;

  private record PendingDelivery(VirtualContracts to, Transaction transaction, long firstIndex) {
    boolean isOf(VirtualContracts contracts) {
      return to == contracts;
    }
  }

  VirtualAccount(VirtualChain chain, VirtualRpc rpc, int replica) {
    this.chain = chain;
    this.rpc = rpc;
    this.replica = replica;
    this.waitStartSeconds = chain.nowSeconds();
    this.nextNonce = chain.pool().pendingCount(replica);
  }

  // --- Pending deliveries ---

  /**
   * Abandons the deliveries to an Inbox that start at or after the given entry, and frees their
   * nonces.
   */
  void abandon(VirtualContracts to, long firstIndex) {
    for (int i = pending.size() - 1; i >= 0; i--) {
      PendingDelivery tracked = pending.get(i);
      if (tracked.isOf(to) && tracked.firstIndex() >= firstIndex) {
        pending.remove(i);
        long nonce = tracked.transaction().nonce();
        if (i == pending.size()) {
          nextNonce = nonce;
        } else {
          nonceGaps.add(nonce);
        }
      }
    }
    nonceGaps.tailSet(nextNonce).clear();
  }

  /** Returns the newest pending delivery to an Inbox. */
  Optional<Transaction> last(VirtualContracts to) {
    return pending.reversed().stream()
        .filter(tracked -> tracked.isOf(to))
        .map(PendingDelivery::transaction)
        .findFirst();
  }

  // --- Submission ---

  /**
   * Submits a delivery. An injected RPC error can occur before or after the pool accepts the
   * transaction; in the latter case, a retry reuses that transaction.
   */
  Submission send(VirtualContracts to, Delivery delivery) throws ChainUnavailableException {
    boolean isFailing = rpc.faults().hits(RpcFault.ERRORS);
    if (isFailing && !rpc.faults().isAppliedDespiteError()) {
      throw rpc.unavailable("it did not take the transaction");
    }
    pollMinedCount();
    long nonce = nextFreeNonce(last(to));
    long block = chain.latest().number();
    Transaction.Call.Deliver call = new Transaction.Call.Deliver(to, delivery, replica);
    Transaction sent =
        chain
            .pool()
            .waiting(replica, nonce)
            .filter(same -> same.call().equals(call))
            .orElseGet(() -> chain.pool().deliver(call, nonce, block));
    if (isFailing) {
      throw rpc.unavailable("the answer to a transaction was lost");
    }
    if (nonce == mined) {
      restartWait();
    }
    add(new PendingDelivery(to, sent, delivery.firstIndex()));
    return current(sent);
  }

  /**
   * Returns the lowest free nonce that is higher than that of {@code before}, the stream's last
   * pending delivery, if there is one.
   */
  private long nextFreeNonce(Optional<Transaction> before) {
    nonceGaps.headSet(mined).clear();
    Long gap = nonceGaps.ceiling(before.map(tracked -> tracked.nonce() + 1).orElse(0L));
    return gap == null ? Math.max(nextNonce, mined) : gap;
  }

  private void add(PendingDelivery tracked) {
    long nonce = tracked.transaction().nonce();
    if (nonceGaps.remove(nonce)) {
      int position = pending.size();
      while (position > 0 && pending.get(position - 1).transaction().nonce() > nonce) {
        position--;
      }
      pending.add(position, tracked);
    } else {
      nextNonce = nonce + 1;
      pending.add(tracked);
    }
  }

  private void pollMinedCount() {
    long minedCount = chain.pool().minedCount(replica);
    if (minedCount != mined) {
      mined = minedCount;
      restartWait();
    }
  }

  // --- Status checks ---

  SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    rpc.requireAvailable();
    Optional<Transaction> found = chain.pool().find(sent.transaction());
    if (found.isEmpty()) {
      return new SubmissionStatus.Dropped();
    }
    Transaction transaction = found.get();
    if (rpc.isMined(transaction)) {
      forget(transaction);
      return new SubmissionStatus.Mined(
          transaction.hash(), transaction.minedIn(), transaction.isSuccess(), GAS_USED);
    }
    pollMinedCount();
    boolean isTracked = pending.stream().anyMatch(tracked -> tracked.transaction() == transaction);
    if (transaction.state() == Transaction.State.DROPPED
        && (!isTracked || transaction.nonce() < mined)) {
      forget(transaction);
      return new SubmissionStatus.Dropped();
    }
    if (isTracked && isResendDue()) {
      resubmitAll();
    }
    return new SubmissionStatus.Pending(current(transaction));
  }

  private void restartWait() {
    waitStartBlock = chain.latest().number();
    waitStartSeconds = chain.nowSeconds();
  }

  private boolean isResendDue() {
    return chain.latest().number() - waitStartBlock >= RESEND_AFTER_BLOCKS
        || chain.nowSeconds() - waitStartSeconds >= RESEND_AFTER_SECONDS;
  }

  private void forget(Transaction transaction) {
    pending.removeIf(tracked -> tracked.transaction() == transaction);
  }

  private void resubmitAll() {
    restartWait();
    nextNonce = mined;
    nonceGaps.clear();
    for (PendingDelivery tracked : pending) {
      if (tracked.transaction().block() == null) {
        chain.pool().resubmit(tracked.transaction(), replica, nextNonce);
        nextNonce++;
      }
    }
  }

  private static Submission.Sent current(Transaction transaction) {
    return new Submission.Sent(transaction.hash(), transaction.nonce());
  }
}
