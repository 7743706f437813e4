package dev.mallard.chain.algorand.internal.transactions;

import java.util.Arrays;

/** The action that an application call takes besides running a program. */
public enum OnCompletion {
  NO_OP(0),
  OPT_IN(1),
  CLOSE_OUT(2),
  CLEAR_STATE(3),
  UPDATE(4),
  DELETE(5);

  private final int code;

  OnCompletion(int code) {
    this.code = code;
  }

  /**
   * Returns the action that a transaction encodes as the given number.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static OnCompletion of(long code) {
    return Arrays.stream(values())
        .filter(action -> action.code == code)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown OnCompletion " + code));
  }

  int code() {
    return code;
  }
}
