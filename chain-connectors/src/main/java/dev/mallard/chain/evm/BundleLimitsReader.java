package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.OUTBOX;

import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import java.math.BigInteger;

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
    return BridgeAbi.hasFunction(outboxCode, OUTBOX.firstEpoch(BigInteger.ZERO))
        && !BridgeAbi.hasFunction(outboxCode, OUTBOX.limits(BigInteger.ZERO));
  }
}
