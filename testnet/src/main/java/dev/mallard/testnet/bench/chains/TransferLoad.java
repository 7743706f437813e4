package dev.mallard.testnet.bench.chains;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends token transfers both ways between two anvil chains. A burst and its replay without nodes
 * share the code that signs, submits, polls and times, so it costs both the same.
 */
public final class TransferLoad implements AutoCloseable {
  /** The JIT compiler's share of the nodes' CPU time below which compilation counts as settled. */
  static final double SETTLED = 0.10;

  private static final List<Route> ROUTES = LoadDriver.ROUTES;

  /** Enough blocks to finalize the state that a chain was reverted to. */
  private static final int FINALITY_BLOCKS = 3;

  private final LocalNetwork network;
  private final List<ChainUser> users;
  private final LoadedBridge mallard;
  private final LoadDriver driver;
  private final TokenBridgeClient bridge;

  /**
   * The measurements of a burst, or of a window of sustained load.
   *
   * @param aSecond the transfers executed per second, in both directions together
   * @param nodeMillisEach the CPU time of all nodes per transfer
   * @param compilerShare the JIT compiler threads' share of that time
   * @param gasEach the gas of all deliveries per transfer; 0 for sustained load
   */
  public record Result(
      double aSecond, double nodeMillisEach, double compilerShare, double gasEach) {}

  /**
   * A measured burst, with what is needed to replay it: a snapshot of each chain from before the
   * burst, and the deliveries to each chain during it.
   */
  record Recording(
      Result result, int transfers, List<String> snapshots, List<RecordedDeliveries> deliveries) {}

  /** Connects to a network whose user account sends nothing else during a load. */
  public TransferLoad(LocalNetwork network) throws IOException {
    this.network = network;
    this.bridge = new TokenBridgeClient(network.state(), /* knowsPast= */ false);
    this.mallard = new MallardBridge(network, bridge, /* paysExactly= */ false);
    this.driver = new LoadDriver(network, mallard);
    this.users = driver.users();
  }

  /** Sends a burst without measuring it. */
  void warmUp(int transfers) throws IOException {
    double _ = driver.timeBurst(driver.prepare(transfers), transfers, _ -> {});
  }

  /**
   * Sends the given number of transfers each way. The rate is timed from the first submission to
   * the last payout. CPU time and gas also include the last receipts.
   */
  Recording recordBurst(int transfers) throws IOException {
    mallard.awaitIdle();
    List<String> snapshots = Parallel.map(users, user -> user.chain().node().ask("evm_snapshot"));
    List<LoadedChain> chains = driver.prepare(transfers);
    List<Long> lastBefore = Parallel.map(ROUTES, bridge::lastExecuted);
    try (TokenBridgeClient history =
        new TokenBridgeClient(network.state(), /* knowsPast= */ false)) {
      CpuSample before = cpu();
      double aSecond = driver.timeBurst(chains, transfers, _ -> {});
      mallard.awaitIdle();
      CpuSample after = cpu();
      double gas = 0;
      List<RecordedDeliveries> recorded = new ArrayList<>();
      for (Route incoming : ROUTES.reversed()) {
        var deliveries = history.deliveriesAfter(incoming, lastBefore.get(incoming.from()));
        gas += deliveries.stream().mapToDouble(StreamEvidence.DeliveryTransaction::gas).sum();
        recorded.add(new RecordedDeliveries(users.get(incoming.to()), deliveries, transfers));
      }
      return new Recording(
          result(aSecond, 2L * transfers, before, after, gas), transfers, snapshots, recorded);
    }
  }

  /**
   * Kills the nodes, reverts the chains, and repeats a burst as a bridge without any cost would:
   * each delivery is submitted as soon as its transfers are final. The network is unusable
   * afterwards.
   *
   * @return the transfers executed per second
   */
  double replay(Recording burst) throws IOException {
    network.state().nodes().forEach(node -> node.process().kill());
    for (int side = 0; side < users.size(); side++) {
      EvmNode node = users.get(side).chain().node();
      node.order("anvil_dropAllTransactions");
      // Mining a block waits for any block that is already being mined, which must not land on the
      // reverted state.
      node.order("anvil_mine", 1);
      node.order("evm_revert", burst.snapshots().get(side));
      node.order("anvil_mine", FINALITY_BLOCKS);
    }
    List<LoadedChain> chains = driver.prepare(burst.transfers());
    return driver.timeBurst(
        chains,
        burst.transfers(),
        route ->
            burst.deliveries().get(route.from()).submitDue(chains.get(route.to()).finalized()));
  }

