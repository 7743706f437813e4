package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * The reads and transactions with which a node does routine work on its chain, such as releasing
 * payouts. The bridge key pays. A routine transaction never takes precedence over a delivery, and
 * leaves enough of the balance for the largest one. Calls block. Thread-safe.
 */
public interface RoutineWork {
  /** The amount that one kind of work may still spend, in units of 10^-18 native tokens. */
  interface Budget {
    /**
     * Durably records a cost before it can arise. Returns false if the budget does not cover it.
     */
    boolean tryReserve(BigInteger cost);

    /** Returns a reserved amount that can no longer be spent. */
    void refund(BigInteger unspent);
  }

  /** The state of a sent transaction. */
  enum Progress {
    PENDING,
    SUCCEEDED,
    /** It was included in a block, failed, and cost its fee. */
    REVERTED,
    /** It is stuck, was replaced, or has expired. Its work may be tried again. */
    LOST
  }

  /** The result of an attempt to send a transaction. */
  sealed interface Attempt permits Sent, Postponed, OverBudget, Refused, Needless {}

  /** A transaction that a pool has accepted. */
  non-sealed interface Sent extends Attempt {
    /** Reads the transaction's state. Do not call it again after a result other than pending. */
    Progress check() throws ChainUnavailableException;
  }

  /** The account should send no routine transaction now, whatever its call. */
  record Postponed(String reason) implements Attempt {}

  /** The budget does not cover the transaction's highest possible cost. */
  record OverBudget() implements Attempt {}

  /** The call fails in a simulation, or exceeds its bound. It has cost nothing. */
  record Refused(String reason) implements Attempt {}

  /** The newest block shows that the work is done. */
  record Needless() implements Attempt {}

  /**
   * The payouts that are known to wait.
   *
   * @param paused the remote chains among theirs whose payouts the TokenBridge has paused
   * @param isComplete false if another call would read more at once
   * @param pausedRoutes the same as {@code paused}, for each token route that has paused a chain
   * @param isBridgeComplete whether the TokenBridge's payouts are complete. A listed address that
   *     is no genuine route can keep {@code isComplete} false without end
   */
  record Payouts(
      List<DelayedPayout> waiting,
      Set<RsmId> paused,
      boolean isComplete,
      Map<BridgeAddress, Set<RsmId>> pausedRoutes,
      boolean isBridgeComplete) {
    /** Creates a listing without routes. */
    public Payouts(List<DelayedPayout> waiting, Set<RsmId> paused, boolean isComplete) {
      this(waiting, paused, isComplete, Map.of(), isComplete);
    }

    /** Returns whether a payout's own contract has paused it. */
    public boolean isPaused(DelayedPayout payout) {
      return payout
          .route()
          .map(route -> pausedRoutes.getOrDefault(route, Set.of()))
          .orElse(paused)
          .contains(payout.remote());
    }
  }

  /**
   * Lists the payouts that wait in finalized blocks. A call makes a bounded number of requests, so
   * a long list takes several calls, and may keep a released payout for some more.
   *
   * @param heads the newest heads that the caller has seen
   */
  Payouts payouts(ChainHeads heads) throws ChainUnavailableException;

  /**
   * Returns whether a verifier has confirmed a payout since the last listing, as far as the
   * connector has seen. Sends no request.
   */
  default boolean hasConfirmations(ChainHeads heads) {
    return false;
  }

  /** Releases a payout to its owner, if a simulation shows that this succeeds at a bounded cost. */
  Attempt release(DelayedPayout payout, Budget budget) throws ChainUnavailableException;

  /**
   * Calls a contract, if a simulation shows that this succeeds within {@code gasMax}. That bound is
   * for Prague's costs, and rises on a chain that charges more for new state.
   */
  default Attempt call(BridgeAddress to, Bytes data, long gasMax, Budget budget)
      throws ChainUnavailableException {
    return new Refused("this chain has no such calls");
  }
}
