package dev.mallard.bridge.flow.claim;

import dev.mallard.bridge.family.TokenPlanner;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.claim.ClaimText;
import dev.mallard.bridge.family.model.claim.Claimable;
import dev.mallard.bridge.family.model.claim.Payout;
import dev.mallard.bridge.family.model.route.RouteTransfer;
import dev.mallard.bridge.flow.route.RoutePair;
import dev.mallard.bridge.flow.route.RoutedTransfer;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the next step for the transfers of token routes that are neither paid nor refunded. */
record RouteClaims(ClaimChains chains) {
  /** Returns the refunds that the payer can request for its own transfers on a stream. */
  List<Claimable> own(StreamId stream) throws IOException {
    Optional<AccountAddress> payer = chains.account(stream.source());
    List<Claimable> found = new ArrayList<>();
    if (payer.isEmpty()) {
      return found;
    }
    for (RoutePair pair :
        RoutePair.between(chains.get(stream.source()), chains.get(stream.destination()))) {
      for (RouteTransfer sent :
          pair.source().route().sentBy(payer.get().address(), stream.destination())) {
        RoutedTransfer routed = new RoutedTransfer(pair, sent);
        if (routed.stage() instanceof RoutedTransfer.Unpaid) {
          found.add(reject(routed, Optional.empty()));
        }
      }
    }
    return found;
  }

  /** Returns the next step of one transfer, or why it has none. */
  Claimable of(RoutedTransfer routed) throws IOException {
    return switch (routed.stage()) {
      case RoutedTransfer.InFlight _ -> new Claimable.Blocked(ClaimText.deliverNext(routed.id()));
      case RoutedTransfer.Paid _ ->
          new Claimable.Blocked(
              routed.id() + " is paid to " + routed.transfer().recipient().toHex() + ".");
      case RoutedTransfer.PayoutWaits waits -> releaseOrRefund(routed, waits.payout());
      case RoutedTransfer.Unpaid _ -> reject(routed, Optional.empty());
      case RoutedTransfer.Rejected sent ->
          new Claimable.Blocked(
              ("The refund of " + routed.id() + " is requested. ")
                  + ClaimText.deliverNext(sent.rejection()));
      case RoutedTransfer.RefundWaits waits -> chains.release(waits.payout());
      case RoutedTransfer.Refunded _ ->
          new Claimable.Blocked(
              ClaimText.refunded(routed.id(), routed.transfer().refundTo().toHex()));
    };
  }

  private Claimable releaseOrRefund(RoutedTransfer routed, Payout payout) throws IOException {
    Claimable release = chains.release(payout);
    if (release instanceof Claimable.Due) {
      return release;
    }
    Optional<Plan> cancellation = destination(routed).cancelRefused(payout);
    return cancellation.isEmpty() ? release : reject(routed, cancellation);
  }

  private Claimable reject(RoutedTransfer routed, Optional<Plan> before) throws IOException {
    Plan rejection;
    try {
      rejection =
          destination(routed)
              .reject(routed.pair().destination().route().address(), routed.transfer());
    } catch (Refusal refused) {
      return new Claimable.Blocked(
          "The refund of " + routed.id() + " cannot be requested: " + refused.getMessage() + ".");
    }
    return new Claimable.Due(
        before.map(first -> first.and(rejection)).orElse(rejection),
        () ->
            List.of(
                ("The rejection crosses to " + routed.pair().source().chain().label())
                    + (", which pays the refund. To track it:  mallard message " + routed.id())));
  }

  private TokenPlanner destination(RoutedTransfer routed) throws IOException {
    return chains.planner(routed.id().stream().destination()).tokenBridge();
  }
}
