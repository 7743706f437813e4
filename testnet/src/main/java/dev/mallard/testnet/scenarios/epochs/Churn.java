package dev.mallard.testnet.scenarios.epochs;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Changes the validator set of every chain in a running network every 30 seconds. A chain is
 * skipped while the bond of a validator that has left is still unbonding.
 */
public final class Churn implements AutoCloseable {
  private static final Duration EPOCH = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final List<ChainChurn> chains = new ArrayList<>();
  private final Consumer<String> reporter;

  /**
   * Connects to the network's chains and reads their current epochs.
   *
   * @param reporter receives a line for each new epoch and each error
   */
  public Churn(LocalNetwork network, Consumer<String> reporter) throws IOException {
    this.reporter = reporter;
    NetworkState state = network.state();
    for (Side side : state.sides()) {
      chains.add(new ChainChurn(network.folder(), side, state.others(side), reporter));
    }
  }

  /** Keeps changing the validator sets until the thread is interrupted. */
  public void run() throws InterruptedException {
    while (true) {
      long end = System.nanoTime() + EPOCH.toNanos();
      forEachChain(ChainChurn::change);
      while (System.nanoTime() - end < 0) {
        forEachChain(ChainChurn::poll);
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /**
   * Runs a job for each chain. Errors are only reported, so that an unreachable chain does not stop
   * the epochs of the others.
   */
  private void forEachChain(Parallel.Job<ChainChurn> job) {
    for (ChainChurn chain : chains) {
      try {
        job.accept(chain);
      } catch (IOException failure) {
        reporter.accept(String.valueOf(failure.getMessage()));
      }
    }
  }

  @Override
  public void close() {
    chains.forEach(ChainChurn::close);
  }
}
