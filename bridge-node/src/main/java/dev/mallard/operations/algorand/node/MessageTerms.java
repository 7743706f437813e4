package dev.mallard.operations.algorand.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies the rules of Algorand's Outbox and Inbox to a message that is about to be sent ([AVM-4]).
 */
public record MessageTerms(QuoteRequest.OfMessage message, ConnectionState state) {
  // These must match the Outbox's prices.py and backlog.py. The fee is computed here, because
  // simulating the Outbox's `quote` would need a funded sender.
  private static final int ANSWER_BYTES_MAX = 1_024;
  private static final int BYTE_GAS = 100;
  private static final BigInteger GAS_PER_PRICE = BigInteger.valueOf(1_000_000);
  static final int SEGMENTS_MAX = 8;

  /** The kind of a message's recipient on Algorand. */
  enum Recipient {
    UNKNOWN,
    APPLICATION,
    NO_APPLICATION,
    PART_OF_BRIDGE
  }

  /** Reads the source, and quotes a message from it. */
  public static Quote quoteSending(QuoteRequest.OfMessage message, ConnectionReader source)
      throws IOException {
    Optional<ConnectionState> state = source.connection(message.to());
    if (state.isEmpty()) {
      return Quote.refused(new StreamWarning(message.stream()).notConnected());
    }
    // If the sender is an application, no balance is checked: it passes on the payment of its user,
    // who is not known here.
    Optional<Address> payer =
        message
            .accountText()
            .filter(text -> new AlgorandNotation().parseContract(text).isEmpty())
            .map(Address::parse);
    Optional<BigInteger> spendable =
        payer.isEmpty()
            ? Optional.empty()
            : Optional.of(
                BigInteger.valueOf(source.chain().reader().account(payer.get()).spendable()));
    return new MessageTerms(message, state.get()).sending(spendable);
  }

  /** Reads the destination, and returns the warnings for a message to it. */
  public static List<Finding> checkDelivery(
      QuoteRequest.OfMessage message, ConnectionReader destination) throws IOException {
    Optional<ConnectionState> state = destination.connection(message.from());
    if (state.isEmpty()) {
      return List.of(new StreamWarning(message.stream()).notConnected());
    }
    Recipient recipient =
        message.recipient().isEmpty()
            ? Recipient.UNKNOWN
            : recipient(destination.chain(), message.recipient().get());
    return new MessageTerms(message, state.get()).delivery(recipient);
  }

  private static Recipient recipient(AlgorandChain chain, BridgeAddress address)
      throws IOException {
    long id = ShortAddresses.applicationId(address).orElse(0);
    if (id <= 0) {
      return Recipient.NO_APPLICATION;
    }
    if (chain.apps().contains(id)) {
      return Recipient.PART_OF_BRIDGE;
    }
    return chain.hasApplication(id) ? Recipient.APPLICATION : Recipient.NO_APPLICATION;
  }

  /** Quotes the message from Algorand, for a sender that can spend the given microALGO. */
  Quote sending(Optional<BigInteger> spendable) {
    StreamWarning shared = new StreamWarning(message.stream());
    List<Finding> warnings = new ArrayList<>(payloadWarning().stream().toList());
    if (state.outgoing().segments() >= SEGMENTS_MAX) {
      warnings.add(backlog());
    }
    // The suggested payment is twice the fee, which usually covers one price change, or one more
    // step of the surcharge for a backlog.
    Quote.Price price = new Quote.Price(fee(), fee().shiftLeft(1));
    boolean isPriced = warnings.isEmpty();
    state.pausedUntil().ifPresent(_ -> warnings.add(shared.sourcePaused()));
    if (state.isExpired()) {
      warnings.add(shared.expiredAtSource(state.trustedUntil()));
    }
    if (isPriced && spendable.filter(amount -> amount.compareTo(price.value()) < 0).isPresent()) {
      warnings.add(lowBalance(price.value()));
    }
    return Quote.ofMessage(isPriced ? Optional.of(price) : Optional.empty(), spendable, warnings);
  }

