package dev.mallard.chain;

/**
 * A delayed payout: tokens that have arrived but are held in the TokenBridge (TokenPayouts.sol).
 *
 * @param id the id to pass to the TokenBridge's {@code release} function
 * @param state the reason for the delay, or its outcome
 * @param untilMillis the chain time from which any account may release the tokens; 0 if no time is
 *     set
 */
public record TransferDelay(long id, State state, long untilMillis) {
  /**
   * The release time, in seconds, of a route's payout that waits for the route's verifier ({@code
   * RoutePayouts.AWAITS_VERIFIER}).
   */
  public static final long AWAITS_VERIFIER_SECONDS = (1L << 40) - 1;

  /** The reason why a payout is delayed, or how the delay ended. */
  public enum State {
    /** The payout exceeded the rate limit, and waits for its release time. */
    LIMIT(1),
    /**
     * The payout is delayed because the contract is paused, or because it is a refund that could
     * not be paid to the refund address.
     */
    PAUSE(2),
    /** The tokens were paid out. */
    RELEASED(3),
    /** The administrators cancelled the payout because it was forged. */
    CANCELLED(4);

    private final int code;

    State(int code) {
      this.code = code;
    }

    /** Returns the code that represents this state in storage and between nodes. */
    public int code() {
      return code;
    }

    /**
     * Returns the state with the given code.
     *
     * @throws IllegalArgumentException if the code is unknown
     */
    public static State ofCode(int code) {
      return switch (code) {
        case 1 -> LIMIT;
        case 2 -> PAUSE;
        case 3 -> RELEASED;
        case 4 -> CANCELLED;
        default -> throw new IllegalArgumentException("unknown payout state " + code);
      };
    }
  }

  /** Returns whether the payout is still pending: neither released nor cancelled. */
  public boolean isOpen() {
    return state == State.LIMIT || state == State.PAUSE;
  }

  /** Returns a copy of this delay with the given final state. */
  public TransferDelay ended(State end) {
    return new TransferDelay(id, end, untilMillis);
  }
}
