package dev.mallard.evm.transfer;

import dev.mallard.evm.client.Later;
import dev.mallard.evm.client.ReadChain;
import dev.mallard.guide.Quote;
import dev.mallard.guide.Quote.Price;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** What the contracts say of a message that somebody thinks of sending. */
final class MessageQuote {
  private MessageQuote() {}

  static Quote read(QuoteRequest.OfMessage message, ReadChain here, ReadChain there)
      throws IOException {
    Later<Boolean> isHeldHere = Later.ask(here.contracts().outbox().isPaused(there.id()));
    Later<Boolean> isHeldThere = Later.ask(there.contracts().inbox().isPaused(here.id()));
    Later<BigInteger> asked =
        Later.ask(
            here.contracts()
                .outbox()
                .quote(
                    there.id(),
                    BigInteger.valueOf(message.gas()),
                    BigInteger.valueOf(message.flags()),
                    BigInteger.valueOf(message.payloadBytes())));
    Optional<Later<BigInteger>> funds =
        message.account().map(who -> Later.ask(() -> here.balance(BridgeAddress.ZERO, who)));
    Optional<Later<Boolean>> isContract =
        message.recipient().map(who -> Later.ask(() -> there.chain().isContract(who.toHex())));
    QuoteWarnings warnings = new QuoteWarnings(here, there);
    if (isHeldHere.get()) {
      warnings.pausedHere();
    } else if (isHeldThere.get()) {
      warnings.pausedThere(/* isFatal= */ false);
    }
    Optional<Price> price =
        warnings.fee(asked).map(wei -> new Price(wei, Transfer.value(wei, BigInteger.ZERO)));
    Optional<BigInteger> balance = Optional.empty();
    if (funds.isPresent()) {
      balance = Optional.of(funds.get().get());
      if (price.isPresent() && balance.get().compareTo(price.get().value()) < 0) {
        warnings.tooPoor();
      }
    }
    if (isContract.isPresent() && !isContract.get().get()) {
      warnings.noContract(message.recipient().orElseThrow());
    }
    return new Quote(
        price, Optional.empty(), balance, Optional.empty(), Optional.empty(), warnings.found());
  }
}
