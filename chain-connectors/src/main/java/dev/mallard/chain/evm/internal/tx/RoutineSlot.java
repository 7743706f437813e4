package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.internal.probe.GasPrice;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the account's single pending transaction of routine work, such as the release of a delayed
 * payout. The {@link NonceQueue} records only that it was broadcast. So the queue never resends it
 * or raises its fee, and reuses its nonce once it is stuck. Until then deliveries take later
 * nonces: a delivery that tried to replace a transaction which is about to be mined would lose that
 * nonce, and be delayed by some blocks. Guarded by the queue's lock.
 */
final class RoutineSlot {
  private final FeeOptions options;
  private final InstantSource clock;
  private final Set<StreamId> streams = new HashSet<>();
  private long nonce = -1;
  private long sentInBlock;
  private Instant sentAt = Instant.EPOCH;

  /** The state of the routine transaction. */
  enum State {
    EXPECTED,
    STUCK,
    NONCE_USED
  }

  RoutineSlot(FeeOptions options, InstantSource clock) {
    this.options = options;
    this.clock = clock;
  }

  void connect(StreamId stream) {
    streams.add(stream);
  }

  /**
   * Returns the part of a balance that deliveries do not need. {@link StreamBudgets} divides a low
   * balance equally, so each stream's share must cover the largest delivery.
   */
  BigInteger spare(BigInteger balance, BigInteger largestDelivery) {
    BigInteger shares = BigInteger.valueOf(Math.max(1, streams.size()));
    return balance.subtract(largestDelivery.multiply(shares));
  }

  void onAccepted(long used, AccountState state) {
    nonce = used;
    sentInBlock = state.block();
    sentAt = clock.instant();
  }

  /**
   * Returns whether the broadcast under the given nonce is the routine transaction, and is still
   * expected to be mined in the next blocks. Deliveries must then not reuse that nonce.
   */
  boolean holds(long offered, Offer offer, AccountState state) {
    return offered == nonce
        && offer.call().stream().isEmpty()
        && !offer.isTooLow()
        && offer.fees().feePerGas().compareTo(state.price().total()) >= 0
        && state.block() - sentInBlock < options.bumpAfterBlocks()
        && Duration.between(sentAt, clock.instant()).abs().compareTo(NonceQueue.BLOCKS_TIMEOUT) < 0;
  }

  State stateOf(long offered, @Nullable Offer offer, AccountState state) {
    if (offered < state.mined()) {
      return State.NONCE_USED;
    }
    return offer != null && holds(offered, offer, state) ? State.EXPECTED : State.STUCK;
  }

  /**
   * Throws {@link RoutineSender.Withheld} if a routine transaction would spend funds that
   * deliveries need, or if its fees are so high that a delivery could not replace it.
   *
   * @param spare the balance that deliveries do not need
   */
  static void requireHarmless(
      DeliveryCall call, Fees fees, BigInteger spare, TransactionSender sender, GasPrice price) {
    if (call.cost(fees).compareTo(spare) > 0) {
      throw new RoutineSender.Withheld("the account's balance is reserved for deliveries: fund it");
    }
    if (fees.feePerGas().signum() > 0 && sender.raise(fees, price).isEmpty()) {
      throw new RoutineSender.Withheld(
          "the gas price is too close to fee-wei-max for a delivery to replace the transaction");
    }
  }
}
