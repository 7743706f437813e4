package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Price;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Builds the quote for a transfer by querying both chains' contracts and simulating its arrival. An
 * instance is used once.
 */
final class TransferQuote {
  private static final int AMOUNT_BYTES = 32;

  /**
   * The extra gas for simulating a transfer's arrival at the destination's TokenBridge. The
   * simulation is a transaction of its own, so it also pays intrinsic gas, unlike the Inbox's
   * internal call in a real delivery.
   */
  private static final BigInteger CALL_OVERHEAD_GAS = BigInteger.valueOf(30_000);

  private final DeployedChain source;
  private final DeployedChain destination;
  private final QuoteRequest.OfTransfer request;
  private final TokenRoute route;
  private final QuoteWarnings warnings;

  /**
   * The pending checks of a transfer's recipient.
   *
   * @param isContract whether the recipient is a contract on the destination. An EOA with delegated
   *     code (EIP-7702) counts as a contract only if the transfer calls the recipient
   * @param isContractOnSource whether the recipient's address is a contract on the source
   * @param refusal why the destination's TokenBridge would refuse to pay the recipient
   */
  private record Arrival(
      BridgeAddress recipient,
      IoFuture<Boolean> isContract,
      IoFuture<Boolean> isContractOnSource,
      IoFuture<Optional<String>> refusal) {}

  TransferQuote(
      QuoteRequest.OfTransfer request,
      TokenRoute route,
      DeployedChain source,
      DeployedChain destination) {
    this.source = source;
    this.destination = destination;
    this.request = request;
    this.route = route;
    this.warnings = new QuoteWarnings(source, destination);
  }

  Quote read() throws IOException {
    if (route.destinationToken().isEmpty()) {
      warnings.add(
          "unknown-token",
          "Token "
              + request.token().toHex()
              + " cannot be bridged to chain "
              + destination.id()
              + ".",
          "Choose a token from /v1/deployment or `mallard token list`.",
          true);
      return new Quote(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          0,
          warnings.found());
    }
    IoFuture<BigInteger> fee =
        IoFuture.start(
            Transfer.quote(source, destination.file(), request.callGas(), request.dataBytes()));
    Optional<BridgeAddress> sender = request.account();
    Optional<BridgeAddress> recipient = request.recipient().or(() -> sender);
    var wei = IoFuture.start(sender, account -> source.balance(BridgeAddress.ZERO, account));
    var balance =
        request.isNativeToken()
            ? wei
            : IoFuture.start(sender, holder -> source.balance(request.token(), holder));
    var allowance = IoFuture.start(sender.filter(who -> needsApproval()), this::allowance);
    var destinationBalance =
        IoFuture.start(recipient, who -> destination.balance(route.destinationToken().get(), who));
    Optional<Arrival> arrival = recipient.map(this::arrival);
    warnings.found().addAll(route.trustWarnings());
    warnOfPausesAndLimit();
    Optional<Price> price = price(fee);
    if (sender.isPresent()) {
      warnOfLowBalance(balance.get().orElseThrow(), wei.get().orElseThrow(), price);
    }
    if (arrival.isPresent()) {
      warnOfArrival(arrival.get());
    }
    return new Quote(
        price,
        route.destinationToken(),
        balance.get(),
        allowance.get(),
        destinationBalance.get(),
        limitSeconds(),
        warnings.found());
  }

  private void warnOfPausesAndLimit() {
    if (route.isSourcePaused()) {
      warnings.sourcePaused();
    }
    if (route.isDestinationPaused()) {
      warnings.destinationPaused(request.isCall());
    }
    long seconds = limitSeconds();
    if (seconds > 0) {
      LimitBucket bucket = route.limit().orElseThrow();
      boolean isFull = bucket.used().compareTo(bucket.capacity()) >= 0;
      warnings.add(
          "limit",
          String.format(
              Locale.ROOT,
              "Chain %s has a rate limit on this token%s: your transfer would wait there for %s%s.",
              destination.id(),
              isFull ? ", and earlier transfers have exhausted it" : "",
              minutes(seconds),
              bucket.isExact() ? "" : " or longer"),
          request.isCall()
              ? (isFull ? "Send later" : "Send less")
                  + ", or without a call: a call cannot be delayed."
              : (isFull ? "Send later" : "Send less")
                  + ", or wait; then any account can release it.",
          request.isCall());
    }
  }

