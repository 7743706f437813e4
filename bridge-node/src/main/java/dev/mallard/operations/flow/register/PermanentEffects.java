package dev.mallard.operations.flow.register;

/** The words in which the plans of all chain families name a connection's permanent effects. */
public final class PermanentEffects {
  public static final String FIRST_EPOCH =
      "once the first epoch begins, the administrator can no longer exclude a validator or change the stake rules";
  public static final String STREAM =
      "the stream's remote contracts, first epoch and bundle limits cannot be changed";
  public static final String REMOTE_SET =
      "this chain accepts the messages that these validators and their successors certify; only the recovery procedure replaces them";
  public static final String PEER = "the remote TokenBridge cannot be replaced";
  public static final String WRAPPED_TOKEN =
      "a wrapped token's name, symbol and decimals cannot be changed";
  public static final String DEPOSITS = "a registered token cannot be removed from the bridge";
  public static final String SLOTS = "the payment for slots is never refunded";
  public static final String LIMIT_REMOVAL =
      "any payouts that the limit has delayed become releasable at once, and a released payout cannot be cancelled";

  private PermanentEffects() {}
}
