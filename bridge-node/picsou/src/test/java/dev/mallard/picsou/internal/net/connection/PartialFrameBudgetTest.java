package dev.mallard.picsou.internal.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs peers that send frames without a break against a node's budget, in virtual time. */
@Tag("G-4")
class PartialFrameBudgetTest {
  private static final int MIB = 1 << 20;
  private static final int BUDGET = 24 * MIB;

  private final PartialFrameBudget budget =
      new PartialFrameBudget(NetLimits.defaults().withMemoryLimits(BUDGET, BUDGET));
  private final Random random = new Random(0);
  private final List<Peer> peers = new ArrayList<>();
  private int second;

  @ParameterizedTest
  @Tag("system")
  @CsvSource({"30, 29", "100, 8", "500, 4"})
  void correctPeersOfAllSpeedsAreServedAndNeverClosed(int count, int secondsMax) {
    for (int i = 0; i < count; i++) {
      add(random.nextInt(20_000, 2 * MIB), 1 + random.nextInt(secondsMax));
    }

    run(600);

    for (Peer peer : peers) {
      assertEquals(0, peer.closes);
      assertTrue(peer.frames >= 5, peer.frames + " frames");
    }
  }

  @Test
  void slowPeersDoNotKeepClosingEachOther() {
    for (int i = 0; i < 200; i++) {
      add(MIB, 16);
    }
    run(120);

    run(600);

    assertTrue(peers.stream().allMatch(peer -> peer.closes == 0 && peer.frames >= 3));
  }

  @ParameterizedTest
  @CsvSource({"6, 29", "6, 9999", "33, 3", "33, 29", "300, 9999"})
  void tricklingPeersDelayAFastPeerOnlyOnce(int count, int seconds) {
    for (int i = 0; i < count; i++) {
      add(4 * MIB, seconds);
    }
    run(1);
    Peer fast = add(MIB, 1);

    run(32 + count);
    assertTrue(fast.frames > 0);
    run(60);
    run(600);

    assertEquals(600, fast.frames);
    assertEquals(0, fast.closes);
  }

  /** Without other peers, each correct one completes 200 frames. */
  @ParameterizedTest
  @CsvSource({"2, 29, 100", "6, 29, 100", "6, 9999, 100", "6, 1, 100", "12, 29, 80"})
  void slowPeersOvertakePeersThatHoldMuchMemory(int count, int seconds, int framesMin) {
    for (int i = 0; i < 19 + count; i++) {
      add(i < 19 ? MIB : 4 * MIB, i < 19 ? 3 : seconds);
    }
    List<Peer> correctPeers = List.copyOf(peers.subList(0, 19));
    run(120);

    run(600);

    for (Peer correct : correctPeers) {
      assertEquals(0, correct.closes);
      assertTrue(correct.frames >= framesMin, correct.frames + " frames");
    }
  }

  @Test
  void aPeerThatLostItsTurnDoesNotShortenOtherReservations() {
    Peer heavy = add(4 * MIB, 1);
    for (int i = 0; i < 40; i++) {
      add(MIB, 10);
    }
    run(120);
    for (int i = 0; i < 8; i++) {
      add(MIB, 1);
    }

    run(600);

    assertTrue(heavy.frames > 0);
    assertTrue(peers.stream().allMatch(peer -> peer.closes == 0));
  }

  @Test
  void framesThatNeverEndDoNotStarveASlowPeer() {
    for (int i = 0; i < 10; i++) {
      add(4 * MIB, 9_999);
    }
    Peer slow = add(MIB, 10);
    run(120);

    run(600);

    assertTrue(slow.frames >= 8, slow.frames + " frames");
  }

  @Test
  void aReceiverThatClosesLeavesTheQueue() {
    for (int i = 0; i < 7; i++) {
      add(4 * MIB, 10).step();
    }
    assertTrue(budget.isStalled(peers.getFirst(), Long.MAX_VALUE));
    assertFalse(budget.isStalled(peers.getLast(), Long.MAX_VALUE));

    budget.release(peers.getLast(), 0);

    assertFalse(budget.isStalled(peers.getFirst(), Long.MAX_VALUE));
  }

  private Peer add(int bytes, int seconds) {
    peers.add(new Peer(bytes, seconds));
    return peers.getLast();
  }

  /** Resets the peers' counters, then advances the time. */
  private void run(int seconds) {
    for (Peer peer : peers) {
      peer.frames = 0;
      peer.closes = 0;
    }
    for (int i = 0; i < seconds; i++, second++) {
      Collections.shuffle(peers, random);
      peers.forEach(Peer::step);
      budget.onSweep(TimeUnit.SECONDS.toNanos(second));
      assertTrue(peers.stream().mapToLong(peer -> peer.isRead ? peer.bytes : 0).sum() <= BUDGET);
    }
  }

  private final class Peer implements PartialFrameBudget.Receiver {
    private final ReplicaId id =
        new ReplicaId(new RsmId(1), BridgeAddress.of(Bytes.random(20, random).toArray()));
    private final int bytes;
    private final int seconds;
    private boolean isWaiting;
    private boolean isRead;
    private int endSecond;
    private int frames;
    private int closes;

    Peer(int bytes, int seconds) {
      this.bytes = bytes;
      this.seconds = seconds;
    }

    void step() {
      long nowNanos = TimeUnit.SECONDS.toNanos(second);
      if (isRead && second >= endSecond) {
        frames++;
        isRead = false;
        budget.release(this, nowNanos);
      }
      if (!isRead && !isWaiting) {
        isWaiting = true;
        if (budget.reserve(this, id, bytes, nowNanos)) {
          resumeSoon();
        }
      }
    }

    @Override
    public void resumeSoon() {
      isWaiting = false;
      isRead = true;
      endSecond = second + seconds;
    }

    @Override
    public void closeSoon(String reason) {
      isRead = false;
      closes++;
    }
  }
}
