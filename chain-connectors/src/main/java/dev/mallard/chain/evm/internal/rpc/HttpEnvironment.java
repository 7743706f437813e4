package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The production {@link RpcEnvironment}, with the JDK's HTTP client and real threads. */
public final class HttpEnvironment implements RpcEnvironment {

  /**
   * The maximum number of HTTP client threads ([G-4]). Callers wait for their responses, which
   * normally keeps the number of tasks far below it. If all threads are busy, a task runs on the
   * thread that submits it.
   */
  private static final int THREADS_MAX = 64;

  private static final long THREAD_IDLE_SECONDS = 60;

  private final RpcLimits limits;
  private final InstantSource clock;

  /**
   * The HTTP client's executor. It uses platform threads, because its tasks are short, numerous and
   * mostly sequential.
   */
  private final ExecutorService executor =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          THREAD_IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("rpc-", 0).daemon().factory(),
          new ThreadPoolExecutor.CallerRunsPolicy());

  private final HttpClient http;

  /**
   * The client for {@linkplain #isDirect direct} URLs. It writes on the caller's thread and reads
   * on its selector thread, which saves several thread switches for each request.
   */
  private final HttpClient direct;

  private final List<NewHeadSubscription> subscriptions = new CopyOnWriteArrayList<>();

  /**
   * Creates an environment. If {@code clock} is not the system clock, as in tests, it also replaces
   * the monotonic clock, so that advancing it makes deadlines pass.
   */
  public HttpEnvironment(RpcLimits limits, InstantSource clock) {
    this.limits = limits;
    this.clock = clock;
    this.http = HttpEndpoint.client(limits.connectTimeout()).executor(executor).build();
    this.direct = HttpEndpoint.client(limits.connectTimeout()).executor(Runnable::run).build();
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
    return transport(
        new HttpEndpoint(
            url,
            isDirect(url, ProxySelector.getDefault()) ? direct : http,
            timeout,
            responseBytesMax));
  }

  /**
   * Returns whether a URL is plain HTTP to an IP address, without a proxy. Other requests can block
   * in a DNS lookup or a certificate check, which would outlast their timeout and stall other
   * endpoints.
   */
  static boolean isDirect(URI url, @Nullable ProxySelector proxies) {
    try {
      InetAddress _ = InetAddress.ofLiteral(String.valueOf(url.getHost()));
    } catch (IllegalArgumentException hostName) {
      return false;
    }
    return "http".equalsIgnoreCase(url.getScheme())
        && (proxies == null || proxies.select(url).equals(List.of(Proxy.NO_PROXY)));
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

  /**
   * Runs the task on a new virtual thread. The HTTP client's pool is not used, because tasks that
   * wait for responses could exhaust it.
   */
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
    http.shutdownNow();
    direct.shutdownNow();
    executor.shutdownNow();
  }
}
