package dev.mallard.operations.family.model.stream;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;

/**
 * How far one chain has sent its outgoing stream to a remote chain, and accepted the incoming
 * stream from it, after one block.
 *
 * @param outgoing the stream that leaves this chain
 * @param pending the indexes of the accepted entries that are not executed yet ([AVM-3])
 * @param isCatchingUp whether the node that served them is known to be behind its chain
 */
public record StreamEnds(
    StreamId outgoing,
    StreamPosition sent,
    StreamPosition accepted,
    List<Long> pending,
    boolean isCatchingUp) {
  /**
   * The fields of a certificate that identify a bundle.
   *
   * @param epoch the bundle's epoch, or a later one
   */
  public record Certified(long epoch, long sequence, Hash32 header) {}
}
