package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Carries out what arrives at a ledger, as contracts do elsewhere. Blocks. */
@FunctionalInterface
public interface Recipient {
  /**
   * Carries out entries before the block is written that accepts them. Several nodes may bring the
   * same ones, at once or after a crash: each takes effect once, and has the same outcome for all.
   *
   * @param entries certified, and the next ones of their stream; those of the bridge itself too
   * @return an outcome for each
   * @throws IOException if not all are done; they are brought again
   */
  List<Outcome> execute(RsmId source, List<OutboxEntry> entries) throws IOException;

  /** What became of an entry that nobody may carry out: it is late, or it calls a contract. */
  static Optional<Outcome> refusal(OutboxEntry entry, Instant now) {
    if (entry.deadlineSeconds() != 0
        && Long.compareUnsigned(now.getEpochSecond(), entry.deadlineSeconds()) > 0) {
      return Optional.of(Outcome.EXPIRED);
    }
    return entry.has(OutboxEntry.ASK) ? Optional.of(Outcome.FAILED) : Optional.empty();
  }
}
