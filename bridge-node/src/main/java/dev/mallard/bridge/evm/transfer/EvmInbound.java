package dev.mallard.bridge.evm.transfer;

import static dev.mallard.bridge.evm.client.ContractViews.callView;
import static dev.mallard.bridge.evm.client.ContractViews.startView;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.family.model.IoFuture;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.family.model.guide.StreamWarning;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.bridge.family.model.transfer.Inbound;
import dev.mallard.bridge.family.model.transfer.Inbound.Payment;
import dev.mallard.bridge.family.model.transfer.LimitBucket;
import dev.mallard.bridge.family.model.transfer.Outbound;
import dev.mallard.bridge.family.model.trust.SetTrust;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The terms under which an EVM chain pays out one token from one chain. */
record EvmInbound(
    DeployedChain destination,
    BigInteger source,
    BridgeAddress token,
    boolean isPaused,
    Optional<LimitBucket> limit) {

  private static final int AMOUNT_BYTES = 32;

  /**
   * The extra gas for simulating a transfer's arrival at the destination's TokenBridge. The
   * simulation is a transaction of its own, so it also pays intrinsic gas, unlike the Inbox's
   * internal call in a real delivery.
   */
  private static final BigInteger CALL_OVERHEAD_GAS = BigInteger.valueOf(30_000);

  static Optional<EvmInbound> read(DeployedChain destination, RsmId from, TokenId origin)
      throws IOException {
    BigInteger source = BigInteger.valueOf(from.value());
    IoFuture<Boolean> isBridgePaused = startView(destination.bridge().isPaused(source));
    IoFuture<Boolean> isInboxPaused = startView(destination.inbox().isPaused(source));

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
    Payment payment = check(request, sent, returnFee);
    return new Inbound(
        token,
        Optional.empty(),
        Optional.empty(),
        sent.originUnits(),
        isPaused,
        limit,
        /* canDelay= */ true,
        trust.get(),
        payment);
  }

  private boolean isFromEvm(Outbound sent) {
    return sent.family().equals(destination.file().family());
  }

  private Payment check(
      TransferRequest request, Outbound sent, ReadLimit.Read<BigInteger> returnFee)
      throws IOException {
    boolean isOrigin = sent.origin().chain().equals(destination.id());
    // Between EVM chains, a recovery can restore the escrow before the transfer arrives.
    Optional<Warning> escrow =
        !isFromEvm(sent) && isOrigin
            ? checkEscrow(new StreamWarning(request.stream()), sent.originUnits())
            : Optional.empty();
    return new EvmRecipient(destination, token, /* needsApproval= */ isOrigin, returnFee)
        .check(request, sent, escrow.stream().toList(), recipient -> refusal(recipient, sent));
  }

  private Optional<Warning> checkEscrow(StreamWarning stream, BigInteger amount)
      throws IOException {
    if (callView(destination.bridge().escrowed(token.toHex(), source)).compareTo(amount) < 0) {
      return Optional.of(stream.aboveEscrow());
    }
    return destination.balance(token, destination.file().bridge()).compareTo(amount) < 0
        ? Optional.of(stream.escrowCannotPay())
        : Optional.empty();
  }

  /** Returns why the recipient must not be paid, or why the TokenBridge would refuse it. */
  private Optional<String> refusal(BridgeAddress recipient, Outbound sent) throws IOException {
    // Only an EVM source knows the token's address here, and refuses this recipient itself.
    if (recipient.equals(token) && !isFromEvm(sent)) {
      return Optional.of("the recipient is the token's own contract, where tokens would be lost");
    }
    return destination
        .chain()
        .revertReason(
            destination.file().inbox().toHex(),
            destination.file().bridge().toHex(),
            arrivalCall(recipient, sent),
            sent.arrivalGas().add(CALL_OVERHEAD_GAS));
  }

  /**
   * Returns the call data with which the Inbox would deliver a transfer of amount zero to the
   * TokenBridge. TransferPayload.sol defines the payload.
   */
  private String arrivalCall(BridgeAddress recipient, Outbound sent) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(sent.origin().chain().value()),
            Bytes.wrap(sent.origin().address().toBytes()),
            Bytes.wrap(new byte[AMOUNT_BYTES]),
            Bytes.wrap(recipient.toBytes()),
            Bytes.wrap(recipient.toBytes()));
    return destination
        .bridge()
        .onMessageDelivered(source, BigInteger.ONE, sent.bridge().toHex(), payload.toArrayUnsafe())
        .encodeFunctionCall();
  }
}
