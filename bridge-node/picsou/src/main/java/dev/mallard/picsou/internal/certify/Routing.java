package dev.mallard.picsou.internal.certify;

import dev.mallard.stake.ReplicaId;
import java.util.function.Function;

/**
 * The parameters and connection state that determine where attestations are sent ([CERT-4]).
 *
 * @param allToAllMax the size of the largest validator set in which attestations go directly to
 *     every peer
 * @param quantum the number of slots in the stake-weighted schedule from which collectors are
 *     chosen ([SCHED-1])
 * @param links returns the current state of the connection to a local peer
 */
public record Routing(int allToAllMax, int quantum, Function<ReplicaId, Link> links) {
  /**
   * The size of the largest validator set that does not use collectors. Collectors save messages
   * but add a network hop, which pays off only in larger sets.
   */
  public static final int ALL_TO_ALL_MAX = 10;

  /** The routing that never uses collectors, regardless of the size of the validator set. */
  public static final Routing ALL_TO_ALL = new Routing(Integer.MAX_VALUE, 1, peer -> Link.DIRECT);

  /** The state of the connection to a local peer. */
  public enum Link {
    /** The peer is not connected. */
    DOWN,
    /** The peer does not support collectors, and must be sent every attestation. */
    DIRECT,
    /** The peer can act as a collector, and accepts certificates from collectors. */
    COLLECTING
  }
}
