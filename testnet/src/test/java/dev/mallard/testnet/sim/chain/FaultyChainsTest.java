package dev.mallard.testnet.sim.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests chains with reorgs and all pool faults, while a relayer submits overlapping and duplicate
 * deliveries. The supply invariant is checked after every event.
 */
final class FaultyChainsTest {
  private static final ChainProfile FAULTY =
      ChainProfile.faultFree(TwoChains.BLOCK_MILLIS, 4)
          .withReorgs(300, 4)
          .withPoolFaults(100, 100, 200, 5);
  private static final int ROUNDS = 150;

  private static TwoChains run(long seed) throws ChainUnavailableException {
    TwoChains world = new TwoChains(FAULTY, seed);
    Random random = new Random(seed);
    Relayer right = new Relayer(world, world.left, world.right, random);
    Relayer left = new Relayer(world, world.right, world.left, random);
    for (int round = 0; round < ROUNDS; round++) {
      sendSome(world.left, random);
      sendSome(world.right, random);
      world.advanceBlocks(1);
      right.relay();
      left.relay();
    }
    relayUntilNothingInFlight(world, right, left);
    return world;
  }

  private static void sendSome(VirtualContracts chain, Random random) {
    for (int i = random.nextInt(3); i > 0; i--) {
      long amount = random.nextInt(1000);
      int size = random.nextInt(64);
      chain.send(
          switch (random.nextInt(3)) {
            case 0 -> TransferApplication.reverting(amount, size);
            case 1 ->
                TransferApplication.expiring(
                    amount, size, chain.chain().nowSeconds() + random.nextInt(20));
            default -> TransferApplication.good(amount, size);
          });
    }
  }

  /**
   * A relayer that submits through a random one of four replicas, which restart occasionally. It
   * repeatedly submits finalized entries, including some that were already delivered.
   */
  private static final class Relayer {
    private final TwoChains world;
    private final VirtualContracts from;
    private final VirtualContracts to;
    private final Random random;
    private final Map<Integer, DeliverySubmitter> submitters = new HashMap<>();
    private final Map<Integer, Submission.Sent> sent = new HashMap<>();

    Relayer(TwoChains world, VirtualContracts from, VirtualContracts to, Random random) {
      this.world = world;
      this.from = from;
      this.to = to;
      this.random = random;
    }

    void relay() throws ChainUnavailableException {
      int replica = random.nextInt(4);
      if (random.nextInt(10) == 0) {
        submitters.remove(replica);
      }
      DeliverySubmitter submitter =
          submitters.computeIfAbsent(replica, i -> to.chain().rpc(i).submitter(to.incoming()));
      if (sent.containsKey(replica)) {
        submitter.check(sent.get(replica));
      }
      long last = from.outbox().finalizedCount();
      long first = Math.max(1, to.inboxLatest().count() - random.nextInt(3));
      if (first <= last
          && submitter.submit(world.delivery(from, first, last, TwoChains.QUORUM))
              instanceof Submission.Sent now) {
        sent.put(replica, now);
      }
    }
  }

  /**
   * Produces blocks and relays in both directions until every transfer is minted or refunded, for
   * at most {@link #ROUNDS} blocks.
   */
  private static void relayUntilNothingInFlight(TwoChains world, Relayer right, Relayer left)
      throws ChainUnavailableException {
    for (int round = 0; round < ROUNDS && world.supply.inFlight() > 0; round++) {
      world.advanceBlocks(1);
      right.relay();
      left.relay();
    }
  }

  @Test
  void valueIsConservedAndEverythingSettles() throws ChainUnavailableException {
    for (long seed = 0; seed < 8; seed++) {
      TwoChains world = run(seed);
      assertEquals(0, world.supply.inFlight(), "seed " + seed);
      assertTrue(world.leftEvents.reorgs.size() > 10, "seed " + seed);
      assertTrue(world.rightEvents.refused.size() > 2, "seed " + seed);
      assertTrue(world.right.executions().size() > 80, "seed " + seed);
      assertEquals(
          LongStream.rangeClosed(1, world.right.inboxLatest().count()).boxed().toList(),
          world.right.executions().stream().map(Execution::index).toList());
    }
  }

  @Test
  void theSameSeedGivesTheSameRun() throws ChainUnavailableException {
    TwoChains once = run(11);
    TwoChains again = run(11);
    assertEquals(once.left.digest(), again.left.digest());
    assertEquals(once.right.digest(), again.right.digest());
    assertEquals(once.left.executions(), again.left.executions());
    assertNotEquals(once.left.digest(), run(12).left.digest());
  }
}
