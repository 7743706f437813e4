package dev.mallard.testnet.campaign.schedule;

import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.campaign.schedule.Schedule.Cadence;
import dev.mallard.testnet.sim.chain.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates a random fault schedule from a seed. For each fault, the failing component, the way in
 * which it fails, the affected node and the time are chosen independently, except for combinations
 * that are impossible or that a node need not tolerate.
 */
public final class ScheduleGenerator {

  /**
   * The initial period without faults, which lets every node store a block of the real chain before
   * any endpoint can serve false ones.
   */
  private static final long WARM_UP_MILLIS = 60_000;

  private static final int WINDOW_MILLIS = 120_000;
  private static final int FAULTS_MAX = 10;
  private static final long DAY_MILLIS = 86_400_000;

  /**
   * The components from which a fault's target is drawn at random. Each is repeated according to
   * its relative probability.
   */
  private static final List<Part> PARTS =
      Stream.of(
              Collections.nCopies(3, Part.HEAD),
              Collections.nCopies(2, Part.FINALITY),
              Collections.nCopies(3, Part.LOGS),
              Collections.nCopies(3, Part.STATE),
              Collections.nCopies(4, Part.POOL),
              Collections.nCopies(2, Part.CHAIN_ID),
              Collections.nCopies(3, Part.TRANSPORT),
              Collections.nCopies(2, Part.FORGERY),
              Collections.nCopies(5, Part.RESTART),
              List.of(Part.NETWORK, Part.FEES, Part.GAS_RULES, Part.CADENCE, Part.HALT, Part.CLOCK))
          .flatMap(List::stream)
          .toList();

  /** The components that are drawn as a fault's target at most once in each schedule. */
  private static final List<Part> SINGLE_PARTS =
      List.of(Part.MIN_PRICE, Part.MIN_GAS, Part.PRUNING, Part.HISTORY, Part.SIGNER);

  private final SplittableRandom random;
  private final List<Schedule.Chain> chains = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();

  private ScheduleGenerator(long seed) {
    this.random = new SplittableRandom(SeededRandom.mix(seed));
  }

  /** Generates a schedule. The same seed always gives the same schedule. */
  public static Schedule draw(long seed) {
    return new ScheduleGenerator(seed).schedule(seed);
  }

  private Schedule schedule(long seed) {
    chains.add(chain());
    chains.add(chain());
    for (int count = random.nextInt(1, FAULTS_MAX + 1); count > 0; count--) {
      addFault(PARTS.get(random.nextInt(PARTS.size())));
    }
    if (random.nextInt(25) == 0) {
      addFault(Part.REORG);
    }
    long end = faults.stream().mapToLong(Fault::untilMillis).max().orElse(WARM_UP_MILLIS);
    if (random.nextInt(4) == 0) {
      addNoise(end);
    }
    int messageMillis = oneOf(1_000, 5_000, 5_000, 20_000, 90_000);
    for (Part part : SINGLE_PARTS) {
      if (random.nextInt(4) == 0) {
        addFault(part);
      }
    }
    end = faults.stream().mapToLong(Fault::untilMillis).max().orElse(end);
    faults.sort(Comparator.comparingLong(Fault::fromMillis));
    return new Schedule(seed, List.copyOf(chains), messageMillis, List.copyOf(faults), end);
  }

  private Schedule.Chain chain() {
    List<Schedule.Node> nodes = Stream.generate(this::node).limit(random.nextInt(1, 5)).toList();
    boolean isFree = random.nextInt(4) == 0;
    return switch (random.nextInt(5)) {
      case 0 -> new Schedule.Chain(Cadence.RARE_EMPTY, oneOf(31_000, 60_000), 0, isFree, nodes);
      case 1 -> new Schedule.Chain(Cadence.NO_EMPTY, 1_000, 0, isFree, nodes);
      default ->
          new Schedule.Chain(
              Cadence.PERIODIC, oneOf(700, 2_000, 5_000, 12_000), oneOf(0, 0, 2), isFree, nodes);
    };
  }

