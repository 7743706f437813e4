package dev.mallard.node.api.query;

import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.Client;
import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.InternalErrorLog;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.reload.View;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.picsou.internal.limit.TokenBuckets;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Runs the chain queries that REST clients trigger, and limits them so that clients cannot flood
 * the chains' RPC endpoints through this node ([G-4]).
 *
 * <p>Queries passed to {@code submit} are rate-limited per client and in total. Each stream has its
 * own bounded executor, so a slow chain delays only the queries that involve it.
 */
public final class ChainQueries implements AutoCloseable {
  /** The maximum number of concurrent queries per stream. */
  private static final int CONCURRENT_QUERIES_MAX = 16;

  private static final int QUERIES_WAITING_MAX = 64;
  private static final int READS_WAITING_MAX = 4;
  private static final int CLIENT_PER_SECOND = 5;
  private static final int CLIENT_BURST = 20;
  private static final int ALL_PER_SECOND = 50;
  private static final int ALL_BURST = 100;

  private final View<BridgeGuide> guide;
  private final Executor eventLoop;
  private final ThreadFactory threads = Thread.ofVirtual().name("api-chains-", 0).factory();
  private final BlockingExecutor reads;
  private final Map<StreamId, BlockingExecutor> streamExecutors = new ConcurrentHashMap<>();
  private final InternalErrorLog errorLog;
  private final TokenBuckets<Client> clientRates;
  private final TokenBucket totalRate;
  private final AtomicLong reloads = new AtomicLong();

  /** Creates the executors. {@link #close} also closes {@code guide}. */
  public ChainQueries(
      View<BridgeGuide> guide, Executor eventLoop, ApiLimits limits, InternalErrorLog errorLog) {
    this.guide = guide;
    this.reads = new BlockingExecutor(threads, 1, READS_WAITING_MAX, eventLoop);
    this.eventLoop = eventLoop;
    this.errorLog = errorLog;
    this.clientRates =
        new TokenBuckets<>(CLIENT_PER_SECOND, CLIENT_BURST, limits.clientsMax(), System::nanoTime);
    this.totalRate = new TokenBucket(ALL_PER_SECOND, ALL_BURST, System.nanoTime());
  }

  /**
   * Returns whether {@code api.chain-files} covers both chains of the stream, so that they can be
   * queried.
   */
  public boolean canQuery(StreamId stream) {
    return guide
        .get(BridgeGuide::chains)
        .containsAll(List.of(stream.source(), stream.destination()));
  }

  /**
   * Counts a configuration reload. The configured chains and contracts may have changed, so the
   * results of earlier queries must not be reused. May be called from any thread.
   */
  public void onReload() {
    reloads.incrementAndGet();
  }

  /**
   * Returns the number of configuration reloads. A cached query result is valid only while this
   * number is unchanged.
   */
  public long reloads() {
    return reloads.get();
  }

  /** Returns whether any chains are configured. If not, also responds with status 404. */
  public boolean checkChains(Exchange exchange) {
    if (guide.get(BridgeGuide::chains).isEmpty()) {
      exchange.sendProblem(Problem.NO_CHAIN_FILES);
      return false;
    }
    return true;
  }

  /**
   * Runs a client's query and passes its result to {@code onResult} on the event loop. Sends an
   * error response instead if a rate limit is exceeded, the stream's queue is full, or the query
   * fails.
   *
   * @param stream a stream for which {@link #canQuery} is true
   */
  public <T> void submit(
      Exchange exchange, StreamId stream, Callable<T> query, Consumer<T> onResult) {
    submit(exchange, stream, query, onResult, exchange::sendProblem);
  }

  /**
   * Runs a client's query and passes its result to {@code onResult} on the event loop. If the query
   * throws, {@code onFailure} must send the response. If a rate limit is exceeded or the stream's
   * queue is full, this method sends the error response itself.
   */
  public <T> void submit(
      Exchange exchange,
      StreamId stream,
      Callable<T> query,
      Consumer<T> onResult,
      Consumer<Problem> onFailure) {
    if (!clientRates.tryAcquire(exchange.request().client())) {
      exchange.sendProblem(Problem.RATE_LIMITED);
    } else if (!totalRate.tryAcquire(1, System.nanoTime())
        || !streamExecutors
            .computeIfAbsent(
                stream,
                _ ->
                    new BlockingExecutor(
                        threads, CONCURRENT_QUERIES_MAX, QUERIES_WAITING_MAX, eventLoop))
            .trySubmit(query, onResult, cause -> onFailure.accept(problem(cause)))) {
      exchange.sendProblem(Problem.BUSY);
    }
  }

  /**
   * Runs a chain query whose result is cached for all clients, so the request rate limits do not
   * apply to it. Calls {@code onResult} on the event loop, or {@code onFailure} if the query throws
   * or too many such queries are pending.
   */
  public <T> void read(Callable<T> query, Consumer<T> onResult, Consumer<Problem> onFailure) {
    if (!reads.trySubmit(query, onResult, cause -> onFailure.accept(problem(cause)))) {
      onFailure.accept(Problem.BUSY);
    }
  }

  private Problem problem(Exception cause) {
    if (cause instanceof IOException failure) {
      errorLog.warn("A REST request could not read a chain in api.chain-files", failure);
      return Problem.CHAIN_UNREACHABLE;
    }
    errorLog.log("Querying the chains in api.chain-files failed; please report this", cause);
    return Problem.INTERNAL;
  }

  /**
   * Interrupts the running queries, waits until they have ended, and closes the {@link
   * BridgeGuide}.
   */
  @Override
  public void close() {
    reads.close();
    streamExecutors.values().forEach(BlockingExecutor::close);
    guide.run(BridgeGuide::close);
  }
}
