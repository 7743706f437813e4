package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.BlockProduction;
import dev.mallard.testnet.sim.chain.ChainProfile;
import dev.mallard.testnet.sim.chain.SendRequest;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates a {@link SimPlan} from a seed. Some runs have many kinds of fault, some only one kind,
 * and some none ("swarm testing"): a bug that one kind of fault masks shows up in runs without that
 * kind.
 */
public final class PlanGenerator {
  private static final int BIG_REPLICAS_MAX = 31;
  private static final int MEDIUM_REPLICAS_MAX = 13;
  private static final int SMALL_REPLICAS_MAX = 7;

  /**
   * The maximum number of replicas per chain in a run with three chains, where each node serves two
   * remote chains.
   */
  private static final int REPLICAS_OF_THREE_MAX = 4;

  /**
   * The most padding that a transfer's payload can have: the Outbox's payload limit minus the 8
   * bytes of the amount.
   */
  private static final int PADDING_BYTES_MAX = SendRequest.PAYLOAD_BYTES_MAX - Long.BYTES;

  /** One run in this many may have chains that produce blocks on demand. */
  private static final int ON_DEMAND_ONE_IN = 11;

  /**
   * One run in this many sends attestations through collectors, the replicas that gather them into
   * certificates, even in small validator sets.
   */
  static final int COLLECTORS_ONE_IN = 3;

  /** One run in this many is overloaded, unless it has too many nodes to be simulated quickly. */
  private static final int OVERLOAD_ONE_IN = 47;

  private final Random random;
  private final long seed;
  private final Set<FaultKind> kinds;

  private PlanGenerator(long seed) {
    this.seed = seed;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.kinds = kinds();
  }

  /** Returns the plan for a seed. */
  public static SimPlan draw(long seed) {
    return draw(seed, Optional.empty());
  }

  /** Returns the plan for a seed, using the given validator sets if they are present. */
  public static SimPlan draw(long seed, Optional<List<StakeTable>> tables) {
    return new PlanGenerator(seed).plan(tables);
  }

  private Set<FaultKind> kinds() {
    FaultKind[] all = FaultKind.values();
    return switch (random.nextInt(12)) {
      case 0 -> Set.of();
      case 1, 2, 3 -> Set.of(all[random.nextInt(all.length)]);
      case 10, 11 -> Set.of(FaultKind.BYZANTINE);
      default -> Stream.of(all).filter(_ -> random.nextBoolean()).collect(Collectors.toSet());
    };
  }

  private boolean has(FaultKind kind) {
    return kinds.contains(kind);
  }

  private SimPlan plan(Optional<List<StakeTable>> tables) {
    int chains = Math.floorMod(seed, 7) == 5 ? 3 : 2;
    boolean isBig = random.nextInt(100) == 0 && chains == 2;
    int replicasMax = replicasMax(chains, isBig, random.nextInt(20) == 0);
    List<SimPlan.Side> sides = new ArrayList<>();
    for (int i = 0; i < tables.map(List::size).orElse(chains); i++) {
      int side = i;
      StakeTable table =
          tables.map(given -> given.get(side)).orElseGet(() -> table(side + 1L, replicasMax));
      sides.add(new SimPlan.Side(table, chain().withProduction(production(side))));
    }
    TrafficPlan traffic = traffic(isBig);
    long healAt = 2_000 + (long) traffic.transfers() * traffic.gapMillis() + random.nextInt(8_000);
    SimPlan faultFree =
        new SimPlan(
            seed,
            sides,
            c3b(),
            2 + random.nextInt(6),
            random.nextInt(20),
            net(),
            machine(),
            traffic,
            List.of(),
            Map.of(),
            healAt,
            wire());
    SimPlan faulty = new FaultGenerator(random, kinds).addTo(faultFree);
    if (Math.floorMod(seed, OVERLOAD_ONE_IN) != OVERLOAD_ONE_IN - 1
        || sides.size() > 2
        || faulty.nodes() > 2 * SMALL_REPLICAS_MAX) {
      return faulty;
    }
    boolean isOnlyFault = seed % 2 == 0 && tables.isEmpty();
    return OverloadPlans.draw(isOnlyFault ? OverloadPlans.uniform(faultFree) : faulty, random);
  }

  // --- validator sets ---

