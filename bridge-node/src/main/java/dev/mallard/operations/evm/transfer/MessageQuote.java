package dev.mallard.operations.evm.transfer;

import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.Quote.Price;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Builds the quote for a message that an account is about to send, from the state of both chains'
 * contracts.
 */
public final class MessageQuote {
  private MessageQuote() {}

  /** Returns the part of the quote that the source chain determines. */
  public static Quote sending(QuoteRequest.OfMessage message, DeployedChain source)
      throws IOException {
    BigInteger destination = BigInteger.valueOf(message.to().value());
    IoFuture<Boolean> isPaused = source.start(source.outboxReader().isPaused(destination));
    IoFuture<BigInteger> fee =
        source.start(
            source
                .outboxReader()
                .quote(destination, message.gas(), message.flags(), message.payloadBytes()));
    var funds =
        IoFuture.start(message.account(), account -> source.balance(BridgeAddress.ZERO, account));
    QuoteWarnings warnings = new QuoteWarnings(message.stream());
    if (isPaused.get()) {
      warnings.sourcePaused();
    }
    Optional<Price> price =
        warnings.fee(fee).map(wei -> new Price(wei, TokenSender.value(wei, BigInteger.ZERO)));
    Optional<BigInteger> balance = funds.get();
    if (balance.isPresent() && price.isPresent()) {
      warnings.checkNativeBalance(balance.get(), price.get(), BigInteger.ZERO, source.currency());
    }
    return Quote.ofMessage(price, balance, warnings.found());
  }

  /** Returns the warnings that the destination chain's state gives. */
  public static List<Finding> delivery(
      QuoteRequest.OfMessage message, DeployedChain destination, ChainDescriptor source)
      throws IOException {
    var isContract =
        IoFuture.start(
            message.recipient(), holder -> destination.chain().isContract(holder.toHex()));
    QuoteWarnings warnings = new QuoteWarnings(message.stream());
    if (destination.read(
        destination.inboxReader().isPaused(BigInteger.valueOf(message.from().value())))) {
      warnings.destinationPaused(/* isFatal= */ false);
    }
    if (!isContract.get().orElse(true)) {
      warnings.noContract(message.recipient().orElseThrow());
    }
    trust(message.stream(), destination, source).ifPresent(warnings.found()::add);
    return warnings.found();
  }

  /**
   * Returns a warning if a chain's Inbox trusts no validator set of the other end of the stream.
   * Only streams with another family are checked.
   */
  public static Optional<Finding> trust(StreamId stream, DeployedChain chain, ChainDescriptor other)
      throws IOException {
    if (other.family().equals(chain.file().family())) {
      return Optional.empty();
    }
    boolean isSource = chain.id().equals(stream.source());

    Optional<Instant> end = chain.trustedUntil(other.id());
    StreamWarning warning = new StreamWarning(stream);
    if (end.isEmpty()) {
      return Optional.of(warning.notConnected());
    }
    return end.filter(ChainTime.instant(ChainTime.now(chain.chain()))::isAfter)
        .map(isSource ? warning::expiredAtSource : warning::expiredAtDestination);
  }
}
