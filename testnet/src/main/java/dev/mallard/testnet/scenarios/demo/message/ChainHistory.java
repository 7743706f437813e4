package dev.mallard.testnet.scenarios.demo.message;

import dev.mallard.chain.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The events in one chain's blocks for its streams to and from the other chain. Each list is in
 * block order.
 *
 * @param sent the outgoing entries
 * @param accepted the indexes of the incoming entries
 * @param settled the outcomes of incoming entries
 * @param calls the payloads that the accepting recipient was called with
 * @param receipts the outcomes of outgoing entries, as receipts reported them
 * @param answers the outcomes of outgoing messages, as their senders were told
 */
record ChainHistory(
    List<Sent> sent,
    List<Long> accepted,
    List<Result> settled,
    List<Bytes> calls,
    List<Result> receipts,
    List<Result> answers) {
  record Sent(long index, Bytes payload, long block) {}

  record Result(long index, Outcome outcome, long block) {
    /** Decodes the outcomes of consecutive entries, one in each byte. */
    static List<Result> ofRange(long firstIndex, byte[] codes, long block) {
      return IntStream.range(0, codes.length)
          .mapToObj(i -> new Result(firstIndex + i, Outcome.ofCode(codes[i]), block))
          .toList();
    }
  }

  /** Returns a history with empty lists, to which the caller appends. */
  static ChainHistory empty() {
    return new ChainHistory(
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>(),
        new ArrayList<>());
  }
}
