package dev.mallard.watcher;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.HttpListener;
import dev.mallard.node.api.http.InternalErrorLog;
import dev.mallard.node.api.http.WebUi;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.watcher.webhook.Receiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A running watcher of two or more chains. It is safe to kill at any instant. */
public final class WatchService implements AutoCloseable {
  private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofSeconds(1);

  /**
   * The threads allowed for each pair of chains: twice what its loops and pollers need with eight
   * endpoints on each chain.
   */
  private static final int CONNECTION_THREADS_MAX = 512;

  /**
   * The further threads allowed for each token route and source chain, so that slow routes leave
   * threads for sending pauses.
   */
  private static final int LINK_THREADS_MAX = 64;

  private final ThreadPoolExecutor threads;
  private final int chainCount;

  private final Chains chains = new Chains(Access.COMMAND);
  private final HttpListener listener = new HttpListener();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private final WatchStore store;

  private WatchService(WatchStore store, int chainCount) {
    this.store = store;
    this.chainCount = chainCount;
    this.threads =
        new ThreadPoolExecutor(
            0,
            threadsMax(chainCount, 0),
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Thread.ofPlatform().name("watch-", 1).daemon().factory());
  }

  private static int threadsMax(int chainCount, int routeCount) {
    long remotes = chainCount - 1L;
    long needed =
        chainCount * remotes / 2 * CONNECTION_THREADS_MAX + routeCount * remotes * LINK_THREADS_MAX;
    return Math.clamp(needed, 1, Integer.MAX_VALUE);
  }

  /**
   * Raises the thread pool's size for this many token routes. It never lowers it, because the tasks
   * of a removed route may still run.
   */
  private void allowThreadsFor(int routeCount) {
    threads.setMaximumPoolSize(
        Math.max(threads.getMaximumPoolSize(), threadsMax(chainCount, routeCount)));
  }

  /** The watcher's data folder, the settings of its REST server, and the webhook for its alerts. */
  public record Outputs(Path folder, NodeConfig.Api api, Optional<Receiver> webhook) {}

  /** Starts watching. An unreachable chain is an alert, not a failure. */
  public static WatchService start(
      WatchSettings settings, List<WatchedEndpoints> watched, Outputs outputs) throws IOException {
    Set<String> inboxes = watched.stream().map(WatchedEndpoints::inbox).collect(Collectors.toSet());
    WatchService service =
        new WatchService(WatchStore.open(outputs.folder(), inboxes), watched.size());
    try {
      service.run(settings, watched, outputs);
      return service;
    } catch (IOException failed) {
      service.close();
      throw failed;
    }
  }

  /** Posts a test alert as a watcher would, and fails unless the receiver accepts it. */
  public static void sendTestAlert(Receiver receiver) throws IOException {
    Webhook.sendTest(receiver, InstantSource.system().instant());
  }

  private void run(WatchSettings settings, List<WatchedEndpoints> watched, Outputs outputs)
      throws IOException {
    InstantSource clock = InstantSource.system();
    Alerts alerts = new Alerts(store, clock, outputs.webhook().map(Receiver::format));
    WatchContext context = new WatchContext(settings, clock, threads, store, alerts);
    NetworkWatch network = new NetworkWatch(context, chains, watched);
    allowThreadsFor(network.routeCount());
    listen(outputs.api(), new WatchRoutes(network::state, alerts));

    Consumer<StreamWatch> start = stream -> repeat(settings.poll(), stream::poll);
    network.state().streams().forEach(start);
    repeat(
        HOUSEKEEPING_INTERVAL,
        () -> {
          try {
            network.poll().forEach(start);
          } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
          }
          allowThreadsFor(network.routeCount());
          alerts.update("store", store.alert().stream().toList());
        });
    if (outputs.webhook().isPresent()) {
      Webhook webhook =
          new Webhook(
              context, outputs.webhook().get(), watched.get(0).id() + "-" + watched.get(1).id());
      repeat(HOUSEKEEPING_INTERVAL, webhook::send);
    }
  }

  private void listen(NodeConfig.Api api, WatchRoutes routes) throws IOException {
    try {
      listener.listen(
          api, ApiLimits.defaults(), routes.operations(), WebUi.none(), new InternalErrorLog());
    } catch (IOException refused) {
      throw new IOException(
          "check --api-host, --api-port and --api-token-file: " + refused.getMessage(), refused);
    }
  }

  private void repeat(Duration interval, Runnable work) {
    threads.execute(() -> {
      Thread.currentThread().setUncaughtExceptionHandler((_, bug) -> failure.complete(bug));
      try {
        while (!threads.isShutdown()) {
          work.run();
          Thread.sleep(interval);
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Blocks until a loop has died. The process must then exit, so that it is restarted. */
  public Throwable awaitFailure() {
    return failure.join();
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    listener.close();
    chains.close();
    store.close();
  }
}
