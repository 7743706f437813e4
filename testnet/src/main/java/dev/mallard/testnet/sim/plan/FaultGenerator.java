package dev.mallard.testnet.sim.plan;

import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.RpcFault;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds random faults, validator set changes and Byzantine replicas to a {@link SimPlan}. */
final class FaultGenerator {
  /** One run in this many has validator set changes, if it has any faults. */
  private static final int EPOCHS_ONE_IN = 5;

  private static final int EPOCHS_MAX = 3;

  /** Among the runs with validator set changes, one in this many lets a trusting period expire. */
  private static final int TABLES_END_ONE_IN = 3;

  private final Random random;
  private final Set<FaultKind> kinds;
  private final List<Misbehaviour> acts =
      new ArrayList<>(EnumSet.complementOf(EnumSet.of(Misbehaviour.MEDDLES)));

  FaultGenerator(Random random, Set<FaultKind> kinds) {
    this.random = random;
    this.kinds = kinds;
  }

  /** Returns the plan with faults of the enabled kinds and, in some runs, new epochs. */
  SimPlan addTo(SimPlan faultFree) {
    PlanBuilder draft = new PlanBuilder(faultFree);
    if (kinds.contains(FaultKind.BYZANTINE)) {
      draft.byzantine.putAll(byzantine(faultFree));
    }
    draft.faults.addAll(faults(faultFree, draft.byzantine));
    if (draft.seed % (2 * PlanGenerator.COLLECTORS_ONE_IN) == 1) {
      // Collectors are the replicas that gather a bundle's attestations. In half of the runs that
      // use them, all Byzantine replicas equivocate, to test that conflicting attestations are
      // relayed.
      addToByzantine(draft, Misbehaviour.EQUIVOCATES);
    }
    if (Math.floorMod(draft.seed, EPOCHS_ONE_IN) == EPOCHS_ONE_IN - 1 && !kinds.isEmpty()) {
      addEpochs(draft);
    }
    return draft.plan();
  }

  /**
   * Chooses Byzantine nodes with at most {@code r} stake on each chain, and returns each node's
   * misbehaviours.
   */
  private Map<Integer, Set<Misbehaviour>> byzantine(SimPlan plan) {
    Map<Integer, Set<Misbehaviour>> byzantine = new TreeMap<>();
    boolean isColluding = random.nextBoolean();
    if (plan.sides().size() > 2) {
      acts.add(Misbehaviour.MEDDLES);
    }
    Set<Misbehaviour> common = kinds.size() == 1 ? EnumSet.of(randomMisbehaviour()) : acts();
    for (int side = 0; side < plan.sides().size(); side++) {
      StakeTable table = plan.table(side);
      for (int index : withStakeUpTo(table, table.faultModel().r().units())) {
        byzantine.put(plan.nodeOf(side, index), isColluding ? common : acts());
      }
    }
    return byzantine;
  }

  private Set<Misbehaviour> acts() {
    Set<Misbehaviour> acts = EnumSet.noneOf(Misbehaviour.class);
    int count = 1 + random.nextInt(4);
    for (int i = 0; i < count; i++) {
      acts.add(randomMisbehaviour());
    }
    return acts;
  }

  private Misbehaviour randomMisbehaviour() {
    return acts.get(random.nextInt(acts.size()));
  }

  /** Returns the indexes of randomly chosen replicas whose total stake is at most {@code limit}. */
  private List<Integer> withStakeUpTo(StakeTable table, BigInteger limit) {
    List<Integer> order = new ArrayList<>(IntStream.range(0, table.size()).boxed().toList());
    Collections.shuffle(order, random);
    List<Integer> chosen = new ArrayList<>();
    BigInteger left = limit;
    for (int index : order) {
      BigInteger stake = table.stakeOf(index).units();
      if (stake.compareTo(left) <= 0 && stake.signum() > 0 && random.nextInt(8) != 0) {
        chosen.add(index);
        left = left.subtract(stake);
      }
    }
    return chosen;
  }

