package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A chain's validator set and its expiry, as another chain receives them when the two are
 * connected.
 *
 * @param endSeconds the last second of the set's trusting period ([EPOCH-5])
 */
public record NamedTable(StakeTable table, long endSeconds) {
  /** Decodes the payload of a {@link TableUpdate}, or returns empty if it is invalid. */
  public static Optional<NamedTable> read(RsmId chain, Bytes update) {
    return fromEntry(chain, NextBlock.systemEntry(chain, update));
  }

  /**
   * Returns the validator set that the entry announces, or empty if it is not a valid validator set
   * update.
   */
  static Optional<NamedTable> fromEntry(RsmId chain, OutboxEntry entry) {
    return TableUpdate.read(chain, entry)
        .map(table ->
            new NamedTable(table, Math.clamp(TableUpdate.end(entry), 0, Long.MAX_VALUE / 1_000)));
  }

  /** Returns the encoding that {@link #read} and the contracts accept. */
  public Bytes toUpdate() {
    return TableUpdate.write(table, endSeconds);
  }
}
