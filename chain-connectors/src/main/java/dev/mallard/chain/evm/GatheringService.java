package dev.mallard.chain.evm;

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
final class GatheringService extends EndpointWeb3jService {
  private static final int WAITING_MAX = 4_096;

  /** The maximum time from queuing a call to receiving its response. */
  private static final Duration PATIENCE = Duration.ofSeconds(6);

  private final RpcEndpoint node;
  private final BlockingQueue<Question> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

  /**
   * Runs one round of batches at a time and queues at most one more. Further tasks can be
   * discarded, because the queued round sends every call that arrives before it starts.
   */
  private final ExecutorService rounds =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          Thread.ofVirtual().name("chain-questions").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private record Question(RpcCall call, CompletableFuture<RpcAnswer> answer) {}

  GatheringService(RpcEndpoint node) {

    this.node = node;
  }

  @Override
  RpcAnswer ask(RpcCall call) throws IOException {
    Question question = new Question(call, new CompletableFuture<>());
    if (!waiting.offer(question)) {
      throw new IOException(node.name() + ": too many questions wait for it");
    }
    rounds.execute(this::askAll);
    return await(question);
  }

  private void askAll() {
    List<Question> together = new ArrayList<>();
    while (waiting.drainTo(together, RpcEndpoint.BATCH_CALLS_MAX) > 0) {
      ask(together);
      together.clear();
    }
  }

  private void ask(List<Question> together) {
    try {
      List<RpcAnswer> answers = node.ask(together.stream().map(Question::call).toList());
      for (int i = 0; i < answers.size(); i++) {
        together.get(i).answer().complete(answers.get(i));
      }
    } catch (IOException | RuntimeException failed) {
      together.forEach(question -> question.answer().completeExceptionally(failed));
    }
  }

  private RpcAnswer await(Question question) throws IOException {
    try {
      return question.answer().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (TimeoutException late) {
      throw new IOException(
          node.name() + ": no response within " + PATIENCE.toSeconds() + " s", late);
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
