package dev.mallard.evm.transfer;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Price;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Builds the quote for a message that an account is about to send, from the state of both chains'
 * contracts.
 */
final class MessageQuote {
  private MessageQuote() {}

  static Quote read(QuoteRequest.OfMessage message, DeployedChain source, DeployedChain destination)
      throws IOException {
    IoFuture<Boolean> isSourcePaused =
        IoFuture.start(source.outbox().isPaused(destination.number()));
    IoFuture<Boolean> isDestinationPaused =
        IoFuture.start(destination.inbox().isPaused(source.number()));
    IoFuture<BigInteger> fee =
        IoFuture.start(
            source
                .outbox()
                .quote(
                    destination.number(),
                    BigInteger.valueOf(message.gas()),
                    BigInteger.valueOf(message.flags()),
                    BigInteger.valueOf(message.payloadBytes())));
    var funds =
        IoFuture.start(message.account(), account -> source.balance(BridgeAddress.ZERO, account));
    var isContract =
        IoFuture.start(
            message.recipient(), holder -> destination.chain().isContract(holder.toHex()));
    QuoteWarnings warnings = new QuoteWarnings(source, destination);
    if (isSourcePaused.get()) {
      warnings.sourcePaused();
    } else if (isDestinationPaused.get()) {
      warnings.destinationPaused(/* isFatal= */ false);
    }
    Optional<Price> price =
        warnings.fee(fee).map(wei -> new Price(wei, Transfer.value(wei, BigInteger.ZERO)));
    Optional<BigInteger> balance = funds.get();
    if (balance.isPresent()
        && price.isPresent()
        && balance.get().compareTo(price.get().value()) < 0) {
      warnings.insufficientBalance();
    }
    if (!isContract.get().orElse(true)) {
      warnings.noContract(message.recipient().orElseThrow());
    }
    return new Quote(
        price, Optional.empty(), balance, Optional.empty(), Optional.empty(), 0, warnings.found());
  }
}
