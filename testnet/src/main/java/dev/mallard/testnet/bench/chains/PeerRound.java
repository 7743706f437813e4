package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import dev.mallard.testnet.scenarios.demo.workload.ChainUser;
import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * One contender's turn in {@code bench hyperlane}. It observes only the chains and the CPU time of
 * processes.
 */
final class PeerRound {
  private static final Duration BLOCK_TIME = Duration.ofSeconds(1);

  private final LoadedBridge bridge;
  private final LoadDriver driver;
  private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
  private final long[] sent = new long[2];

  PeerRound(LoadedBridge bridge, LoadDriver driver) {
    this.bridge = bridge;
    this.driver = driver;
  }

  /**
   * Sends a burst as a warm-up, a second burst, and single transfers.
   *
   * @throws IOException if the payouts differ from the transfers
   */
  Map<Figure, Double> measure(PeerContender contender, int wanted, int singles) throws IOException {
    int transfers = contender.burst(wanted);
    List<LoadedChain> sinceStart = driver.prepare(transfers);
    double _ = burst(sinceStart, transfers);
    if (contender.measuresBurst()) {
      measureBurst(transfers);
    }
    if (singles > 0) {
      measureSingles(singles);
    }
    if (!contender.measuresLatency()) {
      figures.remove(Figure.SINGLE_MEAN);
      figures.remove(Figure.SINGLE_MAX);
    }
    Parallel.forEach(sinceStart, LoadedChain::poll);
    for (Route route : LoadDriver.ROUTES) {
      requireAllArrived(sent[route.from()], sinceStart.get(route.to()).received());
    }
    figures.put(Figure.ARRIVED, (double) LoadDriver.received(sinceStart));
    return figures;
  }

  static void requireAllArrived(long sent, long paidOut) throws IOException {
    if (paidOut != sent) {
      throw new IOException(
          "one chain sent " + sent + " transfers, but the other paid out " + paidOut);
    }
  }

  private double burst(List<LoadedChain> chains, int transfers) throws IOException {
    double aSecond = driver.timeBurst(chains, transfers, _ -> {});
    bridge.awaitIdle();
    sent[0] += transfers;
    sent[1] += transfers;
    return aSecond;
  }

  private void measureBurst(int transfers) throws IOException {
    List<LoadedChain> chains = driver.prepare(transfers);
    List<Long> blocks = newestBlocks();
    double total = 2.0 * transfers;
    double cpuBefore = cpuSeconds();
    figures.put(Figure.BURST_RATE, burst(chains, transfers));
    figures.put(Figure.BRIDGE_CPU, 1e3 * (cpuSeconds() - cpuBefore) / total);
    GasUsed gas = GasUsed.after(driver.users(), blocks);
    figures.put(Figure.SOURCE_GAS, gas.source() / total);
    figures.put(Figure.DESTINATION_GAS, gas.destination() / total);
  }

  private void measureSingles(int singles) throws IOException {
    List<Long> blocks = newestBlocks();
    DoubleSummaryStatistics millis = new DoubleSummaryStatistics();
    for (int i = 0; i < singles; i++) {
      List<LoadedChain> chains = driver.prepare(1);
      // The submissions are spread evenly over the block time, and alternate between the chains.
      LockSupport.parkNanos(BLOCK_TIME.toNanos() * i / singles);
      long start = System.nanoTime();
      chains.get(i % 2).submitUpTo(1);
      sent[i % 2]++;
      driver.drive(chains, 1, _ -> {});
      millis.accept((System.nanoTime() - start) / 1e6);
      bridge.awaitIdle();
    }
    GasUsed gas = GasUsed.after(driver.users(), blocks);
    figures.put(Figure.SINGLE_MEAN, millis.getAverage());
    figures.put(Figure.SINGLE_MAX, millis.getMax());
    figures.put(Figure.SINGLE_SOURCE_GAS, (double) gas.source() / singles);
    figures.put(Figure.SINGLE_DESTINATION_GAS, (double) gas.destination() / singles);
    figures.put(Figure.SINGLE_GAS, (double) (gas.source() + gas.destination()) / singles);
  }

  private List<Long> newestBlocks() throws IOException {
    return Parallel.map(driver.users(), user -> user.chain().latestBlock());
  }

  private double cpuSeconds() throws IOException {
    return CpuSample.ofProcesses(bridge.processes()).seconds();
  }

  /**
   * The gas of all transactions in some blocks.
   *
   * @param source the gas of the user's transactions
   * @param destination the gas of all others: the bridge's deliveries, including failed ones and
   *     those of receipts
   */
  record GasUsed(long source, long destination) {
    static final GasUsed NONE = new GasUsed(0, 0);

    /** Adds up the blocks of each user's chain that follow the given block. */
    static GasUsed after(List<ChainUser> users, List<Long> blocks) throws IOException {
      GasUsed sum = NONE;
      for (int side = 0; side < users.size(); side++) {
        ChainUser user = users.get(side);
        for (long block = user.chain().latestBlock(); block > blocks.get(side); block--) {
          var response =
              user.chain()
                  .web3j()
                  .ethGetBlockReceipts(new DefaultBlockParameterNumber(block))
                  .send();
          for (TransactionReceipt receipt :
              response
                  .getBlockReceipts()
                  .orElseThrow(
                      () -> new IOException("a chain did not return a block's receipts"))) {
            sum = sum.plus(receipt, user.wallet().address());
          }
        }
      }
      return sum;
    }

    GasUsed plus(TransactionReceipt receipt, String user) {
      long gas = receipt.getGasUsed().longValueExact();
      return user.equalsIgnoreCase(receipt.getFrom())
          ? new GasUsed(source + gas, destination)
          : new GasUsed(source, destination + gas);
    }
  }
}
