package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Submission;
import java.util.Optional;

/**
 * Finds out whether the fault behind a failed submission has ended, by repeating the step that
 * failed. No cheaper request can tell: a pool may refuse a transaction for its nonce, size,
 * recipient or fee. Not thread-safe.
 */
final class RecoveryProbe {
  private final RpcPool pool;
  private final FlightQueue queue;
  private Optional<RpcPool.Reading<?>> simulation = Optional.empty();

  /** The last delivery that was offered to the endpoints, unless one of them accepted it. */
  private Optional<Parcel> refused = Optional.empty();

  private boolean wasTooLarge;

  RecoveryProbe(RpcPool pool, FlightQueue queue) {
    this.pool = pool;
    this.queue = queue;
  }

  /** Remembers the newest simulation. */
  void onSimulating(RpcPool.Reading<?> reading) {
    simulation = Optional.of(reading);
  }

  /** Sends a delivery, and remembers it if it is offered to the endpoints in vain. */
  FlightQueue.Attempt send(Parcel parcel) throws ChainUnavailableException {
    FlightQueue.Attempt attempt = queue.send(parcel, () -> refused = Optional.of(parcel));
    wasTooLarge = attempt.isTooLarge();
    if (attempt.submission().filter(Submission.Sent.class::isInstance).isPresent()) {
      refused = Optional.empty();
    }
    return attempt;
  }

  /**
   * Repeats the last simulation, and offers a refused delivery again. If another validator has made
   * that delivery meanwhile, the accepted transaction reverts, so a recovery costs at most one
   * duplicate.
   *
   * @throws ChainUnavailableException with the present reason, if a step still fails
   */
  void run() throws ChainUnavailableException {
    if (simulation.isPresent()) {
      RpcPool.Reading<?> reading = simulation.get();
      Object _ = pool.tip().fresh(() -> pool.read("what the Inbox says to a delivery", reading));
    }
    queue.refresh();
    if (refused.isPresent()) {
      offerAgain(refused.get().withGasAtMost(queue.gasMax()));
    }
  }

  private void offerAgain(Parcel parcel) throws ChainUnavailableException {
    boolean wasRefusedForSize = wasTooLarge;
    FlightQueue.Attempt attempt = send(parcel);
    if (attempt.isTooLarge() && !wasRefusedForSize) {
      refused = Optional.empty(); // a new limit, which the next delivery meets by being smaller
    } else if (refused.isPresent()) {
      throw new ChainUnavailableException("the chain takes no transaction: " + reason(attempt));
    } else {
      // Nobody watches this transaction, so the next delivery may take its nonce.
      queue.giveUp(parcel.stream().orElseThrow(), parcel.firstIndex());
    }
  }

  private static String reason(FlightQueue.Attempt attempt) {
    return switch (attempt.submission().orElse(null)) {
      case Submission.CannotPay cannotPay -> cannotPay.reason();
      case Submission.NotYet notYet -> notYet.reason();
      case null, default -> attempt.reason();
    };
  }
}
