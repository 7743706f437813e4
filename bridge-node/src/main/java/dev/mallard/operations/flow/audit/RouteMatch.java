package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteAccounts.Sent;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.route.RouteTransfer;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the records of a token route's contract with those of its peer, the route's contract on
 * the other chain. It concludes nothing from the absence of a record that the audit may have
 * dropped to bound its memory or time.
 */
record RouteMatch(RouteAccounts own, RouteAccounts peer) {
  /**
   * Returns this contract's payments that the other chain's records contradict, each with the
   * reason.
   */
  Map<Payment, String> forged() {
    // Two equal payments are two losses, so the map compares its keys by identity.
    IdentityHashMap<Payment, String> forged = new IdentityHashMap<>();
    Set<Long> paidThere =
        peer.payments().stream()
            .filter(payment -> !payment.isRefund())
            .map(Payment::index)
            .collect(Collectors.toSet());
    Set<Long> paidHere = new HashSet<>();
    for (Payment payment : own.payments()) {
      Optional<String> reason =
          payment.isRefund() ? checkRefund(payment, paidThere) : checkPayout(payment, paidHere);
      reason.ifPresent(why -> forged.put(payment, why));
    }
    return forged;
  }

  private Optional<String> checkRefund(Payment refund, Set<Long> paidThere) {
    long index = refund.index();
    if (isOmitted(index, Math.max(own.omitted().sent(), peer.omitted().rejected()))
        || sent(own, peer, index)
            .map(Sent::key)
            .filter(peer.rejections()::containsKey)
            .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(paidThere.contains(index) ? "both paid and refunded" : "never rejected");
  }

  private Optional<String> checkPayout(Payment payout, Set<Long> paidHere) {
    if (isOmitted(payout.index(), peer.omitted().sent())) {
      return Optional.empty();
    }
    Optional<Sent> sent = transferOf(payout);
    if (sent.isEmpty()) {
      return Optional.of("never sent");
    }
    if (own.rejections().containsKey(sent.get().key())) {
      return Optional.of("both paid and rejected for a refund");
    }
    return paidHere.add(payout.index()) ? Optional.empty() : Optional.of("paid twice");
  }

  private Optional<Sent> transferOf(Payment payout) {
    return sent(peer, own, payout.index()).filter(one -> pays(payout, one.transfer()));
  }

  /**
   * Returns whether the audit may have dropped the record of the transfer with this index, to bound
   * its memory or time. A forged index can be zero, or overflow to a negative number, and then does
   * not count as dropped.
   */
  private static boolean isOmitted(long index, long highestOmitted) {
    return index > 0 && index <= highestOmitted;
  }

  private boolean pays(Payment payout, RouteTransfer transfer) {
    BigInteger amount =
        transfer
            .amount()
            .multiply(BigInteger.TEN.pow(own.custody().decimals()))
            .divide(BigInteger.TEN.pow(peer.custody().decimals()));
    return payout.recipient().equals(transfer.recipient()) && payout.amount().equals(amount);
  }

  /**
   * Returns the transfers that have reached the other chain, and that it has neither paid nor
   * rejected. A rejection is the message that lets this chain refund a transfer. If a rejection has
   * arrived without causing a refund, it must be sent again, so its transfer is included too.
   *
   * @param delivered the last entry that the other chain's Inbox has accepted
   * @param received the last entry that this chain's Inbox has accepted
   */
  List<RouteReport.Unsettled> awaitingRejection(long delivered, long received) {
    return unsettled()
        .filter(sent -> hasArrived(sent, delivered, received))
        .map(RouteMatch::describe)
        .toList();
  }

  /**
   * Returns the transfers that are neither paid nor refunded, because the transfer or the message
   * that rejects it is still on its way. It excludes those of {@link #awaitingRejection}.
   */
  List<RouteReport.Unsettled> inFlight(long delivered, long received) {
    return unsettled()
        .filter(sent -> !hasArrived(sent, delivered, received))
        .map(RouteMatch::describe)
        .toList();
  }

  private static RouteReport.Unsettled describe(Sent sent) {
    var transfer = sent.transfer();
    return new RouteReport.Unsettled(
        transfer.id().toString(), transfer.refundTo(), transfer.amount());
  }

  private boolean hasArrived(Sent sent, long delivered, long received) {
    return sent.transfer().id().index() <= delivered
        && peer.rejections().getOrDefault(sent.key(), 0L) <= received;
  }

  private Stream<Sent> unsettled() {
    // A forged payment can have the index of a genuine transfer, and must not hide it.
    Set<Long> settled = new HashSet<>();
    Map<Payment, String> forged = forged();
    own.payments().stream()
        .filter(one -> one.isRefund() && (one.waiting().isEmpty() || !forged.containsKey(one)))
        .forEach(refund -> settled.add(refund.index()));
    RouteMatch reverse = new RouteMatch(/* own= */ peer, /* peer= */ own);
    peer.payments().stream()
        .filter(one -> !one.isRefund() && reverse.transferOf(one).isPresent())
        .forEach(payout -> settled.add(payout.index()));
    long omitted =
        Math.max(
            own.omitted().refunded(), Math.max(peer.omitted().paid(), peer.omitted().rejected()));
    return own.sent().values().stream()
        .filter(sent -> sent.transfer().id().index() > omitted)
        .filter(sent -> !settled.contains(sent.transfer().id().index()))
        .sorted(Comparator.comparingLong(sent -> sent.transfer().id().index()));
  }

  private static Optional<Sent> sent(RouteAccounts from, RouteAccounts to, long index) {
    return Optional.ofNullable(from.sent().get(index))
        .filter(sent -> sent.peer().equals(to.address()));
  }
}
