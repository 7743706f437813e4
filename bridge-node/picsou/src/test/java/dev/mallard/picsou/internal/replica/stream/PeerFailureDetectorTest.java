package dev.mallard.picsou.internal.replica.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests failure detection by replica 0, with four local and four remote replicas, and u = 1. */
@Tag("DLV-5")
final class PeerFailureDetectorTest {
  private static final Topology TOPOLOGY =
      Topology.of(Tables.bft(1, 1, 1, 1, 1), Tables.bft(2, 1, 1, 1, 1), 0);
  private static final long LONG_AGO = -1L << 50;

  private final Set<ReplicaId> disconnected = new HashSet<>();
  private final Set<ReplicaId> byzantine = new HashSet<>();
  private final PeerFailureDetector detector =
      new PeerFailureDetector(
          TOPOLOGY,
          new PeerTransport() {
            @Override
            public boolean send(ReplicaId to, PeerMessage message) {
              throw new AssertionError("the failure detector must not send messages");
            }

            @Override
            public boolean isConnected(ReplicaId peer) {
              assertFalse(peer.equals(local(0)), "a replica is not its own peer");
              return !disconnected.contains(peer);
            }

            @Override
            public boolean isDependable(ReplicaId peer) {
              return isConnected(peer) && !byzantine.contains(peer);
            }
          });

  private static ReplicaId local(int index) {
    return TOPOLOGY.localTable().replica(index);
  }

  private static ReplicaId remote(int index) {
    return TOPOLOGY.remoteTable().replica(index);
  }

  @Test
  void aDisconnectedPeerIsSuspectedAfterADelayAndClearedOnReconnect() {
    assertFalse(detector.poll(LONG_AGO));
    disconnected.addAll(List.of(local(2), remote(3)));
    assertFalse(detector.poll(LONG_AGO + 100));
    assertFalse(detector.poll(LONG_AGO + 99 + PeerFailureDetector.SUSPECT_AFTER_MILLIS));
    assertTrue(detector.poll(LONG_AGO + 100 + PeerFailureDetector.SUSPECT_AFTER_MILLIS));
    assertEquals(Set.of(local(2), remote(3)), detector.down());
    assertFalse(detector.poll(LONG_AGO + 5_000));
    disconnected.clear();
    assertTrue(detector.poll(LONG_AGO + 5_001));
    assertEquals(Set.of(), detector.down());
  }

  @Test
  void aConnectedByzantinePeerIsSuspected() {
    byzantine.addAll(List.of(local(2), remote(3)));
    detector.poll(0);
    assertTrue(detector.poll(PeerFailureDetector.SUSPECT_AFTER_MILLIS));
    assertEquals(byzantine, detector.down());
  }

  @Test
  void aFlappingConnectionIsNotSuspected() {
    for (int i = 0; i < 100; i++) {
      disconnected.add(local(2));
      assertFalse(detector.poll(i * 500L));
      assertFalse(detector.poll(i * 500L + 400));
      disconnected.clear();
      assertFalse(detector.poll(i * 500L + 450));
    }
  }

  @Test
  void aReplicaWithoutALocalQuorumSuspectsNoLocalPeer() {
    disconnected.addAll(List.of(local(1), local(2), remote(1)));
    detector.poll(0);
    detector.poll(60_000);
    assertEquals(Set.of(remote(1)), detector.down());
    disconnected.remove(local(1));
    detector.poll(60_100);
    assertEquals(Set.of(local(2), remote(1)), detector.down());
  }

  @Test
  void aReplicaPartitionedFromAllRemotePeersSuspectsNone() {
    for (int j = 0; j < 4; j++) {
      disconnected.add(remote(j));
    }
    detector.poll(0);
    assertFalse(detector.poll(60_000));
  }
}
