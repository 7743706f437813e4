package dev.mallard.testnet.demo;

import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * A user who sends small transfers from each chain to the next, one after the other, and looks when
 * they arrive.
 */
public final class HonestTraffic implements AutoCloseable {
  private static final BigInteger AMOUNT = BigInteger.valueOf(1_000_000);
  private static final Duration BETWEEN_TRANSFERS = Duration.ofSeconds(1);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

  private final NetworkState state;
  private final TokenBridgeClient desk;
  private final List<ChainClient> chains = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();
  private final CountDownLatch over = new CountDownLatch(1);
  private final List<Thread> threads;

  private static final class Sent {
    private final int side;
    private final long index;
    private final long atMillis;
    private long arrivedMillis;

    private Sent(int side, long index, long atMillis) {
      this.side = side;
      this.index = index;
      this.atMillis = atMillis;
    }
  }

  private HonestTraffic(NetworkState state) throws IOException {
    this.state = state;
    this.desk = TokenBridgeClient.open(state);
    for (NetworkState.Side side : state.sides()) {
      chains.add(ChainClient.open(side.chainId(), side.rpcUrl()));
    }
    // Virtual threads would queue behind the thousands of an attack, and measure that queue.
    threads =
        List.of(
            Thread.ofPlatform().daemon().start(() -> repeat(this::sendFromEach, BETWEEN_TRANSFERS)),
            Thread.ofPlatform().daemon().start(() -> repeat(this::look, BETWEEN_LOOKS)));
  }

  /** Begins at once. */
  public static HonestTraffic start(NetworkState state) throws IOException {
    return new HonestTraffic(state);
  }

  @FunctionalInterface
  private interface Step {
    void take() throws IOException;
  }

  private void repeat(Step step, Duration pause) {
    try {
      do {
        try {
          step.take();
        } catch (IOException busy) {
          // The chain is asked again; what is late shows in the times.
        }
      } while (!over.await(pause.toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendFromEach() throws IOException {
    long now = System.currentTimeMillis();
    List<String> transactions = new ArrayList<>();
    for (int side = 0; side < chains.size(); side++) {
      transactions.add(
          desk.send(
              new DemoSend(
                  new Route(side, next(side)), DemoSend.NATIVE, AMOUNT, desk.user(), 0, "0x")));
    }
    for (int side = 0; side < chains.size(); side++) {
      Sent transfer = new Sent(side, desk.awaitIndex(side, transactions.get(side)), now);
      synchronized (sent) {
        sent.add(transfer);
      }
    }
  }

  private int next(int side) {
    return (side + 1) % chains.size();
  }

  /** Inboxes execute in order: one number says it all. */
  private void look() throws IOException {
    for (int side = 0; side < chains.size(); side++) {
      long executed = executed(side);
      long now = System.currentTimeMillis();
      synchronized (sent) {
        for (Sent transfer : sent) {
          if (transfer.side == side && transfer.arrivedMillis == 0 && transfer.index <= executed) {
            transfer.arrivedMillis = now;
          }
        }
      }
    }
  }

  private long executed(int from) throws IOException {
    ChainClient there = chains.get(next(from));
    String inbox = state.sides().get(next(from)).contracts().orElseThrow().inbox();
    String answer =
        there.call(
            inbox,
            Inbox.load(inbox, there.web3j(), there.reader(), new DefaultGasProvider()).stream(
                    BigInteger.valueOf(state.sides().get(from).chainId()))
                .encodeFunctionCall());
    return new BigInteger(answer.substring(2, 66), 16).longValueExact();
  }

  /**
   * How long transfers took that were sent in a time; one that has not arrived counts with what it
   * has waited so far.
   */
  public Latencies times(long fromMillis, long toMillis) {
    long now = System.currentTimeMillis();
    synchronized (sent) {
      return Latencies.of(
          sent.stream()
              .filter(transfer -> transfer.atMillis >= fromMillis && transfer.atMillis < toMillis)
              .mapToLong(transfer ->
                  (transfer.arrivedMillis == 0 ? now : transfer.arrivedMillis)
                      - transfer.atMillis));
    }
  }

  /** Whether nothing that was sent before then is still on its way. */
  public boolean isSettledBefore(long millis) {
    synchronized (sent) {
      return sent.stream()
          .allMatch(transfer -> transfer.atMillis >= millis || transfer.arrivedMillis > 0);
    }
  }

  /**
   * Whether a transfer that was sent since then has arrived, from each chain; so all before it
   * have.
   */
  public boolean hasCrossedSince(long millis) {
    synchronized (sent) {
      return sent.stream()
              .filter(transfer -> transfer.atMillis >= millis && transfer.arrivedMillis > 0)
              .mapToInt(transfer -> transfer.side)
              .distinct()
              .count()
          == chains.size();
    }
  }

  @Override
  public void close() {
    over.countDown();
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    chains.forEach(ChainClient::close);
    desk.close();
  }
}
