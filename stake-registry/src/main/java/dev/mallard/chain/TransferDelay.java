package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * A delayed payout: tokens that have arrived but are held in the TokenBridge (TokenPayouts.sol) or
 * in a token route.
 *
 * <p>Release 0.4.0 must be able to store and decode a route's delays, so they have no further field
 * or state. Read them through the methods of this record.
 *
 * @param id the id to pass to the TokenBridge's {@code release} function, or a {@link #routeId}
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

  /**
   * The record of a TokenBridge's payout that did not wait. Only a rewind makes it necessary: a
   * missing delay otherwise proves the payment.
   */
  public static final TransferDelay PAID_AT_ONCE = new TransferDelay(0, State.RELEASED, 0);

  /** The highest number of a route's payout that an id can hold. */
  public static final long ROUTE_NUMBER_MAX = (1L << 32) - 2;

  /** The number of a payment without a delay. It is the highest, because nothing follows it. */
  private static final long AT_ONCE = ROUTE_NUMBER_MAX + 1;

  private static final int NUMBER_BITS = 32;

  /** The bit of a tag that no id of a TokenBridge has. The bits below it come from the address. */
  private static final int ROUTE_BIT = 1 << 30;

  // A delay in the state PAUSE has no time, so these values take its place.
  private static final long UNCONFIRMED = 1;
  private static final long CONFIRMED = 2;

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

  /**
   * Returns the id of a route's payout. Each route counts from 1, so the id also holds the route's
   * {@link #tagOf tag}.
   *
   * @throws IllegalArgumentException unless the number is from 1 to {@link #ROUTE_NUMBER_MAX}
   */
  public static long routeId(BridgeAddress route, long number) {
    if (number < 1 || number > ROUTE_NUMBER_MAX) {
      throw new IllegalArgumentException("invalid number of a route's payout: " + number);
    }
    return (tagOf(route) << NUMBER_BITS) | number;
  }

  /** Returns the positive number that stands for a route in its payouts' ids, on every node. */
  public static long tagOf(BridgeAddress route) {
    int folded = 0;
    for (ByteBuffer words = ByteBuffer.wrap(route.toBytes()); words.hasRemaining(); ) {
      folded = 31 * folded + words.getInt();
    }
    return ROUTE_BIT | (folded & (ROUTE_BIT - 1));
  }

  /** Returns the number that the {@code release} function of a payout's contract takes. */
  public static long numberOf(long id) {
    return isRouteId(id) ? id & AT_ONCE : id;
  }

  private static boolean isRouteId(long id) {
    return ((id >>> NUMBER_BITS) & ROUTE_BIT) != 0;
  }

  /**
   * Returns the record of a route's payout or refund that did not wait. Only nodes that list the
   * route see its events, so a missing delay proves no payment.
   */
  public static TransferDelay paidAtOnce(BridgeAddress route) {
    return new TransferDelay((tagOf(route) << NUMBER_BITS) | AT_ONCE, State.RELEASED, 0);
  }

  /**
   * Returns the record of a route's transfer that is neither paid nor waiting, although its entry
   * counts as executed. It has the number 0, because that of its void payout is unknown.
   */
  public static TransferDelay unpaid(BridgeAddress route) {
    return new TransferDelay(tagOf(route) << NUMBER_BITS, State.CANCELLED, 0);
  }

  /** Returns the delay of a route's payout from its release time and its arrival, in seconds. */
  public static TransferDelay ofRoute(long id, long readyAt, long arrivedAt) {
    if (readyAt >= AWAITS_VERIFIER_SECONDS) {
      return forVerifier(id);
    }
    return readyAt > arrivedAt
        ? new TransferDelay(id, State.LIMIT, TimeUnit.SECONDS.toMillis(readyAt))
        : new TransferDelay(id, State.PAUSE, 0);
  }

  /** Returns the delay of a route's payout that the verifier has yet to confirm. */
  public static TransferDelay forVerifier(long id) {
    return new TransferDelay(id, State.PAUSE, UNCONFIRMED);
  }

  /** Returns this delay after the verifier's confirmation. */
  public TransferDelay confirmed() {
    return isOpen() && isOfRoute() ? new TransferDelay(id, State.PAUSE, CONFIRMED) : this;
  }

  public boolean isOfRoute() {
    return isRouteId(id);
  }

  public boolean isOf(BridgeAddress route) {
    return id >>> NUMBER_BITS == tagOf(route);
  }

  public boolean wasPaidAtOnce() {
    return isOfRoute() ? numberOf(id) == AT_ONCE : equals(PAID_AT_ONCE);
  }

  /** Returns whether the payout waits for its route's verifier. */
  public boolean awaitsVerifier() {
    return isOfRoute() && state == State.PAUSE && untilMillis == UNCONFIRMED;
  }

  /** Returns whether the route's verifier has confirmed the payout, which is not released yet. */
  public boolean isConfirmed() {
    return isOfRoute() && state == State.PAUSE && untilMillis == CONFIRMED;
  }

  /** Returns whether the payout is still pending: neither released nor cancelled. */
  public boolean isOpen() {
    return state == State.LIMIT || state == State.PAUSE;
  }

  /** Returns a copy of this delay with the given final state. */
  public TransferDelay ended(State end) {
    // Nodes must report the same delay, whether or not they have seen a confirmation.
    return new TransferDelay(id, end, isOfRoute() ? 0 : untilMillis);
  }
}
