package dev.mallard.testnet.scenarios.demo;

import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.DemoTransferRequest;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Repeatedly sends one transfer in each direction until it is stopped, so that every block has
 * transfers and no node is idle when it is killed.
 */
public final class SteadyTraffic {
  private static final Duration PAUSE = Duration.ofMillis(400);

  private final TokenBridgeClient bridge;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<Void> end;

  /**
   * Starts sending transfers. The caller must not use {@code bridge} until {@link #stop} returns.
   * The sender has its own thread, because it could otherwise occupy the common pool's only thread,
   * which the JDK needs to report process exits.
   */
  public SteadyTraffic(TokenBridgeClient bridge) {
    this.bridge = bridge;
    this.end =
        CompletableFuture.runAsync(this::send, task -> Thread.ofPlatform().daemon().start(task));
  }

  private void send() {
    try {
      while (!stopped.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
        for (int side = 0; side < 2; side++) {
          bridge.send(
              new DemoTransferRequest(
                  new Route(side, 1 - side),
                  DemoTransferRequest.NATIVE,
                  BigInteger.ONE,
                  bridge.user(),
                  0,
                  "0x"));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted between transfers", e);
    }
  }

  /**
   * Stops sending and waits until the last transfer is submitted.
   *
   * @throws IOException if a transfer could not be submitted
   */
  public void stop() throws IOException {
    stopped.countDown();
    try {
      end.join();
    } catch (CompletionException e) {
      throw new IOException("sending a transfer failed", e);
    }
  }
}
