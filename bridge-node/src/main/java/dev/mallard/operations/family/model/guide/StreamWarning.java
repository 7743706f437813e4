package dev.mallard.operations.family.model.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.guide.Quote.Warning;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.Locale;

/** Words the warnings about a stream that the quotes of all families share. */
public record StreamWarning(StreamId stream) {
  static final String PAUSED = "paused";

  private static final String PAUSE_REMEDY =
      "Try again later; a pause ends within a week, unless the administrator prolongs it.";

  public Warning sourcePaused() {
    return new Warning(PAUSED, "Sending " + route() + " is paused.", PAUSE_REMEDY, true);
  }

  /** Warns of the issuer's or the guardian's pause of a token route's contract on either chain. */
  public Warning routePaused(boolean isOnSource) {
    return new Warning(
        PAUSED,
        isOnSource
            ? "The token route is paused " + route() + "."
            : ("The token route's payouts from " + chainLabel(stream.source()))
                + (" are paused on " + chainLabel(stream.destination()) + ": yours would wait."),
        "Try again later; the pause lasts until the route's issuer ends it.",
        isOnSource);
  }

  public Warning destinationPaused(boolean isFatal) {
    return new Warning(
        PAUSED,
        "Arrivals from "
            + chainLabel(stream.source())
            + " are paused on "
            + chainLabel(stream.destination())
            + ".",
        isFatal ? PAUSE_REMEDY : "What you send now waits there until the pause ends.",
        isFatal);
  }

  /** Warns that the destination no longer trusts the source's validator set. */
  public Warning expiredAtDestination(Instant end) {
    return expired(stream, end, "the message cannot be delivered");
  }

  /** Warns that the source no longer trusts the destination's validator set. */
  public Warning expiredAtSource(Instant end) {
    return expired(stream.reverse(), end, "no receipt can come back");
  }

  public Warning notConnected() {
    return new Warning(
        "not-connected",
        "There is no connection " + route() + ".",
        "The administrators of both chains must run `mallard connect`.",
        true);
  }

  /** Warns that more would return than the destination has in escrow for the source. */
  public Warning aboveEscrow() {
    return new Warning(
        "amount-too-large",
        ("The amount exceeds the escrow that " + chainLabel(stream.destination()))
            + (" holds for " + chainLabel(stream.source()) + "."),
        "Send less; `mallard audit` shows the escrow.",
        true);
  }

  /** Warns that the destination's TokenBridge no longer has the tokens that it owes. */
  public Warning escrowCannotPay() {
    return new Warning(
        Warning.ESCROW_SHORT,
        "The escrow on "
            + chainLabel(stream.destination())
            + " has a shortfall, and cannot pay this.",
        "Send less, or ask the token's issuer; `mallard audit` shows the shortfall.",
        true);
  }

  /** Refuses to pay one of the bridge's own contracts on the destination. */
  public Warning bridgeContract(String recipient) {
    return new Warning(
        Warning.NOT_ALLOWED,
        (recipient + " is a contract of the bridge on " + chainLabel(stream.destination()))
            + ", where tokens would be lost.",
        "Choose another recipient.",
        true);
  }

  /** Refuses to pay a contract without calling it. */
  public Warning contract(String recipient) {
    return Warning.risk(
        "recipient-is-a-contract",
        recipient + " is a contract, and is not notified when tokens arrive.",
        "Unless it can transfer them on " + chainLabel(stream.destination()) + ", they are lost.");
  }

  /** Refuses to pay an address that may have no owner on the destination. */
  public Warning onlyOnSource(String recipient) {
    return Warning.risk(
        "recipient-only-on-source",
        (recipient + " is a contract on " + chainLabel(stream.source()))
            + (", but not on " + chainLabel(stream.destination()))
            + ": tokens sent to it there may be lost.",
        "Choose an account that you control on " + chainLabel(stream.destination()) + ".");
  }

  /** Turns a clause into a sentence. */
  public static String sentence(String clause) {
    return clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1) + ".";
  }

  private static Warning expired(StreamId stopped, Instant end, String consequence) {
    return new Warning(
        "set-expired",
        ("The validator set of " + chainLabel(stopped.source()))
            + (" expired on " + chainLabel(stopped.destination()))
            + (" at " + end + ", so " + consequence + "."),
        "Delivery resumes once the administrator replaces the set.",
        false);
  }

  private String route() {
    return "from " + chainLabel(stream.source()) + " to " + chainLabel(stream.destination());
  }
}
