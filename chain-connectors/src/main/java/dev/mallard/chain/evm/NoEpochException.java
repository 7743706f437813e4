package dev.mallard.chain.evm;

import java.io.IOException;

/** Nobody validates on a chain yet: its administrator has not begun the first epoch. */
public final class NoEpochException extends IOException {
  private static final long serialVersionUID = 1L;

  /** What to do about it. */
  public static final String REMEDY = "wait until the administrators have run `mallard connect`";

  NoEpochException(String what) {
    super(what + ": " + REMEDY);
  }
}
