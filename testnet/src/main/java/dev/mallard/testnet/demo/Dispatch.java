package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.localnet.Action;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Sends transfers at an even pace, and writes each into the book as soon as a block has it. */
final class Dispatch {
  /** Between two transfers: several blocks carry some. */
  private static final Duration PACE = Duration.ofMillis(250);

  /** Transfers between two looks: looking takes from chains and nodes what transfers need. */
  private static final int LOOK_EVERY = 4;

  /**
   * Of a transfer that should come too late: where finality takes two blocks of a second, it does.
   */
  private static final long DEADLINE_SECONDS = 2;

  private static final long DEADLINE_SECONDS_MAX = 16;

  private final TransferSender sender;
  private final TransferBook book;
  private final Function<Route, StreamId> streams;

  Dispatch(TransferSender sender, TransferBook book, Function<Route, StreamId> streams) {
    this.sender = sender;
    this.book = book;
    this.streams = streams;
  }

  /** Returns when all are in blocks; runs {@code between} about once a second. */
  void send(List<Order> orders, Action between) throws IOException {
    send(orders, PACE, between);
  }

  /**
   * As above, over a longer time.
   *
   * @param whole from the first to the last, unless there are many
   */
  void spread(List<Order> orders, Duration whole, Action between) throws IOException {
    Duration pace = whole.dividedBy(Math.max(1, orders.size()));
    send(orders, pace.compareTo(PACE) < 0 ? PACE : pace, between);
  }

  private void send(List<Order> orders, Duration pace, Action between) throws IOException {
    List<Future<DemoTransfer>> pending = new ArrayList<>();
    int sent = 0;
    try (ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Order order : orders) {
        long next = System.nanoTime() + pace.toNanos();
        pending.add(waiting.submit(submit(order)));
        enterDone(pending);
        if (++sent % LOOK_EVERY == 0) {
          between.run();
        }
        Await.until(pace, () -> System.nanoTime() >= next);
      }
      while (!pending.isEmpty()) {
        book.onSent(Parallel.result(pending.removeFirst()));
        between.run();
      }
    }
  }

  /**
   * Sends a transfer; the result waits for its block. One that misses its deadline on the source
   * chain makes no entry, and is sent again with twice the time.
   */
  private Callable<DemoTransfer> submit(Order order) throws IOException {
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

  private DemoTransfer transfer(Order order, String transaction, long sentMillis, long deadline)
      throws IOException {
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

  private void enterDone(List<Future<DemoTransfer>> pending) throws IOException {
    while (!pending.isEmpty() && pending.getFirst().isDone()) {
      book.onSent(Parallel.result(pending.removeFirst()));
    }
  }
}
