package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A key that is listed for the next validator set. Times are in seconds.
 *
 * @param activeStake its stake in the current set
 * @param awakeAt the time of its last heartbeat
 * @param bondedAt the time at which stake was last added
 */
public record Candidate(
    BridgeAddress key, long stake, long activeStake, long awakeAt, long bondedAt) {
  static final AbiTuple LAYOUT = AbiTuple.of("(byte[20],uint64,uint64,uint64,uint64)");

  /**
   * Decodes the box of candidates, which are sorted by key. The list ends at the first row without
   * stake, because unused rows are zeros and every candidate has stake.
   */
  public static List<Candidate> decodeAll(Bytes box) {
    int size = LAYOUT.headSize();
    return IntStream.range(0, box.size() / size)
        .mapToObj(row -> LAYOUT.decode(box.slice(row * size, size)))
        .map(v ->
            new Candidate(v.bridgeAddress(0), v.uint64(1), v.uint64(2), v.uint64(3), v.uint64(4)))
        .takeWhile(candidate -> candidate.stake() != 0)
        .toList();
  }
}
