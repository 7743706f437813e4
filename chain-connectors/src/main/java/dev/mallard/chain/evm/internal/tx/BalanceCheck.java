package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Submission;
import dev.mallard.chain.evm.internal.rpc.NativeAmounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Decides whether the account can pay for a transaction after those that are pending. */
record BalanceCheck(BridgeAddress account, StreamBudgets budgets) {
  /**
   * Returns empty if the account can pay for a transaction. Otherwise returns the reason: the
   * balance is too low, or the transaction's stream has used up its share of the balance.
   */
  Optional<Submission> refusal(
      Offer offer,
      List<PendingDelivery> before,
      AccountState state,
      BigInteger largestDeliveryCost) {
    BigInteger all = offer.cost().add(cost(before));
    BigInteger left = state.balance().subtract(all);
    if (left.signum() < 0) {
      return Optional.of(cannotPay(NativeAmounts.shortfall(state.balance(), all), before));
    }
    Optional<StreamId> stream = offer.call().stream();
    if (stream.isEmpty()) {
      return Optional.empty();
    }
    List<PendingDelivery> own =
        before.stream().filter(delivery -> delivery.call().stream().equals(stream)).toList();
    return budgets.allows(
            stream.get(), offer.cost().add(cost(own)), left, state.balance(), largestDeliveryCost)
        ? Optional.empty()
        : Optional.of(
            cannotPay(
                "its remaining balance is reserved for chains other than "
                    + stream.get().source()
                    + ", which the Inbox's guardian can pause if its messages are unwanted",
                own));
  }

  /**
   * Returns the result for an insufficient balance. It is {@code NotYet} while transactions are
   * pending, because each is counted at its maximum cost and usually costs less, so the balance may
   * suffice once they are mined.
   */
  Submission cannotPay(String cause, List<PendingDelivery> inFlight) {
    String reason = "fund account " + account + ", which cannot pay for a delivery: " + cause;
    return inFlight.isEmpty() ? new Submission.CannotPay(reason) : new Submission.NotYet(reason);
  }

  private static BigInteger cost(List<PendingDelivery> deliveries) {
    return deliveries.stream()
        .map(delivery -> delivery.call().cost(delivery.fees()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** Returns the balance that is left if all pending transactions cost their maximum. */
  static BigInteger left(List<PendingDelivery> pending, AccountState state) {
    return state.balance().subtract(cost(pending));
  }
}
