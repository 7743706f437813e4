package dev.mallard.operations.evm.route;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.transfer.ArrivalSimulation;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.LacksGas;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Refused;
import dev.mallard.operations.evm.transfer.ArrivalSimulation.Succeeds;
import dev.mallard.operations.evm.transfer.EvmOutbound;
import dev.mallard.operations.evm.transfer.EvmRecipient;
import dev.mallard.operations.evm.transfer.EvmTransferTerms;
import dev.mallard.operations.evm.transfer.GasShortage;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.TokenCarrier;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Quotes and prepares transfers over a token route's contract. The caller knows the route's
 * contracts on both chains, so it checks the route's own pause, and whether its rate limit allows
 * the transfer.
 */
public record RouteCarrier(RouteContract route, EvmTransferTerms terms) implements TokenCarrier {
  @Override
  public Optional<Outbound> quoteSending(TransferRequest request, int accountBytes)
      throws IOException {
    DeployedChain chain = route.chain();
    RouteCustody custody = route.custody().orElseThrow();
    Optional<RouteLink> link = route.link(request.to());
    if (link.isEmpty() || !custody.token().equals(request.token())) {
      return Optional.empty();
    }
    BigInteger remote = BigInteger.valueOf(request.to().value());
    boolean isPaused = route.reads().call(chain.outboxReader().isPaused(remote));
    TokenChecks token = new TokenChecks(route, custody);
    Optional<BridgeAddress> sender = request.sender().map(AccountAddress::address);
    return Optional.of(
        new EvmOutbound(
                chain,
                new TokenId(chain.id(), custody.token()),
                custody.needsApproval(),
                BigInteger.valueOf(link.get().arrivalGas()),
                isPaused)
            .quote(
                request,
                accountBytes,
                terms.trust(request.to()),
                cost -> token.sending(sender, request.amount(), cost)));
  }

  @Override
  public Optional<Inbound> quoteArrival(TransferRequest request, Outbound sent) throws IOException {
    DeployedChain chain = route.chain();
    RouteCustody custody = route.custody().orElseThrow();
    Optional<RouteLink> link = route.link(request.from());
    if (link.isEmpty()) {
      return Optional.empty();
    }
    IoFuture<SetTrust> trust = terms.trust(request.from());
    BigInteger remote = BigInteger.valueOf(request.from().value());
    int dropped = link.get().decimals() - custody.decimals();
    BigInteger received =
        sent.originUnits()
            .multiply(BigInteger.TEN.pow(custody.decimals()))
            .divide(BigInteger.TEN.pow(link.get().decimals()));
    Inbound.Payment payment =
        new EvmRecipient(
                chain,
                custody.token(),
                custody.needsApproval(),
                () -> route.reads().call(route.reader().quote(remote)))
            .check(request, sent, () -> payout(request, sent, received).stream().toList());
    return Optional.of(
        new Inbound(
            custody.token(),
            Optional.empty(),
            dropped > 0
                ? Optional.of(
                    new Inbound.Precision(custody.decimals(), dropped, route.metadata().symbol()))
                : Optional.empty(),
            received,
            route.reads().call(chain.inboxReader().isPaused(remote)),
            route.limit(request.from()),
            /* canDelay= */ true,
            /* isCalled= */ false,
            trust.get(),
            payment));
  }

  /**
   * Returns the obstacle to the payout. The token is checked before the whole arrival is simulated,
   * because an arrival whose payout is delayed does not run the token's code.
   */
  private Optional<Finding> payout(TransferRequest request, Outbound sent, BigInteger received)
      throws IOException {
    RouteCustody custody = route.custody().orElseThrow();
    Optional<BridgeAddress> named = request.recipient().map(AccountAddress::address);
    BridgeAddress recipient = named.orElse(ArrivalSimulation.NEW_ACCOUNT);
    if (isForbidden(recipient, custody)) {
      return Optional.of(
          EvmRecipient.notAllowed(
              "the route does not pay " + recipient.toHex() + ", where tokens would be lost"));
    }
    Optional<Finding> obstacle = new TokenChecks(route, custody).paying(named, received);
    if (obstacle.isPresent()
        || received.signum() == 0
        || sent.originUnits().bitLength() > TokenChecks.AMOUNT_BITS) {
      return obstacle;
    }
    ArrivalSimulation simulation =
        new ArrivalSimulation(
            route.chain(),
            request.from(),
            sent.bridge(),
            route.address(),
            /* readsRemoteSet= */ true);
    Carrier carrier = new Carrier(Carrier.Kind.ROUTE, request.stream(), sent.bridge());
    long gas = sent.arrivalGas().longValueExact();
    return switch (simulation.run(
        sent.payload(sent.originUnits(), recipient), gas, Carrier.Kind.ROUTE.gasMax())) {
      case Succeeds _ -> Optional.empty();
      case LacksGas(long needed) ->
          Optional.of(
              new GasShortage(route.chain(), carrier, gas, needed).warning(named.isPresent()));
      // Only a failed payment is reported here. The route's rate limit and an expired validator set
      // have their own warnings.
      case Refused refused ->
          Optional.of(EvmRecipient.notAllowed(refused.reason()))
              .filter(_ -> refused.error().equals("PaymentFailed"));
    };
  }

  /**
   * Returns whether the route refuses to pay this recipient. The list mirrors {@code
   * TokenRoute._checkRecipient}.
   */
  private boolean isForbidden(BridgeAddress recipient, RouteCustody custody) {
    ChainFile file = route.chain().file();
    return List.of(
            BridgeAddress.ZERO, route.address(), custody.token(), file.inbox(), file.outbox())
        .contains(recipient);
  }

  @Override
  public TransferPlan planTransfer(
      TransferRequest request, ChainDescriptor destination, Quote.Price price) throws IOException {
    return new TokenSender(route.chain())
        .plan(request, destination, route.custody().orElseThrow().needsApproval());
  }
}
