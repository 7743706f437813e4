package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * A validator set in a box.
 *
 * @param end the last second for which other chains may trust the set, as its update states; an
 *     Inbox may {@linkplain SourceBox#tableEnd shorten} it
 */
public record StoredTable(StakeTable table, long end) {
  /** The largest set that the applications can hash ([AVM-2]). */
  public static final int VALIDATORS_MAX = 126;

  private static final int HEAD_BYTES = 41;
  private static final int ROW_BYTES = 32;

  /**
   * Decodes the payload of a validator set update.
   *
   * @throws IllegalArgumentException if it is no valid set
   */
  public static StoredTable decode(RsmId chain, Bytes payload) {
    OutboxEntry update =
        new OutboxEntry(
            1, Bytes.EMPTY, Bytes.EMPTY, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
    StakeTable table =
        TableUpdate.read(chain, update)
            .orElseThrow(() -> new IllegalArgumentException("the validator set is invalid"));
    return new StoredTable(table, TableUpdate.end(update));
  }

  /** Encodes this set as the payload of a validator set update. */
  public Bytes payload() {
    return TableUpdate.write(table, end);
  }

  /** Returns the size of a set's payload. */
  public static int size(long validators) {
    return HEAD_BYTES + ROW_BYTES * Math.clamp(validators, 0, VALIDATORS_MAX);
  }
}
