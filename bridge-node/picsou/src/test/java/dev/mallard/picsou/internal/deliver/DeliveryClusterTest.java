package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Simulates the replicas of one destination chain, one block per round. Replicas receive a bundle
 * up to one block apart. A transaction is mined one or two blocks after it was sent, in its
 * sender's nonce order.
 */
class DeliveryClusterTest {
  private static final int T = 12;
  private static final int BUNDLES = 200;
  private static final int KILLED_BLOCKS = 15;

  /** How a replica behaves when it is the submitter. */
  enum SubmitterBehaviour {
    HONEST,
    /** Submits nothing. */
    SILENT,
    /** Submits all undelivered bundles, but only just before the next replica would take over. */
    LATE,
    /** Submits one bundle at a time, and only just before the next replica would take over. */
    MISERLY
  }

  @Property(tries = 300)
  @Tag("DLV-2")
  @Tag("G-5")
  void withoutFaultsOneTransactionCarriesABundle(
      @ForAll @Size(min = 1, max = 7) List<@IntRange(min = 1, max = 100) Integer> stakes,
      @ForAll @IntRange(max = 5) int bundlesPerBlock,
      @ForAll long seed) {
    Chain chain = new Chain(table(stakes), Set.of(), SubmitterBehaviour.HONEST, seed);
    chain.run(BUNDLES * 12, bundlesPerBlock);
    assertEquals(BUNDLES, chain.accepted);
    assertEquals(0, chain.wasted);
  }

  @Property(tries = 300)
  @Tag("DLV-2")
  @Tag("G-2")
  void delayIsBoundedWithUpToUByzantineStake(
      @ForAll @Size(min = 1, max = 7) List<@IntRange(min = 1, max = 100) Integer> stakes,
      @ForAll SubmitterBehaviour behaviour,
      @ForAll @IntRange(min = 1, max = 5) int bundlesPerBlock,
      @ForAll long seed) {
    StakeTable table = table(stakes);
    Set<Integer> byzantine = pickByzantine(table, seed);
    Chain chain = new Chain(table, byzantine, behaviour, seed);
    chain.run(BUNDLES * 4, bundlesPerBlock);
    assertEquals(BUNDLES, chain.accepted, behaviour + " " + byzantine);
    assertTrue(
        chain.longestWait <= (T + 3) * (byzantine.size() + 1),
        () -> behaviour + " " + byzantine + ": a bundle waited " + chain.longestWait + " blocks");
  }

  /**
   * A restarted replica must yield to the replica that took over its turn, or both would pay for
   * each delivery. The bound of two wasted transactions per restart is empirical: of 20,000 runs,
   * five exceeded one per restart, and none exceeded two.
   */
  @Property(tries = 300)
  @Tag("DLV-2")
  void restartWastesAtMostTwoTransactions(
      @ForAll @Size(min = 2, max = 7) List<@IntRange(min = 1, max = 100) Integer> stakes,
      @ForAll @IntRange(min = 1, max = 5) int bundlesPerBlock,
      @ForAll long seed) {
    Chain chain = new Chain(table(stakes), Set.of(), SubmitterBehaviour.HONEST, seed);
    chain.killsEvery = 40;
    chain.run(BUNDLES * 4, bundlesPerBlock);
    assertEquals(BUNDLES, chain.accepted);
    assertTrue(chain.wasted <= 2 * chain.kills, chain.wasted + " after " + chain.kills + " kills");
  }

  /**
   * At first, a Byzantine submitter can delay its turn's deliveries by the maximum timeout. Once
   * the other replicas have measured how fast deliveries normally are, they take over after only a
   * few blocks.
   */
  @Example
  @Tag("DLV-2")
  void oneOfFourCannotKeepTheOthersFromDelivering() {
    StakeTable table = table(List.of(10, 10, 10, 10));
    for (int bundlesPerBlock : new int[] {1, 4}) {
      double usual = blocksWaited(table, SubmitterBehaviour.HONEST, 0, bundlesPerBlock);
      for (SubmitterBehaviour behaviour : SubmitterBehaviour.values()) {
        for (int early = 1; early <= T; early++) {
          double waited = blocksWaited(table, behaviour, early, bundlesPerBlock);
          String message =
              behaviour + " by " + early + ": " + waited + " blocks instead of " + usual;
          assertTrue(waited < 2.5 * usual, message);
        }
      }
    }
  }

  private static double blocksWaited(
      StakeTable table, SubmitterBehaviour behaviour, int early, int bundlesPerBlock) {
    Chain chain = new Chain(table, Set.of(1), behaviour, 7);
    chain.bundles = 4000;
    chain.early = early;
    chain.run(5000 / bundlesPerBlock, bundlesPerBlock);
    assertEquals(4000, chain.accepted, behaviour + " by " + early);
    return (double) chain.waits / chain.accepted;
  }

  private static StakeTable table(List<Integer> stakes) {
    return Validators.ofDestination(
            Blocks.STREAM, stakes.stream().mapToLong(Integer::longValue).toArray())
        .table();
  }

  /** Picks Byzantine replicas in random order, as many as fit within the stake bound u. */
  private static Set<Integer> pickByzantine(StakeTable table, long seed) {
    List<Integer> order = new ArrayList<>(IntStream.range(0, table.size()).boxed().toList());
    Collections.shuffle(order, new Random(seed));
    Set<Integer> byzantine = new TreeSet<>();
    long left = table.faultModel().u().units().longValueExact();
    for (int i : order) {
      long stake = table.stakeOf(i).units().longValueExact();
      if (stake <= left) {
        byzantine.add(i);
        left -= stake;
      }
    }
    return byzantine;
  }

