package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The production {@link RpcEnvironment}, with real connections and threads. */
public final class HttpEnvironment implements RpcEnvironment {
  private final RpcLimits limits;
  private final InstantSource clock;
  private final HttpTransport http;
  private final List<NewHeadSubscription> subscriptions = new CopyOnWriteArrayList<>();

  /**
   * Creates an environment. If {@code clock} is not the system clock, as in tests, it also replaces
   * the monotonic clock, so that advancing it makes deadlines pass.
   */
  public HttpEnvironment(RpcLimits limits, InstantSource clock) {
    this.limits = limits;
    this.clock = clock;
    this.http = HttpTransport.forRpcs(limits.connectTimeout());
  }

  static Transport transport(HttpEndpoint endpoint) {
    return new Transport() {
      @Override
      public byte[] post(byte[] request) throws IOException {
        return endpoint.post(request);
      }

      @Override
      public String redact(String text) {
        return endpoint.redact(text);
      }
    };
  }

  @Override
  public Transport connect(URI url, Duration timeout, int responseBytesMax) {
    return transport(new HttpEndpoint(url, http, timeout, responseBytesMax));
  }

  @Override
  public Timer timer() {
    return Timer.SYSTEM;
  }

  @Override
  public InstantSource wallClock() {
    return clock;
  }

  @Override
  public InstantSource steadyClock() {
    return clock.equals(InstantSource.system()) ? RpcEnvironment.super.steadyClock() : clock;
  }

  @Override
  public void execute(Runnable task) {
    Thread.ofVirtual().name("rpc-background").start(task);
  }

  @Override
  public void watchHeads(URI url, Consumer<Optional<Hash32>> listener) {
    NewHeadSubscription subscription = new NewHeadSubscription(url, http, limits, listener);
    subscriptions.add(subscription);
    subscription.start();
  }

  @Override
  public void close() {
    subscriptions.forEach(NewHeadSubscription::close);
    http.close();
  }
}
