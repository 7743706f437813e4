package dev.mallard.bridge.evm.route;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.client.WritableChain;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.bridge.family.model.claim.Payout;
import dev.mallard.bridge.family.model.route.RouteTransfer;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Plans the calls with which a route's destination gives up a transfer, so that it is refunded. */
public record RouteRefunds(WritableChain chain, BridgeAddress route) {

  /** The price may rise before the transaction is mined, and the route returns the excess. */
  private static final BigInteger FEE_MULTIPLIER = BigInteger.TWO;

  /**
   * Plans a transfer's rejection.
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
    BigInteger fee = callView(contract.wrapper().quoteRejection(source));
    BigInteger value = fee.multiply(FEE_MULTIPLIER);
    var call =
        contract
            .wrapper()
            .reject(
                source,
                BigInteger.valueOf(transfer.id().index()),
                transfer.amount(),
                transfer.refundTo().toHex(),
                transfer.recipient().toHex(),
                BigInteger.ZERO);
    Step step =
        new Step(
            ("reject "
                    + transfer.id()
                    + ", so that it is refunded to "
                    + transfer.refundTo().toHex())
                + (", for a message fee of " + chain.currency().exact(fee)),

            // The payout may have been released since its stage was read.
            () -> contract.progress(transfer).state() == RouteTransfer.State.PAID,
            payer.transaction(contract.wrapper(), value, call));
    return new Plan(payer, value, List.of(step));
  }

  /** Plans to cancel a payout that is due, if the token or the recipient refuses it. */
  public Optional<Plan> cancelRefused(Payout payout) throws IOException {
    TokenRoute contract = chain.load(TokenRoute::load, route);
    Wallet payer = chain.wallet();
    var call = contract.releaseOrCancel(payout.key());
    if (payer.isReadOnly() || payer.revertReason(contract, call).isPresent()) {
      return Optional.empty();
    }
    return payer
        .revertReason(contract, contract.release(payout.key()))
        .map(reason ->
            new Step(
                    "cancel the payout of " + payout.name() + ", which is refused (" + reason + ")",
                    payer.transaction(contract, call))
                .permanent("the recipient will not get this transfer"))
        .map(step -> payer.plan(List.of(step)));
  }
}