  /** Returns the warnings for the message towards Algorand. */
  List<Finding> delivery(Recipient recipient) {
    StreamWarning shared = new StreamWarning(message.stream());
    List<Finding> warnings = new ArrayList<>(payloadWarning().stream().toList());
    state
        .pausedUntil()
        .ifPresent(_ -> warnings.add(shared.destinationPaused(/* isFatal= */ false)));
    if (state.isExpired()) {
      warnings.add(shared.expiredAtDestination(state.trustedUntil()));
    }
    if (has(OutboxEntry.ASK)) {
      warnings.add(
          QuoteCode.UNSUPPORTED_FLAG.error(
              "Algorand has no read-only calls, so a message with FLAG_ASK fails.",
              "Use FLAG_ANSWER (4) to get the recipient's result."));
    }
    if (has(OutboxEntry.KEEP)) {
      warnings.add(
          QuoteCode.UNSUPPORTED_FLAG.warning(
              "Algorand keeps no failed message for a retry, despite FLAG_KEEP.",
              "Use FLAG_REFUND (2) to learn of a failure, and send the message again."));
    }
    switch (recipient) {
      case NO_APPLICATION ->
          warnings.add(wrongRecipient(QuoteCode.RECIPIENT_HAS_NO_RECEIVER, "no application"));
      case PART_OF_BRIDGE ->
          warnings.add(wrongRecipient(QuoteCode.RECIPIENT_NOT_ALLOWED, "part of the bridge"));
      case UNKNOWN, APPLICATION -> {}
    }
    return warnings;
  }

  Finding backlog() {
    return QuoteCode.BACKLOG.error(
        "Too many messages to " + chainLabel(message.to()) + " are waiting for a receipt.",
        "Try again later.");
  }

  static Finding lowBalance(BigInteger needed) {
    return QuoteCode.BALANCE.error(
        "The account has less than "
            + AlgorandChain.ALGO.exact(needed)
            + " above its minimum balance.",
        "Fund the account; it also needs to pay the network's fees.");
  }

  private Finding wrongRecipient(QuoteCode code, String kind) {
    return code.error(
        "The recipient is " + kind + " on " + chainLabel(message.to()) + ".",
        "Use the id of an application with the method on_message; accounts cannot receive.");
  }

  private Optional<Finding> payloadWarning() {
    return message.payloadBytes() <= OutboxClient.PAYLOAD_BYTES_MAX
        ? Optional.empty()
        : Optional.of(
            QuoteCode.PAYLOAD_TOO_LONG.error(
                "A payload to or from Algorand has at most "
                    + OutboxClient.PAYLOAD_BYTES_MAX
                    + " bytes.",
                "Shorten it, or split it into several messages."));
  }

  /** Returns the message's fee in microALGO, as the Outbox's method {@code quote} computes it. */
  BigInteger fee() {
    return feeAt(state.outgoing().price(), state.outgoing().segments());
  }

  /**
   * Returns the TokenBridge's fee while the replacement of a validator set is announced, so that
   * holders can leave: the stream's lowest price, without a surcharge for a backlog.
   */
  BigInteger exitFee() {
    return feeAt(state.outgoing().lowestPrice(), 0);
  }

  private BigInteger feeAt(long price, long segments) {
    StreamBox stream = state.outgoing();
    boolean wantsResult = has(OutboxEntry.ANSWER | OutboxEntry.ASK);
    long bytes = message.payloadBytes() + (wantsResult ? ANSWER_BYTES_MAX : 0);
    long deposit =
        wantsResult || has(OutboxEntry.RECEIPT | OutboxEntry.REFUND) ? Deposits.KEPT_ENTRY : 0;
    return BigInteger.valueOf(message.gas() + bytes * BYTE_GAS + stream.messageGas())
        .multiply(BigInteger.valueOf(price))
        .add(GAS_PER_PRICE.subtract(BigInteger.ONE))
        .divide(GAS_PER_PRICE)
        .multiply(BigInteger.valueOf(1 + segments))
        .add(BigInteger.valueOf(deposit));
  }

  private boolean has(int anyFlag) {
    return (message.flags() & anyFlag) != 0;
  }
}
