package dev.mallard.operations.family.model.route;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The values that identify a route's transfer on both of its chains.
 *
 * @param amount in the source's unit
 */
public record RouteTransfer(
    MessageId id, BigInteger amount, BridgeAddress refundTo, BridgeAddress recipient) {
  /** The state of a transfer on one of its chains, in the order of {@code RoutePayouts.State}. */
  public enum State {
    UNKNOWN,
    SENT,
    REFUNDED,
    PAID,
    REJECTED
  }

  /**
   * A chain's record of a transfer.
   *
   * @param payout the number of its waiting payout or refund; 0 if none waits
   */
  public record Progress(State state, long payout) {
    /** Returns whether this chain has paid, refunded or rejected the transfer. */
    public boolean hasEnded() {
      return state == State.PAID || state == State.REFUNDED || state == State.REJECTED;
    }
  }

  /** Returns the transfer in a route's message, whose payload has the TokenBridge's format. */
  public static RouteTransfer of(MessageId id, TokenTransfer payload) {
    return new RouteTransfer(id, payload.amount(), payload.refundTo(), payload.recipient());
  }
}
