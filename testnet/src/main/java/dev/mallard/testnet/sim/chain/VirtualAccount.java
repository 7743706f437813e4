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
 * One replica's paying account, as FlightQueue keeps it: all streams into the chain share it. Each
 * delivery gets the next nonce, and all are sent again when blocks or time pass and none is mined.
 */
final class VirtualAccount {
  private static final int STILL_BLOCKS_MAX = 3;
  private static final int STILL_SECONDS_MAX = 20;
  private static final long GAS_USED = 100_000;

  private final VirtualChain chain;
  private final VirtualRpc rpc;
  private final int replica;

  /** By nonce. Some may be mined and not asked for yet. */
  private final List<Flight> flights = new ArrayList<>();

  /** Nonces of what was given up, with flights behind them. */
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

  // --- what is in flight ---

  /** Frees the nonces of deliveries that begin at an entry or behind it. */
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

  /** The newest delivery to an Inbox that is in flight. */
  Optional<Transaction> last(VirtualContracts to) {
    return flights.reversed().stream()
        .filter(flight -> flight.isOf(to))
        .map(Flight::transaction)
        .findFirst();
  }

  // --- sending ---

  /** An error may come before the chain took it, or after: then the same is sent again. */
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

  /** The lowest free one behind the stream's other ones. */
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

  // --- watching ---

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
