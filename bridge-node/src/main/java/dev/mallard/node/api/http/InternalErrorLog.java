package dev.mallard.node.api.http;

import dev.mallard.picsou.internal.limit.LogThrottle;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the errors that REST requests run into and that their responses must not reveal. The log is
 * throttled, so that clients cannot flood it.
 */
public final class InternalErrorLog {
  private static final Logger LOG = LoggerFactory.getLogger(InternalErrorLog.class);

  private final LogThrottle<String> throttle = new LogThrottle<>();

  /**
   * Logs a warning about an external failure, such as an RPC endpoint's, unless the same message
   * was logged recently.
   */
  public void warn(String message, IOException failure) {
    long times = throttle.recordEvent(message, System.nanoTime() / 1_000_000);
    if (times > 0) {
      LOG.warn("{}: {} ({} similar lines suppressed)", message, failure.getMessage(), times - 1);
    }
  }

  /** Logs an error, unless the same message was logged recently. */
  public void log(String message, Throwable fault) {
    long times = throttle.recordEvent(message, System.nanoTime() / 1_000_000);
    if (times > 0) {
      LOG.error("{} ({} similar lines suppressed)", message, times - 1, fault);
    }
  }
}
