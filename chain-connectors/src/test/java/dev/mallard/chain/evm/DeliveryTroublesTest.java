package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs two streams on one account under random faults: dropped transactions, RPC failures, fee
 * spikes, reorgs, deliveries by another validator, and restarts. Once the faults end, both streams
 * must make progress.
 */
@Tag("DLV-2")
@Tag("G-2")
@Tag("system")
final class DeliveryTroublesTest {
  private static final int STEPS = 60;
  private static final int CALM_BLOCKS_MAX = 60;
  private static final int UNDER_WAY_MAX = 5;

  @AutoClose private Anvil anvil;
  private TestBridge bridge;
  @AutoClose private MisbehavingRpc proxy;
  private ChainConnector chain;

  /** Submits and tracks one stream's deliveries, as a node does. */
  private final class Driver {
    private final StreamId stream;
    private final Deque<Submission.Sent> underWay = new ArrayDeque<>();
    private DeliverySubmitter submitter;
    private long sentTo;

    Driver(StreamId stream) {
      this.stream = stream;
      this.submitter = chain.submitter(stream);
    }

    void onRestart() {
      submitter = chain.submitter(stream);
      giveUp();
    }

    private void giveUp() {
      underWay.clear();
      sentTo = 0;
    }

    void drive(Random random) {
      try {
        while (!underWay.isEmpty() && isOver(submitter.check(underWay.element()))) {
          underWay.poll();
        }
        sentTo = underWay.isEmpty() ? 0 : sentTo;
        boolean goesOn = true;
        while (goesOn && underWay.size() < UNDER_WAY_MAX) {
          long first = Math.max(sentTo, accepted(stream)) + 1;
          goesOn = submit(first, first + random.nextInt(3));
        }
      } catch (ChainUnavailableException e) {
        giveUp();
      }
    }

    private boolean isOver(SubmissionStatus status) {
      boolean failed =
          status instanceof SubmissionStatus.Dropped
              || (status instanceof SubmissionStatus.Mined mined && !mined.success());
      if (failed) {
        giveUp();
      }
      return !(status instanceof SubmissionStatus.Pending);
    }

    private boolean submit(long first, long last) throws ChainUnavailableException {
      Submission said = submitter.submit(bridge.delivery(stream, first, last));
      if (said instanceof Submission.Sent sent) {
        underWay.add(sent);
        sentTo = last;
        return true;
      }
      if (said instanceof Submission.Refused) {
        giveUp();
      }
      return false;
    }
  }

  private long accepted(StreamId stream) {
    String answer =
        anvil
            .rpc(
                "eth_call",
                java.util.Map.of(
                    "to",
                    bridge.inbox().toHex(),
                    "data",
                    BridgeAbi.stream(stream.source()).encodeFunctionCall()),
                "latest")
            .stringValue();
    return Long.parseLong(answer.substring(2, 66), 16);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everythingGetsInWhateverHappenedBefore(long seed, @TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    bridge = new TestBridge(anvil);
    proxy = MisbehavingRpc.before(anvil);
    chain = bridge.patientConnector(proxy.url());
    anvil.stopMining();
    Random random = new Random(seed);
    List<Driver> drivers =
        List.of(
            new Driver(bridge.incoming()),
            new Driver(new StreamId(new RsmId(7003), bridge.incoming().destination())));
    for (int step = 0; step < STEPS; step++) {
      trouble(random, drivers);
      drivers.forEach(driver -> driver.drive(random));
    }
    proxy.honest();
    for (Driver driver : drivers) {
      long target = accepted(driver.stream) + 20;
      for (int block = 0; accepted(driver.stream) < target; block++) {
        assertTrue(block < CALM_BLOCKS_MAX, driver.stream + " stands still, seed " + seed);
        anvil.mine(1);
        drivers.forEach(each -> each.drive(random));
      }
    }
    chain.close();
  }

  private void trouble(Random random, List<Driver> drivers) {
    Driver one = drivers.get(random.nextInt(drivers.size()));
    switch (random.nextInt(12)) {
      case 0 -> anvil.rpc("anvil_dropAllTransactions");
      case 1, 2 ->
          one.underWay.stream()
              .skip(random.nextInt(UNDER_WAY_MAX))
              .findFirst()
              .ifPresent(sent -> anvil.rpc("anvil_dropTransaction", sent.transaction().toHex()));
      case 3 -> {
        chain.close();
        chain = bridge.patientConnector(proxy.url());
        drivers.forEach(Driver::onRestart);
      }
      case 4 -> {
        long first = accepted(one.stream) + 1;
        bridge.deliverByAnother(bridge.delivery(one.stream, first, first + 4));
      }
      case 5 -> proxy.with(DeliveriesUnderWayTest.hiddenPool(anvil));
      case 6 -> proxy.with(MisbehavingRpc.Fault.ANSWER_LOST);
      case 7 -> proxy.honest();
      case 8 ->
          anvil.rpc("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(20_000_000_000L));
      case 9 -> anvil.rpc("anvil_rollback", 1);
      default -> anvil.mine(1);
    }
  }
}
