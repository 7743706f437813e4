package dev.mallard.operations.evm.route;

import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.claim.RefusedPayout;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.Log;

/** Plans the calls with which a route's destination gives up a transfer, so that it is refunded. */
public record RouteRefunds(WritableChain chain, BridgeAddress route) {

  /** The price may rise before the transaction is mined, and the route returns the excess. */
  private static final BigInteger FEE_MULTIPLIER = BigInteger.TWO;

  /**
   * How long a payout must have been refused before an account other than its recipient may cancel
   * it. It equals {@code RoutePayouts.REFUSAL_SECONDS}.
   */
  private static final Duration REFUSAL_WAIT = Duration.ofDays(7);

  /**
   * Plans to record on the destination that a transfer will never be paid, so that the source
   * refunds it.
   *
   * @throws Refusal if the wallet's account is a contract
   */
  public Plan reject(RouteTransfer transfer) throws IOException {
    Wallet payer = chain.wallet();
    if (payer.isReadOnly() || chain.chain().isContract(payer.address())) {
      throw new Refusal("that needs the key of any EOA on " + chain.file().label());
    }
    RouteContract contract = new RouteContract(chain, route);
    BigInteger source = BigInteger.valueOf(transfer.id().stream().source().value());
    BigInteger fee = chain.read(new TokenRouteReader(route).quoteRejection(source));
    BigInteger value = fee.multiply(FEE_MULTIPLIER);
    var call =
        EncodedCall.toRoute(
            route,
            wrapper ->
                wrapper.reject(
                    source,
                    BigInteger.valueOf(transfer.id().index()),
                    transfer.amount(),
                    transfer.refundTo().toHex(),
                    transfer.recipient().toHex(),
                    BigInteger.ZERO));
    Step step =
        new Step(
            ("reject "
                    + transfer.id()
                    + ", so that it is refunded to "
                    + transfer.refundTo().toHex())
                + (", for a message fee of " + chain.currency().exact(fee)),

            // The step is skipped if the payout has been released since the transfer's state was
            // read.
            () -> contract.progress(transfer).state() == RouteTransfer.State.PAID,
            payer.transaction(call, value));
    return new Plan(payer, value, List.of(step));
  }

  /**
   * Plans to cancel a payout that is due but whose payment reverts. Returns empty for any other
   * payout, or if the wallet's account may not cancel it.
   */
  public Optional<RefusedPayout> cancelRefused(Payout payout) throws IOException {
    RouteContract contract = new RouteContract(chain, route);
    Wallet payer = chain.wallet();
    if (payer.isReadOnly()) {
      return Optional.empty();
    }
    boolean isRecipient = isSame(payer.address(), payout.owner());
    var call = EncodedCall.toRoute(route, wrapper -> wrapper.releaseOrCancel(payout.key()));
    // The simulation tests whether the payout can be cancelled at all. Its caller is chosen so that
    // the call reverts only if the payout is not due yet, or is a refund.
    String probe = contract.isOf050() ? payer.address() : payout.owner();
    if ((!isRecipient && chain.chain().hasCode(payer.address()))
        || chain.chain().revertReason(probe, route.toHex(), call.data()).isPresent()) {
      return Optional.empty();
    }
    Optional<String> reason =
        payer.revertReason(EncodedCall.toRoute(route, wrapper -> wrapper.release(payout.key())));
    if (reason.isEmpty()) {
      return Optional.empty();
    }
    String refused = "the payout of " + payout.name() + ", which is refused (" + reason.get() + ")";
    List<Step> steps = new ArrayList<>();
    if (!isRecipient) {
      BigInteger earliest = cancellableAt(contract, payout);
      if (earliest.signum() == 0) {
        Step record =
            new Step(
                "record the refusal of " + refused + ", to start the wait of seven days",
                () -> cancellableAt(contract, payout).signum() != 0,
                payer.transaction(call));
        return Optional.of(new RefusedPayout.Unrecorded(payer.plan(List.of(record))));
      }
      if (ChainTime.now(chain.chain()).compareTo(earliest) < 0) {
        return Optional.of(new RefusedPayout.Protected(ChainTime.instant(earliest)));
      }
      steps.add(ChainTime.planBlockAt(payer, earliest));
    }
    steps.add(
        new Step("cancel " + refused, payer.transaction(call))
            .permanent("the recipient will not get this transfer"));
    return Optional.of(new RefusedPayout.Cancellable(payer.plan(steps)));
  }

  /**
   * Returns the time from which any account may cancel a payout whose payment reverts, or zero if
   * that refusal must be recorded first. A route of release 0.5.0 has no such record, so the wait
   * counts from when the payout last became due.
   */
  private BigInteger cancellableAt(RouteContract contract, Payout payout) throws IOException {
    if (!contract.isOf050()) {
      return chain.read(contract.payouts().cancellableAt(payout.id()));
    }
    long due = payout.readySeconds().longValueExact();
    for (EventQuery events :
        List.of(
            chain.events(contract.payouts(), List.of(Kind.CONFIRMED), payout.id()),
            chain.events(route, TokenRoute.PAUSED_EVENT, BigInteger.valueOf(payout.remote())))) {
      Optional<Log> last = events.newest();
      if (last.isPresent()) {
        due = Math.max(due, chain.chain().timeOf(last.get().getBlockNumber().longValueExact()));
      }
    }
    if (due == 0) {
      throw new IOException(chain.rpcLabel() + " lacks the log of the payout's confirmation");
    }
    return BigInteger.valueOf(due + REFUSAL_WAIT.toSeconds());
  }
}
