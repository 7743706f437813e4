package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Executes the entries that are delivered to a ledger, as recipient contracts do on other chains.
 * Calls are blocking.
 */
@FunctionalInterface
public interface Recipient {
  /**
   * Executes entries before the block that accepts them is written. Several nodes may submit the
   * same entries, concurrently or after a crash, so each entry must take effect once and have the
   * same outcome for all callers.
   *
   * @param entries the next certified entries of the stream, including system entries
   * @return the outcome of each entry
   * @throws IOException if not all entries were executed; they will be submitted again
   */
  List<Outcome> execute(RsmId source, List<OutboxEntry> entries) throws IOException;

  /**
   * Returns the outcome of an entry that must not be executed: expired if its deadline has passed,
   * or failed if it is a read-only contract call. Returns empty for any other entry.
   */
  static Optional<Outcome> refusal(OutboxEntry entry, Instant now) {
    if (entry.deadlineSeconds() != 0
        && Long.compareUnsigned(now.getEpochSecond(), entry.deadlineSeconds()) > 0) {
      return Optional.of(Outcome.EXPIRED);
    }
    return entry.has(OutboxEntry.ASK) ? Optional.of(Outcome.FAILED) : Optional.empty();
  }
}
