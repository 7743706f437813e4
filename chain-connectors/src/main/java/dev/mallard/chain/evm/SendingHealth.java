package dev.mallard.chain.evm;

import dev.mallard.chain.SendingProblem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** What keeps a node's transactions out of blocks. Health checks read it without blocking. */
final class SendingHealth {
  /** Fewer refusals in a row are answered by a retry or a smaller delivery. */
  private static final int REFUSALS_MIN = 4;

  /** After another validator has delivered, this node sends nothing that would clear a problem. */
  private static final Duration SHOWN_FOR = Duration.ofMinutes(5);

  private final InstantSource clock;
  private Optional<SendingProblem> bound = Optional.empty();
  private Optional<SendingProblem> last = Optional.empty();
  private Instant lastUntil = Instant.MIN;
  private int refusals;

  SendingHealth(InstantSource clock) {
    this.clock = clock;
  }

  synchronized Optional<SendingProblem> problem() {
    return bound.or(() -> clock.instant().isBefore(lastUntil) ? last : Optional.empty());
  }

  /** The price was read: a bound is in its way, or none. */
  synchronized void onPrice(Optional<SendingProblem> now) {
    bound = now;
  }

  /** The response to a new transaction. */
  synchronized void onBroadcast(TransactionSender.Broadcast broadcast) {
    switch (broadcast.verdict()) {
      case ACCEPTED -> onAccepted();
      case NONCE_USED, OUTBID, CANNOT_PAY -> {} // races, and the balance has its own check
      default -> {
        refusals = Math.min(REFUSALS_MIN, refusals + 1);
        if (refusals == REFUSALS_MIN) {
          onProblem(
              "the chain node refuses transactions: " + broadcast.response(), broadcast.remedy());
        }
      }
    }
  }

  /** The response to a transaction that was sent again after it had been pending for long. */
  void onStalled(TransactionSender.Broadcast broadcast, Duration pending, boolean isAtBound) {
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

  /** A pool takes transactions again. */
  synchronized void onAccepted() {
    if (refusals > 0) {
      refusals = 0;
      last = Optional.empty();
    }
  }

  /** A block has included a transaction. That does not show that a pool takes new ones. */
  synchronized void onProgress() {
    if (refusals < REFUSALS_MIN) {
      refusals = 0;
      last = Optional.empty();
    }
  }

  private synchronized void onProblem(String detail, String remedy) {
    last = Optional.of(new SendingProblem(detail, remedy));
    lastUntil = clock.instant().plus(SHOWN_FOR);
  }
}
