package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Sends transfers at a steady rate, and records each in the tracker once a block includes it. */
public final class TransferDispatcher {
  private static final Pace PACE = new Pace(Duration.ofMillis(250));

  /**
   * The initial time limit of a transfer that is meant to expire. It is too short for a delivery if
   * the source needs two one-second blocks for finality.
   */
  private static final long DEADLINE_SECONDS = 2;

  private static final long DEADLINE_SECONDS_MAX = 16;

  private final TransferSender sender;
  private final TransferTracker tracker;
  private final Function<Route, StreamId> streams;

  public TransferDispatcher(
      TransferSender sender, TransferTracker tracker, Function<Route, StreamId> streams) {
    this.sender = sender;
    this.tracker = tracker;
    this.streams = streams;
  }

  /**
   * Sends the transfers evenly over a period, and returns when all are included in blocks.
   * Meanwhile it calls {@code between} after every few transfers.
   *
   * @param period the period, which is exceeded if the transfers do not fit into it at the normal
   *     rate
   */
  public void spread(List<TransferOrder> orders, Duration period, Action between)
      throws IOException {
    List<Future<DemoTransfer>> pending = new ArrayList<>();
    Iterator<TransferOrder> unsent = orders.iterator();
    try (ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
      Action sendNext =
          () -> {
            pending.add(waiting.submit(submit(unsent.next())));
            recordCompleted(pending);
          };
      PACE.spread(orders.size(), period, sendNext, between);
      while (!pending.isEmpty()) {
        tracker.onSent(Parallel.result(pending.removeFirst()));
        between.run();
      }
    }
  }

  /**
   * Submits a transfer, and returns a task that waits for its block. A transfer that misses its
   * deadline on the source chain creates no entry, so it is resubmitted with twice the time limit,
   * up to {@link #DEADLINE_SECONDS_MAX}.
   */
  private Callable<DemoTransfer> submit(TransferOrder order) throws IOException {
    for (long seconds = DEADLINE_SECONDS; ; seconds *= 2) {
      long sentMillis = System.currentTimeMillis();
      long deadline = order.purpose() == Purpose.EXPIRE ? sentMillis / 1000 + seconds : 0;
      String transaction = sender.send(order, deadline);
      if (deadline == 0
          || seconds >= DEADLINE_SECONDS_MAX
          || !sender.isMinedTooLate(order, transaction, deadline)) {
        return () -> transfer(order, transaction, sentMillis, deadline);
      }
    }
  }

  private DemoTransfer transfer(
      TransferOrder order, String transaction, long sentMillis, long deadline) throws IOException {
    return new DemoTransfer(
        streams.apply(order.route()),
        sender.awaitIndex(order.route().from(), transaction),
        transaction,
        order.asset(),
        order.amount(),
        order.purpose(),
        order.phase(),
        sentMillis,
        deadline);
  }

  private void recordCompleted(List<Future<DemoTransfer>> pending) throws IOException {
    while (!pending.isEmpty() && pending.getFirst().isDone()) {
      tracker.onSent(Parallel.result(pending.removeFirst()));
    }
  }
}
