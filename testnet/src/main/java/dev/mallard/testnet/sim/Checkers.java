package dev.mallard.testnet.sim;

import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.function.Consumer;

/**
 * All checkers of a run. The first violation is kept: it may be thrown inside a future or a step of
 * code that catches everything.
 */
final class Checkers {
  private final List<Checker> all;
  private final Consumer<Violation> onViolation;

  /** Every guarantee. */
  static List<Checker> guarantees(Pair pair) {
    List<TransmissionSchedule> schedules = schedules(pair.plan());
    ReceiveCheck receivers = new ReceiveCheck(pair);
    StandIns standIns = new StandIns(pair, schedules);
    return List.of(
        receivers,
        new SourceCheck(pair, receivers),
        new AckRotationCheck(pair),
        new AckRouteCheck(pair, schedules),
        new CrossingCheck(pair, schedules, standIns),
        new WalkCheck(pair, schedules, standIns),
        new ChatterCheck(pair),
        new ServingCheck(pair),
        new FetchCheck(pair),
        new SubmissionCheck(pair),
        new BoundsCheck(pair),
        new QueueCheck(pair),
        new EvidenceCheck(pair),
        new CollectorCheck(pair, schedules),
        new RelayCheck(pair));
  }

  /** Of both streams, as everybody should compute them ([SCHED-5]). */
  private static List<TransmissionSchedule> schedules(SimPlan plan) {
    StakeTable a = plan.sides().get(0).table();
    StakeTable b = plan.sides().get(1).table();
    int quantum = plan.c3b().quantum();
    return List.of(
        new TransmissionSchedule(a, b, quantum), new TransmissionSchedule(b, a, quantum));
  }

  Checkers(List<Checker> all, Consumer<Violation> onViolation) {
    this.all = List.copyOf(all);
    this.onViolation = onViolation;
  }

  /** Tells all of them of something that happened. */
  void tell(Consumer<Checker> what) {
    try {
      for (Checker checker : all) {
        what.accept(checker);
      }
    } catch (Violation violation) {
      onViolation.accept(violation);
      throw violation;
    }
  }
}
