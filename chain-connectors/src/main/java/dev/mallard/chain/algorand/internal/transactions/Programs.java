package dev.mallard.chain.algorand.internal.transactions;

import org.apache.tuweni.bytes.Bytes;

/** The bytecode of a new application, and how many values of each type its global state holds. */
public record Programs(Bytes approval, Bytes clearState, int globalUints, int globalByteSlices) {
  private static final int PAGE_BYTES = 2_048;

  int extraPages() {
    return Math.max(0, Math.ceilDiv(approval.size() + clearState.size(), PAGE_BYTES) - 1);
  }

  /** Returns the microALGO by which the application raises its creator's minimum balance. */
  public long creatorMinBalance() {
    return 100_000L * (1 + extraPages()) + 28_500L * globalUints + 50_000L * globalByteSlices;
  }
}
