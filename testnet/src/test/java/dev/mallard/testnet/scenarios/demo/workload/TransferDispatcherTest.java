package dev.mallard.testnet.scenarios.demo.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TransferDispatcherTest {
  @Test
  void aTransferThatExpiresBeforeItsSourceBlockIsSentAgainWithMoreTime() throws IOException {
    List<DemoTransfer> sent = sendExpiring(new SlowChain(2));
    assertEquals(List.of("3"), sent.stream().map(DemoTransfer::transaction).toList());
    assertEquals(8, sent.getFirst().deadlineSeconds() - sent.getFirst().sentMillis() / 1000);
  }

  @Test
  void aChainThatMissesEveryDeadlineFailsTheDemo() {
    assertThrows(IOException.class, () -> sendExpiring(new SlowChain(100)));
  }

  private static List<DemoTransfer> sendExpiring(TransferSender sender) throws IOException {
    TransferTracker tracker = new TransferTracker(null);
    TransferOrder order =
        new TransferOrder(
            new Route(0, 1), Asset.NATIVE, BigInteger.ONE, Purpose.EXPIRE, Phase.FAULT_FREE);
    new TransferDispatcher(sender, tracker, route -> new StreamId(new RsmId(1), new RsmId(2)))
        .spread(List.of(order), Duration.ZERO, () -> {});
    return tracker.transfers();
  }

  /** A fake chain that mines a given number of initial transactions after their deadlines. */
  private static final class SlowChain implements TransferSender {
    private final int late;
    private int sent;

    SlowChain(int late) {
      this.late = late;
    }

    @Override
    public String send(TransferOrder order, long deadlineSeconds) {
      return Integer.toString(++sent);
    }

    @Override
    public boolean isMinedTooLate(TransferOrder order, String transaction, long deadlineSeconds) {
      return sent <= late;
    }

    @Override
    public long awaitIndex(int side, String transaction) throws IOException {
      if (sent <= late) {
        throw new IOException("reverted");
      }
      return 1;
    }
  }
}
