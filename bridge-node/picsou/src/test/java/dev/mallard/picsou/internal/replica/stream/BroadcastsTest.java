package dev.mallard.picsou.internal.replica.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.FakeJournal;
import dev.mallard.picsou.internal.replica.ManualLoop;
import dev.mallard.picsou.internal.replica.ManualWorkers;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests broadcasts to a peer that accepts bundles more slowly than this replica receives them. */
@Tag("RECV-2")
final class BroadcastsTest {
  private static final ReplicaId SLOW = Tables.bft(2, 1, 1, 1).replica(1);
  private static final ReplicaId QUICK = Tables.bft(2, 1, 1, 1).replica(2);

  private final List<Long> sentToSlow = new ArrayList<>();
  private final List<Long> sentToQuick = new ArrayList<>();
  private int capacity = 2;
  private boolean isSlowConnected = true;

  private final ManualLoop loop = new ManualLoop();
  private final ManualWorkers workers = new ManualWorkers();
  private final FakeJournal journal = new FakeJournal();
  private final Broadcasts broadcasts =
      new Broadcasts(
          FakeStream.ID,
          new PeerTransport() {
            @Override
            public boolean send(ReplicaId to, PeerMessage message) {
              long sequence = ((PeerMessage.BundleMessage) message).bundle().header().sequence();
              if (to.equals(QUICK)) {
                return sentToQuick.add(sequence);
              }
              return isSlowConnected && capacity-- > 0 && sentToSlow.add(sequence);
            }

            @Override
            public boolean isConnected(ReplicaId peer) {
              return isSlowConnected || !peer.equals(SLOW);
            }
          },
          journal,
          workers,
          loop);

  private void broadcastFive() {
    FakeStream stream = new FakeStream(5);
    for (long k = 1; k <= stream.count(); k++) {
      CertifiedBundle bundle = stream.get(k);
      journal.inbound.put(bundle.sequence(), bundle);
      broadcasts.send(bundle, List.of(SLOW, QUICK));
    }
  }

  private void tick(long executed) {
    broadcasts.onTick(executed);
    // Ticks twice, to check that no second send task starts while the first is still queued.
    broadcasts.onTick(executed);
    workers.runPending();
    loop.runPending();
  }

  @Test
  void bundlesRefusedByAFullQueueAreSentLaterInOrderAndOnce() {
    broadcastFive();
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), sentToQuick);
    assertEquals(List.of(1L, 2L), sentToSlow);
    tick(0);
    assertFalse(broadcasts.isDone());
    capacity = 2;
    tick(0);
    assertEquals(List.of(1L, 2L, 3L, 4L), sentToSlow);
    capacity = 2;
    tick(0);
    tick(0);
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), sentToSlow);
    assertTrue(broadcasts.isDone());
    assertEquals(0, workers.waiting());
  }

  @Test
  void aBacklogEndsAlthoughBundlesKeepArriving() {
    broadcastFive();
    FakeStream stream = new FakeStream(7);
    capacity = 9;
    broadcasts.onTick(0);
    journal.inbound.put(6L, stream.get(6));
    broadcasts.send(stream.get(6), List.of(SLOW));
    for (int i = 0; i < 2; i++) {
      workers.runPending();
      loop.runPending();
    }

    broadcasts.send(stream.get(7), List.of(SLOW));

    assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L), sentToSlow);
  }

  @Test
  void aPeerThatAcceptsNothingIsRetriedWithBackoff() {
    broadcastFive();
    int capacityBefore = capacity;
    for (int i = 0; i < 500; i++) {
      tick(0);
    }
    int tries = capacityBefore - capacity;
    assertTrue(tries > 5 && tries < 30, () -> "tries: " + tries);
  }

  @Test
  void theBacklogDropsExecutedBundlesAndDisconnectedPeers() {
    broadcastFive();
    tick(4);
    capacity = 9;
    tick(4);
    assertEquals(List.of(1L, 2L, 5L), sentToSlow);
    capacity = 0;
    broadcastFive();
    isSlowConnected = false;
    tick(0);
    assertTrue(broadcasts.isDone());
  }
}
