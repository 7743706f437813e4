package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A receipt that reports the outcomes of a delivery's entries to the source ([DLV-4]). The payload
 * holds the first index in 8 bytes, the number of entries in 4 bytes, and one byte per outcome. The
 * contract's encoding also carries fees, which are not modelled.
 */
record Receipt(long firstIndex, List<Outcome> outcomes) {
  private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

  Receipt {
    outcomes = List.copyOf(outcomes);
  }

  OutboxEntry entry(long index) {
    ByteBuffer payload = ByteBuffer.allocate(HEAD_BYTES + outcomes.size());
    payload.putLong(firstIndex).putInt(outcomes.size());
    outcomes.forEach(outcome -> payload.put((byte) outcome.code()));
    return SystemEntry.of(index, Bytes.wrap(payload.array()));
  }

  /**
   * Decodes the payload of an entry that the remote bridge contracts sent themselves, or returns
   * empty if it is not a valid receipt.
   */
  static Optional<Receipt> decode(Bytes payload) {
    if (payload.size() <= HEAD_BYTES
        || payload.getInt(Long.BYTES) != payload.size() - HEAD_BYTES
        || payload.getLong(0) < 1) {
      return Optional.empty();
    }
    List<Outcome> outcomes = new ArrayList<>(payload.size() - HEAD_BYTES);
    for (int i = HEAD_BYTES; i < payload.size(); i++) {
      int code = payload.get(i);
      if (code < Outcome.EXECUTED.code() || code > Outcome.EXPIRED.code()) {
        return Optional.empty();
      }
      outcomes.add(Outcome.ofCode(code));
    }
    return Optional.of(new Receipt(payload.getLong(0), outcomes));
  }
}
