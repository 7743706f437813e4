package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/**
 * Restarts the replicas of one destination chain, one at a time, under traffic. Each replica
 * observes bundles, blocks and lost connections at slightly different times, so replicas often
 * disagree about who has taken over a turn.
 */
class RollingRestartTest {
  private static final int TAKEOVER_BLOCKS = 12;
  private static final int TICKS_PER_BLOCK = 4;
  private static final int RESTARTS = 30;

  /**
   * One block to receive a bundle, at most seven until a replica stands in, one to observe the
   * block in which that wait ends, and one to mine the transaction.
   */
  private static final int WAIT_BLOCKS_MAX = 10;

  @Property(tries = 150, seed = "1")
  @Tag("DLV-2")
  @Tag("DLV-5")
  void noBundleWaitsForTheTakeoverTimeout(
      @ForAll @IntRange(min = 4, max = 7) int replicas,
      @ForAll @IntRange(min = 1, max = 20) int blocksPerBundle,
      @ForAll long seed) {
    Cluster cluster = new Cluster(replicas, blocksPerBundle, seed);
    cluster.restartInTurn();
    assertTrue(
        cluster.longestWait <= WAIT_BLOCKS_MAX,
        "a bundle waited " + cluster.longestWait + " blocks");
    assertTrue(cluster.wasted <= RESTARTS / 3, cluster.wasted + " duplicate transactions");
  }

  /** A transaction that carries the bundles {@code from} to {@code to}. */
  private record Transaction(Replica sender, DeliveryPlan plan, long from, long to) {}

  /** A chain that mines each transaction in the next block, and its replicas. */
  private static final class Cluster {
    private final StakeTable table;
    private final int blocksPerBundle;
    private final Random random;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<Transaction> pool = new ArrayList<>();

    /** The tick at which each bundle was sent; bundle k is at index k - 1. */
    private final List<Integer> sentAt = new ArrayList<>();

    private int tick;
    private long accepted;
    private long longestWait;
    private int wasted;

    Cluster(int size, int blocksPerBundle, long seed) {
      long[] stakes = LongStream.generate(() -> 1).limit(size).toArray();
      this.table = Validators.ofDestination(Blocks.STREAM, stakes).table();
      this.blocksPerBundle = blocksPerBundle;
      this.random = new Random(seed);
      table.replicas().forEach(id -> replicas.add(new Replica(this, id)));
    }

    /**
     * Stops each replica for 1 to 15 blocks, in a random but fixed order. As an operator would, it
     * waits for a delivery before it stops the next one.
     */
    void restartInTurn() {
      List<Replica> order = new ArrayList<>(replicas);
      Collections.shuffle(order, random);
      for (int restart = 0; restart < RESTARTS; restart++) {
        Replica replica = order.get(restart % order.size());
        replica.isRunning = false;
        int ticks = TICKS_PER_BLOCK + random.nextInt(14 * TICKS_PER_BLOCK);
        for (int i = 0; i < ticks; i++) {
          step(i < 1 + random.nextInt(3) ? Set.of() : Set.of(replica.id));
        }
        replica.start();
        long next = sentAt.size() + 1L;
        while (accepted < next || random.nextInt(8) > 0) {
          step(Set.of());
        }
      }
    }

    private void step(Set<ReplicaId> suspected) {
      tick++;
      if (tick % TICKS_PER_BLOCK == 0) {
        pool.forEach(this::mine);
        pool.clear();
      }
      if (random.nextInt(blocksPerBundle * TICKS_PER_BLOCK) == 0) {
        sentAt.add(tick);
      }
      if (accepted < sentAt.size()) {
        long waited = block() - sentAt.get((int) accepted) / TICKS_PER_BLOCK;
        longestWait = Math.max(longestWait, waited + 1);
        assertTrue(waited < 10 * TAKEOVER_BLOCKS, "deliveries have stopped");
      }
      replicas.stream().filter(replica -> replica.isRunning).forEach(each -> each.act(suspected));
    }

    private long block() {
      return tick / TICKS_PER_BLOCK;
    }

    private void mine(Transaction transaction) {
      boolean isNew = transaction.to > accepted;
      if (isNew) {
        assertTrue(transaction.from <= accepted + 1, "a delivery leaves a gap");
        accepted = transaction.to;
        replicas.forEach(replica -> replica.unreadDeliveries.add(transaction));
      } else {
        wasted++;
      }
      transaction.sender.unreadReceipts.add(
          isNew ? transaction.plan::onMined : transaction.plan::onPreempted);
    }
  }

  /** One replica, which sees a bundle or a block up to one block late. */
  private static final class Replica {
    private final Cluster cluster;
    private final ReplicaId id;
    private final Deque<Transaction> unreadDeliveries = new ArrayDeque<>();
    private final Deque<Runnable> unreadReceipts = new ArrayDeque<>();
    private DeliveryPlan plan;
    private boolean isRunning;
    private long held;
    private long seenBlock;

    Replica(Cluster cluster, ReplicaId id) {
      this.cluster = cluster;
      this.id = id;
      start();
    }

    /** Starts with the bundles on disk, and without any memory of earlier deliveries. */
    void start() {
      DeliveryTurns turns = new DeliveryTurns(StakeTables.only(cluster.table), 64, 64);
      plan = new DeliveryPlan(turns, new DeliveryLimits(256, 64, TAKEOVER_BLOCKS), id, held, held);
      unreadDeliveries.clear();
      unreadReceipts.clear();
      seenBlock = -1;
      isRunning = true;
    }

    void act(Set<ReplicaId> suspected) {
      plan.onDown(suspected);
      if (seenBlock < cluster.block() && isNoticed(cluster.block() * TICKS_PER_BLOCK)) {
        readBlock();
      }
      while (held < cluster.sentAt.size() && isNoticed(cluster.sentAt.get((int) held))) {
        plan.onHeld(++held);
      }
      for (var next = plan.next(); next.isPresent(); next = plan.next()) {
        plan.onSent(next.get().to());
        cluster.pool.add(new Transaction(this, plan, next.get().from(), next.get().to()));
      }
    }

    private boolean isNoticed(long sinceTick) {
      return cluster.tick - sinceTick >= cluster.random.nextInt(TICKS_PER_BLOCK);
    }

    private void readBlock() {
      seenBlock = cluster.block();
      plan.onInbox(cluster.accepted, seenBlock);
      unreadDeliveries.forEach(delivery -> plan.onDelivered(delivery.to, delivery.sender.id.key()));
      unreadDeliveries.clear();
      unreadReceipts.forEach(Runnable::run);
      unreadReceipts.clear();
    }
  }
}
