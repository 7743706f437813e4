package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.family.quote.Inbound;
import dev.mallard.family.quote.LimitBucket;
import dev.mallard.family.quote.Outbound;
import dev.mallard.family.quote.PendingRead;
import dev.mallard.family.token.TokenId;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.guide.QuoteRequest.OfTransfer;
import dev.mallard.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** The terms under which an EVM chain pays out one token from one chain. */
record EvmInbound(
    DeployedChain destination,
    BigInteger source,
    Outbound sent,
    BridgeAddress token,
    boolean isPaused,
    Optional<LimitBucket> limit)
    implements Inbound {

  private static final int AMOUNT_BYTES = 32;

  /**
   * The extra gas for simulating a transfer's arrival at the destination's TokenBridge. The
   * simulation is a transaction of its own, so it also pays intrinsic gas, unlike the Inbox's
   * internal call in a real delivery.
   */
  private static final BigInteger CALL_OVERHEAD_GAS = BigInteger.valueOf(30_000);

  static Optional<Inbound> read(DeployedChain destination, RsmId from, Outbound sent)
      throws IOException {
    BigInteger source = BigInteger.valueOf(from.value());
    IoFuture<Boolean> isBridgePaused = IoFuture.start(destination.bridge().isPaused(source));
    IoFuture<Boolean> isInboxPaused = IoFuture.start(destination.inbox().isPaused(source));
    TokenId origin = sent.origin();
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
            destination,
            source,
            sent,
            token.get(),
            isBridgePaused.get() || isInboxPaused.get(),
            limit));
  }

  @Override
  public Optional<String> tokenText() {
    return Optional.empty();
  }

  @Override
  public Optional<Precision> precision() {
    return Optional.empty();
  }

  @Override
  public int accountBytes() {
    return BridgeAddress.ADDRESS_BYTES;
  }

  @Override
  public Optional<Bytes> account(OfTransfer transfer) {
    return transfer.recipient().map(address -> Bytes.wrap(address.toBytes()));
  }

  @Override
  public boolean canDelay() {
    return true;
  }

  @Override
  public PendingRead<Payment> payment(OfTransfer request, BigInteger amount) {
    return IoFuture.start(() -> check(request, amount))::get;
  }

  private Payment check(OfTransfer request, BigInteger amount) throws IOException {
    Optional<BridgeAddress> recipient = request.recipient();
    var balance = IoFuture.start(recipient, holder -> destination.balance(token, holder));
    QuoteWarnings warnings = new QuoteWarnings(request.stream());
    // Between EVM chains, a recovery can restore the escrow before the transfer arrives.
    if (!(sent instanceof EvmOutbound) && sent.origin().chain().equals(destination.id())) {
      checkEscrow(new StreamWarning(request.stream()), amount).ifPresent(warnings.found()::add);
    }
    if (recipient.isPresent() && !request.isCall()) {
      checkRecipient(recipient.get(), warnings);
    } else if (recipient.isPresent() && !destination.chain().hasCode(recipient.get().toHex())) {
      // An EOA with delegated code (EIP-7702) counts as a contract only if the transfer calls it.
      warnings.noContract(recipient.get());
    }
    return new Payment(balance.get(), warnings.found());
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

  private void checkRecipient(BridgeAddress recipient, QuoteWarnings warnings) throws IOException {
    IoFuture<Boolean> isContract =
        IoFuture.start(() -> destination.chain().isContract(recipient.toHex()));
    IoFuture<Boolean> isContractOnSource =
        IoFuture.start(() ->
            sent instanceof EvmOutbound evm && evm.source().chain().isContract(recipient.toHex()));
    Optional<String> refusal = refusal(recipient);
    if (refusal.isPresent()) {
      warnings.add(
          "recipient-not-allowed",
          QuoteWarnings.sentence(refusal.get()),
          "Choose another recipient.",
          true);
    } else if (isContract.get()) {
      warnings.add(
          "recipient-is-a-contract",
          recipient.toHex() + " is a contract, and is not notified when tokens arrive.",
          "Make sure that it can transfer them.",
          false);
    } else if (isContractOnSource.get()) {
      warnings.add(
          "recipient-is-a-contract",
          String.format(
              Locale.ROOT,
              "%s is a contract on chain %s, but not on chain %s: tokens sent to it there may be"
                  + " lost.",
              recipient.toHex(),
              source,
              destination.id()),
          "Choose an account that you control on chain " + destination.id() + ".",
          false);
    }
  }

  /** Returns why the recipient must not be paid, or why the TokenBridge would refuse it. */
  private Optional<String> refusal(BridgeAddress recipient) throws IOException {
    // Only an EVM source knows the token's address here, and refuses this recipient itself.
    if (recipient.equals(token) && !(sent instanceof EvmOutbound)) {
      return Optional.of("the recipient is the token's own contract, where tokens would be lost");
    }
    return destination
        .chain()
        .revertReason(
            destination.file().inbox().toHex(),
            destination.file().bridge().toHex(),
            arrivalCall(recipient),
            sent.arrivalGas().add(CALL_OVERHEAD_GAS));
  }

  /**
   * Returns the call data with which the Inbox would deliver a transfer of amount zero to the
   * TokenBridge. TransferPayload.sol defines the payload.
   */
  private String arrivalCall(BridgeAddress recipient) {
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
