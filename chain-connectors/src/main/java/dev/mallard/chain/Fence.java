package dev.mallard.chain;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Stops a call that the node has abandoned. The node runs each blocking call of its follower and
 * submitters behind a fence, and closes the fence when it gives up waiting. A connector wraps each
 * request to its chain in {@link #request}, so that such a call, should it ever continue, sends
 * nothing more and records no response. Thread-safe.
 */
public final class Fence {
  private static final ScopedValue<Fence> CURRENT = ScopedValue.newInstance();

  private final AtomicLong requests = new AtomicLong();
  private volatile boolean isClosed;
  private volatile Duration allowance = Duration.ZERO;

  /** A blocking operation. */
  @FunctionalInterface
  public interface Request<T, E extends Exception> {
    T run() throws E;
  }

  /** Unwinds an abandoned call. It is an error, so that no connector handles it as a failure. */
  public static final class ClosedError extends Error {
    private static final long serialVersionUID = 1L;

    private ClosedError() {
      super("the node has abandoned this call", null, false, false);
    }
  }

  /**
   * Runs one request of the current thread's call. A completed request also shows that a slow call
   * is not stuck. On a thread without a fence, this only runs the request.
   *
   * @throws ClosedError if the call is abandoned before or during the request
   */
  public static <T, E extends Exception> T request(Request<T, E> request) throws E {
    return request(Duration.ZERO, request);
  }

  /**
   * Runs a request that may be slow. If requests are nested, the innermost one's allowance applies.
   *
   * @param allowance how long the request may take, in addition to the node's limit for a stall
   * @throws ClosedError if the call is abandoned before or during the request
   */
  public static <T, E extends Exception> T request(Duration allowance, Request<T, E> request)
      throws E {
    if (!CURRENT.isBound()) {
      return request.run();
    }
    Fence fence = CURRENT.get();
    fence.requireOpen();
    Duration outer = fence.allowance;
    fence.allowance = allowance;
    try {
      return request.run();
    } finally {
      fence.requests.incrementAndGet();
      fence.allowance = outer;
      fence.requireOpen();
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new ClosedError();
    }
  }

  /** Runs a call on the current thread, behind this fence. */
  public <T, E extends Exception> T run(Request<T, E> call) throws E {
    requireOpen();
    return ScopedValue.where(CURRENT, this).call(call::run);
  }

  /** Returns the number of requests that have ended behind this fence. */
  public long requests() {
    return requests.get();
  }

  /** Returns the allowance of the request in progress, or zero. */
  public Duration allowance() {
    return allowance;
  }

  public void close() {
    isClosed = true;
  }

  public boolean isClosed() {
    return isClosed;
  }
}
