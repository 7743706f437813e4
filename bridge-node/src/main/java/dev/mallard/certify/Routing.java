package dev.mallard.certify;

import dev.mallard.stake.ReplicaId;
import java.util.function.Function;

/**
 * What decides where attestations go ([CERT-4]).
 *
 * @param allToAllMax the largest validator set in which they go to every peer at once
 * @param quantum slots of the schedule ([SCHED-1])
 * @param links the present connection to each local peer
 */
public record Routing(int allToAllMax, int quantum, Function<ReplicaId, Link> links) {
  /** Up to this size a second network delay costs more than the messages that it saves. */
  public static final int ALL_TO_ALL_MAX = 10;

  /** No collectors, whatever the size of the set. */
  public static final Routing ALL_TO_ALL = new Routing(Integer.MAX_VALUE, 1, peer -> Link.DIRECT);

  /** The connection to a local peer. */
  public enum Link {
    /** There is none. */
    DOWN,
    /** The peer knows no collectors, and needs every attestation. */
    DIRECT,
    /** The peer collects, and takes certificates from collectors. */
    COLLECTING
  }
}
