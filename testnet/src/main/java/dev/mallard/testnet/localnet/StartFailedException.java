package dev.mallard.testnet.localnet;

import java.io.IOException;

/**
 * Thrown when a part of the network fails to start. The message names the part, the reason and the
 * log file.
 */
public final class StartFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  public StartFailedException(String message) {
    super(message);
  }

  public StartFailedException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Returns an exception that quotes the end of a process's log.
   *
   * @param problem the failure, phrased to follow the process's name, as in "chain-7 …"
   */
  static StartFailedException of(NetworkState.Running process, String problem) {
    String log = "its log is " + process.log() + ", which ends with:\n" + process.logTail();
    return new StartFailedException(process.name() + " " + problem + "; " + log);
  }
}
