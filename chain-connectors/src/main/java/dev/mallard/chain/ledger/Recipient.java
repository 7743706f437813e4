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
   * Executes delivered entries. It is called before the ledger block that records the delivery is
   * written. Several nodes may call it with the same entries, concurrently or after a crash, so
   * each entry must take effect only once, and every call must return the same outcome for it. The
   * node may interrupt and repeat a call that has shown no progress for more than an hour.
   *
   * @param entries the next certified entries of the stream, including system entries
   * @return the outcome of each entry
   * @throws IOException if not all entries were executed; they will be submitted again
   */
  List<Outcome> execute(RsmId source, List<OutboxEntry> entries) throws IOException;

  /**
   * Returns the outcome of an entry that must not be executed: expired if its deadline has passed,
   * or else failed if it is a read-only contract call, because a ledger has no contracts. Returns
   * empty for any other entry.
   */
  static Optional<Outcome> refusal(OutboxEntry entry, Instant now) {
    if (entry.deadlineSeconds() != 0
        && Long.compareUnsigned(now.getEpochSecond(), entry.deadlineSeconds()) > 0) {
      return Optional.of(Outcome.EXPIRED);
    }
    return entry.has(OutboxEntry.ASK) ? Optional.of(Outcome.FAILED) : Optional.empty();
  }
}