  /** Generates faults of the enabled kinds, with random start and end times. */
  private List<Fault> faults(SimPlan plan, Map<Integer, Set<Misbehaviour>> byzantine) {
    List<Fault> faults = new ArrayList<>();
    if (kinds.contains(FaultKind.CRASHES_FOR_EVER)) {
      addPermanentCrashes(plan, byzantine, faults);
    }
    draw(faults, FaultKind.CRASHES, 6, () -> new Fault.Crash(node(plan), start(plan), 0));
    draw(faults, FaultKind.PARTITIONS, 3, () -> partition(plan));
    draw(
        faults,
        FaultKind.SLOW_LINKS,
        3,
        () -> new Fault.SlowLinks(node(plan), random.nextInt(1_500), start(plan), 0));
    draw(faults, FaultKind.RPC, 5, () -> new Fault.Rpc(node(plan), rpcFault(), start(plan), 0));
    draw(faults, FaultKind.CHAIN_HALTS, 2, () -> new Fault.ChainHalt(side(plan), start(plan), 0));
    draw(faults, FaultKind.DISK_FULL, 2, () -> new Fault.DiskFull(node(plan), start(plan), 0));
    draw(faults, FaultKind.DISK_READS, 2, () -> new Fault.DiskReads(node(plan), start(plan), 0));
    return faults.stream().map(fault -> withRandomEnd(plan, fault)).toList();
  }

  /** Adds between one and {@code countMax} faults if their kind is enabled for this run. */
  private void draw(List<Fault> faults, FaultKind kind, int countMax, Supplier<Fault> fault) {
    if (kinds.contains(kind)) {
      Stream.generate(fault).limit(1L + random.nextInt(countMax)).forEach(faults::add);
    }
  }

  private Fault withRandomEnd(SimPlan plan, Fault fault) {
    long millisUntilHeal = plan.healAtMillis() - fault.from();
    long to =
        fault.from() + 1 + random.nextInt((int) Math.max(1, Math.min(millisUntilHeal, 12_000)));
    return fault.to() == Fault.FOREVER ? fault : fault.until(to);
  }

  /**
   * Adds permanent crashes, such that the crashed and the Byzantine replicas of each chain together
   * have at most {@code u} stake.
   */
  private void addPermanentCrashes(
      SimPlan plan, Map<Integer, Set<Misbehaviour>> byzantine, List<Fault> faults) {
    for (int side = 0; side < plan.sides().size(); side++) {
      StakeTable table = plan.table(side);
      IntStream nodes = plan.nodesOf(side).filter(byzantine::containsKey);
      BigInteger left =
          table.faultModel().u().units().subtract(PlanRules.stake(plan, table, nodes));
      for (int index : withStakeUpTo(table, left)) {
        int node = plan.nodeOf(side, index);
        if (!byzantine.containsKey(node)) {
          faults.add(new Fault.Crash(node, start(plan), Fault.FOREVER));
        }
      }
    }
  }

  private Fault partition(SimPlan plan) {
    Set<Integer> group =
        IntStream.range(0, plan.nodes())
            .filter(_ -> random.nextBoolean())
            .boxed()
            .collect(Collectors.toSet());
    return new Fault.Partition(group, random.nextInt(3) == 0, start(plan), 0);
  }

  private int node(SimPlan plan) {
    return random.nextInt(plan.nodes());
  }

  private int side(SimPlan plan) {
    return random.nextInt(plan.sides().size());
  }

  private RpcFault rpcFault() {
    RpcFault[] all = RpcFault.values();
    return all[random.nextInt(all.length)];
  }

  private long start(SimPlan plan) {
    return 100L + random.nextInt((int) Math.max(1, plan.healAtMillis() - 200));
  }

