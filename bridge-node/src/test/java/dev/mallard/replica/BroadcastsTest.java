package dev.mallard.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.fixture.FakeStream;
import dev.mallard.c3b.fixture.Tables;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests broadcasts to a peer that accepts bundles more slowly than this replica receives them. */
@Tag("RECV-2")
final class BroadcastsTest {
  private static final ReplicaId SLOW = Tables.bft(2, 1, 1, 1).replica(1);
  private static final ReplicaId QUICK = Tables.bft(2, 1, 1, 1).replica(2);

  private final List<Long> shownToSlow = new ArrayList<>();
  private final List<Long> shownToQuick = new ArrayList<>();
  private int room = 2;
  private boolean isSlowThere = true;

  private final HandLoop loop = new HandLoop();
  private final HandWorkers workers = new HandWorkers();
  private final FakeJournal journal = new FakeJournal();
  private final Broadcasts broadcasts =
      new Broadcasts(
          FakeStream.ID,
          new PeerTransport() {
            @Override
            public boolean send(ReplicaId to, PeerMessage message) {
              long sequence = ((PeerMessage.BundleMessage) message).bundle().header().sequence();
              if (to.equals(QUICK)) {
                return shownToQuick.add(sequence);
              }
              return isSlowThere && room-- > 0 && shownToSlow.add(sequence);
            }

            @Override
            public boolean isConnected(ReplicaId peer) {
              return isSlowThere || !peer.equals(SLOW);
            }
          },
          journal,
          workers,
          loop);

  private void showFive() {
    FakeStream stream = new FakeStream(5);
    for (long k = 1; k <= stream.count(); k++) {
      CertifiedBundle bundle = stream.get(k);
      journal.inbound.put(bundle.sequence(), bundle);
      broadcasts.show(bundle, List.of(SLOW, QUICK));
    }
  }

  private void tick(long executed) {
    broadcasts.onTick(executed);
    // This tick must start no second task while the first is in flight.
    broadcasts.onTick(executed);
    workers.work();
    loop.turn();
  }

  @Test
  void whatFindsNoRoomIsShownLaterInOrderAndOnce() {
    showFive();
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), shownToQuick);
    assertEquals(List.of(1L, 2L), shownToSlow);
    tick(0);
    assertFalse(broadcasts.isDone());
    room = 2;
    tick(0);
    assertEquals(List.of(1L, 2L, 3L, 4L), shownToSlow);
    room = 2;
    tick(0);
    tick(0);
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), shownToSlow);
    assertTrue(broadcasts.isDone());
    assertEquals(0, workers.waiting());
  }

  @Test
  void whoTakesNothingIsTriedSeldom() {
    showFive();
    int roomBefore = room;
    for (int i = 0; i < 500; i++) {
      tick(0);
    }
    int tries = roomBefore - room;
    assertTrue(tries > 5 && tries < 30, () -> "tries: " + tries);
  }

  @Test
  void nothingIsKeptForWhoIsGoneOrNeedsItNoMore() {
    showFive();
    tick(4);
    room = 9;
    tick(4);
    assertEquals(List.of(1L, 2L, 5L), shownToSlow);
    room = 0;
    showFive();
    isSlowThere = false;
    tick(0);
    assertTrue(broadcasts.isDone());
  }
}
