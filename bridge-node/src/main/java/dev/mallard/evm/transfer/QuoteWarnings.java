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
  private static final String LATER =
      "Try again later; a pause ends within a week, unless the administrator prolongs it.";

  private final DeployedChain here;
  private final DeployedChain there;
  private final List<Warning> found = new ArrayList<>();

  QuoteWarnings(DeployedChain here, DeployedChain there) {
    this.here = here;
    this.there = there;
  }

  List<Warning> found() {
    return found;
  }

  void add(String code, String text, String remedy, boolean isFatal) {
    found.add(new Warning(code, text, remedy, isFatal));
  }

  void pausedHere() {
    add(
        "paused",
        "Nothing may leave chain " + here.id() + " for chain " + there.id() + " at present.",
        LATER,
        true);
  }

  void pausedThere(boolean isFatal) {
    add(
        "paused",
        "What comes from chain " + here.id() + " waits on chain " + there.id() + " at present.",
        LATER,
        isFatal);
  }

  void tooPoor() {
    add(
        "balance",
        "The account has too little for the fee and what it sends.",
        "Send less, or give the account more; gas comes on top.",
        true);
  }

  void noContract(BridgeAddress recipient) {
    add(
        "recipient-has-no-receiver",
        "There is no contract at " + recipient.toHex() + " on chain " + there.id() + ".",
        "Name a contract that takes calls from other chains.",
        true);
  }

  /**
   * Returns the quoted fee in wei. If the contract refuses to quote, it would also refuse to send,
   * so the method adds a fatal warning and returns empty.
   */
  Optional<BigInteger> fee(IoFuture<BigInteger> asked) throws IOException {
    try {
      return Optional.of(asked.get());
    } catch (RefusedException refused) {
      add("backlog", sentence(String.valueOf(refused.getMessage())), "Try again later.", true);
      return Optional.empty();
    }
  }

  static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + ".";
  }
}
