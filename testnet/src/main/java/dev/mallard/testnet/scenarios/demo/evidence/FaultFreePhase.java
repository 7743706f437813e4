package dev.mallard.testnet.scenarios.demo.evidence;

import java.util.Optional;

/**
 * The observations of the phase in which the demo injects no fault.
 *
 * @param starvation the worst case of a node being starved of CPU time, if the machine was
 *     overloaded
 */
public record FaultFreePhase(BundleCounts counts, Optional<Starvation> starvation) {
  /** Creates a phase in which no node was starved of CPU time. */
  public FaultFreePhase(BundleCounts counts) {
    this(counts, Optional.empty());
  }
}
