package dev.mallard.chain;

/**
 * The result of an entry on the destination chain ([DLV-1]). The codes are those of the Inbox
 * contract.
 */
public enum Outcome {
  /** The recipient was called and returned successfully. */
  EXECUTED(1),
  /** The recipient reverted, ran out of its gas limit or has no code. */
  FAILED(2),
  /** The deadline had passed; the recipient was not called. */
  EXPIRED(3);

  private final int code;

  Outcome(int code) {
    this.code = code;
  }

  /** Returns the byte that represents this outcome in {@code Delivered.outcomes}. */
  public int code() {
    return code;
  }

  /**
   * Returns the outcome with the given code. Throws {@code IllegalArgumentException} for an unknown
   * code.
   */
  public static Outcome ofCode(int code) {
    return switch (code) {
      case 1 -> EXECUTED;
      case 2 -> FAILED;
      case 3 -> EXPIRED;
      default -> throw new IllegalArgumentException("unknown outcome code " + code);
    };
  }
}
