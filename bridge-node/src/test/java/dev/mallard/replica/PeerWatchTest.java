package dev.mallard.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.fixture.Tables;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.ReplicaId;
import dev.mallard.wire.PeerMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests failure detection by replica 0, with four replicas on each side and u = 1. */
@Tag("DLV-5")
final class PeerWatchTest {
  private static final Topology TOPOLOGY =
      Topology.of(Tables.bft(1, 1, 1, 1, 1), Tables.bft(2, 1, 1, 1, 1), 0);
  private static final long LONG_AGO = -1L << 50;

  private final Set<ReplicaId> gone = new HashSet<>();
  private final Set<ReplicaId> liars = new HashSet<>();
  private final PeerWatch watch =
      new PeerWatch(
          TOPOLOGY,
          new PeerTransport() {
            @Override
            public boolean send(ReplicaId to, PeerMessage message) {
              throw new AssertionError("a watch only looks");
            }

            @Override
            public boolean isConnected(ReplicaId peer) {
              assertFalse(peer.equals(local(0)), "nobody is its own peer");
              return !gone.contains(peer);
            }

            @Override
            public boolean isDependable(ReplicaId peer) {
              return isConnected(peer) && !liars.contains(peer);
            }
          });

  private static ReplicaId local(int index) {
    return TOPOLOGY.localTable().replica(index);
  }

  private static ReplicaId remote(int index) {
    return TOPOLOGY.remoteTable().replica(index);
  }

  @Test
  void whoIsGoneForAMomentIsDownAndWhoIsBackIsUpAtOnce() {
    assertFalse(watch.isNews(LONG_AGO));
    gone.addAll(List.of(local(2), remote(3)));
    assertFalse(watch.isNews(LONG_AGO + 100));
    assertFalse(watch.isNews(LONG_AGO + 99 + PeerWatch.GONE_MILLIS));
    assertTrue(watch.isNews(LONG_AGO + 100 + PeerWatch.GONE_MILLIS));
    assertEquals(Set.of(local(2), remote(3)), watch.down());
    assertFalse(watch.isNews(LONG_AGO + 5_000));
    gone.clear();
    assertTrue(watch.isNews(LONG_AGO + 5_001));
    assertEquals(Set.of(), watch.down());
  }

  @Test
  void aConnectedLiarIsNotWaitedFor() {
    liars.addAll(List.of(local(2), remote(3)));
    watch.isNews(0);
    assertTrue(watch.isNews(PeerWatch.GONE_MILLIS));
    assertEquals(liars, watch.down());
  }

  @Test
  void aConnectionThatFlickersIsNotGone() {
    for (int i = 0; i < 100; i++) {
      gone.add(local(2));
      assertFalse(watch.isNews(i * 500L));
      assertFalse(watch.isNews(i * 500L + 400));
      gone.clear();
      assertFalse(watch.isNews(i * 500L + 450));
    }
  }

  @Test
  void whoSeesTooLittleOfItsOwnSideSaysThatNobodyIsDown() {
    gone.addAll(List.of(local(1), local(2), remote(1)));
    watch.isNews(0);
    watch.isNews(60_000);
    assertEquals(Set.of(remote(1)), watch.down());
    gone.remove(local(1));
    watch.isNews(60_100);
    assertEquals(Set.of(local(2), remote(1)), watch.down());
  }

  @Test
  void whoIsCutOffFromTheWholeOtherSideSaysThatNobodyIsDownThere() {
    for (int j = 0; j < 4; j++) {
      gone.add(remote(j));
    }
    watch.isNews(0);
    assertFalse(watch.isNews(60_000));
  }
}