  /**
   * Adds up to {@code EPOCHS_MAX} validator set changes, omitting any that would exceed the fault
   * model's bounds or the stake that a validator set update can encode. In some runs, it also lets
   * a trusting period expire, adds {@link Misbehaviour#OTHER_EPOCH} to the Byzantine replicas, or
   * makes departed validators stop their nodes.
   */
  private static void addEpochs(PlanBuilder draft) {
    Random epochRandom = new Random(draft.seed);
    for (int i = 0; i < EPOCHS_MAX; i++) {
      int side = epochRandom.nextInt(draft.sides.size());
      int places = 1 + epochRandom.nextInt(Math.max(1, draft.sides.get(side).table().size() - 1));
      long at = 100L + epochRandom.nextInt((int) draft.healAtMillis - 200);
      Fault next =
          new Fault.NewEpoch(
              side, places, excludedNodes(draft.plan(), side, epochRandom), at, Fault.FOREVER);
      draft.faults.add(next);
      if (!fitsTableUpdate(draft.sides.get(side))
          || !PlanRules.validationError(draft.plan()).isEmpty()) {
        draft.faults.remove(next);
      }
    }
    if (draft.seed / EPOCHS_ONE_IN % TABLES_END_ONE_IN == 0) {
      addTablesEnd(draft, epochRandom);
    }
    if (epochRandom.nextBoolean()) { // Byzantine replicas get former validators' keys.
      addToByzantine(draft, Misbehaviour.OTHER_EPOCH);
    }
    if (epochRandom.nextBoolean()) {
      draft.faults.replaceAll(
          fault -> fault instanceof Fault.NewEpoch ? fault.until(fault.from()) : fault);
    }
  }

  private static void addToByzantine(PlanBuilder draft, Misbehaviour misbehaviour) {
    draft.byzantine.replaceAll(
        (_, acts) -> EnumSet.of(misbehaviour, acts.toArray(Misbehaviour[]::new)));
  }

  /**
   * Returns whether the chain's total stake is small enough to be encoded in a validator set
   * update.
   */
  private static boolean fitsTableUpdate(SimPlan.Side side) {
    return side.table().total().units().bitLength() <= TableUpdate.STAKE_BITS_MAX;
  }

  /**
   * Adds a fault in which the remote validator sets that one chain trusts expire, unless that makes
   * the plan invalid. All other chains start a new epoch at the moment of expiry, because an
   * expired set can be replaced only with a newer one.
   */
  private static void addTablesEnd(PlanBuilder draft, Random epochRandom) {
    int council = epochRandom.nextInt(draft.sides.size());
    long end = 100L + epochRandom.nextInt((int) draft.healAtMillis - 200);
    long renewed = end + epochRandom.nextInt((int) (draft.healAtMillis - end));
    List<Fault> faults = new ArrayList<>();
    faults.add(new Fault.TablesEnd(council, end, renewed));
    for (int side = 0; side < draft.sides.size(); side++) {
      if (side != council) {
        faults.add(new Fault.NewEpoch(side, 0, Set.of(), end, Fault.FOREVER));
      }
    }
    draft.faults.addAll(faults);
    if (!draft.sides.stream().allMatch(FaultGenerator::fitsTableUpdate)
        || !PlanRules.validationError(draft.plan()).isEmpty()) {
      draft.faults.removeAll(faults);
    }
  }

  /**
   * Chooses the nodes to exclude from an epoch. Half of the epochs exclude none; the others exclude
   * each node with probability 1/3, or 2/3 in some runs.
   */
  private static Set<Integer> excludedNodes(SimPlan plan, int side, Random random) {
    if (random.nextBoolean()) {
      return Set.of();
    }
    int thirds = plan.seed() / EPOCHS_ONE_IN % 4 == 0 ? 2 : 1;
    return plan.nodesOf(side)
        .filter(_ -> random.nextInt(3) < thirds)
        .boxed()
        .collect(Collectors.toSet());
  }
}
