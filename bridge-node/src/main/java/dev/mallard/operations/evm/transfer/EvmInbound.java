package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Inbound.Payment;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** The terms under which an EVM chain pays out one token from one chain. */
record EvmInbound(
    DeployedChain destination,
    BigInteger source,
    BridgeAddress token,
    boolean isPaused,
    Optional<LimitBucket> limit) {
  static Optional<EvmInbound> read(DeployedChain destination, RsmId from, TokenId origin)
      throws IOException {
    BigInteger source = BigInteger.valueOf(from.value());
    IoFuture<Boolean> isBridgePaused =
        destination.start(destination.bridgeReader().isPaused(source));
    IoFuture<Boolean> isInboxPaused = destination.start(destination.inboxReader().isPaused(source));

    Optional<BridgeAddress> token =
        origin.chain().equals(from)
            ? destination.wrapped(source, origin.address())
            : Optional.of(origin.address());
    if (token.isEmpty()) {
      return Optional.empty();
    }
    Optional<LimitBucket> limit = LimitStorage.read(destination, token.get(), source);
    return Optional.of(
        new EvmInbound(
            destination, source, token.get(), isBridgePaused.get() || isInboxPaused.get(), limit));
  }

  Inbound quote(
      TransferRequest request,
      Outbound sent,
      IoFuture<SetTrust> trust,
      ReadLimit.Read<BigInteger> returnFee)
      throws IOException {
    boolean isCalled = isCalled(request, sent);
    Payment payment = check(request, sent, isCalled, returnFee);
    return new Inbound(
        token,
        Optional.empty(),
        Optional.empty(),
        sent.originUnits(),
        isPaused,
        limit,
        /* canDelay= */ true,
        isCalled,
        trust.get(),
        payment);
  }

  /**
   * Returns whether the TokenBridge would call the recipient, as {@code TokenBridge._isCalled}
   * decides. A transfer with extra gas but no data makes no call if it pays an ERC-20 token on its
   * origin chain to an EOA. The extra gas then serves a token that is expensive to move. If the
   * request names no recipient, the recipient is assumed to be a contract.
   */
  private boolean isCalled(TransferRequest request, Outbound sent) throws IOException {
    return request.isCall()
        && (!request.data().isEmpty()
            || !sent.origin().chain().equals(destination.id())
            || token.equals(BridgeAddress.ZERO)
            || request.recipient().isEmpty()
            || destination.chain().hasCode(request.recipient().get().address().toHex()));
  }

  private Payment check(
      TransferRequest request,
      Outbound sent,
      boolean isCalled,
      ReadLimit.Read<BigInteger> returnFee)
      throws IOException {
    boolean isOrigin = sent.origin().chain().equals(destination.id());
    boolean waits =
        isPaused || limit.filter(set -> set.delaySeconds(sent.originUnits()) > 0).isPresent();
    EvmRecipient recipient =
        new EvmRecipient(destination, token, /* needsApproval= */ isOrigin, returnFee);
    BridgePayout payout = new BridgePayout(destination, token, request, sent, waits, isCalled);
    if (!isCalled || request.recipient().isEmpty()) {
      return recipient.check(request, sent, payout::check);
    }
    BridgeAddress account = request.recipient().get().address();
    var balance = IoFuture.start(() -> destination.balance(token, account));
    QuoteWarnings warnings = new QuoteWarnings(request.stream());
    // An EOA with delegated code (EIP-7702) counts as a contract only if the transfer calls it.
    if (destination.chain().hasCode(account.toHex())) {
      warnings.found().addAll(payout.check());
    } else {
      warnings.noContract(account);
    }
    return new Payment(Optional.of(balance.get()), warnings.found());
  }
}