  private long limitSeconds() {
    return route.limit().map(limit -> limit.delaySeconds(request.amount())).orElse(0L);
  }

  private static String minutes(long seconds) {
    long minutes = Math.ceilDiv(seconds, 60);
    return minutes == 1 ? "a minute" : minutes + " minutes";
  }

  private Optional<Price> price(IoFuture<BigInteger> fee) throws IOException {
    BigInteger nativeTokens = request.isNativeToken() ? request.amount() : BigInteger.ZERO;
    return warnings.fee(fee).map(wei -> new Price(wei, Transfer.value(wei, nativeTokens)));
  }

  /**
   * Returns whether the transfer needs an ERC-20 approval. The bridge pulls only a token that
   * leaves its origin chain; it burns a wrapped token.
   */
  private boolean needsApproval() {
    return !request.isNativeToken() && route.originChain().equals(source.number());
  }

  private BigInteger allowance(BridgeAddress owner) throws IOException {
    return callView(
        source.token(request.token()).allowance(owner.toHex(), source.file().bridge().toHex()));
  }

  private void warnOfLowBalance(
      BigInteger balance, BigInteger nativeTokens, Optional<Price> price) {
    if (balance.compareTo(request.amount()) < 0
        || price.map(wei -> nativeTokens.compareTo(wei.value()) < 0).orElse(false)) {
      warnings.insufficientBalance();
    }
  }

  private Arrival arrival(BridgeAddress recipient) {
    return new Arrival(
        recipient,
        IoFuture.start(() ->
            request.isCall()
                ? destination.chain().hasCode(recipient.toHex())
                : destination.chain().isContract(recipient.toHex())),
        IoFuture.start(() -> source.chain().isContract(recipient.toHex())),
        IoFuture.start(() ->
            destination
                .chain()
                .revertReason(
                    destination.file().inbox().toHex(),
                    destination.file().bridge().toHex(),
                    arrivalCall(recipient),
                    route.arrivalGas().add(CALL_OVERHEAD_GAS))));
  }

  private void warnOfArrival(Arrival arrival) throws IOException {
    BridgeAddress recipient = arrival.recipient();
    boolean isContract = arrival.isContract().get();
    if (request.isCall()) {
      if (!isContract) {
        warnings.noContract(recipient);
      }
      return;
    }
    Optional<String> refusal = arrival.refusal().get();
    if (refusal.isPresent()) {
      warnings.add(
          "recipient-not-allowed",
          QuoteWarnings.sentence(refusal.get()),
          "Choose another recipient.",
          true);
    } else if (isContract) {
      warnings.add(
          "recipient-is-a-contract",
          recipient.toHex() + " is a contract, and is not notified when tokens arrive.",
          "Make sure that it can transfer them.",
          false);
    } else if (arrival.isContractOnSource().get()) {
      warnings.add(
          "recipient-is-a-contract",
          String.format(
              Locale.ROOT,
              "%s is a contract on chain %s, but not on chain %s: tokens sent to it there may be"
                  + " lost.",
              recipient.toHex(),
              source.id(),
              destination.id()),
          "Choose an account that you control on chain " + destination.id() + ".",
          false);
    }
  }

  /**
   * Returns the call data with which the Inbox would deliver a transfer of amount zero to the
   * TokenBridge. TransferPayload.sol defines the payload.
   */
  private String arrivalCall(BridgeAddress recipient) {
    Bytes payload =
        Bytes.concatenate(
            Bytes.ofUnsignedLong(route.originChain().longValueExact()),
            Bytes.wrap(route.originToken().toBytes()),
            Bytes.wrap(new byte[AMOUNT_BYTES]),
            Bytes.wrap(recipient.toBytes()),
            Bytes.wrap(recipient.toBytes()));
    return destination
        .bridge()
        .onMessageDelivered(
            source.number(),
            BigInteger.ONE,
            source.file().bridge().toHex(),
            payload.toArrayUnsafe())
        .encodeFunctionCall();
  }
}
