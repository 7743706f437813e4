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
 * The account's one transaction of routine work. The {@link NonceQueue} knows it only as an offer,
 * so it never resends it or raises its fee, and treats its nonce as free once it is stuck. Until
 * then deliveries follow it: replacing a transaction that is about to be mined would cost the
 * delivery its nonce, and so some blocks. Guarded by the queue's lock.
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
   * Returns whether an offer is the routine transaction, and can be expected in the next blocks.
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
   * Withholds a transaction that would take the balance of a delivery, or that a delivery could not
   * outbid.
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
