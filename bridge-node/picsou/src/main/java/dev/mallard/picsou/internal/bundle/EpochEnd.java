package dev.mallard.picsou.internal.bundle;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.EpochStart;
import java.util.List;
import java.util.Optional;

/**
 * Detects the end of an epoch: the bundle whose last entry announces the next validator set
 * ([EPOCH-1]).
 */
public final class EpochEnd {
  private EpochEnd() {}

  /**
   * Returns the validator set that certifies the following bundles, if the given bundle ends its
   * epoch. An update to the current or an earlier epoch is ignored.
   *
   * @param entries the bundle's entries, as its {@link BundleFormat} shows them
   */
  public static Optional<EpochStart> of(BundleHeader header, List<OutboxEntry> entries) {
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    return TableUpdate.read(header.stream().source(), entries.getLast())
        .filter(next -> next.epoch().compareTo(header.epoch()) > 0)
        .map(next -> new EpochStart(next, header.sequence() + 1));
  }
}
