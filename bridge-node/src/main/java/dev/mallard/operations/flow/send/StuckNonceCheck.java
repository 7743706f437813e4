package dev.mallard.operations.flow.send;

import dev.mallard.operations.family.model.Plan;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Tells one account's stuck transaction from those in flight, by repeated checks. Thread-safe. */
public final class StuckNonceCheck {
  private final InstantSource clock;
  private Optional<Pending> pending = Optional.empty();

  /** The lowest pending nonce, and the time of the first check that found it. */
  private record Pending(long nonce, Instant since) {}

  public StuckNonceCheck(InstantSource clock) {
    this.clock = clock;
  }

  /** Describes the account's pending transactions if none has been mined for a minute. */
  public synchronized Optional<String> check(Plan.Payer payer) throws IOException {
    if (!(payer instanceof TransactionPort.Payer wallet) || !wallet.port().sender().hasNonces()) {
      return Optional.empty();
    }
    Backlog backlog = Backlog.read(wallet.port());
    Instant now = clock.instant();
    if (backlog.isEmpty()) {
      pending = Optional.empty();
    } else if (pending.filter(known -> known.nonce() == backlog.first()).isEmpty()) {
      pending = Optional.of(new Pending(backlog.first(), now));
    }
    return pending
        .filter(known -> !now.isBefore(known.since().plus(Tracker.STUCK_AGE)))
        .map(known ->
            backlog + ", stuck since at least " + known.since().truncatedTo(ChronoUnit.SECONDS));
  }
}
