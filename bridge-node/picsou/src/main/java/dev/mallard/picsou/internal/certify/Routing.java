package dev.mallard.picsou.internal.certify;

import dev.mallard.stake.ReplicaId;
import java.util.function.Predicate;

/**
 * The parameters and connection state that determine where attestations are sent ([CERT-4]).
 *
 * @param allToAllMax the size of the largest validator set in which attestations go directly to
 *     every peer
 * @param quantum the number of slots in the stake-weighted schedule from which collectors are
 *     chosen ([SCHED-1])
 * @param isConnected tells whether a local peer is connected at present
 */
public record Routing(int allToAllMax, int quantum, Predicate<ReplicaId> isConnected) {
  /**
   * The size of the largest validator set that does not use collectors. Collectors save messages
   * but add a network hop, which pays off only in larger sets.
   */
  public static final int ALL_TO_ALL_MAX = 10;

  /** The routing that never uses collectors, regardless of the size of the validator set. */
  public static final Routing ALL_TO_ALL = new Routing(Integer.MAX_VALUE, 1, _ -> true);
}
