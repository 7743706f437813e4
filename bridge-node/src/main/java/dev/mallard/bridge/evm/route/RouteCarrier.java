package dev.mallard.bridge.evm.route;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.transfer.EvmOutbound;
import dev.mallard.bridge.evm.transfer.EvmRecipient;
import dev.mallard.bridge.evm.transfer.EvmTransferTerms;
import dev.mallard.bridge.evm.transfer.TokenSender;
import dev.mallard.bridge.family.TokenCarrier;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.IoFuture;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.Quote;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.route.RouteCustody;
import dev.mallard.bridge.family.model.route.RouteLink;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.bridge.family.model.transfer.Inbound;
import dev.mallard.bridge.family.model.transfer.Outbound;
import dev.mallard.bridge.family.model.transfer.TransferPlan;
import dev.mallard.bridge.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Quotes and prepares transfers over a route's contract. The route's own pause and the verdict of
 * its rate limit are left to the caller, which knows both of its contracts.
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
    boolean isPaused =
        route.reads().get("outbox " + remote, () -> callView(chain.outbox().isPaused(remote)));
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
    Optional<BridgeAddress> payable =
        request
            .recipient()
            .map(AccountAddress::address)
            .filter(account -> refusal(account, custody).isEmpty());
    Optional<Warning> obstacle =
        new TokenChecks(route, custody).paying(payable, received, sent.arrivalGas());
    Inbound.Payment payment =
        new EvmRecipient(
                chain,
                custody.token(),
                custody.needsApproval(),
                () -> route.reads().call(route.wrapper().quote(remote)))
            .check(request, sent, obstacle.stream().toList(), account -> refusal(account, custody));
    return Optional.of(
        new Inbound(
            custody.token(),
            Optional.empty(),
            dropped > 0
                ? Optional.of(
                    new Inbound.Precision(custody.decimals(), dropped, route.metadata().symbol()))
                : Optional.empty(),
            received,
            route.reads().get("inbox " + remote, () -> callView(chain.inbox().isPaused(remote))),
            route.limit(request.from()),
            /* canDelay= */ true,
            trust.get(),
            payment));
  }

  /** The accounts are those of {@code TokenRoute._checkRecipient}. */
  private Optional<String> refusal(BridgeAddress recipient, RouteCustody custody) {
    ChainFile file = route.chain().file();
    return List.of(
                BridgeAddress.ZERO, route.address(), custody.token(), file.inbox(), file.outbox())
            .contains(recipient)
        ? Optional.of(
            "the route does not pay " + recipient.toHex() + ", where tokens would be lost")
        : Optional.empty();
  }

  @Override
  public TransferPlan planTransfer(
      TransferRequest request, ChainDescriptor destination, Quote.Price price) throws IOException {
    return new TokenSender(route.chain())
        .plan(request, destination, route.custody().orElseThrow().needsApproval());
  }
}
