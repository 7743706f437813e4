package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.UnixTime;
import java.util.concurrent.TimeUnit;

/** Describes the TokenBridge's waiting payouts as the node tracks them. */
public final class PayoutDelays {
  private PayoutDelays() {}

  /** Returns a number that is unique among the payouts of one connection. */
  public static long id(long index, boolean isRefund) {
    return 2 * index + (isRefund ? 1 : 0);
  }

  /** Returns an open delay. Without a time, it is held, or a refund that could not be paid. */
  public static TransferDelay of(long index, boolean isRefund, long readyAt) {
    return new TransferDelay(
        id(index, isRefund),
        readyAt == 0 ? TransferDelay.State.PAUSE : TransferDelay.State.LIMIT,
        TimeUnit.SECONDS.toMillis(UnixTime.capped(readyAt)));
  }
}
