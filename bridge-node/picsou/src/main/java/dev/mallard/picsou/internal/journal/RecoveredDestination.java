package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import java.util.List;

/**
 * The state of an incoming stream, as recovered from disk.
 *
 * @param executedSequence the last bundle executed in a finalized block
 * @param executedCount the number of entries up to and including that bundle
 * @param held the headers of all stored inbound bundles after {@code executedSequence}, in order,
 *     possibly with gaps
 */
public record RecoveredDestination(
    long executedSequence, long executedCount, List<BundleHeader> held) {
  public RecoveredDestination {
    held = List.copyOf(held);
  }
}
