package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.Pair;
import java.util.List;

/** The checkers that every run has. */
public final class Guarantees {
  private Guarantees() {}

  /** Every guarantee. */
  public static List<Checker> of(Pair pair) {
    List<TransmissionSchedule> schedules = schedules(pair.plan());
    ReceiveCheck receivers = new ReceiveCheck(pair);
    Substitutes substitutes = new Substitutes(pair, schedules);
    return List.of(
        receivers,
        new SourceCheck(pair, receivers),
        new AckRotationCheck(pair),
        new AckRouteCheck(pair, schedules),
        new CrossingCheck(pair, schedules, substitutes),
        new ResendOrderCheck(pair, schedules, substitutes),
        new ControlTrafficCheck(pair),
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
}
