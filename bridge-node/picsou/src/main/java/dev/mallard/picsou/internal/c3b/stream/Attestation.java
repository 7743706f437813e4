package dev.mallard.picsou.internal.c3b.stream;

import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;

/**
 * A source replica's statement that its chain sent a bundle ([CERT-1]). Besides the entry count and
 * the accumulator, it covers the bundle's sequence number and header. Otherwise a Byzantine replica
 * could reuse a certificate under another sequence number, or divide the certified entries into
 * different bundles ([G-1]).
 *
 * @param sequence the bundle's sequence number
 * @param count the number of entries in the stream up to and including this bundle
 * @param acc the accumulator after those entries
 * @param header the keccak256 hash of the bundle header; see {@code BundleHeaderHash}
 */
public record Attestation(
    StreamId stream, Epoch epoch, long sequence, long count, Hash32 acc, Hash32 header) {
  /**
   * Returns a copy of this attestation for another epoch, whose validators can then re-sign the
   * bundle ([EPOCH-8]).
   */
  public Attestation withEpoch(Epoch other) {
    return new Attestation(stream, other, sequence, count, acc, header);
  }
}
