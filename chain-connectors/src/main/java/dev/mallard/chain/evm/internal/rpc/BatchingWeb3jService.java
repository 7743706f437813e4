package dev.mallard.chain.evm.internal.rpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A web3j service that batches the calls of concurrent callers. Calls that arrive while a request
 * is in flight are queued and sent together in the next request, so many callers wait hardly longer
 * than a single one.
 */
public final class BatchingWeb3jService extends EndpointWeb3jService {
  private static final int WAITING_MAX = 4_096;

  /** The maximum time from queuing a call to receiving its response. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(6);

  private final RpcEndpoint node;
  private final BlockingQueue<QueuedCall> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  /**
   * Runs the task that sends all queued calls. One such task runs at a time, and at most one waits.
   * Further tasks are discarded, because the waiting task will send their calls too.
   */
  private final ExecutorService rounds =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofVirtual().name("rpc-batches").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private record QueuedCall(RpcCall call, CompletableFuture<RpcResponse> response) {}

  public BatchingWeb3jService(RpcEndpoint node) {

    this.node = node;
  }

  @Override
  public RpcResponse dispatch(RpcCall call) throws IOException {
    QueuedCall queued = new QueuedCall(call, new CompletableFuture<>());
    if (!waiting.offer(queued)) {
      throw new IOException(node.name() + ": too many queued requests");
    }
    rounds.execute(this::sendQueued);
    return await(queued);
  }

  private void sendQueued() {
    List<QueuedCall> batch = new ArrayList<>();
    while (waiting.drainTo(batch, RpcEndpoint.BATCH_CALLS_MAX) > 0) {
      dispatch(batch);
      batch.clear();
    }
  }

  private void dispatch(List<QueuedCall> batch) {
    try {
      List<RpcResponse> responses = node.send(batch.stream().map(QueuedCall::call).toList());
      for (int i = 0; i < responses.size(); i++) {
        batch.get(i).response().complete(responses.get(i));
      }
    } catch (IOException | RuntimeException failed) {
      batch.forEach(queued -> queued.response().completeExceptionally(failed));
    }
  }

  private RpcResponse await(QueuedCall queued) throws IOException {
    try {
      return queued.response().get(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (TimeoutException timeout) {
      throw new IOException(
          node.name() + ": no response within " + RESPONSE_TIMEOUT.toSeconds() + " s", timeout);
    } catch (ExecutionException failed) {
      throw new IOException(
          node.name() + ": " + Objects.requireNonNullElse(failed.getCause(), failed).getMessage(),
          failed);
    }
  }

  @Override
  public void close() {
    rounds.shutdownNow();
  }
}