  private static int replicasMax(int chains, boolean isBig, boolean isMedium) {
    if (isBig) {
      return BIG_REPLICAS_MAX;
    }
    if (chains > 2) {
      return REPLICAS_OF_THREE_MAX;
    }
    return isMedium ? MEDIUM_REPLICAS_MAX : SMALL_REPLICAS_MAX;
  }

  private StakeTable table(long rsm, int replicasMax) {
    int size = 1 + random.nextInt(replicasMax);
    int another = 1 + random.nextInt(replicasMax);
    return SimPlan.newTable(rsm, stakes(Math.max(size, another)), this::model);
  }

  /**
   * Chooses a random fault model: CFT, BFT, or random bounds {@code u} and {@code r} that the total
   * stake allows.
   */
  private FaultModel model(Stake total) {
    return switch (random.nextInt(6)) {
      case 0, 1 -> FaultModel.cft(total);
      case 2 -> {
        BigInteger rest = total.units().subtract(BigInteger.ONE);
        BigInteger r = share(rest.divide(BigInteger.valueOf(3)));
        BigInteger most = rest.subtract(r).shiftRight(1);
        yield new FaultModel(new Stake(r.max(share(most))), new Stake(r));
      }
      default -> FaultModel.bft(total);
    };
  }

  private BigInteger share(BigInteger of) {
    return of.multiply(BigInteger.valueOf(random.nextInt(101))).divide(BigInteger.valueOf(100));
  }

