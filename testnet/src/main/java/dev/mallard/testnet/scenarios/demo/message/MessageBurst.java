package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/** A load test that sends many messages at once, and measures the throughput of each direction. */
public final class MessageBurst {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final LocalNetwork network;
  private final MessageExchange exchange;
  private final int messages;

  /** The measurements of a burst. */
  public record Result(List<Direction> directions) {
    public Result {
      directions = List.copyOf(directions);
    }
  }

  /**
   * The measurements of one direction. Times count from the submission of the first message.
   *
   * @param blocks the destination's blocks from the first execution to the last, both included
   */
  public record Direction(
      String stream, int messages, double submitSeconds, double executeSeconds, long blocks) {
    /** Returns the measurements as a human-readable line. */
    public String line() {
      return String.format(
          Locale.ROOT,
          "%s: %d messages submitted after %.1f s, executed after %.1f s (%.1f/s), within %d blocks (%.1f a block)",
          stream,
          messages,
          submitSeconds,
          executeSeconds,
          messages / executeSeconds,
          blocks,
          (double) messages / blocks);
    }
  }

  private MessageBurst(LocalNetwork network, MessageExchange exchange, int messages) {
    this.network = network;
    this.exchange = exchange;
    this.messages = messages;
  }

  /**
   * Sends the given number of messages in each direction, and waits until the sender has been told
   * the outcome of each.
   *
   * @param isSimultaneous whether to load both directions at once, and not one after the other
   * @throws IOException if a message fails, or a step takes more than ten minutes
   */
  public static Result run(
      LocalNetwork network, int messages, boolean isSimultaneous, Progress progress)
      throws IOException {
    try (MessageExchange exchange = new MessageExchange(network.state())) {
      MessageBurst burst = new MessageBurst(network, exchange, messages);
      if (isSimultaneous) {
        return new Result(Parallel.map(Route.all(2), route -> burst.measure(route, progress)));
      }
      List<Direction> directions = new ArrayList<>();
      for (Route route : Route.all(2)) {
        directions.add(burst.measure(route, progress));
      }
      return new Result(directions);
    }
  }

  private Direction measure(Route route, Progress progress) throws IOException {
    String stream = route.stream(network.state()).toString();
    progress.onStep(stream + ": sending " + messages + " messages");
    long start = System.nanoTime();
    for (int number = 0; number < messages; number++) {
      exchange.send(new MessageOrder(number, route, MessageOrder.Kind.ACCEPTED, Phase.FAULT_FREE));
    }
    double submitSeconds = (System.nanoTime() - start) / 1e9;
    network.await(
        "the messages of stream " + stream,
        TIMEOUT,
        POLL_INTERVAL,
        () -> traces(route).stream().noneMatch(trace -> trace.outcomes().isEmpty()));
    double executeSeconds = (System.nanoTime() - start) / 1e9;
    progress.onStep(stream + ": waiting for the answers");
    network.await(
        "the answers to stream " + stream,
        TIMEOUT,
        POLL_INTERVAL,
        () -> traces(route).stream().allMatch(Trace::isReported));
    LongSummaryStatistics blocks =
        traces(route).stream()
            .filter(trace -> trace.has(Outcome.EXECUTED))
            .mapToLong(trace -> trace.outcomes().getFirst().block())
            .summaryStatistics();
    if (blocks.getCount() < messages) {
      throw new IOException(
          (messages - blocks.getCount()) + " messages of stream " + stream + " have failed");
    }
    return new Direction(
        stream, messages, submitSeconds, executeSeconds, blocks.getMax() - blocks.getMin() + 1);
  }

  private synchronized List<Trace> traces(Route route) throws IOException {
    return exchange.read().get(route.from()).traces();
  }
}
