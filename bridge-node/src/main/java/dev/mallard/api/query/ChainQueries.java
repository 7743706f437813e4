package dev.mallard.api.query;

import dev.mallard.api.http.ApiLimits;
import dev.mallard.api.http.Client;
import dev.mallard.api.http.Exchange;
import dev.mallard.api.http.FaultLog;
import dev.mallard.api.http.Problem;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.limit.TokenBucket;
import dev.mallard.limit.TokenBuckets;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * What unauthenticated clients make this node ask of chains ([G-4]): so many questions at once and
 * a second, for one client and for all together, or they could flood the chains' nodes through this
 * one. A slow chain delays no questions but those about itself.
 */
public final class ChainQueries implements AutoCloseable {
  /** From one chain to another. */
  private static final int QUOTES_AT_ONCE = 16;

  private static final int QUOTES_WAITING_MAX = 64;
  private static final int READS_WAITING_MAX = 4;
  private static final int CLIENT_PER_SECOND = 5;
  private static final int CLIENT_BURST = 20;
  private static final int ALL_PER_SECOND = 50;
  private static final int ALL_BURST = 100;

  private final BridgeGuide guide;
  private final BlockingExecutor reads;
  private final Map<StreamId, BlockingExecutor> quotes = new HashMap<>();
  private final FaultLog faults;
  private final TokenBuckets<Client> ofClient;
  private final TokenBucket ofAll;

  /** The guide is closed with this. */
  public ChainQueries(BridgeGuide guide, Executor eventLoop, ApiLimits limits, FaultLog faults) {
    this.guide = guide;
    ThreadFactory threads = Thread.ofVirtual().name("api-chains-", 0).factory();
    this.reads = new BlockingExecutor(threads, 1, READS_WAITING_MAX, eventLoop);
    for (RsmId from : guide.chains()) {
      for (RsmId to : guide.chains()) {
        if (!from.equals(to)) {
          quotes.put(
              new StreamId(from, to),
              new BlockingExecutor(threads, QUOTES_AT_ONCE, QUOTES_WAITING_MAX, eventLoop));
        }
      }
    }
    this.faults = faults;
    this.ofClient =
        new TokenBuckets<>(CLIENT_PER_SECOND, CLIENT_BURST, limits.clientsMax(), System::nanoTime);
    this.ofAll = new TokenBucket(ALL_PER_SECOND, ALL_BURST, System.nanoTime());
  }

  /** Whether both chains of a stream can be asked. */
  public boolean knows(StreamId stream) {
    return quotes.containsKey(stream);
  }

  /** Whether chains are known at all; if not, the problem has been sent. */
  public boolean checkChains(Exchange exchange) {
    if (guide.chains().isEmpty()) {
      exchange.sendProblem(Problem.NO_CHAIN_FILES);
      return false;
    }
    return true;
  }

  /**
   * Asks, and answers on the event loop; or says that too many do.
   *
   * @param stream between two of the guide's chains
   */
  public <T> void ask(
      Exchange exchange, StreamId stream, Callable<T> question, Consumer<T> answer) {
    ask(exchange, stream, question, answer, exchange::sendProblem);
  }

  /** Runs a query in the same way, but {@code onFailure} responds if the query throws. */
  public <T> void ask(
      Exchange exchange,
      StreamId stream,
      Callable<T> question,
      Consumer<T> answer,
      Consumer<Problem> onFailure) {
    if (!ofClient.isWithin(exchange.request().client())) {
      exchange.sendProblem(Problem.TOO_FAST);
    } else if (!ofAll.isWithin(1, System.nanoTime())
        || !Objects.requireNonNull(quotes.get(stream))
            .run(question, answer, cause -> onFailure.accept(problem(cause)))) {
      exchange.sendProblem(Problem.BUSY);
    }
  }

  /** Asks for many at once, now and then. */
  public <T> void read(Callable<T> question, Consumer<T> then, Consumer<Problem> onFailure) {
    if (!reads.run(question, then, cause -> onFailure.accept(problem(cause)))) {
      onFailure.accept(Problem.BUSY);
    }
  }

  private Problem problem(Exception cause) {
    if (cause instanceof IOException) {
      return Problem.CHAIN_AWAY;
    }
    faults.log("Asking the chains of api.chain-files failed; please report this", cause);
    return Problem.INTERNAL;
  }

  /** Returns when nothing is asked any more. */
  @Override
  public void close() {
    reads.close();
    quotes.values().forEach(BlockingExecutor::close);
    guide.close();
  }
}
