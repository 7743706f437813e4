package dev.mallard.node.routine;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what the bridge key spends on its chain and earns on the others, in units of 10^-18 of
 * each chain's native token. Only {@link #fees} may be called from other threads.
 */
final class Accounts {
  /**
   * The name under which each decrease of the bridge key's balance is recorded, whatever its cause.
   */
  static final String SPENT = "spent";

  /**
   * The interval between reads of the key's earned fees. It is long, because a read takes several
   * RPC calls for each epoch, and the fees change slowly.
   */
  private static final Duration FEES_INTERVAL = Duration.ofHours(4);

  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(30);

  /** How many of the newest epochs are searched for the key's earned fees. */
  private static final long EPOCHS_MAX = 100;

  private static final Logger LOG = LoggerFactory.getLogger(Accounts.class);

  private final RoutineRecords records;
  private final Map<RsmId, FeeReader> readers;
  private final Map<RsmId, Instant> readAt = new HashMap<>();
  private final Map<RsmId, Fees> fees = new ConcurrentHashMap<>();

  /**
   * The fees that the bridge key has earned on a remote chain.
   *
   * @param paid the fees that were already withdrawn, as far as the Outbox still records them
   * @param claimCost the estimated transaction cost of withdrawing all unclaimed fees
   */
  record Fees(BigInteger unclaimed, BigInteger paid, BigInteger claimCost) {}

  interface FeeReader {
    Fees read() throws IOException;
  }

  Accounts(RoutineRecords records, Map<RsmId, FeeReader> readers) {
    this.records = records;
    this.readers = Map.copyOf(readers);
  }

  static String earned(RsmId remote) {
    return "earned." + remote;
  }

  Map<RsmId, Fees> fees() {
    return Map.copyOf(fees);
  }

  /** Counts a decrease of the balance since the last call, also across a restart. */
  static void onBalance(RoutineRecords.State state, BigInteger balance) {
    state.put("balance", balance).ifPresent(before -> state.add(SPENT, before.subtract(balance)));
  }

  /**
   * Returns the days for which a balance lasts at the higher of the last day's and the last week's
   * rate of spending, or empty if nothing was spent.
   */
  static OptionalDouble daysLeft(RoutineRecords.State state, BigInteger balance) {
    double daily =
        Math.max(
            state.sum(SPENT, DailyBudget.DAY).doubleValue(),
            state.sum(SPENT, RoutineRecords.WEEK).doubleValue() / RoutineRecords.WEEK.toDays());
    return daily == 0 ? OptionalDouble.empty() : OptionalDouble.of(balance.doubleValue() / daily);
  }

  /**
   * Reads the key's earned fees on each remote chain for which a read is due. After a failed read,
   * that chain has no figures until a retry succeeds.
   */
  void poll(Round round) {
    readers.forEach((remote, reader) -> {
      Duration interval = fees.containsKey(remote) ? FEES_INTERVAL : RETRY_INTERVAL;
      if (round.isPast(readAt.getOrDefault(remote, Instant.EPOCH), interval)) {
        readAt.put(remote, round.now());
        read(remote, reader, round);
      }
    });
  }

  private void read(RsmId remote, FeeReader reader, Round round) {
    try {
      Fees read = reader.read();
      BigInteger total = read.unclaimed().add(read.paid());
      records.update(
          round.now(),
          state ->
              state
                  .put("fees." + remote, total)
                  .ifPresent(before -> state.add(earned(remote), total.subtract(before))));
      fees.put(remote, read);
    } catch (IOException | RuntimeException failed) {
      fees.remove(remote);
      LOG.debug("could not read the fees on chain {}: {}", remote, failed.getMessage());
    }
  }

  /** Reads the fees that a remote chain holds for a validator of the local one. */
  static Fees read(Deployment remote, RsmId local, BridgeAddress key) throws IOException {
    long last = remote.inbox().stream(local).epoch().longValue();
    if (last <= 0) {
      throw new IOException("the chains are not connected");
    }
    Earnings earnings = remote.outbox().fees(local, key, Math.max(1, last - EPOCHS_MAX + 1), last);
    BigInteger unit =
        BigInteger.TEN.pow(
            Amounts.NATIVE_DECIMALS - remote.family().traits().currency().decimals());
    BigInteger unclaimed = BigInteger.ZERO;
    BigInteger paid = BigInteger.ZERO;
    BigInteger cost = BigInteger.ZERO;
    for (EpochFees epoch : earnings.epochs()) {
      unclaimed = unclaimed.add(epoch.due());
      paid = paid.add(epoch.paid());
      cost = epoch.due().signum() > 0 ? cost.add(earnings.claimCost()) : cost;
    }
    return new Fees(unclaimed.multiply(unit), paid.multiply(unit), cost.multiply(unit));
  }
}
