package dev.mallard.picsou.internal.c3b.receive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.receive.FetchPlan.Request;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which peers a lagging destination replica asks for the bundles that it lacks. */
final class FetchPlanTest {
  private static final int BATCH = 64;
  private static final int TIMEOUT_MILLIS = 1_000;

  private static final StakeTable TABLE = Tables.bft(1, 1, 1, 1, 1);

  private final FetchPlan plan = new FetchPlan(TABLE.replica(0), BATCH, TIMEOUT_MILLIS, 30_000);
  private final BitSet held = new BitSet();

  FetchPlanTest() {
    plan.onPeers(TABLE, List.of(), List.of());
  }

  private Request next(long now) {
    Request request = plan.next(now, 1, 1_000, sequence -> !held.get((int) sequence));
    assertNotNull(request);
    return request;
  }

  private void fulfil(Request request) {
    held.set((int) request.from(), (int) request.from() + request.count());
  }

  /**
   * A request that timed out is retried at a different peer, because asking the same peer could
   * delay all later bundles by another timeout.
   */
  @Test
  @Tag("GC-2")
  void unresponsivePeerIsSkippedWhileAnotherPeerIsFree() {
    Request answered = next(0);
    Request ignored = next(0);
    Request alsoAnswered = next(0);
    fulfil(answered);
    fulfil(alsoAnswered);
    assertEquals(answered.peer(), next(TIMEOUT_MILLIS - 1).peer());
    Request again = next(TIMEOUT_MILLIS);
    assertEquals(ignored.from(), again.from());
    assertEquals(alsoAnswered.peer(), again.peer());
  }

  /** A former validator may be the only holder of a bundle. */
  @Test
  @Tag("EPOCH-4")
  void formerValidatorIsAskedWhenNoCurrentValidatorResponds() {
    ReplicaId former = new ReplicaId(TABLE.rsm(), BridgeAddress.fromHex("0x" + "f".repeat(40)));
    plan.onPeers(TABLE, List.of(former), List.of());
    Set<ReplicaId> asked = new LinkedHashSet<>();
    for (long now = 0; asked.size() < 4; now += 1_000) {
      Request request = plan.next(now, 1, 1, sequence -> true);
      if (request != null) {
        asked.add(request.peer());
      }
    }
    assertEquals(former, List.copyOf(asked).getLast());
  }

  /**
   * Hundreds of former validators may be offline. Waiting for each of them to time out before
   * retrying the current validators would take too long.
   */
  @Test
  @Tag("EPOCH-4")
  void currentValidatorsAreRetriedDespiteManyFormerValidators() {
    List<ReplicaId> former =
        IntStream.range(0, 300)
            .mapToObj(i ->
                new ReplicaId(
                    TABLE.rsm(), BridgeAddress.fromHex("0xff" + "0".repeat(35) + (100 + i))))
            .toList();
    plan.onPeers(TABLE, former, List.of());
    List<ReplicaId> asked = new ArrayList<>();
    for (long now = 0; asked.size() < 20; now += 1_000) {
      Request request = plan.next(now, 1, 1, sequence -> true);
      if (request != null) {
        asked.add(request.peer());
      }
    }
    Set<ReplicaId> again = new HashSet<>(asked.subList(3, 20));
    assertTrue(again.containsAll(Set.copyOf(asked.subList(0, 3))), asked::toString);
    assertTrue(again.stream().filter(former::contains).count() > 5, asked::toString);
  }

  /**
   * The oldest missing bundle matters most, because it may carry the validator set update that is
   * needed to verify later bundles.
   */
  @Test
  @Tag("GC-2")
  void everyUnresponsivePeerIsEventuallyAskedForTheOldestBundle() {
    StakeTable three = Tables.bft(1, 1, 1, 1);
    plan.onPeers(three, List.of(), List.of());
    Request first = plan.next(0, 1, 1, sequence -> true);
    assertNotNull(first);
    Set<ReplicaId> asked = new LinkedHashSet<>(List.of(first.peer()));
    for (long now = TIMEOUT_MILLIS / 2; now < 100 * TIMEOUT_MILLIS; now += TIMEOUT_MILLIS / 10) {
      Request request = plan.next(now, 1, 3, sequence -> true);
      if (request != null && request.from() == 1) {
        asked.add(request.peer());
      }
    }
    assertEquals(Set.of(three.replica(1), three.replica(2)), asked);
  }

  /**
   * The destination may lose a bundle even after it was quacked. The source retains it for some
   * time.
   */
  @Test
  @Tag("EPOCH-4")
  void sourceIsAskedWhenNoLocalPeerResponds() {
    StakeTable source = Tables.bft(9, 1, 1);
    plan.onPeers(TABLE, List.of(), source.replicas());
    List<ReplicaId> asked = new ArrayList<>();
    for (long now = 0; now < 1_000 * TIMEOUT_MILLIS; now += TIMEOUT_MILLIS) {
      Request request = plan.next(now, 1, 1, sequence -> true);
      if (request != null) {
        asked.add(request.peer());
      }
    }
    assertEquals(0, asked.subList(0, 3).stream().filter(source.replicas()::contains).count());
    assertTrue(asked.containsAll(source.replicas()), asked::toString);
  }
}
