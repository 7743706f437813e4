package dev.mallard.picsou.internal.host;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the event loops of the peer network. Must not be used on an event loop. */
public final class PeerVertx {
  private static final Logger LOG = LoggerFactory.getLogger(PeerVertx.class);
  private static final int EVENT_LOOPS = 2;
  private static final long BLOCKED_CHECK_MILLIS = 15_000;
  private static final long SECONDS_MAX = 30;

  private PeerVertx() {}

  /** Starts Vert.x without its file cache, which would need a writable temporary folder. */
  public static Vertx start() {
    return Vertx.vertx(
        new VertxOptions()
            .setFileSystemOptions(
                new FileSystemOptions()
                    .setClassPathResolvingEnabled(false)
                    .setFileCachingEnabled(false))
            .setEventLoopPoolSize(EVENT_LOOPS)
            .setWorkerPoolSize(EVENT_LOOPS)
            .setInternalBlockingPoolSize(EVENT_LOOPS)
            .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS)
            .setPreferNativeTransport(true));
  }

  /** Stops Vert.x, and only logs a failure. */
  public static void close(Vertx vertx) {
    try {
      await(vertx.close());
    } catch (IOException e) {
      LOG.warn("the event loops did not shut down gracefully: {}", e.getMessage());
    }
  }

  /** Waits for a step of starting or stopping. */
  public static <T extends @Nullable Object> T await(Future<T> future) throws IOException {
    try {
      return future.toCompletionStage().toCompletableFuture().get(SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException io
          ? io
          : new IOException(String.valueOf(e.getCause()), e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("not finished within " + SECONDS_MAX + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting", e);
    }
  }
}
