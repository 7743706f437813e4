package dev.mallard.testnet.localnet;

import java.io.IOException;

/** A part of the network did not come up; the message says which, why, and where its log is. */
public final class StartFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Names part, reason and log. */
  public StartFailedException(String message) {
    super(message);
  }

  /** As above, with the cause. */
  public StartFailedException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Of a process, with the end of its log; {@code what} completes the sentence "chain-7 …". */
  static StartFailedException of(NetworkState.Running process, String what) {
    String log = "its log is " + process.log() + ", which ends:\n" + process.logTail();
    return new StartFailedException(process.name() + " " + what + "; " + log);
  }
}
