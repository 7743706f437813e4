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
 * The entry by which a chain tells all others who validates it from there on ([EPOCH-1]): {@code
 * 03}, the epoch (8 bytes), the time until which anybody believes it in seconds (8), u and r (12
 * each), then a row for each validator, of its stake (12) and its key (20), in the order in which
 * certificates count them.
 */
public final class TableUpdate {
  /** Of all stakes of a table together. */
  public static final int STAKE_BITS_MAX = 96;

  /** Validators of a table: it must fit one contract's code. */
  public static final int VALIDATORS_MAX = 700;

  private static final byte KIND = 3;
  private static final int STAKE_BYTES = 12;
  private static final int FAULTS_AT = 1 + 2 * Long.BYTES;
  private static final int HEAD_BYTES = FAULTS_AT + 2 * STAKE_BYTES;
  private static final int ROW_BYTES = STAKE_BYTES + BridgeAddress.ADDRESS_BYTES;

  private TableUpdate() {}

  /** Whether an entry is one, sound or not: bundles and deliveries end behind it. */
  public static boolean isIn(OutboxEntry entry) {
    return (entry.flags() & OutboxEntry.SYSTEM) != 0
        && !entry.payload().isEmpty()
        && entry.payload().get(0) == KIND;
  }

  /** The last second in which anybody believes the validators of an update that was read. */
  public static long end(OutboxEntry update) {
    return update.payload().getLong(1 + Long.BYTES);
  }

  /** How many validators an update names, sound or not. */
  static int rows(OutboxEntry update) {
    return update.payload().size() / ROW_BYTES;
  }

  /**
   * The payload that says who validates.
   *
   * @param end last time at which it counts, in seconds ([EPOCH-5]); only contracts look at it
   * @throws IllegalArgumentException if a stake needs more than 96 bits
   */
  public static Bytes write(StakeTable table, long end) {
    ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + table.size() * ROW_BYTES);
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
          "a stake on chain has " + STAKE_BITS_MAX + " bits at most, got " + units);
    }
    out.put(BigIntegers.asUnsignedByteArray(STAKE_BYTES, units));
  }

  /**
   * Who validates a chain from the next bundle on, if an entry says so. Empty for any other entry,
   * and for an update that no sound contract writes: then all stays as it is, here and in the
   * Inbox.
   */
  public static Optional<StakeTable> read(RsmId source, OutboxEntry entry) {
    Bytes payload = entry.payload();
    int rows = payload.size() - HEAD_BYTES;
    if (!isIn(entry) || rows <= 0 || rows % ROW_BYTES != 0) {
      return Optional.empty();
    }
    try {
      List<Validator> validators = new ArrayList<>(rows / ROW_BYTES);
      for (int at = HEAD_BYTES; at < payload.size(); at += ROW_BYTES) {
        BridgeAddress key =
            BridgeAddress.of(
                payload.slice(at + STAKE_BYTES, BridgeAddress.ADDRESS_BYTES).toArray());
        validators.add(new Validator(validators.size(), key, stake(payload, at)));
      }
      FaultModel faults =
          new FaultModel(stake(payload, FAULTS_AT), stake(payload, FAULTS_AT + STAKE_BYTES));
      Epoch epoch = new Epoch(payload.getLong(1));
      return Optional.of(new StakeTable(source, epoch, validators, faults))
          .filter(TableUpdate::isTakenByContracts);
    } catch (IllegalArgumentException unsound) {
      return Optional.empty();
    }
  }

  /** What the Inbox refuses must not change anything here: both go by the same table. */
  private static boolean isTakenByContracts(StakeTable table) {
    boolean isAscending =
        IntStream.range(1, table.size())
            .allMatch(i -> table.replica(i - 1).compareTo(table.replica(i)) < 0);
    return isAscending
        && table.size() <= VALIDATORS_MAX
        && table.total().units().bitLength() <= STAKE_BITS_MAX;
  }

  private static Stake stake(Bytes payload, int at) {
    return new Stake(payload.slice(at, STAKE_BYTES).toUnsignedBigInteger());
  }
}
