package dev.mallard.operations.evm.transfer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the warnings of one quote between two chains. An instance is used once. */
final class QuoteWarnings {
  private final StreamId stream;
  private final List<Finding> found = new ArrayList<>();

  QuoteWarnings(StreamId stream) {
    this.stream = stream;
  }

  List<Finding> found() {
    return found;
  }

  void sourcePaused() {
    found.add(new StreamWarning(stream).sourcePaused());
  }

  void destinationPaused(boolean isFatal) {
    found.add(new StreamWarning(stream).destinationPaused(isFatal));
  }

  /**
   * Warns if the native token does not cover a price. It advises a smaller amount only if that
   * helps.
   *
   * @param amount the part of the price's value that is transferred
   */
  void checkNativeBalance(
      BigInteger balance, Quote.Price price, BigInteger amount, Currency currency) {
    BigInteger fee = price.value().subtract(amount);
    if (balance.compareTo(fee) < 0) {
      found.add(
          QuoteCode.BALANCE.error(
              "The account's balance does not cover the fee and its reserve, "
                  + currency.exact(fee)
                  + ".",
              "Fund the account; it also needs to pay for gas."));
    } else if (balance.compareTo(price.value()) < 0) {
      found.add(
          QuoteCode.BALANCE.error(
              "The account's balance does not cover the fee and the amount sent.",
              "Send less, or fund the account; it also needs to pay for gas."));
    }
  }

  void insufficientTokens() {
    found.add(
        QuoteCode.BALANCE.error(
            "The account's balance of the token does not cover the amount.", "Send less."));
  }

  void noContract(BridgeAddress recipient) {
    found.add(
        QuoteCode.RECIPIENT_HAS_NO_RECEIVER.error(
            "There is no contract at "
                + recipient.toHex()
                + " on "
                + chainLabel(stream.destination())
                + ".",
            "Choose a contract that accepts cross-chain calls."));
  }

  /**
   * Returns the quoted fee in wei. If the contract refuses to quote, it would also refuse to send,
   * so the method adds a fatal warning and returns empty.
   */
  Optional<BigInteger> fee(IoFuture<BigInteger> quotedFee) throws IOException {
    try {
      return Optional.of(quotedFee.get());
    } catch (RefusedException refused) {
      found.add(
          QuoteCode.BACKLOG.error(
              StreamWarning.sentence(String.valueOf(refused.getMessage())), "Try again later."));
      return Optional.empty();
    }
  }
}
