package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.evm.internal.rpc.SendVerdict;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Tracks the problem, if any, that keeps this node's transactions out of blocks. Health checks read
 * it without waiting for an RPC request.
 */
public final class SendingHealth {
  /**
   * The number of consecutive rejections that counts as a problem. Fewer are handled by a retry or
   * a smaller delivery.
   */
  private static final int REFUSALS_MIN = 4;

  /**
   * How long a refused or stalled transaction is reported as a health problem. The report must
   * expire by itself: once another validator has made the delivery, this node may send no further
   * transaction whose success would clear it.
   */
  private static final Duration PROBLEM_LIFETIME = Duration.ofMinutes(5);

  private final InstantSource clock;
  private Optional<SendingProblem> feeBoundProblem = Optional.empty();
  private Optional<SendingProblem> lastProblem = Optional.empty();
  private Instant lastProblemExpiry = Instant.MIN;
  private int refusals;

  /** Whether the cause of {@link #lastProblem} is a fee that cannot rise far enough. */
  private boolean isFeeTooLow;

  SendingHealth(InstantSource clock) {
    this.clock = clock;
  }

  public synchronized Optional<SendingProblem> problem() {
    return feeBoundProblem.or(
        () -> clock.instant().isBefore(lastProblemExpiry) ? lastProblem : Optional.empty());
  }

  /** Returns whether the current problem is a fee that cannot rise far enough. */
  synchronized boolean isAtFeeBound() {
    return feeBoundProblem.isPresent() || (isFeeTooLow && problem().isPresent());
  }

  /**
   * Records whether the latest base fee exceeds the configured maximum fee.
   *
   * @param boundProblem the resulting problem, or empty if the base fee is within the maximum
   */
  synchronized void onPrice(Optional<SendingProblem> boundProblem) {
    feeBoundProblem = boundProblem;
  }

  /**
   * Records the response to the broadcast of a new transaction, and reports a problem after {@link
   * #REFUSALS_MIN} consecutive rejections. Nonce conflicts and a lack of funds are not counted.
   */
  synchronized void onBroadcast(TransactionSender.Broadcast broadcast) {
    switch (broadcast.verdict()) {
      case ACCEPTED -> onAccepted();
      // These do not count: nonce conflicts are normal, and another health check covers the
      // balance.
      case NONCE_USED, OUTBID, CANNOT_PAY -> {}
      default -> {
        refusals = Math.min(REFUSALS_MIN, refusals + 1);
        isFeeTooLow = broadcast.verdict() == SendVerdict.UNDERPRICED;
        if (refusals == REFUSALS_MIN) {
          onProblem(
              "the chain node refuses transactions: " + broadcast.response(),
              broadcast.verdict() == SendVerdict.UNKNOWN
                  ? "add an RPC that accepts transactions to chain.rpc-urls, or "
                      + broadcast.remedy()
                  : broadcast.remedy());
        }
      }
    }
  }

  /**
   * Records a problem for a transaction that was resent after it had been pending for a long time.
   */
  synchronized void onStalled(
      TransactionSender.Broadcast broadcast, Duration pending, boolean isAtBound) {
    isFeeTooLow = isAtBound;
    String detail =
        "nonce "
            + broadcast.signed().nonce()
            + " has been pending for "
            + pending.toSeconds()
            + " s and offers "
            + broadcast.signed().fees().feePerGas()
            + " wei per gas";
    if (broadcast.verdict() != SendVerdict.ACCEPTED) {
      onProblem(detail + "; the chain node says " + broadcast.response(), broadcast.remedy());
    } else if (isAtBound) {
      onProblem(
          detail + ", which cannot be bumped",
          "if the chain produces blocks, raise fee-wei-max and tip-wei-min");
    } else {
      onProblem(detail, "check that the chain produces blocks and that the chain node has peers");
    }
  }

  /**
   * Counts a transaction that the nonce queue has given up as a rejection, so that the reported
   * problem is cleared when a pool next accepts a transaction.
   */
  synchronized void onGivenUp() {
    refusals = Math.max(1, refusals);
  }

  /**
   * Resets the count of rejections, and the problem reported with them, because a transaction pool
   * has accepted a transaction.
   */
  synchronized void onAccepted() {
    if (refusals > 0) {
      refusals = 0;
      lastProblem = Optional.empty();
    }
  }

  /**
   * Clears the reported problem, because one of the account's transactions was mined. A problem
   * caused by repeated rejections is kept, because an older transaction being mined does not show
   * that the pool accepts new ones.
   */
  synchronized void onProgress() {
    if (refusals < REFUSALS_MIN) {
      refusals = 0;
      lastProblem = Optional.empty();
    }
  }

  private synchronized void onProblem(String detail, String remedy) {
    lastProblem = Optional.of(new SendingProblem(detail, remedy));
    lastProblemExpiry = clock.instant().plus(PROBLEM_LIFETIME);
  }
}
