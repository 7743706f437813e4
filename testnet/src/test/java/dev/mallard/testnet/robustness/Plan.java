package dev.mallard.testnet.robustness;

import dev.mallard.picsou.internal.certify.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The steps that a seed stands for.
 *
 * @param awaitsSnapshot whether the first snapshot is complete before the faults begin
 * @param faults overlapping faults, after which the mirror must resume
 * @param lastFault the fault during which the copy is promoted
 * @param primary the primary's state during the promotion
 */
record Plan(
    Protection protection,
    boolean awaitsSnapshot,
    List<Fault> faults,
    Fault lastFault,
    Primary primary,
    Force force) {

  private static final List<Fault> KILLS =
      List.of(
          Fault.KILL_PRIMARY_MEMBER,
          Fault.KILL_COPY_MEMBER,
          Fault.KILL_PRIMARY_NODE,
          Fault.KILL_COPY_NODE);

  enum Primary {
    WRITTEN,
    QUIET,
    LOST
  }

  /**
   * When the operator forces the copy's promotion to primary, by accepting every risk. With {@code
   * NEVER}, the operator instead ends the faults and tries again.
   */
  enum Force {
    AT_ONCE,
    IF_REFUSED,
    NEVER
  }

  /**
   * Returns a seed's plan. The main choices cycle with coprime periods, so that 20 consecutive
   * seeds have every fault, and 57 have every last fault with every state of the primary.
   */
  static Plan of(long seed, SplittableRandom random) {
    List<Fault> all = List.of(Fault.values());
    List<Fault> last = new ArrayList<>(all.reversed());
    List.of(0, 8, 13).forEach(index -> last.add(index, Fault.FULL_COPY));
    // The first fault kills a single process. Any other fault can be injected after it, and a
    // repeat of the same kill is dropped.
    Fault kill = KILLS.get(random.nextInt(KILLS.size()));
    return new Plan(
        random.nextInt(8) == 0 ? Protection.SIGNED : Protection.PLAIN,
        random.nextInt(4) > 0,
        Stream.of(kill, cycle(7 * seed + 1, all)).distinct().toList(),
        cycle(seed, last),
        cycle(seed, List.of(Primary.values())),
        cycle(
            seed,
            List.of(Force.IF_REFUSED, Force.NEVER, Force.IF_REFUSED, Force.AT_ONCE, Force.NEVER)));
  }

  private static <T> T cycle(long position, List<T> choices) {
    return choices.get(Math.floorMod(position - 1, choices.size()));
  }
}
