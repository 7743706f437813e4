package dev.mallard.chain.evm;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.TableUpdate;
import java.util.Optional;

/**
 * Computes the bundle limits that fit into one transaction on an EVM destination ([OUT-3]). It is
 * used only during set-up; nodes read the limits from the source chain.
 *
 * <p>Usually only the gas limit needs adjusting, and not the size limits. Every entry and payload
 * byte also costs gas, so the limits of {@link BundleLimits#V1} keep the delivery of one bundle
 * below the usual maximum transaction size of 128 KiB, even with {@link TableUpdate#VALIDATORS_MAX}
 * signatures.
 *
 * @param validatorsMax the size of the largest validator set that the source can have; the budget
 *     allows for a signature from every member, which a certificate can need if stakes are very
 *     unequal
 * @param costs the destination's gas for new state
 */
public record DeliveryBudget(int validatorsMax, StateGas costs) {
  /** The maximum transaction size that geth and most other clients accept. */
  public static final long TRANSACTION_BYTES_USUAL = 128 * 1024;

  /**
   * The number of bytes reserved in a delivery for the transaction's envelope, the call's fixed
   * fields and the signer bitmap.
   */
  private static final long FIXED_BYTES = 1_024;

  /**
   * The share of the destination's gas limit that a delivery may use. Block gas limits drift, and a
   * transaction that needs a whole block must wait for an empty one.
   */
  private static final long USABLE_PERCENT = 90;

  /**
   * Returns the transaction gas limit that a destination must allow for a stream with the given
   * limits.
   */
  public long transactionGas(BundleLimits limits) {
    long largest = Math.max(withMessages(limits), updateGas(validatorsMax));
    return Math.ceilDiv((largest + certificateGas()) * 100, USABLE_PERCENT);
  }

  /**
   * Returns the transaction gas limit that a destination must allow even under the lowest bundle
   * limits, where the most expensive entry forms a bundle of its own.
   */
  public long transactionGasMin() {
    return transactionGas(new BundleLimits(1, 1, 1));
  }

  /**
   * Fits bundle limits to a transaction gas limit. Returns them unchanged if they fit, and
   * otherwise with {@code gasMax} lowered to the highest value that fits. Returns empty if the most
   * expensive possible entry would not fit in a transaction, which would block the stream.
   */
  public Optional<BundleLimits> fit(BundleLimits limits, long transactionGasMax) {
    Optional<BundleLimits> best = Optional.empty();
    long low = 1;
    long high = limits.gasMax();
    while (low <= high) {
      long gas = low + (high - low) / 2;
      BundleLimits lowered = new BundleLimits(limits.entriesMax(), limits.payloadBytesMax(), gas);
      if (transactionGas(lowered) <= transactionGasMax && !needsReservoir(lowered)) {
        best = Optional.of(lowered);
        low = gas + 1;
      } else {
        high = gas - 1;
      }
    }
    return best;
  }

  /**
   * Returns whether a bundle with messages can need more than {@link StateGas#EXECUTION_GAS_MAX}.
   * Gas above that limit forms a reservoir that all inner calls share, so the bundle's first
   * recipient could use it up and block the stream. A validator set update that forms a bundle of
   * its own calls no recipient, and may use the reservoir.
   */
  private boolean needsReservoir(BundleLimits limits) {
    return costs.isRepriced()
        && withMessages(limits) + certificateGas() > StateGas.EXECUTION_GAS_MAX;
  }

  /**
   * Returns the most gas that a bundle with messages can need under the given limits, including a
   * bundle that ends with a validator set update.
   */
  private long withMessages(BundleLimits limits) {
    long gas =
        Math.max(
            messagesGas(DeliveryCost.messageGasMax(), 1),
            messagesGas(limits.gasMax(), limits.entriesMax()));
    for (int validators = 1; validators <= validatorsMax; validators++) {
      long left = limits.gasMax() - DeliveryCost.updateGas(validators);
      if (left >= DeliveryCost.PER_ENTRY && limits.entriesMax() > 1) {
        gas = Math.max(gas, messagesGas(left, limits.entriesMax() - 1) + updateGas(validators));
      }
    }
    return gas;
  }

  /**
   * Returns the most gas that messages can need at this chain's costs, if {@link DeliveryCost},
   * which assumes fixed costs, counts {@code countedGas} for them.
   */
  private long messagesGas(long countedGas, int entriesMax) {
    long entries = Math.min(entriesMax, countedGas / DeliveryCost.PER_ENTRY);
    return countedGas + entries * new WorstCaseGas(costs).extraPerMessage();
  }

  private long updateGas(int validators) {
    return DeliveryCost.updateGas(validators)
        + new WorstCaseGas(costs).extraPerSet(DeliveryCost.updateBytes(validators));
  }

  /**
   * Fits bundle limits to a maximum transaction size by lowering the entry and payload limits if
   * necessary. Returns them unchanged if that size is at least {@link #TRANSACTION_BYTES_USUAL}.
   * Returns empty if the largest possible entry would not fit in a transaction, which would block
   * the stream.
   */
  public Optional<BundleLimits> fitBytes(BundleLimits limits, long transactionBytesMax) {
    if (transactionBytesMax >= TRANSACTION_BYTES_USUAL) {
      return Optional.of(limits);
    }
    long available =
        transactionBytesMax - FIXED_BYTES - (long) validatorsMax * DeliveryCost.SIGNATURE_BYTES;
    if (available < DeliveryCost.ENTRY_BYTES + DeliveryCost.payloadBytesMax(validatorsMax)) {
      return Optional.empty();
    }
    int entries = (int) Math.min(limits.entriesMax(), available / 2 / DeliveryCost.ENTRY_BYTES);
    int payload =
        (int) Math.min(limits.payloadBytesMax(), available - entries * DeliveryCost.ENTRY_BYTES);
    return Optional.of(new BundleLimits(entries, payload, limits.gasMax()));
  }

  private long certificateGas() {
    long bitmapBits = Math.ceilDiv((long) validatorsMax, Byte.SIZE) * Byte.SIZE;
    return DeliveryCost.certificateGas(bitmapBits, validatorsMax)
        + new WorstCaseGas(costs).extraPerDelivery();
  }
}
