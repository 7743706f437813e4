package dev.mallard.picsou;

/**
 * The replica has stopped, because its disk or its {@link Receiver} has failed. Remove the cause,
 * close the replica, and start a new one on the same data folder.
 */
public final class HaltedException extends IllegalStateException {
  HaltedException(String message, Throwable cause) {
    super("the replica has halted: " + message, cause);
  }
}