  private Schedule.Node node() {
    int count = random.nextInt(1, 4);
    List<Schedule.Endpoint> endpoints =
        Stream.generate(() ->
                new Schedule.Endpoint(
                    oneOf(2, 10, 40), oneOf(100, 100, 10), oneOf(10_000, 10_000, 50)))
            .limit(count)
            .toList();
    return new Schedule.Node(endpoints, count > 1 && random.nextInt(3) == 0 ? 2 : 1);
  }

  /**
   * Adds a random fault of the given part. With probability 1/3, a fault of a node or an endpoint
   * affects every node of the chain, like an outage of a shared RPC provider. A node is skipped if
   * {@link #isTolerated} rejects its fault, so the call may add nothing.
   */
  private void addFault(Part part) {
    int side = random.nextInt(2);
    List<Schedule.Node> nodes = chains.get(side).nodes();
    Mode mode = List.of(Mode.values()).get(random.nextInt(Mode.values().length));
    if (part == Part.CHAIN_ID && mode != Mode.ERROR) {
      mode = Mode.WRONG; // A chain id is constant, so it can neither lag nor stall.
    }
    long from = WARM_UP_MILLIS + random.nextInt(WINDOW_MILLIS);
    long until = from + oneOf(2_000, 10_000, 40_000, 100_000, 280_000) + random.nextInt(3_000);
    boolean isBalanced = part.compareTo(Part.CHAIN_ID) <= 0 && random.nextInt(4) == 0;
    long amount = amount(part);
    int position = oneOf(0, 0, 0, 1, 2);
    boolean isShared = !part.isOfChain() && random.nextInt(3) == 0;
    int only = random.nextInt(nodes.size());
    for (int node = 0; node < nodes.size(); node++) {
      int endpoint = position % nodes.get(node).endpoints().size();
      long later = part == Part.RESTART ? random.nextInt(8_000) : 0;
      Fault fault =
          new Fault(
              part,
              mode,
              side,
              node,
              endpoint,
              from + later,
              until + later,
              isBalanced ? 33 : 100,
              amount);
      if ((isShared || node == only) && isTolerated(fault)) {
        faults.add(fault);
      }
    }
  }

  private long amount(Part part) {
    if (part == Part.CLOCK) {
      long step = random.nextBoolean() ? 40 * DAY_MILLIS : oneOf(90_000, 7_200_000);
      return random.nextBoolean() ? step : -step;
    }
    return oneOf(3_000, 20_000, 150_000) + (long) random.nextInt(1_000);
  }

  /**
   * Returns whether the fault may be added to the schedule. A node is safe only if its endpoints
   * with forged blocks can't form its RPC quorum. So a node gets a {@code FORGERY} fault only if
   * its quorum exceeds 1, and never together with another {@code FORGERY} or a {@code NETWORK}
   * fault.
   */
  private boolean isTolerated(Fault fault) {
    Predicate<Fault> isForeign = it -> it.part() == Part.FORGERY || it.part() == Part.NETWORK;
    boolean isSecond =
        faults.stream()
            .filter(it -> it.part() == Part.FORGERY || fault.part() == Part.FORGERY)
            .anyMatch(
                it -> isForeign.test(it) && it.side() == fault.side() && it.node() == fault.node());
    int quorum = chains.get(fault.side()).nodes().get(fault.node()).quorum();
    return !isForeign.test(fault) || (!isSecond && (quorum > 1 || fault.part() == Part.NETWORK));
  }

  private void addNoise(long untilMillis) {
    int percent = oneOf(7, 20);
    for (int side = 0; side < chains.size(); side++) {
      List<Schedule.Node> nodes = chains.get(side).nodes();
      for (int node = 0; node < nodes.size(); node++) {
        for (int endpoint = 0; endpoint < nodes.get(node).endpoints().size(); endpoint++) {
          faults.add(
              new Fault(
                  Part.NOISE,
                  Mode.ERROR,
                  side,
                  node,
                  endpoint,
                  WARM_UP_MILLIS,
                  untilMillis,
                  percent,
                  0));
        }
      }
    }
  }

  private int oneOf(int... values) {
    return values[random.nextInt(values.length)];
  }
}
