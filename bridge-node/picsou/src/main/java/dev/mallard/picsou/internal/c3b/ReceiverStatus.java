package dev.mallard.picsou.internal.c3b;

import java.util.List;

/**
 * A snapshot of the destination side of a stream, for status displays.
 *
 * @param executed the last bundle that the local chain executed in a finalized block
 * @param held the cumulative ack p: every bundle up to it is durable here or executed
 * @param highest the highest bundle held
 * @param missing the first bundles that are known to exist but not held, at most {@value
 *     #MISSING_LISTED_MAX}
 * @param announcedTop the highest certified bundle according to a quorum of source replicas
 * @param announcedQuacked the highest quacked bundle according to such a quorum
 * @param pending the number of bundles being verified or written
 * @param fetching the number of fetch requests in flight
 */
public record ReceiverStatus(
    long executed,
    long held,
    long highest,
    List<Long> missing,
    long announcedTop,
    long announcedQuacked,
    int pending,
    int fetching) {
  /**
   * The maximum length of the list of missing bundles; enough to show which bundles a stream is
   * waiting for.
   */
  public static final int MISSING_LISTED_MAX = 16;

  public ReceiverStatus {
    missing = List.copyOf(missing);
  }
}
