package dev.mallard.chain;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A contiguous run of entries, with the certificate that covers the last of them ([DLV-1]). The
 * destination accepts it only after all entries before the run. An Inbox contract skips the entries
 * of the run that it has already accepted ([DLV-3]).
 *
 * @param previousSequence the last bundle before the run; 0 if there is none
 * @param previousAcc the accumulator before the first entry
 * @param sequence the last bundle of the run
 * @param header the hash of that bundle's header, which the certificate signs along with the count
 *     and accumulator
 * @param signers a bitmap in which bit i % 8 of byte i / 8 stands for validator i
 * @param signatures the signatures, 64 bytes each (EIP-2098), in ascending order of validator index
 */
public record Delivery(
    StreamId stream,
    long previousSequence,
    Hash32 previousAcc,
    List<OutboxEntry> entries,
    Epoch epoch,
    long sequence,
    Hash32 header,
    Bytes signers,
    Bytes signatures) {
  public Delivery {
    entries = List.copyOf(entries);
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("a delivery carries at least one entry");
    }
  }

  public long firstIndex() {
    return entries.getFirst().index();
  }

  /** Returns the index of the last entry, which is the count that the certificate signs. */
  public long lastIndex() {
    return entries.getLast().index();
  }
}
