package dev.mallard.evm.transfer;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.guide.Quote.Warning;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Collects the warnings of one quote between two chains. An instance is used once. */
final class QuoteWarnings {
  private static final String PAUSE_REMEDY =
      "Try again later; a pause ends within a week, unless the administrator prolongs it.";

  private final DeployedChain source;
  private final DeployedChain destination;
  private final List<Warning> found = new ArrayList<>();

  QuoteWarnings(DeployedChain source, DeployedChain destination) {
    this.source = source;
    this.destination = destination;
  }

  List<Warning> found() {
    return found;
  }

  void add(String code, String text, String remedy, boolean isFatal) {
    found.add(new Warning(code, text, remedy, isFatal));
  }

  void sourcePaused() {
    add(
        "paused",
        "Sending from chain " + source.id() + " to chain " + destination.id() + " is paused.",
        PAUSE_REMEDY,
        true);
  }

  void destinationPaused(boolean isFatal) {
    add(
        "paused",
        "Arrivals from chain " + source.id() + " are paused on chain " + destination.id() + ".",
        PAUSE_REMEDY,
        isFatal);
  }

  void insufficientBalance() {
    add(
        "balance",
        "The account's balance does not cover the fee and the amount sent.",
        "Send less, or fund the account; it also needs to pay for gas.",
        true);
  }

  void noContract(BridgeAddress recipient) {
    add(
        "recipient-has-no-receiver",
        "There is no contract at " + recipient.toHex() + " on chain " + destination.id() + ".",
        "Choose a contract that accepts cross-chain calls.",
        true);
  }

  /**
   * Returns the quoted fee in wei. If the contract refuses to quote, it would also refuse to send,
   * so the method adds a fatal warning and returns empty.
   */
  Optional<BigInteger> fee(IoFuture<BigInteger> quotedFee) throws IOException {
    try {
      return Optional.of(quotedFee.get());
    } catch (RefusedException refused) {
      add("backlog", sentence(String.valueOf(refused.getMessage())), "Try again later.", true);
      return Optional.empty();
    }
  }

  static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + ".";
  }
}
