package dev.mallard.operations.flow.claim;

import dev.mallard.chain.model.Payout;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.RefusedPayout;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.flow.guide.GasQuote;
import dev.mallard.operations.flow.route.GasPoolPair;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.operations.flow.route.RoutedTransfer;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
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
    for (RoutePort route : chains.get(stream.source()).routes()) {
      try {
        found.addAll(own(route, stream, payer.get()));
      } catch (IOException unreadable) {
        found.add(new Claimable.Unknown(chains.unchecked(route, stream.source(), unreadable)));
      }
    }
    return found;
  }

  private List<Claimable> own(RoutePort route, StreamId stream, AccountAddress payer)
      throws IOException {
    List<Claimable> found = new ArrayList<>();
    if (route.custody().isEmpty() || route.link(stream.destination()).isEmpty()) {
      return found;
    }
    List<RouteTransfer> transfers = route.sentBy(payer.address(), stream.destination());
    if (transfers.isEmpty()) {
      return found;
    }
    RoutePair pair =
        RoutePair.require(
            route.address(), "it", chains.get(stream.source()), chains.get(stream.destination()));
    for (RouteTransfer sent : transfers) {
      RoutedTransfer routed = new RoutedTransfer(pair, sent);
      if (routed.stage() instanceof RoutedTransfer.Unpaid) {
        found.add(reject(routed, Optional.empty()));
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
    if (release instanceof Claimable.Due due) {
      return ifAffordable(routed, due);
    }
    return switch (destination(routed).cancelRefused(payout).orElse(null)) {
      case null -> release;
      case RefusedPayout.Cancellable(Plan plan) -> reject(routed, Optional.of(plan));
      case RefusedPayout.Unrecorded(Plan plan) -> {
        Claimable step = ifAffordable(routed, new Claimable.Due(plan, List::of));
        yield step instanceof Claimable.Due due
            ? new Claimable.Preparation(due, () -> afterRecord(routed))
            : step;
      }
      case RefusedPayout.Protected(Instant until) ->
          new Claimable.Waiting(
              (release instanceof Claimable.Refused(String why) ? why + " " : "")
                  + "The payout still waits, and can be released once it is no longer refused."
                  + (" Its recipient can cancel it now. From " + until + " on, this account can")
                  + (" cancel it and request the refund:  mallard claim " + routed.id()));
    };
  }

  /**
   * Reads what is owed for a transfer after the transaction that records on chain that the token or
   * the recipient refuses its payout. If the payout has become possible again, that transaction
   * pays it instead, so its result is not known in advance.
   */
  private Claimable afterRecord(RoutedTransfer routed) throws IOException {
    Claimable next = of(routed);
    return next instanceof Claimable.Waiting || next instanceof Claimable.Blocked
        ? next
        : new Claimable.Waiting("The payout still waits. Repeat:  mallard claim " + routed.id());
  }

  private Claimable reject(RoutedTransfer routed, Optional<Plan> before) throws IOException {
    String source = routed.pair().source().chain().label();
    if (routed.pair().source().route().successor().isPresent()) {
      return new Claimable.Refused(
          (routed.id() + " can no longer be refunded: the route's issuer abandoned it, and handed")
              + (" the tokens on "
                  + source
                  + " to a successor. Only the issuer can compensate you."));
    }
    if (routed.pair().refusesRefund(routed.transfer().amount())) {
      return new Claimable.Refused(
          ("The refund of " + routed.id() + " would fail: the route's rate limit on " + source)
              + " cannot pay it within seven days. Ask the route's issuer to raise the limit.");
    }
    Plan rejection;
    try {
      rejection =
          destination(routed)
              .reject(routed.pair().destination().route().address(), routed.transfer());
    } catch (Refusal refused) {
      return new Claimable.Refused(
          "The refund of " + routed.id() + " cannot be requested: " + refused.getMessage() + ".");
    }
    List<String> next = new ArrayList<>();
    Step step = rejection.steps().getFirst();
    Work.Planning advise =
        () -> {
          next.add(
              ("The rejection crosses to " + source)
                  + (", which pays the refund. To track it:  mallard message " + routed.id()));
          return Work.none();
        };
    Plan last =
        rejection.with(
            List.of(step.with(step.isDone(), Work.inOrder(step.work(), Work.later(advise)))));
    Plan plan = before.map(first -> first.and(last)).orElse(last);
    return ifAffordable(routed, new Claimable.Due(plan, () -> next));
  }

  /**
   * Returns the step if the account can pay for it, and otherwise says how to fund the account. A
   * sender often has no gas on the destination, but may be able to buy some from the source.
   */
  private static Claimable ifAffordable(RoutedTransfer routed, Claimable.Due due)
      throws IOException {
    Plan.Estimate estimate = due.plan().estimate();
    if (estimate.balance().compareTo(estimate.cost()) >= 0) {
      return due;
    }
    Currency currency = estimate.currency();
    BigInteger amount = GasQuote.withMargin(estimate.cost());
    StreamId stream = routed.id().stream();
    RoutePair pair = routed.pair();
    String purchase =
        GasPoolPair.between(pair.source().chain(), pair.destination().chain()).isEmpty()
            ? ""
            : ", or buy gas from a listed gas pool with"
                + (" `mallard transfer --only-gas " + Amounts.format(amount, currency.decimals()))
                + (" --from " + stream.source() + " --to " + stream.destination() + "`");
    return new Claimable.Unaffordable(
        ("account " + estimate.payer() + " on " + pair.destination().chain().label())
            + (" has " + currency.balance(estimate.balance()))
            + (" and needs " + currency.estimate(estimate.cost()) + " to claim " + routed.id())
            + (": fund it with `mallard key send`" + purchase));
  }

  private TokenPlanner destination(RoutedTransfer routed) throws IOException {
    return chains.planner(routed.id().stream().destination()).tokenBridge();
  }
}
