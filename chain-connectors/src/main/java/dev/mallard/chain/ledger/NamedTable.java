package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Who validates a chain, as another one is told when the two are connected.
 *
 * @param endSeconds the last second in which anybody believes them ([EPOCH-5])
 */
public record NamedTable(StakeTable table, long endSeconds) {
  /** Of the payload of a {@link TableUpdate}; empty if it is unsound. */
  public static Optional<NamedTable> read(RsmId chain, Bytes update) {
    return in(chain, NextBlock.systemEntry(chain, update));
  }

  /** Empty for any entry but a sound update. */
  static Optional<NamedTable> in(RsmId chain, OutboxEntry entry) {
    return TableUpdate.read(chain, entry)
        .map(table ->
            new NamedTable(table, Math.clamp(TableUpdate.end(entry), 0, Long.MAX_VALUE / 1_000)));
  }

  /** What {@link #read} reads, and contracts take. */
  public Bytes toUpdate() {
    return TableUpdate.write(table, endSeconds);
  }
}
