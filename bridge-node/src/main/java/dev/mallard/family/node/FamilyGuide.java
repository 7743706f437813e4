package dev.mallard.family.node;

import dev.mallard.chain.MessageId;
import dev.mallard.family.Deployment;
import dev.mallard.family.escrow.EscrowList;
import dev.mallard.family.quote.TransferQuote;
import dev.mallard.family.quote.TransferTerms;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.MessageDetails;
import dev.mallard.guide.Quote;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The guide to the chains of one family. It also reads each end of a message separately, for
 * messages whose other end belongs to another family.
 */
public interface FamilyGuide extends BridgeGuide {
  /**
   * Returns the price, the sender's balance, and the warnings that the source chain's state gives.
   */
  Quote quoteSending(QuoteRequest.OfMessage message) throws IOException;

  /** Returns the warnings that the destination chain's rules and state give. */
  List<Quote.Warning> checkDelivery(QuoteRequest.OfMessage message) throws IOException;

  /**
   * Returns the details that the source chain shows, or empty if it does not show the message in
   * that transaction.
   */
  Optional<MessageDetails> readSending(MessageId id, Hash32 sentIn) throws IOException;

  /** Adds the details that the destination chain shows. */
  MessageDetails readDelivery(MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn)
      throws IOException;

  /** Returns the reader of one chain's terms for token transfers. */
  TransferTerms transferTerms(RsmId chain);

  /** Quotes a message or a transfer from its two ends. */
  default Quote quoteTo(FamilyGuide destination, QuoteRequest request) throws IOException {
    return switch (request) {
      case QuoteRequest.OfMessage message ->
          quoteSending(message).withWarnings(destination.checkDelivery(message));
      case QuoteRequest.OfTransfer transfer ->
          TransferQuote.read(
              transfer, transferTerms(transfer.from()), destination.transferTerms(transfer.to()));
    };
  }

  /** Reads a message's details from its two ends. */
  default Optional<MessageDetails> detailsTo(
      FamilyGuide destination, MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    Optional<MessageDetails> sent = readSending(id, sentIn);
    return sent.isEmpty()
        ? sent
        : Optional.of(destination.readDelivery(id, sent.get(), deliveredIn));
  }

  @Override
  default Optional<MessageDetails> details(
      MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn) throws IOException {
    return detailsTo(this, id, sentIn, deliveredIn);
  }

  /** Adds this family's forms of the tokens that only other families have listed. */
  default BridgeDirectory complete(BridgeDirectory all) {
    return all;
  }

  /** Returns the view of one of this family's chains. */
  Deployment escrowView(RsmId chain);

  @Override
  default EscrowCover.Overview escrow() {
    return new EscrowList(chains().stream().map(this::escrowView).toList(), deployment()).read();
  }
}
