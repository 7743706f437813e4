package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.localnet.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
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

  private final TransferSender teller;
  private final TransferBook book;
  private final Function<Route, StreamId> streams;

  Dispatch(TransferSender teller, TransferBook book, Function<Route, StreamId> streams) {
    this.teller = teller;
    this.book = book;
    this.streams = streams;
  }

  /** Something to do between transfers, about once a second. */
  @FunctionalInterface
  interface Between {
    void look() throws IOException;
  }

  /** Returns when all are in blocks. */
  void send(List<Order> orders, Between between) throws IOException {
    send(orders, PACE, between);
  }

  /**
   * As above, over a longer time.
   *
   * @param whole from the first to the last, unless there are many
   */
  void spread(List<Order> orders, Duration whole, Between between) throws IOException {
    Duration pace = whole.dividedBy(Math.max(1, orders.size()));
    send(orders, pace.compareTo(PACE) < 0 ? PACE : pace, between);
  }

  private void send(List<Order> orders, Duration pace, Between between) throws IOException {
    List<Future<DemoTransfer>> underWay = new ArrayList<>();
    int sent = 0;
    try (ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Order order : orders) {
        long next = System.nanoTime() + pace.toNanos();
        underWay.add(waiting.submit(submit(order)));
        enterDone(underWay);
        if (++sent % LOOK_EVERY == 0) {
          between.look();
        }
        Await.until(pace, () -> System.nanoTime() >= next);
      }
      while (!underWay.isEmpty()) {
        enter(underWay.removeFirst());
        between.look();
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
      String transaction = teller.send(order, deadline);
      if (deadline == 0
          || seconds >= DEADLINE_SECONDS_MAX
          || !teller.isMinedTooLate(order, transaction, deadline)) {
        return () -> transfer(order, transaction, sentMillis, deadline);
      }
    }
  }

  private DemoTransfer transfer(Order order, String transaction, long sentMillis, long deadline)
      throws IOException {
    return new DemoTransfer(
        streams.apply(order.route()),
        teller.awaitIndex(order, transaction),
        transaction,
        order.asset(),
        order.amount(),
        order.purpose(),
        order.phase(),
        sentMillis,
        deadline);
  }

  private void enterDone(List<Future<DemoTransfer>> underWay) throws IOException {
    while (!underWay.isEmpty() && underWay.getFirst().isDone()) {
      enter(underWay.removeFirst());
    }
  }

  private void enter(Future<DemoTransfer> sent) throws IOException {
    try {
      book.onSent(sent.get());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped", e);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException refused
          ? refused
          : new IOException(String.valueOf(failed.getCause()), failed);
    }
  }
}
