package dev.mallard.testnet.sim.check;

import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.Checker;
import java.util.List;

/** The standard set of checkers, which verify the protocol's guarantees during a simulation. */
public final class Guarantees {
  private Guarantees() {}

  /** Returns new instances of the standard checkers for one pair of chains. */
  public static List<Checker> of(ChainPair pair) {
    ReceiveCheck receivers = new ReceiveCheck(pair);
    return List.of(
        receivers,
        new SourceCheck(pair, receivers),
        new AckRotationCheck(pair),
        new AckRouteCheck(pair),
        new CrossingCheck(pair),
        new ResendOrderCheck(pair),
        new FlowCheck(pair),
        new OverloadCheck(pair),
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
