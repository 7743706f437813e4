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
 * The account from which one replica pays for deliveries, modelled on {@code FlightQueue}. All
 * streams into the chain share it. Each delivery gets the next nonce, and all pending deliveries
 * are resubmitted if none is mined within a number of blocks or seconds.
 */
final class VirtualAccount {
  private static final int STILL_BLOCKS_MAX = 3;
  private static final int STILL_SECONDS_MAX = 20;
  private static final long GAS_USED = 100_000;

  private final VirtualChain chain;
  private final VirtualRpc rpc;
  private final int replica;

  /**
   * The tracked deliveries, in nonce order. Some may be mined already, if their status has not been
   * checked since.
   */
  private final List<Flight> flights = new ArrayList<>();

  /** The nonces of abandoned deliveries that have pending deliveries after them. */
  private final TreeSet<Long> holes = new TreeSet<>();

  private long nextNonce;
  private long mined;
  private long stillSinceBlock;
  private long stillSinceSeconds;

  private record Flight(VirtualContracts to, Transaction transaction, long firstIndex) {
    boolean isOf(VirtualContracts contracts) {
      return to == contracts;
    }
  }

  VirtualAccount(VirtualChain chain, VirtualRpc rpc, int replica) {
    this.chain = chain;
    this.rpc = rpc;
    this.replica = replica;
    this.stillSinceSeconds = chain.nowSeconds();
    this.nextNonce = chain.pool().pendingCount(replica);
  }

  // --- Pending deliveries ---

  /**
   * Abandons the deliveries to an Inbox that start at or after the given entry, and frees their
   * nonces.
   */
  void giveUp(VirtualContracts to, long firstIndex) {
    for (int i = flights.size() - 1; i >= 0; i--) {
      Flight flight = flights.get(i);
      if (flight.isOf(to) && flight.firstIndex() >= firstIndex) {
        flights.remove(i);
        long nonce = flight.transaction().nonce();
        if (i == flights.size()) {
          nextNonce = nonce;
        } else {
          holes.add(nonce);
        }
      }
    }
    holes.tailSet(nextNonce).clear();
  }

  /** Returns the newest pending delivery to an Inbox. */
  Optional<Transaction> last(VirtualContracts to) {
    return flights.reversed().stream()
        .filter(flight -> flight.isOf(to))
        .map(Flight::transaction)
        .findFirst();
  }

  // --- Submission ---

  /**
   * Submits a delivery. An injected RPC error can occur before or after the pool accepts the
   * transaction; in the latter case, a retry reuses that transaction.
   */
  Submission send(VirtualContracts to, Delivery delivery) throws ChainUnavailableException {
    boolean isFailing = rpc.faults().hits(RpcFault.ERRORS);
    if (isFailing && !rpc.faults().isDoneThough()) {
      throw rpc.unavailable("it did not take the transaction");
    }
    look();
    long nonce = nonceBehind(last(to));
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
    add(new Flight(to, sent, delivery.firstIndex()));
    return current(sent);
  }

  /** Returns the lowest free nonce after the stream's previous pending delivery. */
  private long nonceBehind(Optional<Transaction> before) {
    holes.headSet(mined).clear();
    Long hole = holes.ceiling(before.map(flight -> flight.nonce() + 1).orElse(0L));
    return hole == null ? Math.max(nextNonce, mined) : hole;
  }

  private void add(Flight flight) {
    long nonce = flight.transaction().nonce();
    if (holes.remove(nonce)) {
      int place = flights.size();
      while (place > 0 && flights.get(place - 1).transaction().nonce() > nonce) {
        place--;
      }
      flights.add(place, flight);
    } else {
      nextNonce = nonce + 1;
      flights.add(flight);
    }
  }

  private void look() {
    long now = chain.pool().minedCount(replica);
    if (now != mined) {
      mined = now;
      restartWait();
    }
  }

  // --- Status checks ---

  SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    rpc.answer();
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
    look();
    boolean isOurs = flights.stream().anyMatch(flight -> flight.transaction() == transaction);
    if (transaction.state() == Transaction.State.DROPPED
        && (!isOurs || transaction.nonce() < mined)) {
      forget(transaction);
      return new SubmissionStatus.Dropped();
    }
    if (isOurs && isResendDue()) {
      sendAgain();
    }
    return new SubmissionStatus.Pending(current(transaction));
  }

  private void restartWait() {
    stillSinceBlock = chain.latest().number();
    stillSinceSeconds = chain.nowSeconds();
  }

  private boolean isResendDue() {
    return chain.latest().number() - stillSinceBlock >= STILL_BLOCKS_MAX
        || chain.nowSeconds() - stillSinceSeconds >= STILL_SECONDS_MAX;
  }

  private void forget(Transaction transaction) {
    flights.removeIf(flight -> flight.transaction() == transaction);
  }

  private void sendAgain() {
    restartWait();
    nextNonce = mined;
    holes.clear();
    for (Flight flight : flights) {
      if (flight.transaction().block() == null) {
        chain.pool().sendAgain(flight.transaction(), replica, nextNonce);
        nextNonce++;
      }
    }
  }

  private static Submission.Sent current(Transaction transaction) {
    return new Submission.Sent(transaction.hash(), transaction.nonce());
  }
}