  /**
   * Keeps half a burst's transfers in flight without a pause. It measures successive intervals
   * (windows) of one burst's transfers, until the JIT compiler's share of the CPU time is below
   * {@link #SETTLED}. Transfers are still in flight afterwards.
   *
   * @return the last window
   */
  Result sustain(int transfers, int windowsMax, Consumer<Result> onWindow) throws IOException {
    List<LoadedChain> chains = driver.prepare(0);
    int inFlight = Math.ceilDiv(transfers, 2);
    // Fill the pipeline first, so that each measured interval starts and ends with the same amount
    // of unfinished work.
    sustainUntil(chains, inFlight, inFlight);
    for (int window = 1; ; window++) {
      long first = LoadDriver.received(chains);
      long start = System.nanoTime();
      CpuSample before = cpu();
      sustainUntil(chains, inFlight, first + 2L * transfers);
      long count = LoadDriver.received(chains) - first;
      Result result = result(1e9 * count / (System.nanoTime() - start), count, before, cpu(), 0);
      onWindow.accept(result);
      if (result.compilerShare() < SETTLED || window == windowsMax) {
        return result;
      }
    }
  }

  private void sustainUntil(List<LoadedChain> chains, int inFlight, long total) throws IOException {
    driver.drive(
        chains,
        total,
        route -> chains.get(route.from()).submitUpTo(chains.get(route.to()).received() + inFlight));
  }

  private static Result result(
      double aSecond, long transfers, CpuSample before, CpuSample after, double gas) {
    return new Result(
        aSecond,
        1e3 * (after.seconds() - before.seconds()) / transfers,
        after.compilerShareSince(before),
        gas / transfers);
  }

  private CpuSample cpu() throws IOException {
    return CpuSample.of(network.state().nodes());
  }

  @Override
  public void close() {
    driver.close();
    bridge.close();
  }

  /** The deliveries that one chain executed in a burst, signed again for a replay without nodes. */
  static final class RecordedDeliveries {
    /** The test account that sends all deliveries, so that its nonces keep them in order. */
    private static final int RELAYER = 2;

    private final TransactionFeed feed;
    private final Deque<Signed> unsent = new ArrayDeque<>();

    /** A delivery, and the number of the burst's transfers that must be final before it is sent. */
    private record Signed(String raw, long needs) {}

    /**
     * Reads the successful deliveries and signs them again. Failed deliveries are left out, because
     * they are overhead of the bridge, which the replay excludes.
     *
     * @param transfers the number of transfers in this direction
     */
    RecordedDeliveries(
        ChainUser destination, List<StreamEvidence.DeliveryTransaction> deliveries, int transfers)
        throws IOException {
      this.feed = new TransactionFeed(destination.side(), RELAYER);
      var successful =
          deliveries.stream().filter(StreamEvidence.DeliveryTransaction::successful).toList();
      List<String> inputs = new ArrayList<>();
      // All deliveries get the largest gas limit. Otherwise, if one did not fit into a block, anvil
      // would try the sender's next, smaller one, and drop it because of the nonce gap.
      long gas = 0;
      for (var delivery : successful) {
        var sent =
            destination
                .chain()
                .web3j()
                .ethGetTransactionByHash(delivery.hash())
                .send()
                .getTransaction()
                .orElseThrow(
                    () -> new IOException("the chain has lost delivery " + delivery.hash()));
        inputs.add(sent.getInput());
        gas = Math.max(gas, sent.getGas().longValueExact());
      }
      String inbox = destination.side().deployed().inbox();
      for (int i = 0; i < inputs.size(); i++) {
        var call = new TransactionTemplate(inbox, BigInteger.ZERO, inputs.get(i), gas);
        // The entries include a few receipts, so there are more entries than transfers. Cap the
        // count, or the last deliveries would wait for transfers that never come.
        long entries = successful.get(i).lastIndex() - successful.getFirst().firstIndex() + 1;
        unsent.add(
            new Signed(
                feed.sign(call, 2 * LoadedChain.TRANSFER_FEE_WEI), Math.min(entries, transfers)));
      }
    }

    /**
     * Submits the deliveries that are due once the source has finalized the given number of
     * transfers.
     */
    void submitDue(long finalized) throws IOException {
      List<String> due = new ArrayList<>();
      while (!unsent.isEmpty() && unsent.getFirst().needs() <= finalized) {
        due.add(unsent.removeFirst().raw());
      }
      feed.submit(due);
    }
  }
}
