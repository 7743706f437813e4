package dev.mallard.operations.family.model.transfer;

/**
 * The payout state of an executed transfer. The recipient may not have the tokens yet, because a
 * pause or a rate limit turns the transfer into a delayed payout.
 *
 * @param why a phrase that explains a delay, such as "until the pause ends", or an unknown state;
 *     otherwise empty
 */
public record PayoutStatus(State state, String why) {
  /** Whether the payout has been made, is still pending, or was cancelled. */
  public enum State {
    PAID,
    DELAYED,
    CANCELLED,
    /** The payout was made or cancelled, but the block that tells which was not found. */
    UNKNOWN
  }
}
