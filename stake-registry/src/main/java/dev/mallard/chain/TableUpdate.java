package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.util.BigIntegers;

/**
 * Encodes and decodes a validator set update: the system entry with which a chain announces its
 * next validator set to all connected chains ([EPOCH-1]).
 *
 * <p>The payload consists of the byte {@code 03}, the epoch (8 bytes), the end of the trusting
 * period in seconds (8 bytes), u and r (12 bytes each), and one row for each validator with its
 * stake (12 bytes) and key (20 bytes). The rows are in the order in which certificates index their
 * signers.
 */
public final class TableUpdate {
  /** The maximum bit length of a validator set's total stake. */
  public static final int STAKE_BITS_MAX = 96;

  /**
   * The maximum number of validators in a set. On an EVM chain a set is stored as the code of one
   * contract, whose size is limited.
   */
  public static final int VALIDATORS_MAX = 700;

  private static final byte KIND = 3;
  private static final int STAKE_BYTES = 12;
  private static final int FAULT_MODEL_OFFSET = 1 + 2 * Long.BYTES;
  static final int HEADER_BYTES = FAULT_MODEL_OFFSET + 2 * STAKE_BYTES;
  static final int ROW_BYTES = STAKE_BYTES + BridgeAddress.ADDRESS_BYTES;

  private TableUpdate() {}

  /**
   * Returns whether the entry is a validator set update, valid or not. An update always ends its
   * bundle. One that starts a new epoch also ends its delivery.
   */
  public static boolean isIn(OutboxEntry entry) {
    return (entry.flags() & OutboxEntry.SYSTEM) != 0
        && !entry.payload().isEmpty()
        && entry.payload().get(0) == KIND;
  }

  /**
   * Returns the last second of the trusting period of the set in an update. The update must have
   * been validated with {@code read}.
   */
  public static long end(OutboxEntry update) {
    return update.payload().getLong(1 + Long.BYTES);
  }

  /**
   * Returns the payload's length divided by the size of one validator's row, without validating the
   * update. Because the payload also has a header, the result is one more than the number of
   * validators.
   */
  static int rows(OutboxEntry update) {
    return update.payload().size() / ROW_BYTES;
  }

  /**
   * Encodes a validator set as the payload of an update.
   *
   * @param end the last second of the set's trusting period ([EPOCH-5])
   * @throws IllegalArgumentException if a stake needs more than 96 bits
   */
  public static Bytes write(StakeTable table, long end) {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + table.size() * ROW_BYTES);
    out.put(KIND).putLong(table.epoch().number()).putLong(end);
    put(out, table.faultModel().u());
    put(out, table.faultModel().r());
    for (Validator validator : table.validators()) {
      put(out, validator.stake());
      out.put(validator.key().toBytes());
    }
    return Bytes.wrap(out.array());
  }

  private static void put(ByteBuffer out, Stake stake) {
    BigInteger units = stake.units();
    if (units.bitLength() > STAKE_BITS_MAX) {
      throw new IllegalArgumentException(
          "a stake must fit into " + STAKE_BITS_MAX + " bits, got " + units);
    }
    out.put(BigIntegers.asUnsignedByteArray(STAKE_BYTES, units));
  }

  /**
   * Decodes the validator set that takes effect with the next bundle. Returns empty if the entry is
   * not an update, or is an invalid update that a correct contract would never write. In that case
   * both the node and the Inbox keep the current set.
   */
  public static Optional<StakeTable> read(RsmId source, OutboxEntry entry) {
    Bytes payload = entry.payload();
    int rowsBytes = payload.size() - HEADER_BYTES;
    if (!isIn(entry) || rowsBytes <= 0 || rowsBytes % ROW_BYTES != 0) {
      return Optional.empty();
    }
    try {
      List<Validator> validators = new ArrayList<>(rowsBytes / ROW_BYTES);
      for (int offset = HEADER_BYTES; offset < payload.size(); offset += ROW_BYTES) {
        BridgeAddress key =
            BridgeAddress.of(
                payload.slice(offset + STAKE_BYTES, BridgeAddress.ADDRESS_BYTES).toArray());
        validators.add(new Validator(validators.size(), key, stake(payload, offset)));
      }
      FaultModel faults =
          new FaultModel(
              stake(payload, FAULT_MODEL_OFFSET), stake(payload, FAULT_MODEL_OFFSET + STAKE_BYTES));
      Epoch epoch = new Epoch(payload.getLong(1));
      return Optional.of(new StakeTable(source, epoch, validators, faults))
          .filter(TableUpdate::isAcceptedByContracts);
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the Inbox would accept the set. Nodes must ignore a set that the Inbox rejects,
   * so that both use the same set.
   */
  private static boolean isAcceptedByContracts(StakeTable table) {
    boolean isAscending =
        IntStream.range(1, table.size())
            .allMatch(i -> table.replica(i - 1).compareTo(table.replica(i)) < 0);
    return isAscending
        && table.size() <= VALIDATORS_MAX
        && table.total().units().bitLength() <= STAKE_BITS_MAX;
  }

  private static Stake stake(Bytes payload, int offset) {
    return new Stake(payload.slice(offset, STAKE_BYTES).toUnsignedBigInteger());
  }
}
