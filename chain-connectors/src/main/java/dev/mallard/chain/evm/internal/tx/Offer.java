package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.evm.internal.probe.GasPrice;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call with its fees, as broadcast under a nonce.
 *
 * @param isTooLow whether the next transaction with the same nonce must pay higher fees than these,
 *     normally because a pool has refused these fees as too low to replace the transaction that it
 *     holds
 */
record Offer(DeliveryCall call, Fees fees, boolean isTooLow) {
  /**
   * Returns the call and fees to broadcast under a nonce. {@code last} is the previous broadcast
   * under that nonce, if any. It is repeated if it has the same call, including the gas limit, and
   * its fees still suffice. Otherwise the fees outbid it, as far as the fee limits allow.
   */
  static Offer next(
      DeliveryCall call, @Nullable Offer last, TransactionSender sender, GasPrice price) {
    if (last == null) {
      return new Offer(call, sender.suggest(price), false);
    }
    if (last.call.equals(call) && !last.isTooLow && sender.isSufficient(last.fees, price)) {
      return last;
    }
    // Repeated send failures must not drive the fee up. So a bump that would exceed twice the
    // suggested fee is skipped, unless a pool is known to require a higher fee for this nonce.
    Optional<Fees> raised =
        last.isTooLow ? sender.raise(last.fees, price) : sender.raiseAfterTimeout(last.fees, price);
    return new Offer(call, raised.orElse(last.fees), false);
  }

  /** Returns the most that the transaction can cost, in wei. */
  BigInteger cost() {
    return call.cost(fees);
  }
}
