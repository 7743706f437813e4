package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.UnixTime;
import java.util.concurrent.TimeUnit;

/**
 * Converts the TokenBridge's waiting payouts into the delays that the node tracks for transfers.
 */
public final class PayoutDelays {
  private PayoutDelays() {}

  /**
   * Returns an id for a payout that is unique among the payouts and refunds of the transfers with
   * one remote chain.
   */
  public static long id(long index, boolean isRefund) {
    return 2 * index + (isRefund ? 1 : 0);
  }

  /**
   * Returns the delay of a waiting payout. If {@code readyAt} is zero, no rate limit is the cause:
   * the administrator holds payouts, or the payout is a refund that could not be paid.
   */
  public static TransferDelay of(long index, boolean isRefund, long readyAt) {
    return new TransferDelay(
        id(index, isRefund),
        readyAt == 0 ? TransferDelay.State.PAUSE : TransferDelay.State.LIMIT,
        TimeUnit.SECONDS.toMillis(UnixTime.capped(readyAt)));
  }
}
