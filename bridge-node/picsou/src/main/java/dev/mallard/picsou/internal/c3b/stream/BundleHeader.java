package dev.mallard.picsou.internal.c3b.stream;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;

/**
 * All fields of a bundle except its entries ([OUT-3]). The certificate covers {@code lastIndex},
 * {@code accAfter} and the hash of the whole header, so a relaying peer cannot alter any field.
 *
 * @param sequence the bundle's C3B sequence number, starting at 1
 * @param epoch the epoch of the source validator set that certifies the bundle
 * @param blockNumber the finalized source block that contains the entries
 * @param firstIndex the index of the first entry
 * @param lastIndex the index of the last entry, which is also the stream's entry count after this
 *     bundle
 * @param accBefore the accumulator before the first entry
 * @param accAfter the accumulator after the last entry
 */
public record BundleHeader(
    StreamId stream,
    long sequence,
    Epoch epoch,
    long blockNumber,
    Hash32 blockHash,
    long firstIndex,
    long lastIndex,
    Hash32 accBefore,
    Hash32 accAfter) {
  public BundleHeader {
    if (sequence < 1 || blockNumber < 0 || firstIndex < 1 || lastIndex < firstIndex) {
      throw new IllegalArgumentException(
          String.format(
              java.util.Locale.ROOT,
              "bundle %d of block %d with entries %d..%d is impossible",
              sequence,
              blockNumber,
              firstIndex,
              lastIndex));
    }
  }

  /** Returns the number of entries in the bundle, which is at least 1. */
  public long entryCount() {
    return lastIndex - firstIndex + 1;
  }
}
