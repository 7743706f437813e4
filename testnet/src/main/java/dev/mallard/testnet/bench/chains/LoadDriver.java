package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Signs, submits, polls and times transfers between two anvil chains, in the same way for any
 * bridge.
 */
final class LoadDriver implements AutoCloseable {
  static final List<Route> ROUTES = Route.all(2);
  static final Duration POLL = Duration.ofMillis(100);
  static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

  private final LocalNetwork network;
  private final LoadedBridge bridge;
  private final List<ChainUser> users;

  LoadDriver(LocalNetwork network, LoadedBridge bridge) throws IOException {
    this.network = network;
    this.bridge = bridge;
    this.users = List.copyOf(Parallel.map(network.state().sides(), ChainUser::new));
  }

  List<ChainUser> users() {
    return users;
  }

  /**
   * Signs the transfers, and returns just after a block, so that every load starts at the same
   * point of the block time.
   */
  List<LoadedChain> prepare(int transfers) throws IOException {
    List<LoadedChain> chains =
        Parallel.map(
            ROUTES,
            route -> {
              var chain =
                  new LoadedChain(
                      users.get(route.from()),
                      bridge.incomingToken(route.from()),
                      bridge.transfer(route));
              chain.signUpTo(transfers);
              return chain;
            });
    Parallel.forEach(chains, LoadedChain::poll);
    network.await("a block", chains.getFirst()::poll);
    return chains;
  }

  double timeBurst(List<LoadedChain> chains, int transfers, Parallel.Job<Route> deliver)
      throws IOException {
    long start = System.nanoTime();
    drive(
        chains,
        2L * transfers,
        route -> {
          deliver.accept(route);
          chains.get(route.from()).submitUpTo(transfers);
        });
    return 2e9 * transfers / (System.nanoTime() - start);
  }

  /**
   * Polls and feeds the source chain of each route until both chains together have paid out the
   * total.
   */
  void drive(List<LoadedChain> chains, long total, Parallel.Job<Route> submit) throws IOException {
    AtomicBoolean isOver = new AtomicBoolean();
    Parallel.forEach(
        ROUTES,
        route -> {
          try {
            long seen = 0;
            long seenAt = System.nanoTime();
            while (!isOver.get() && seen < total) {
              submit.accept(route);
              LockSupport.parkNanos(POLL.toNanos());
              chains.get(route.from()).poll();
              if (received(chains) > seen) {
                seen = received(chains);
                seenAt = System.nanoTime();
              } else if (System.nanoTime() - seenAt > STALL_TIMEOUT.toNanos()) {
                throw new IOException(
                    "the chains executed "
                        + seen
                        + " of "
                        + total
                        + " transfers, and then none for "
                        + STALL_TIMEOUT.toSeconds()
                        + " s");
              }
            }
          } finally {
            isOver.set(true);
          }
        });
  }

  static long received(List<LoadedChain> chains) {
    return chains.stream().mapToLong(LoadedChain::received).sum();
  }

  @Override
  public void close() {
    users.forEach(ChainUser::close);
  }
}
