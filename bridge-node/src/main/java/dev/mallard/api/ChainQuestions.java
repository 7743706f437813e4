package dev.mallard.api;

import dev.mallard.evm.client.ChainFile;
import dev.mallard.setup.BridgeGuide;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What strangers make this node ask of chains ([G-4]): so many questions at once and a second, for
 * one client and for all together, or they could flood the chains' nodes through this one. A slow
 * chain delays no questions but those about itself.
 */
final class ChainQuestions implements AutoCloseable {
  /** From one chain to another. */
  private static final int QUOTES_AT_ONCE = 16;

  private static final int QUOTES_WAITING_MAX = 64;
  private static final int READS_WAITING_MAX = 4;
  private static final int CLIENT_PER_SECOND = 5;
  private static final int CLIENT_BURST = 20;
  private static final int ALL_PER_SECOND = 50;
  private static final int ALL_BURST = 100;

  /** Stands for all. */
  private static final Client ALL = new Client(0, 0);

  private final BridgeGuide guide;
  private final Errands reads;
  private final Map<StreamId, Errands> quotes = new HashMap<>();
  private final FaultLog faults;
  private final RateLimit ofClient;
  private final RateLimit ofAll;

  ChainQuestions(
      BridgeGuide guide,
      Executor eventLoop,
      ApiLimits limits,
      FaultLog faults,
      LongSupplier nanoClock) {
    this.guide = guide;
    ThreadFactory threads = Thread.ofVirtual().name("api-chains-", 0).factory();
    this.reads = new Errands(threads, 1, READS_WAITING_MAX, eventLoop);
    for (ChainFile from : guide.chains()) {
      for (ChainFile to : guide.chains()) {
        if (!from.id().equals(to.id())) {
          quotes.put(
              new StreamId(from.id(), to.id()),
              new Errands(threads, QUOTES_AT_ONCE, QUOTES_WAITING_MAX, eventLoop));
        }
      }
    }
    this.faults = faults;
    this.ofClient = new RateLimit(CLIENT_PER_SECOND, CLIENT_BURST, limits.clientsMax(), nanoClock);
    this.ofAll = new RateLimit(ALL_PER_SECOND, ALL_BURST, 1, nanoClock);
  }

  BridgeGuide guide() {
    return guide;
  }

  /** Whether both chains of a stream can be asked. */
  boolean knows(StreamId stream) {
    return quotes.containsKey(stream);
  }

  /** Whether chains are known at all; if not, the problem has been sent. */
  boolean checkChains(Exchange exchange) {
    if (guide.chains().isEmpty()) {
      exchange.sendProblem(Problem.noChainFiles());
      return false;
    }
    return true;
  }

  /**
   * Asks, and answers on the event loop; or says that too many do.
   *
   * @param stream between two of the guide's chains
   */
  <T> void ask(Exchange exchange, StreamId stream, Callable<T> question, Consumer<T> answer) {
    if (!ofClient.isWithin(exchange.request().client())) {
      exchange.sendProblem(Problem.tooFast());
    } else if (!ofAll.isWithin(ALL)
        || !Objects.requireNonNull(quotes.get(stream))
            .run(question, answer, cause -> exchange.sendProblem(problem(cause)))) {
      exchange.sendProblem(Problem.busy());
    }
  }

  /** Asks for many at once, now and then. */
  <T> void read(Callable<T> question, Consumer<T> then, Consumer<Problem> onFailure) {
    if (!reads.run(question, then, cause -> onFailure.accept(problem(cause)))) {
      onFailure.accept(Problem.busy());
    }
  }

  private Problem problem(Exception cause) {
    if (cause instanceof IOException) {
      return Problem.chainAway();
    }
    faults.log("Asking the chains of api.chain-files failed; please report this", cause);
    return Problem.internal();
  }

  /** Returns when nothing is asked any more. */
  @Override
  public void close() {
    reads.close();
    quotes.values().forEach(Errands::close);
    guide.close();
  }
}
