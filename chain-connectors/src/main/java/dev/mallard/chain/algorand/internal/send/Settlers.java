package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Settler} of each incoming stream once for each block, on a thread of its own, to
 * execute the entries that the Inbox has accepted.
 */
public final class Settlers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Settlers.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  /** The time for one stream in one pass, which is less than a round. */
  private static final Duration STREAM_BUDGET = Duration.ofSeconds(2);

  /**
   * After this many poll intervals without a new-block notification, the thread asks algod for the
   * newest block itself.
   */
  private static final int SILENT_POLLS_MAX = 4;

  private final BlockReader blocks;
  private final Duration poll;
  private final Map<StreamId, Settler> settlers = new ConcurrentHashMap<>();
  private final Map<StreamId, Long> settledRounds = new HashMap<>();
  private final Semaphore wake = new Semaphore(0);
  private final Thread thread = Thread.ofPlatform().daemon().name("settler").unstarted(this::run);
  private volatile boolean isClosed;

  /**
   * Creates an instance that has no settlers yet, without starting its thread.
   *
   * @param poll the interval at which it repeats a failed pass while no notification arrives
   */
  public Settlers(BlockReader blocks, Duration poll) {
    this.blocks = blocks;
    this.poll = poll;
  }

  /** Returns a stream's settler, which is created at the first call. */
  public Settler of(StreamId incoming, Function<StreamId, Settler> create) {
    return settlers.computeIfAbsent(incoming, create);
  }

  /** Returns why this node cannot settle entries, if it knows. Never blocks. */
  public Optional<SendingProblem> problem() {
    return settlers.values().stream().flatMap(settler -> settler.problem().stream()).findFirst();
  }

  public void start() {
    thread.start();
  }

  /** Signals a new block. Never blocks. */
  public void onHead() {
    wake.release();
  }

  /**
   * Runs each settler that has not finished a pass for the newest block, each within the budget.
   */
  public synchronized void settle(BlockHead latest, Duration budget) {
    long round = latest.ref().number();
    settlers.forEach((stream, settler) -> {
      try {
        if (settledRounds.getOrDefault(stream, -1L) < round) {
          settler.settle(latest, budget);
          settledRounds.put(stream, round);
        }
      } catch (IOException e) {
        // A debug message is enough, because the node's health checks report a failing algod,
        // signer or disk.
        LOG.debug(
            "stream {}: pending entries were not settled, will retry: {}", stream, e.getMessage());
      } catch (RuntimeException e) {
        settledRounds.put(stream, round);
        LOG.error("stream {}: internal error while settling pending entries", stream, e);
      }
    });
  }

  /** Stops the thread and waits for it, because it reads the store that the node closes next. */
  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    try {
      if (thread.isAlive() && !thread.join(STOP_TIMEOUT)) {
        LOG.warn("the settler has not stopped within {} s", STOP_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    long silentPolls = 0;
    while (!isClosed) {
      try {
        silentPolls = wake.tryAcquire(poll.toMillis(), TimeUnit.MILLISECONDS) ? 0 : silentPolls + 1;
        wake.drainPermits();
        Optional<BlockHead> known = blocks.known();
        settle(
            known.isPresent() && silentPolls < SILENT_POLLS_MAX ? known.get() : blocks.latest(),
            STREAM_BUDGET);
      } catch (ChainUnavailableException e) {
        LOG.debug("pending entries were not settled, will retry: {}", e.getMessage());
      } catch (RuntimeException e) {
        LOG.error("internal error while settling pending entries, will retry", e);
      } catch (InterruptedException stopped) {
        return;
      }
    }
  }
}
