package dev.mallard.chain.evm;

import dev.mallard.chain.evm.internal.contracts.OutboxReader;

/** Detects whether an Outbox records bundle limits for its streams ([OUT-3]). */
public final class BundleLimitsReader {
  private BundleLimitsReader() {}

  /**
   * Returns whether deployed code, given in hex, is a version 1 Outbox, which records no bundle
   * limits. Such code has the function {@code firstEpoch} but not {@code limits}. Calling {@code
   * limits} would not settle the question, because an RPC endpoint's own failure can look like the
   * revert of a missing function.
   */
  public static boolean isVersion1(String outboxCode) {
    return OutboxReader.lacksLimits(outboxCode);
  }
}
