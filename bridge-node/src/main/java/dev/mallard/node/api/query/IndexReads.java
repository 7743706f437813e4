package dev.mallard.node.api.query;

import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.Client;
import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.InternalErrorLog;
import dev.mallard.node.api.http.Problem;
import dev.mallard.picsou.internal.kv.StoreException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs blocking reads of the message index. Each client has at most one read running at a time, so
 * that its slow reads do not delay other clients ([G-4]).
 */
public final class IndexReads implements AutoCloseable {
  /**
   * The pause between two message index reads of one client, as a multiple of the earlier read's
   * duration. It stops one IP address from occupying a whole CPU core. {@link #PAUSE_NANOS_MAX}
   * caps the pause.
   */
  public static final int PAUSE_FACTOR = 3;

  public static final String BEFORE_REMEDY =
      "pass the previous page's next value unchanged, with the same other parameters; or omit it to"
          + " start at the newest message";

  /**
   * The longest pause between two message index reads of one client. The pause grows with the
   * earlier read's duration, and is capped so that a slow disk does not penalize the client.
   */
  private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

  private final ScheduledExecutorService eventLoop;
  private final BlockingExecutor executor;
  private final InternalErrorLog errorLog;
  private final int waitingMax;

  /**
   * Each client's queued reads. A client has an entry while one of its reads is running, and during
   * the pause that is enforced after that read.
   */
  private final Map<Client, Queue<Runnable>> clients = new HashMap<>();

  /** Creates the reader threads. Results are delivered on the given event loop. */
  public IndexReads(
      ScheduledExecutorService eventLoop, ApiLimits limits, InternalErrorLog errorLog) {
    this.eventLoop = eventLoop;
    this.waitingMax = limits.readsWaitingMax();
    this.executor =
        new BlockingExecutor(
            Thread.ofPlatform().daemon().name("api-index-", 0).factory(),
            limits.readThreads(),
            limits.readsWaitingMax(),
            eventLoop);
    this.errorLog = errorLog;
  }

  /**
   * Runs {@code read} on a worker thread and passes its result to {@code onResult} on the event
   * loop. Sends an error response instead if a queue is full or the read fails.
   *
   * @param read the read, which throws {@code IllegalArgumentException} if the request's pagination
   *     parameter {@code before} is invalid
   */
  public <T> void read(Exchange exchange, Callable<T> read, Consumer<T> onResult) {
    Client client = exchange.request().client();
    Queue<Runnable> waiting = clients.get(client);
    if (waiting == null) {
      clients.put(client, new ArrayDeque<>());
      begin(exchange, read, onResult);
    } else if (waiting.size() + 1 < waitingMax) {
      waiting.add(() -> begin(exchange, read, onResult));
    } else {
      exchange.sendProblem(Problem.BUSY);
    }
  }

  private <T> void begin(Exchange exchange, Callable<T> read, Consumer<T> onResult) {
    Client client = exchange.request().client();
    Callable<T> readAndScheduleNext =
        () -> {
          long began = System.nanoTime();
          try {
            return read.call();
          } finally {
            long pause = Math.min(PAUSE_NANOS_MAX, PAUSE_FACTOR * (System.nanoTime() - began));
            var _ = eventLoop.schedule(() -> beginNext(client), pause, TimeUnit.NANOSECONDS);
          }
        };
    if (!executor.trySubmit(readAndScheduleNext, onResult, cause -> onFailure(exchange, cause))) {
      exchange.sendProblem(Problem.BUSY);
      beginNext(client);
    }
  }

  private void beginNext(Client client) {
    Queue<Runnable> waiting = clients.get(client);
    Runnable next = waiting == null ? null : waiting.poll();
    if (next == null) {
      clients.remove(client);
    } else {
      next.run();
    }
  }

  /**
   * Runs a read of the message index for the server itself, without the per-client queue and
   * pauses. Returns false if the queue is full, in which case the caller must retry later.
   */
  public <T> boolean read(Callable<T> read, Consumer<T> onResult, Runnable onFailure) {
    return executor.trySubmit(
        read,
        onResult,
        cause -> {
          log(cause);
          onFailure.run();
        });
  }

  private void onFailure(Exchange exchange, Exception cause) {
    if (cause instanceof IllegalArgumentException) {
      // A read throws this exception if the pagination parameter "before" is invalid.
      exchange.parameters().addError("before", BEFORE_REMEDY);
      exchange.checkParameters();
    } else {
      log(cause);
      exchange.sendProblem(
          cause instanceof StoreException ? Problem.INDEX_UNREADABLE : Problem.INTERNAL);
    }
  }

  private void log(Exception cause) {
    errorLog.log(
        cause instanceof StoreException
            ? "The message index cannot be read; check the disk"
            : "Reading the message index failed; please report this",
        cause);
  }

  /** Interrupts the running reads and waits until they have ended. */
  @Override
  public void close() {
    executor.close();
  }
}
