package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Funds;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how much each incoming stream may spend from the account that pays for all deliveries. Any
 * stream may spend freely while the balance covers a reserve of {@link Funds#DELIVERIES_MIN}
 * maximum-size deliveries per stream. Below that level, each stream may spend only an equal share
 * of the remaining balance, until the account is topped up. So a Byzantine source chain, whose
 * validators can certify anything, cannot block other chains' messages by draining the account.
 *
 * <p>The fees that entries declare are ignored, because a Byzantine chain can declare any fee, in a
 * native token that it mints itself.
 */
final class StreamBudgets {
  /**
   * The wei that each connected stream has spent since the balance last covered the reserve of
   * {@link Funds#DELIVERIES_MIN} maximum-size deliveries per stream.
   */
  private final Map<StreamId, BigInteger> spent = new HashMap<>();

  /** Registers a stream, which from now on gets a share of the account's balance. */
  void connect(StreamId stream) {
    spent.putIfAbsent(stream, BigInteger.ZERO);
  }

  /**
   * Charges a mined delivery to its stream. {@code cost} is the transaction's gas limit times its
   * fee cap, in wei, which is at least the fee actually paid.
   */
  void onMined(StreamId stream, BigInteger cost) {
    spent.merge(stream, cost, BigInteger::add);
  }

  /**
   * Returns whether the stream may send a new transaction. It may if {@code remainingBalance} still
   * covers the reserve for all streams, or if the stream stays within its share of the balance.
   * Resets the recorded spending of all streams if {@code balance} covers that reserve.
   *
   * @param pendingCost the maximum cost of the stream's pending transactions, including the new one
   * @param remainingBalance the balance that remains after paying for all pending transactions,
   *     including the new one
   * @param maxDeliveryCost the cost of the largest delivery at the current gas price, in wei
   */
  boolean allows(
      StreamId stream,
      BigInteger pendingCost,
      BigInteger remainingBalance,
      BigInteger balance,
      BigInteger maxDeliveryCost) {
    BigInteger streams = BigInteger.valueOf(spent.size());
    BigInteger sufficientBalance =
        maxDeliveryCost.multiply(BigInteger.valueOf(Funds.DELIVERIES_MIN)).multiply(streams);
    if (balance.compareTo(sufficientBalance) >= 0) {
      spent.replaceAll((any, before) -> BigInteger.ZERO);
    }
    BigInteger totalBudget = spent.values().stream().reduce(balance, BigInteger::add);
    BigInteger used = spent.getOrDefault(stream, BigInteger.ZERO).add(pendingCost);
    return remainingBalance.compareTo(sufficientBalance) >= 0
        || used.multiply(streams).compareTo(totalBudget) <= 0;
  }
}
