package dev.mallard.testnet.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.demo.message.MessageStream.Trace;
import dev.mallard.testnet.demo.report.Report;
import dev.mallard.testnet.demo.workload.Workload;
import dev.mallard.testnet.localnet.process.Action;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.state.NetworkState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/** The demo's messages between an Algorand chain and one other chain. */
public final class MessageWorkload implements Workload {
  /** The interval between two messages, which spreads them over several blocks. */
  private static final Duration PACE = Duration.ofMillis(500);

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
  private static final int MESSAGES_PER_POLL = 4;

  private final MessageExchange exchange;
  private final List<MessageOrder> orders;
  private final RoundClock clock;
  private final Thread sampler;
  private volatile boolean isClosed;
  private List<Trace> traces = List.of();

  /** Deploys the recipients. The orders must be sorted by phase. */
  public MessageWorkload(NetworkState state, List<MessageOrder> orders) throws IOException {
    this.exchange = new MessageExchange(state);
    this.orders = List.copyOf(orders);
    this.clock = new RoundClock(state.sides().getFirst().isAlgorand() ? 0 : 1);
    this.sampler = Thread.ofPlatform().daemon().name("round-clock").start(this::sampleUntilClosed);
  }

  private void sampleUntilClosed() {
    while (!isClosed) {
      try {
        clock.sample(exchange.users());
      } catch (IOException halted) {
        // A halted chain produces no block that needs a date.
      }
      LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
    }
  }

  @Override
  public String noun() {
    return "messages";
  }

  @Override
  public String settledStates() {
    return "answered";
  }

  @Override
  public int begin(Phase phase) {
    return (int) orders.stream().filter(order -> order.phase() == phase).count();
  }

  @Override
  public void send(int count, Duration period, Action between) throws IOException {
    long paceNanos = Math.max(PACE.toNanos(), period.toNanos() / Math.max(1, count));
    for (int sent = 1; sent <= count; sent++) {
      long next = System.nanoTime() + paceNanos;
      exchange.send(orders.get(exchange.submitted()));
      if (sent % MESSAGES_PER_POLL == 0) {
        between.run();
      }
      Await.until(Duration.ofNanos(paceNanos), () -> System.nanoTime() - next >= 0);
    }
  }

  @Override
  public void refresh() throws IOException {
    traces = MessageStream.traces(exchange.read());
  }

  @Override
  public boolean isSettled() {
    return traces.stream().filter(Trace::isReported).count() == exchange.submitted();
  }

  @Override
  public boolean isDrained() throws IOException {
    return exchange.read().stream().allMatch(MessageStream::isDrained);
  }

  @Override
  public String summary() {
    return String.format(
        Locale.ROOT,
        "messages sent %d, executed %d, failed %d, answered %d",
        exchange.submitted(),
        traces.stream().filter(trace -> trace.has(Outcome.EXECUTED)).count(),
        traces.stream().filter(trace -> trace.has(Outcome.FAILED)).count(),
        traces.stream().filter(Trace::isReported).count());
  }

  @Override
  public Report report(ScriptEvidence script) throws IOException {
    return MessageReport.of(exchange.read(), clock, script);
  }

  @Override
  public void close() {
    isClosed = true;
    sampler.interrupt();
    exchange.close();
  }
}