  private static final class Chain {
    private final List<DeliveryPlan> plans = new ArrayList<>();
    private final List<Deque<Sent>> pools = new ArrayList<>();
    private final StakeTable table;
    private final DeliveryTurns turns;
    private final Set<Integer> byzantine;
    private final SubmitterBehaviour behaviour;
    private final Random random;
    private final List<Integer> madeAt = new ArrayList<>(List.of(0));
    private int bundles = BUNDLES;
    private int early = 2;
    private int killsEvery = Integer.MAX_VALUE;
    private int kills;
    private int killed = -1;
    private long accepted;
    private long lastDeliveryBlock;
    private int wasted;
    private long waits;
    private int longestWait;

    private record Sent(long from, long to, int notBefore) {}

    Chain(StakeTable table, Set<Integer> byzantine, SubmitterBehaviour behaviour, long seed) {
      this.byzantine = byzantine;
      this.behaviour = behaviour;
      this.random = new Random(seed);
      this.table = table;
      this.turns = new DeliveryTurns(StakeTables.only(table), 64, 64);
      for (int i = 0; i < table.size(); i++) {
        plans.add(plan(i, 0));
        pools.add(new ArrayDeque<>());
      }
    }

    private DeliveryPlan plan(int replica, long held) {
      return new DeliveryPlan(
          turns, new DeliveryLimits(256, 64, T), table.replica(replica), held, held);
    }

    void run(int blocks, int bundlesPerBlock) {
      for (int block = 1; block <= blocks && accepted < bundles; block++) {
        mine(block);
        int more = bundlesPerBlock == 0 ? random.nextInt(8) / 7 : bundlesPerBlock;
        for (int i = 0; i < more && madeAt.size() <= bundles; i++) {
          madeAt.add(block);
        }
        if (block % killsEvery == 0) {
          kills++;
          killed = random.nextInt(plans.size());
        } else if (killed >= 0 && block % killsEvery == KILLED_BLOCKS) {
          plans.set(killed, plan(killed, heldBy(killed, block)));
          killed = -1;
        }
        for (int i = 0; i < plans.size(); i++) {
          if (i != killed) {
            act(i, block);
          }
        }
      }
    }

    private void mine(int block) {
      List<Integer> order = new ArrayList<>(IntStream.range(0, plans.size()).boxed().toList());
      Collections.shuffle(order, random);
      for (int i : order) {
        while (!pools.get(i).isEmpty() && pools.get(i).peek().notBefore <= block) {
          mine(i, pools.get(i).remove(), block);
        }
      }
    }

    private void mine(int replica, Sent sent, int block) {
      boolean isNew = sent.from <= accepted + 1 && sent.to > accepted;
      if (isNew) {
        for (long k = accepted + 1; k <= sent.to; k++) {
          int wait = block - madeAt.get((int) k);
          waits += wait;
          longestWait = Math.max(longestWait, wait);
        }
        accepted = sent.to;
        lastDeliveryBlock = block;
      } else {
        wasted++;
      }
      if (isHonest(replica)) {
        if (replica == killed) {
          return;
        }
        if (isNew) {
          plans.get(replica).onMined();
        } else if (sent.to <= accepted) {
          plans.get(replica).onPreempted();
        } else {
          plans.get(replica).onFailed();
          pools.get(replica).clear();
        }
      }
    }

    private boolean isHonest(int replica) {
      return behaviour == SubmitterBehaviour.HONEST || !byzantine.contains(replica);
    }

    private void act(int replica, int block) {
      DeliveryPlan plan = plans.get(replica);
      long made = madeAt.size() - 1L;
      plan.onInbox(accepted, block);
      plan.onHeld(heldBy(replica, block));
      if (isHonest(replica)) {
        for (var next = plan.next(); next.isPresent(); next = plan.next()) {
          long to = Math.min(next.get().to(), next.get().from() + random.nextInt(6));
          plan.onSent(to);
          int after = block + 1 + random.nextInt(2);
          Sent last = pools.get(replica).peekLast();
          pools
              .get(replica)
              .add(
                  new Sent(
                      next.get().from(),
                      to,
                      last == null ? after : Math.max(after, last.notBefore)));
        }
      } else if (behaviour != SubmitterBehaviour.SILENT && accepted < made) {
        submitLate(replica, block, made);
      }
    }

    /**
     * Returns the last bundle that a replica holds. Some replicas receive a bundle one block later
     * than others.
     */
    private long heldBy(int replica, int block) {
      long received = madeAt.size() - 1L;
      while (received > accepted
          && madeAt.get((int) received) == block
          && (received + replica) % 2 == 0) {
        received--;
      }
      return received;
    }

    /**
     * Acts as a Byzantine submitter that delivers just before the honest replicas would take over.
     */
    private void submitLate(int replica, int block, long made) {
      int other = IntStream.range(0, plans.size()).filter(this::isHonest).findFirst().orElseThrow();
      boolean isDue =
          plans.get(other).currentSubmitter().equals(Optional.of(table.replica(replica)));
      long waited = block - Math.max(lastDeliveryBlock, madeAt.get((int) accepted + 1));
      if (isDue && pools.get(replica).isEmpty() && waited >= shortestHonestTimeout() - early) {
        long to = behaviour == SubmitterBehaviour.LATE ? made : accepted + 1;
        pools.get(replica).add(new Sent(accepted + 1, to, block + 1));
      }
    }

    private int shortestHonestTimeout() {
      return IntStream.range(0, plans.size())
          .filter(this::isHonest)
          .map(i -> plans.get(i).timeoutBlocks())
          .min()
          .orElseThrow();
    }
  }
}
