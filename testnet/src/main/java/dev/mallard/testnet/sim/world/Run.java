package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.chain.VirtualOutbox;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.time.Timeline;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Executes a run in a {@link World}: injects the faults, ends them, and then requires all messages
 * to be delivered within the {@link LivenessBound} ([G-2]).
 */
public final class Run {
  private static final int DONE_CHECK_MILLIS = 250;
  public static final int START_SPREAD_MILLIS = 50;

  private final World world;
  private final SimPlan plan;
  private final Timeline time;
  private final List<Clients> clients;
  private boolean isHealed;

  public Run(World world) {
    this.world = world;
    this.plan = world.plan;
    this.time = world.time;
    this.clients = world.pairs.stream().map(Clients::new).toList();
  }

  /**
   * Advances virtual time until the faults have ended and all messages are delivered.
   *
   * @throws Violation if a guarantee is violated
   */
  public void toEnd() {
    begin();
    long deadline = plan.healAtMillis() + LivenessBound.millis(world.pairs);
    long nextCheckAt = 0;
    while (!isHealed || time.now() < nextCheckAt || !isDone()) {
      if (isHealed && time.now() >= nextCheckAt) {
        nextCheckAt = time.now() + DONE_CHECK_MILLIS;
      }
      boolean hasMore = time.advance(deadline);
      world.throwIfViolated();
      if (!hasMore) {
        throw new Violation(
            "G-2", "not everything was delivered by " + deadline + " ms: " + describeOutstanding());
      }
    }
    for (ChainPair pair : world.pairs) {
      pair.replicas().stream()
          .filter(Run::mustCatchUp)
          .forEach(settled -> world.coverage.count(Clause.G_2));
      pair.observe(Checker::onEnd);
    }
  }

  private void begin() {
    world.chains.forEach(VirtualChain::start);
    for (SimNode node : world.nodes) {
      time.after(world.random.nextInt(START_SPREAD_MILLIS), node::start);
    }
    new FaultInjector(world).schedule();
    clients.forEach(Clients::schedule);
    time.after(plan.healAtMillis(), this::heal);
  }

  private void heal() {
    isHealed = true;
    world.log("all faults are over");
    world.network.heal();
    for (SimNode node : world.nodes) {
      if (!plan.isPermanentlyCrashed(node.number())) {
        world.chain(node.side()).faults(node.index()).heal();
        node.disk().freeSpace();
        node.disk().failReads(0);
        if (node.hasHalted()) {
          node.crash(CrashOutcome.LOST);
        }
        node.start();
      }
    }
  }

  private boolean isDone() {
    return clients.stream().allMatch(Clients::areDone)
        && world.pairs.stream().allMatch(Run::isSettled);
  }

  private static boolean isSettled(ChainPair pair) {
    for (int side = 0; side < 2; side++) {
      VirtualOutbox outbox = pair.contracts(side).outbox();
      if (outbox.finalizedCount() != outbox.count()
          || pair.contracts(1 - side).inboxFinalized().count() != outbox.count()) {
        return false;
      }
    }
    return pair.replicas().stream().allMatch(replica -> isSettled(pair, replica));
  }

  private static boolean mustCatchUp(SimReplica replica) {
    return replica.isHonest()
        && !replica.process().hasLeft()
        && !replica.pair().plan().isPermanentlyCrashed(replica.node());
  }

  private static boolean isSettled(ChainPair pair, SimReplica replica) {
    if (!mustCatchUp(replica)) {
      return true;
    }
    BridgeReplica running = replica.replica();
    return running != null
        && running.destination().core().held() == pair.bundles(1 - replica.side()).count()
        && running.source().core().quacked() == pair.bundles(replica.side()).count();
  }

  private String describeOutstanding() {
    StringBuilder text = new StringBuilder();
    for (ChainPair pair : world.pairs) {
      for (int side = 0; side < 2; side++) {
        text.append(
            String.format(
                Locale.ROOT,
                "stream %s-%s: sent %d, accepted %d, bundles %d; ",
                pair.plan().sideName(side),
                pair.plan().sideName(1 - side),
                pair.contracts(side).outbox().count(),
                pair.contracts(1 - side).inboxFinalized().count(),
                pair.bundles(side).count()));
      }
      for (SimReplica replica : pair.replicas()) {
        if (!isSettled(pair, replica)) {
          text.append(replica.name() + " " + status(replica.replica()) + "; ");
        }
      }
    }
    return text.toString();
  }

  private static String status(@Nullable BridgeReplica running) {
    return running == null
        ? "is down"
        : running.source().core().status() + " " + running.destination().core().status();
  }
}
