package dev.mallard.chain.evm;

import dev.mallard.chain.evm.internal.rpc.HttpEnvironment;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The network, clocks and threads that an {@link EvmConnector} uses. Fault-injection tests replace
 * them to run the connector in virtual time.
 */
public interface RpcEnvironment extends AutoCloseable {

  /** Carries JSON-RPC requests to one URL. */
  @FunctionalInterface
  interface Transport {

    /**
     * Returns the response's body, or fails as {@link
     * dev.mallard.chain.http.HttpEndpoint#post(byte[])} does.
     */
    byte[] post(byte[] request) throws IOException;

    /**
     * Returns text from the server with any API key of the endpoint's URL removed, so that it can
     * be logged. The default implementation returns the text unchanged.
     */
    default String redact(String text) {
      return text;
    }
  }

  /** A monotonic time source that can also sleep. A change of the wall clock does not affect it. */
  interface Timer {

    /** The timer of this JVM. */
    Timer SYSTEM =
        new Timer() {
          @Override
          public long nanoTime() {
            return System.nanoTime();
          }

          @Override
          public void sleep(Duration duration) throws InterruptedException {
            Thread.sleep(duration);
          }
        };

    /** Returns monotonic time in nanoseconds, like {@link System#nanoTime}. */
    long nanoTime();

    /** Blocks for the given duration, like {@link Thread#sleep(Duration)}. */
    void sleep(Duration duration) throws InterruptedException;
  }

  /** Returns an environment with HTTP, real time and virtual threads. */
  static RpcEnvironment system(RpcLimits limits) {
    return new HttpEnvironment(limits, InstantSource.system());
  }

  /** Returns a transport for the URL; sends nothing yet. */
  Transport connect(URI url, Duration timeout, int responseBytesMax);

  /** Returns the timer for timeouts and pauses. */
  Timer timer();

  /**
   * Returns the wall clock. The connector uses it only to judge the age of blocks, and to estimate
   * the chain's time between blocks.
   */
  InstantSource wallClock();

  /**
   * Returns a monotonic clock for measuring elapsed time. Its instants are not calendar times; only
   * their differences are meaningful.
   */
  default InstantSource steadyClock() {
    Timer timer = timer();
    return () -> Instant.EPOCH.plusNanos(timer.nanoTime());
  }

  /** Runs a blocking task in the background. The connector bounds the number of such tasks. */
  void execute(Runnable task);

  /**
   * Subscribes to new-head notifications at a WebSocket URL. The listener receives each new block's
   * hash, or empty if the notification has none.
   */
  void watchHeads(URI url, Consumer<Optional<Hash32>> listener);

  @Override
  void close();
}
