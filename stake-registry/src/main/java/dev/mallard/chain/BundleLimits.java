package dev.mallard.chain;

import java.util.List;

/**
 * The limits at which a block's entries are split into bundles ([OUT-3]). They are fixed for a
 * stream, and identical at all replicas. A single entry that exceeds a limit forms a bundle of its
 * own. A validator set update, which is the last entry of an epoch, always ends its bundle
 * ([EPOCH-1]).
 *
 * @param entriesMax the maximum number of entries in a bundle
 * @param payloadBytesMax the maximum total payload size of a bundle
 * @param gasMax the maximum total {@link DeliveryCost#gas} of a bundle's entries. A certificate
 *     covers whole bundles, so each bundle must fit into one delivery transaction ([DLV-1]);
 *     otherwise a sender could halt the stream by requesting much gas in one block
 */
public record BundleLimits(int entriesMax, int payloadBytesMax, long gasMax) {
  /** The limits of protocol version 1. */
  public static final BundleLimits V1 = new BundleLimits(64, 64 * 1024, 8_000_000);

  public BundleLimits {
    if (entriesMax < 1 || payloadBytesMax < 1 || gasMax < 1) {
      throw new IllegalArgumentException(
          String.format(
              java.util.Locale.ROOT,
              "bundle limits must be positive: entries %d, payload bytes %d, gas %d",
              entriesMax,
              payloadBytesMax,
              gasMax));
    }
  }

  /**
   * Returns the exclusive end, as a position in {@code entries}, of the bundle that starts at
   * position {@code from}.
   */
  public int cut(List<OutboxEntry> entries, int from) {
    long bytes = 0;
    long gas = 0;
    int to = from;
    while (to < entries.size() && to - from < entriesMax) {
      bytes += entries.get(to).payload().size();
      gas += DeliveryCost.gas(entries.get(to));
      if ((bytes > payloadBytesMax || gas > gasMax) && to > from) {
        break;
      }
      to++;
      if (TableUpdate.isIn(entries.get(to - 1))) {
        break; // Entries after a validator set update are certified by the new set.
      }
    }
    return to;
  }
}
