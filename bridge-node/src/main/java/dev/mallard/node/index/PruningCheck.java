package dev.mallard.node.index;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.StreamId;

/**
 * Tells a pruned block from an outage. Chain nodes have no standard error for pruning, so a block
 * counts as pruned if its read keeps failing while the finalized head can be read. Not thread-safe.
 */
final class PruningCheck {
  private static final int FAILURES_MIN = 3;

  private final StreamId incoming;
  private final ChainCounts counts;
  private int failures;

  PruningCheck(StreamId incoming, ChainCounts counts) {
    this.incoming = incoming;
    this.counts = counts;
  }

  void onSuccess() {
    failures = 0;
  }

  /** Returns normally if the failure shows pruning, and otherwise throws. */
  void requirePruned(ChainHistory history, ChainUnavailableException failure)
      throws ChainUnavailableException {
    long head = counts.inbox().orElseThrow().block();
    var _ = history.events(incoming, head, head);
    if (++failures < FAILURES_MIN) {
      throw failure;
    }
    failures = 0;
  }
}
