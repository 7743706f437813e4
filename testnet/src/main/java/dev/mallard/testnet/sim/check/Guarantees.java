package dev.mallard.testnet.sim.check;

import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.Pair;
import java.util.List;

/** The checkers that every run has. */
public final class Guarantees {
  private Guarantees() {}

  /** Every guarantee. */
  public static List<Checker> of(Pair pair) {
    ReceiveCheck receivers = new ReceiveCheck(pair);
    return List.of(
        receivers,
        new SourceCheck(pair, receivers),
        new AckRotationCheck(pair),
        new AckRouteCheck(pair),
        new CrossingCheck(pair),
        new ResendOrderCheck(pair),
        new ControlTrafficCheck(pair),
        new ServingCheck(pair),
        new FetchCheck(pair),
        new SubmissionCheck(pair),
        new BoundsCheck(pair),
        new QueueCheck(pair),
        new EvidenceCheck(pair),
        new CollectorCheck(pair),
        new RelayCheck(pair));
  }
}
