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

  static Quote read(QuoteRequest.OfMessage message, DeployedChain here, DeployedChain there)
      throws IOException {
    IoFuture<Boolean> isHeldHere = IoFuture.ask(here.outbox().isPaused(there.number()));
    IoFuture<Boolean> isHeldThere = IoFuture.ask(there.inbox().isPaused(here.number()));
    IoFuture<BigInteger> asked =
        IoFuture.ask(
            here.outbox()
                .quote(
                    there.number(),
                    BigInteger.valueOf(message.gas()),
                    BigInteger.valueOf(message.flags()),
                    BigInteger.valueOf(message.payloadBytes())));
    var funds = IoFuture.ask(message.account(), who -> here.balance(BridgeAddress.ZERO, who));
    var isContract =
        IoFuture.ask(message.recipient(), who -> there.chain().isContract(who.toHex()));
    QuoteWarnings warnings = new QuoteWarnings(here, there);
    if (isHeldHere.get()) {
      warnings.pausedHere();
    } else if (isHeldThere.get()) {
      warnings.pausedThere(/* isFatal= */ false);
    }
    Optional<Price> price =
        warnings.fee(asked).map(wei -> new Price(wei, Transfer.value(wei, BigInteger.ZERO)));
    Optional<BigInteger> balance = funds.get();
    if (balance.isPresent()
        && price.isPresent()
        && balance.get().compareTo(price.get().value()) < 0) {
      warnings.tooPoor();
    }
    if (!isContract.get().orElse(true)) {
      warnings.noContract(message.recipient().orElseThrow());
    }
    return new Quote(
        price, Optional.empty(), balance, Optional.empty(), Optional.empty(), 0, warnings.found());
  }
}