  private List<Stake> stakes(int size) {
    BigInteger unit = random.nextInt(8) == 0 ? BigInteger.TWO.pow(200) : BigInteger.ONE;
    int style = random.nextInt(5);
    List<Stake> stakes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      long share =
          switch (style) {
            case 0 -> 1;
            case 1 -> 1 + random.nextInt(100);
            case 2 -> 840 / (i + 1);
            case 3 -> i == 0 ? 97 : 1;
            default -> i > 0 && random.nextInt(3) == 0 ? 0 : 10;
          };
      stakes.add(new Stake(unit.multiply(BigInteger.valueOf(share))));
    }
    return stakes;
  }

  // --- chains, network, machines and traffic ---

  private ChainProfile chain() {
    int[] blockMillis = {200, 400, 1_000};
    ChainProfile chain = ChainProfile.faultFree(blockMillis[random.nextInt(3)], random.nextInt(4));
    if (has(FaultKind.REORGS)) {
      chain = chain.withReorgs(random.nextInt(150), 3);
    }
    if (has(FaultKind.POOL)) {
      chain =
          chain.withPoolFaults(random.nextInt(200), random.nextInt(150), random.nextInt(300), 3);
    }
    return chain;
  }

  /**
   * Returns how the chain with index {@code side} produces blocks. It is regular except for one
   * seed in {@code ON_DEMAND_ONE_IN}; those seeds cycle through all combinations of the three
   * production modes over the chains. No random number is consumed.
   */
  private BlockProduction production(int side) {
    if (Math.floorMod(seed, ON_DEMAND_ONE_IN) != ON_DEMAND_ONE_IN - 1) {
      return BlockProduction.REGULAR;
    }
    List<BlockProduction> choices =
        List.of(
            BlockProduction.ON_DEMAND,
            BlockProduction.ON_DEMAND_UNDETECTED,
            BlockProduction.REGULAR);
    long digits = seed / ON_DEMAND_ONE_IN;
    for (int before = 0; before < side; before++) {
      digits /= choices.size();
    }
    return choices.get(Math.floorMod(digits, choices.size()));
  }

  private C3bParameters c3b() {
    int[] windows = {4, 8, 16, 64};
    int[] quanta = {8, 32, 256};
    int window = windows[random.nextInt(windows.length)];
    return new C3bParameters(
        window,
        1L << (12 + random.nextInt(10)),
        1 + random.nextInt(window),
        quanta[random.nextInt(quanta.length)],
        100,
        1_500,
        600 + random.nextInt(600),
        8_000,
        100,
        1_000 + random.nextInt(2_000),
        1 + random.nextInt(32));
  }

  /**
   * Decides from the seed whether small validator sets also gather attestations at a few replicas
   * (collectors). No random number is consumed.
   */
  private WirePlan wire() {
    boolean hasCollectors = Math.floorMod(seed, COLLECTORS_ONE_IN) == 1;
    return hasCollectors ? new WirePlan(1) : WirePlan.CURRENT;
  }

  private NetPlan net() {
    return new NetPlan(
        1 + random.nextInt(80),
        random.nextInt(3) == 0 ? random.nextInt(200) : random.nextInt(20),
        has(FaultKind.LOSS) ? 1 + random.nextInt(300) : 0,
        has(FaultKind.DUPLICATES) ? 1 + random.nextInt(300) : 0,
        has(FaultKind.DISORDER));
  }

  /**
   * Chooses random processing, disk and RPC delays for the simulated machines. One seed in four
   * gets a journal queue of 1 to 4 commits, to exercise backpressure.
   */
  private MachinePlan machine() {
    int journalCommits = seed % 4 == 3 ? 1 + (int) (seed / 4 % 4) : MachinePlan.JOURNAL_COMMITS_MAX;
    return random.nextInt(3) == 0
        ? new MachinePlan(
            random.nextInt(20),
            random.nextInt(50),
            random.nextInt(60),
            random.nextInt(150),
            journalCommits)
        : new MachinePlan(
            0, random.nextInt(3), 1 + random.nextInt(10), random.nextInt(20), journalCommits);
  }

  private TrafficPlan traffic(boolean isBig) {
    int transfers = isBig ? 3 + random.nextInt(6) : 1 + random.nextInt(40);
    int padding = random.nextInt(6) == 0 ? PADDING_BYTES_MAX : random.nextInt(100);
    return new TrafficPlan(
        transfers,
        50 + random.nextInt(400),
        padding,
        random.nextInt(200),
        random.nextInt(200),
        1 + random.nextInt(3));
  }

  /** Changes plans so that clients offer more than the nodes can carry. */
  public static final class OverloadPlans {
    /**
     * Each block becomes a bundle, so this interval lets a backlog of many bundles form quickly.
     */
    private static final int BLOCK_MILLIS = 100;

    private static final int PADDING_BYTES_MAX = 8_000;
    private static final int SIGNATURE_MICROS = 200;

    private static final int DRAWN_GAP_MILLIS = 40;
    private static final int DRAWN_TRAFFIC_MILLIS = 12_000;
    private static final long DRAWN_OVERLOAD_MILLIS = 40_000;

    private OverloadPlans() {}

    /** Returns the plan with a load of 1.5 to 4 times each node's bandwidth. */
    static SimPlan draw(SimPlan plan, Random random) {
      return of(
          plan.with(
              draft -> draft.healAtMillis = Math.max(draft.healAtMillis, DRAWN_OVERLOAD_MILLIS)),
          DRAWN_GAP_MILLIS,
          DRAWN_TRAFFIC_MILLIS,
          25_000 + random.nextInt(40_000));
    }

    /** Returns the plan with equal stakes, and with a network and disks that drop nothing. */
    static SimPlan uniform(SimPlan plan) {
      return plan.with(draft -> {
        draft.equalStakes(0);
        draft.equalStakes(1);
        draft.net = draft.net.healed();
        draft.machine =
            Altered.of(draft.machine, "journalCommits", MachinePlan.JOURNAL_COMMITS_MAX);
      });
    }

    /**
     * Returns the plan with a node's default parameters, heavy traffic and limited bandwidth.
     *
     * @param gapMillis the mean interval between transfers, which have 4 kB on average
     * @param trafficMillis how long clients send
     * @param bytesPerSecond each node's bandwidth until the plan's faults end
     */
    public static SimPlan of(SimPlan plan, int gapMillis, int trafficMillis, int bytesPerSecond) {
      return plan.with(draft -> {
        draft.c3b = C3bParameters.defaults();
        draft.sides.replaceAll(side ->
            new SimPlan.Side(side.table(), Altered.of(side.chain(), "blockMillis", BLOCK_MILLIS)));
        draft.traffic =
            Altered.of(
                draft.traffic,
                Map.of(
                    "transfers",
                    trafficMillis / gapMillis,
                    "gapMillis",
                    gapMillis,
                    "paddingBytesMax",
                    PADDING_BYTES_MAX));
        draft.faults.add(
            new Fault.Overload(bytesPerSecond, SIGNATURE_MICROS, 0, draft.healAtMillis));
      });
    }
  }
}
