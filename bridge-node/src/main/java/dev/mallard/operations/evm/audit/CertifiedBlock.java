package dev.mallard.operations.evm.audit;

import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the source chain still has the block from which a stream's last delivery came.
 *
 * <p>A delivery's certificate carries the hash of its last bundle's header, which includes the
 * source block's hash ([CERT-1]). This class rebuilds the header from the source chain and compares
 * the hashes. That detects a reorg that kept the entries and their accumulator, at this block or
 * any earlier one.
 */
record CertifiedBlock(PinnedChain source, BigInteger destination) {
  /** The maximum number of entries in a bundle ([OUT-3]). */
  private static final int BUNDLE_ENTRIES_MAX = 64;

  /**
   * How many epochs before a certificate's own epoch are tried when its bundle header is rebuilt. A
   * bundle that a later validator set has signed again keeps its original epoch in its header
   * ([EPOCH-8]).
   */
  private static final int EPOCHS_MAX = 1_024;

  /**
   * Returns a fault if the source block that the stream's last delivery was certified for has been
   * replaced. Returns empty if the block is unchanged, or if no delivered certificate identifies a
   * block. The caller must have checked that the Inbox's entries match the Outbox's.
   *
   * @throws IOException if a chain cannot be read, or an RPC lacks the logs
   */
  Optional<StreamFault> fault(long count, Certified certified, String destinationLabel)
      throws IOException {
    if (certified.header().equals(Hash32.ZERO)) {
      return Optional.empty(); // The Inbox allows a zero hash, which identifies no block.
    }
    List<Sent> entries = entriesBackFrom(count);
    Sent last = entries.getFirst();
    return matchesRebuiltHeader(certified, entries, source.hashOf(last.block()))
        ? Optional.empty()
        : Optional.of(
            StreamFault.ofBlock(
                last.stream(), count, last.block(), source.file().label(), destinationLabel));
  }

  /**
   * Returns entry {@code index} and the entries before it that could be in the same bundle (same
   * block, within the bundle size limit), newest first. The list ends with one more entry, if there
   * is one, whose accumulator is needed to rebuild the bundle header.
   */
  private List<Sent> entriesBackFrom(long index) throws IOException {
    List<Sent> entries = new ArrayList<>();
    Optional<Sent> oldest =
        new SentSearch(source, destination)
            .newestNear(
                index,
                sent -> {
                  if (sent.entry().index() != index - entries.size()) {
                    return false;
                  }
                  entries.add(sent);
                  return sent.entry().index() == 1
                      || sent.block() != entries.getFirst().block()
                      || entries.size() > BUNDLE_ENTRIES_MAX;
                });
    if (oldest.isEmpty()) {
      throw missing(source, "entry " + (index - entries.size()));
    }
    return entries;
  }

  /**
   * Returns whether a header rebuilt from the entries matches the certified hash. A certificate
   * does not say where its bundle begins, so each possible first entry is tried.
   */
  private static boolean matchesRebuiltHeader(
      Certified certified, List<Sent> entries, Hash32 blockHash) {
    if (certified.sequence() < 1 || certified.epoch() < 1) {
      return false;
    }
    Sent last = entries.getFirst();
    StreamId stream = last.stream();
    long lowest = Math.max(1, certified.epoch() - EPOCHS_MAX);
    for (long epoch = certified.epoch(); epoch >= lowest; epoch--) {
      for (int first = 0; first < entries.size(); first++) {
        BundleHeader header =
            new BundleHeader(
                stream,
                certified.sequence(),
                new Epoch(epoch),
                last.block(),
                blockHash,
                entries.get(first).entry().index(),
                last.entry().index(),
                first + 1 < entries.size() ? entries.get(first + 1).acc() : Hash32.ZERO,
                last.acc());
        if (BundleHeaderHash.of(header).equals(certified.header())) {
          return true;
        }
      }
    }
    return false;
  }

  static IOException missing(PinnedChain chain, String description) {
    return new IOException(chain.rpcLabel() + " did not return " + description);
  }
}
