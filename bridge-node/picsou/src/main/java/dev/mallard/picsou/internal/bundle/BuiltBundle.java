package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;

/**
 * A bundle that this replica built from its local chain.
 *
 * @param transactions the hash of each entry's source transaction
 */
public record BuiltBundle(
    BundleHeader header,
    EncodedEntries body,
    BlockHead block,
    List<OutboxEntry> entries,
    List<Hash32> transactions) {
  public BuiltBundle {
    entries = List.copyOf(entries);
    transactions = List.copyOf(transactions);
  }

  /** Returns the epoch in which the next bundle is certified. */
  public Epoch epochAfter() {
    return nextEpoch().map(next -> next.table().epoch()).orElse(header.epoch());
  }

  /**
   * Returns the validator set that certifies from the next bundle on, if this bundle ends its epoch
   * ([EPOCH-1]).
   */
  public Optional<EpochStart> nextEpoch() {
    return EpochEnd.of(header, entries);
  }
}
