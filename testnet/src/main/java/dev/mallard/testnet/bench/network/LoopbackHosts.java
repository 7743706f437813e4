package dev.mallard.testnet.bench.network;

import dev.mallard.chain.http.internal.VertxSetup;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;

/** Runs all replicas on the loopback interface, where the CPU is the bottleneck. */
final class LoopbackHosts implements Hosts {
  /**
   * The number of event loops that all replicas share. With fewer, the busiest connections would
   * share one loop while a core stays idle.
   */
  private static final int EVENT_LOOPS = 2 * Runtime.getRuntime().availableProcessors() + 1;

  private final Vertx vertx =
      VertxSetup.builder(new VertxOptions().setEventLoopPoolSize(EVENT_LOOPS)).build();

  @Override
  public String address(int number) {
    return "127.0.0.1";
  }

  @Override
  public Vertx vertx(int number) {
    return vertx;
  }

  @Override
  public void run(int number, Work work) throws IOException {
    work.run();
  }

  @Override
  public void close() {
    var _ = vertx.close();
  }
}
