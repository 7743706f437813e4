package dev.mallard.operations.evm.claim;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.web3j.protocol.core.methods.response.Log;

/**
 * One backward search through the entries that an Inbox has accepted. The entries are always in the
 * delivery transactions' call data, because only an externally owned account can deliver.
 */
public final class DeliverySearch {
  private static final int ENTRIES_MAX = 100_000;

  private final DeployedChain destination;
  private final EvmDeliveryLog deliveries;
  private final StreamId stream;
  private final Predicate<LoggedEntry> match;
  private final long last;

  /**
   * The delivery whose entries are searched next. Checking them needs the accumulator after the
   * preceding delivery, so the backward scan must first reach that delivery's log.
   */
  private Optional<Log> next = Optional.empty();

  private Optional<LoggedEntry> found = Optional.empty();
  private int entriesRead;

  public DeliverySearch(
      DeployedChain destination, RsmId source, long last, Predicate<LoggedEntry> match) {
    this.destination = destination;
    this.deliveries = new EvmDeliveryLog(destination, source);
    this.stream = new StreamId(source, destination.id());
    this.last = last;
    this.match = match;
  }

  /** Returns the newest entry that matches. */
  public Optional<LoggedEntry> run() throws IOException {
    if (deliveries.query().readBackUntil(this::endsAt).isEmpty()) {
      throw deliveries.lacks("the logs of earlier deliveries");
    }
    return found;
  }

  private boolean endsAt(Log log) throws IOException {
    InboxReader.Delivered delivery = InboxReader.DELIVERED.decode(log);
    long wanted =
        next.map(later -> InboxReader.DELIVERED.decode(later).firstIndex() - 1).orElse(last);
    // Skips the deliveries that begin after the wanted entry. They include those that were undone
    // when the Inbox was rewound.
    if (delivery.firstIndex() > wanted) {
      return false;
    }
    if (next.isPresent()) {
      search(next.get(), delivery.acc());
    }
    next = Optional.of(log);
    if (found.isEmpty() && delivery.firstIndex() == 1) {
      search(log, Hash32.ZERO);
      return true;
    }
    return found.isPresent();
  }

  private void search(Log log, Hash32 accBefore) throws IOException {
    InboxReader.Delivered delivery = InboxReader.DELIVERED.decode(log);
    entriesRead += delivery.outcomes().size();
    if (entriesRead > ENTRIES_MAX) {
      throw new IOException(
          "the search of "
              + destination.file().label()
              + " reached its limit of "
              + ENTRIES_MAX
              + " delivered entries");
    }
    List<LoggedEntry> entries = new ArrayList<>();
    Hash32 acc = accBefore;
    for (OutboxEntry entry : deliveries.contents(EvmDeliveryLog.decode(log)).entries()) {
      acc = new KeccakAccumulator().extend(stream, acc, entry);
      entries.add(new LoggedEntry(stream, entry, acc));
    }
    if (!acc.equals(delivery.acc())) {
      throw deliveries.lacks("the entries of transaction " + log.getTransactionHash());
    }
    found =
        entries.reversed().stream()
            .filter(entry -> entry.index() <= last)
            .filter(match)
            .findFirst();
  }
}
