package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.message.MessageStream.Trace;
import dev.mallard.testnet.scenarios.demo.token.TokenBalance;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder;
import dev.mallard.testnet.scenarios.demo.token.TokenOrder;
import dev.mallard.testnet.scenarios.demo.workload.Pace;
import dev.mallard.testnet.scenarios.demo.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/** The demo's messages and transfers between an Algorand chain and one other chain. */
public final class MessageWorkload implements Workload {
  private static final Pace PACE = new Pace(Duration.ofMillis(500));
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

  private final NetworkFolder folder;
  private final MessageExchange exchange;
  private final List<MessageOrder> orders;
  private final List<TokenHolder> holders;
  private final List<TokenOrder> transfers;
  private final List<TokenOrder> sentTransfers = new ArrayList<>();
  private final List<Action> unsent = new ArrayList<>();
  private final RoundClock clock;
  private final Thread sampler;
  private volatile boolean isClosed;
  private List<Trace> traces = List.of();
  private long settledTransfers;

  /** Deploys the recipients, and prepares the accounts that hold tokens. */
  public MessageWorkload(LocalNetwork network, List<MessageOrder> orders) throws IOException {
    NetworkState state = network.state();
    this.folder = network.folder();
    this.exchange = new MessageExchange(state);
    this.orders = List.copyOf(orders);
    this.holders = Parallel.map(exchange.users(), MessageUser::openHolder);
    this.transfers = TokenOrder.ofDemo(Parallel.map(holders, TokenHolder::originals));
    this.clock = new RoundClock(state.sides().getFirst().isAlgorand() ? 0 : 1);
    this.sampler = Thread.ofPlatform().daemon().name("round-clock").start(this::sampleUntilClosed);
  }

  private void sampleUntilClosed() {
    while (!isClosed) {
      try {
        clock.sample(exchange.users());
      } catch (IOException halted) {
        // The chain is halted, so it has no new block whose time the clock would have to record.
      }
      LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
    }
  }

  @Override
  public String noun() {
    return "messages and transfers";
  }

  @Override
  public String settledStates() {
    return "settled";
  }

  @Override
  public int begin(Phase phase) {
    orders.stream()
        .filter(order -> order.phase() == phase)
        .forEach(order -> unsent.add(() -> exchange.send(order)));
    // Transfers and messages alternate, so that both are in flight when a fault begins.
    List<TokenOrder> due = transfers.stream().filter(order -> order.phase() == phase).toList();
    for (int i = 0; i < due.size(); i++) {
      TokenOrder order = due.get(i);
      unsent.add(Math.min(2 * i, unsent.size()), () -> transfer(order));
    }
    return unsent.size();
  }

  private void transfer(TokenOrder order) throws IOException {
    order.send(holders);
    sentTransfers.add(order);
  }

  @Override
  public void send(int count, Duration period, Action between) throws IOException {
    PACE.spread(count, period, () -> unsent.removeFirst().run(), between);
  }

  @Override
  public void refresh() throws IOException {
    List<MessageStream> streams = exchange.read();
    traces = MessageStream.traces(streams);
    settledTransfers =
        sentTransfers.stream().filter(order -> streams.get(order.from()).isSettled(order)).count();
  }

  @Override
  public boolean isSettled() {
    return traces.stream().filter(Trace::isReported).count() == exchange.submitted()
        && settledTransfers == sentTransfers.size();
  }

  @Override
  public boolean isDrained() throws IOException {
    return exchange.read().stream().allMatch(MessageStream::isDrained);
  }

  @Override
  public String summary() {
    return String.format(
        Locale.ROOT,
        "messages sent %d, executed %d, failed %d, answered %d; transfers sent %d, settled %d",
        exchange.submitted(),
        traces.stream().filter(trace -> trace.has(Outcome.EXECUTED)).count(),
        traces.stream().filter(trace -> trace.has(Outcome.FAILED)).count(),
        traces.stream().filter(Trace::isReported).count(),
        sentTransfers.size(),
        settledTransfers);
  }

  @Override
  public Report report(ScriptEvidence script) throws IOException {
    List<TokenBalance> balances = TokenBalance.read(transfers, holders);
    List<Check> checks = new ArrayList<>(TokenBalance.check(transfers, balances));
    CommandResult audit = CommandResult.mallard("audit", "--dir=" + folder.root());
    checks.add(
        Check.of(
            "`mallard audit` finds no mismatch",
            audit.isSuccess() ? List.of() : List.of(audit.output()),
            "exit code 0"));
    return MessageReport.of(exchange.read(), clock, script).withTokens(balances, checks);
  }

  @Override
  public void close() {
    isClosed = true;
    sampler.interrupt();
    exchange.close();
  }
}
