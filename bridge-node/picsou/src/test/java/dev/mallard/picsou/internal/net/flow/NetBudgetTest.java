package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.wire.PeerMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the shared memory budgets are not exceeded with 199 peers, and starve no peer. */
@Tag("G-4")
class NetBudgetTest {
  private static final int PEERS = 199;
  private static final int MIB = 1 << 20;

  private final SendBudget budget = new SendBudget(32 * MIB, 0);
  private final Set<Integer> disconnected = new HashSet<>();
  private final List<OutboundQueue> queues =
      IntStream.range(0, PEERS).mapToObj(this::open).toList();

  private OutboundQueue open(int peer) {
    OutboundQueue queue = new OutboundQueue(100, () -> 4 * MIB, budget);
    queue.open(() -> disconnected.add(peer));
    return queue;
  }

  private static PeerMessage newMessage() {
    return new PeerMessage.Ping();
  }

  @Test
  void aBroadcastCountsOnceUntilItsLastCopyIsWritten() {
    PeerMessage bundle = newMessage();
    queues.forEach(queue -> assertTrue(queue.offer(bundle, 2 * MIB)));
    queues.forEach(queue -> assertEquals(1, queue.takeFrame(1, 1).messages().size()));
    queues.subList(1, PEERS).forEach(queue -> queue.takeFrame(1, 1));
    assertEquals(2 * MIB, budget.bytes());

    queues.getFirst().close();

    assertEquals(0, budget.bytes());
  }

  @Test
  void peersThatDoNotReadLoseMessagesToOneThatDoes() {
    for (OutboundQueue stalled : queues.subList(1, PEERS)) {
      for (int i = 0; i < 4; i++) {
        stalled.offer(newMessage(), MIB);
        assertTrue(budget.bytes() <= 32 * MIB);
      }
    }
    long evicted = queues.stream().mapToLong(OutboundQueue::evicted).sum();

    assertTrue(queues.getFirst().offer(newMessage(), 2 * MIB));

    assertEquals(32 * MIB, budget.bytes());
    assertEquals(evicted + 2, queues.stream().mapToLong(OutboundQueue::evicted).sum());
    assertEquals(Set.of(), disconnected);
  }

  @Test
  void halfWrittenFramesLetAcksPassAndEndTheirConnectionsForABundle() {
    for (OutboundQueue stalled : queues.subList(1, 17)) {
      assertTrue(stalled.offer(newMessage(), 2 * MIB));
      stalled.takeFrame(1, 1);
    }
    assertTrue(queues.getFirst().offer(newMessage(), 115));
    assertEquals(Set.of(), disconnected);

    assertFalse(queues.getFirst().offer(newMessage(), MIB));
    assertEquals(16, disconnected.size());
    disconnected.forEach(peer -> queues.get(peer).close());

    assertTrue(queues.getFirst().offer(newMessage(), MIB));
  }

  @Test
  void socketsShareTheirBuffers() {
    NetLimits limits = NetLimits.defaults();
    assertEquals(limits.outbound().inFlightBytes(), limits.inFlightBytes(7));
    assertTrue((long) PEERS * limits.inFlightBytes(PEERS) <= 16 * MIB);
    assertEquals(16 << 10, limits.inFlightBytes(10_000));
  }

  @Test
  void floodsPauseWithinTheTotalAndResumeInTurn() {
    ReceiveBudget total = new ReceiveBudget(32 * MIB, () -> PEERS);
    List<Integer> woken = new ArrayList<>();
    List<InboundPressure> peers =
        IntStream.range(0, PEERS)
            .mapToObj(peer -> new InboundPressure(4 * MIB, total, () -> woken.add(peer)))
            .toList();
    List<Runnable> unprocessed = new ArrayList<>();
    for (InboundPressure peer : peers.subList(1, PEERS)) {
      if (!peer.isHigh(MIB)) {
        unprocessed.add(peer.add(MIB, 0));
      }
    }
    assertEquals(17, unprocessed.size());
    assertFalse(peers.getFirst().isHigh(1_000), "within its share");
    assertFalse(peers.getLast().isRelieved(MIB));
    peers.get(18).close();

    unprocessed.getFirst().run();

    assertEquals(IntStream.range(19, PEERS).boxed().toList(), woken);
    assertTrue(peers.getLast().isRelieved(MIB));
  }
}
