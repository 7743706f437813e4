package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.fixture.Seeds;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs two streams on one account under random faults: dropped transactions, RPC failures, fee
 * spikes, reorgs, deliveries by another validator, and restarts. Once the faults end, both streams
 * must make progress.
 */
@Tag("DLV-2")
@Tag("G-2")
@Tag("system")
@Tag("daily")
final class DeliveryFaultsTest {
  private static final int STEPS = 60;
  private static final int RECOVERY_BLOCKS_MAX = 60;
  private static final int PENDING_MAX = 5;

  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  private ChainConnector chain;

  /** A reorg must keep this block, or it could undo the contracts and the account's funding. */
  private long lastSetupBlock;

  /** Submits and tracks one stream's deliveries, as a node does. */
  private final class Driver {
    private final StreamId stream;
    private final Deque<Submission.Sent> pending = new ArrayDeque<>();
    private DeliverySubmitter submitter;
    private long sentTo;

    Driver(StreamId stream) {
      this.stream = stream;
      this.submitter = chain.submitter(stream);
    }

    void onRestart() {
      submitter = chain.submitter(stream);
      abandonPending();
    }

    private void abandonPending() {
      pending.clear();
      sentTo = 0;
    }

    void drive(Random random) {
      try {
        while (!pending.isEmpty() && isFinished(submitter.check(pending.element()))) {
          pending.poll();
        }
        sentTo = pending.isEmpty() ? 0 : sentTo;
        boolean isAccepted = true;
        while (isAccepted && pending.size() < PENDING_MAX) {
          long first = Math.max(sentTo, accepted(stream)) + 1;
          isAccepted = submit(first, first + random.nextInt(3));
        }
      } catch (ChainUnavailableException e) {
        abandonPending();
      }
    }

    private boolean isFinished(SubmissionStatus status) {
      boolean failed =
          status instanceof SubmissionStatus.Dropped
              || (status instanceof SubmissionStatus.Mined mined && !mined.success());
      if (failed) {
        abandonPending();
      }
      return !(status instanceof SubmissionStatus.Pending);
    }

    private boolean submit(long first, long last) throws ChainUnavailableException {
      Submission submission = submitter.submit(bridge.delivery(stream, first, last));
      if (submission instanceof Submission.Sent sent) {
        pending.add(sent);
        sentTo = last;
        return true;
      }
      if (submission instanceof Submission.Refused) {
        abandonPending();
      }
      return false;
    }
  }

  private long accepted(StreamId stream) {
    String response =
        anvil
            .rpc(
                "eth_call",
                java.util.Map.of(
                    "to",
                    bridge.inbox().toHex(),
                    "data",
                    BridgeAbi.INBOX.stream(BridgeAbi.id(stream.source())).encodeFunctionCall()),
                "latest")
            .stringValue();
    return Long.parseLong(response.substring(2, 66), 16);
  }

  static LongStream seeds() {
    return Seeds.range(1, 3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void deliveriesResumeAfterAnySequenceOfFaults(long seed, @TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    chain = bridge.connectorWithDefaultLimits(proxy.url());
    anvil.stopMining();
    lastSetupBlock = anvil.blockNumber();
    Random random = new Random(seed);
    List<Driver> drivers =
        List.of(
            new Driver(bridge.incoming()),
            new Driver(new StreamId(new RsmId(7003), bridge.incoming().destination())));
    for (int step = 0; step < STEPS; step++) {
      injectFault(random, drivers);
      drivers.forEach(driver -> driver.drive(random));
    }
    proxy.clearFaults();
    for (Driver driver : drivers) {
      long target = accepted(driver.stream) + 20;
      for (int block = 0; accepted(driver.stream) < target; block++) {
        assertTrue(block < RECOVERY_BLOCKS_MAX, driver.stream + " is stalled, seed " + seed);
        anvil.mine(1);
        drivers.forEach(each -> each.drive(random));
      }
    }
    chain.close();
  }

  private void injectFault(Random random, List<Driver> drivers) {
    Driver driver = drivers.get(random.nextInt(drivers.size()));
    switch (random.nextInt(12)) {
      case 0 -> anvil.rpc("anvil_dropAllTransactions");
      case 1, 2 ->
          driver.pending.stream()
              .skip(random.nextInt(PENDING_MAX))
              .findFirst()
              .ifPresent(sent -> anvil.rpc("anvil_dropTransaction", sent.transaction().toHex()));
      case 3 -> {
        chain.close();
        chain = bridge.connectorWithDefaultLimits(proxy.url());
        drivers.forEach(Driver::onRestart);
      }
      case 4 -> {
        long first = accepted(driver.stream) + 1;
        bridge.deliverFromOtherAccount(bridge.delivery(driver.stream, first, first + 4));
      }
      case 5 -> proxy.inject(PendingDeliveriesTest.hiddenPool(anvil));
      case 6 -> proxy.inject(MisbehavingRpc.Fault.ANSWER_LOST);
      case 7 -> proxy.clearFaults();
      case 8 ->
          anvil.rpc("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(20_000_000_000L));
      case 9 -> {
        if (anvil.blockNumber() > lastSetupBlock) {
          anvil.rpc("anvil_rollback", 1);
        }
      }
      default -> anvil.mine(1);
    }
  }
}
