package dev.mallard.operations.family.model.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Words the warnings about a stream that the quotes of all families share. */
public record StreamWarning(StreamId stream) {
  /** The age below which no message is overdue. */
  public static final Duration OVERDUE_AGE = Duration.ofMinutes(1);

  private static final String PAUSE_REMEDY =
      "Try again later; a pause ends within a week, unless the administrator prolongs it.";

  public Finding sourcePaused() {
    return QuoteCode.PAUSED.error("Sending " + route() + " is paused.", PAUSE_REMEDY);
  }

  /** Warns of the issuer's or the guardian's pause of a token route's contract on either chain. */
  public Finding routePaused(boolean isOnSource) {
    return QuoteCode.PAUSED.errorIf(
        isOnSource,
        isOnSource
            ? "The token route is paused " + route() + "."
            : ("The token route's payouts from " + chainLabel(stream.source()))
                + (" are paused on " + chainLabel(stream.destination()) + ": yours would wait."),
        "Try again later; the pause lasts until the route's issuer ends it.");
  }

  public Finding destinationPaused(boolean isFatal) {
    return QuoteCode.PAUSED.errorIf(
        isFatal,
        "Arrivals from "
            + chainLabel(stream.source())
            + " are paused on "
            + chainLabel(stream.destination())
            + ".",
        isFatal ? PAUSE_REMEDY : "What you send now waits there until the pause ends.");
  }

  /** Warns that the destination no longer trusts the source's validator set. */
  public Finding expiredAtDestination(Instant end) {
    return expired(stream, end, "the message cannot be delivered");
  }

  /** Warns that the source no longer trusts the destination's validator set. */
  public Finding expiredAtSource(Instant end) {
    return expired(stream.reverse(), end, "no receipt can come back");
  }

  public Finding notConnected() {
    return QuoteCode.NOT_CONNECTED.error(
        "There is no connection " + route() + ".",
        "The administrators of both chains must run `mallard connect`.");
  }

  /**
   * Returns the error for sending more wrapped tokens back to their origin chain than that chain
   * has in escrow for the source.
   */
  public Finding aboveEscrow() {
    return QuoteCode.AMOUNT_TOO_LARGE.error(
        ("The amount exceeds the escrow that " + chainLabel(stream.destination()))
            + (" holds for " + chainLabel(stream.source()) + "."),
        "Send less; `mallard audit` shows the escrow.");
  }

  /** Warns that the destination's TokenBridge no longer has the tokens that it owes. */
  public Finding escrowCannotPay() {
    return QuoteCode.ESCROW_SHORT.error(
        "The escrow on "
            + chainLabel(stream.destination())
            + " has a shortfall, and cannot pay this.",
        "Send less, or ask the token's issuer; `mallard audit` shows the shortfall.");
  }

  /** Refuses to pay one of the bridge's own contracts on the destination. */
  public Finding bridgeContract(String recipient) {
    return QuoteCode.RECIPIENT_NOT_ALLOWED.error(
        (recipient + " is a contract of the bridge on " + chainLabel(stream.destination()))
            + ", where tokens would be lost.",
        "Choose another recipient.");
  }

  /**
   * Returns the finding that refuses a transfer to a contract which is not notified of the tokens'
   * arrival, and may be unable to move them.
   */
  public Finding contract(String recipient) {
    return QuoteCode.RECIPIENT_IS_A_CONTRACT.risk(
        recipient + " is a contract, and is not notified when tokens arrive.",
        "Unless it can transfer them on " + chainLabel(stream.destination()) + ", they are lost.");
  }

  /**
   * Returns the finding that refuses a transfer to an address which is a contract on the source but
   * not on the destination, where it may have no owner.
   */
  public Finding onlyOnSource(String recipient) {
    return QuoteCode.RECIPIENT_ONLY_ON_SOURCE.risk(
        (recipient + " is a contract on " + chainLabel(stream.source()))
            + (", but not on " + chainLabel(stream.destination()))
            + ": tokens sent to it there may be lost.",
        "Choose an account that you control on " + chainLabel(stream.destination()) + ".");
  }

  /**
   * Returns a warning that this node will not see the message, because it does not serve the
   * stream. For a deposit, which takes tokens away from their origin chain, it refuses the request,
   * because the node would not know if the stream were halted.
   */
  public Finding untracked(boolean isDeposit) {
    String source = chainLabel(stream.source());
    String destination = chainLabel(stream.destination());
    return QuoteCode.ROUTE_UNTRACKED.riskIf(
        isDeposit,
        "This node cannot track messages from "
            + source
            + " to "
            + destination
            + ", or tell whether that route is halted.",
        "Use a node of " + source + " or " + destination + ".");
  }

  /** Returns a warning that this node reaches too few validators of a chain. */
  public static Finding noQuorum(RsmId chain) {
    return QuoteCode.NO_QUORUM.warning(
        "This node reaches too few validators of " + chainLabel(chain) + ".",
        "If they are offline, what you send waits until they return; it is not lost.");
  }

  /**
   * Returns a warning that a new message would queue behind an overdue message.
   *
   * @param cause a clause that explains the delay; it must be safe to show to any client
   */
  public Finding overdue(long waitedSeconds, String cause) {
    String waited =
        waitedSeconds < 120 ? waitedSeconds + " seconds" : waitedSeconds / 60 + " minutes";
    return QuoteCode.OVERDUE.warning(
        String.format(
            Locale.ROOT,
            "A message from %s to %s is overdue after %s: %s.",
            chainLabel(stream.source()),
            chainLabel(stream.destination()),
            waited,
            cause),
        "Your message would wait behind it for an unknown time. If it is urgent, do not send it"
            + " now.");
  }

  /** Turns a clause into a sentence. */
  public static String sentence(String clause) {
    return clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1) + ".";
  }

  private static Finding expired(StreamId stopped, Instant end, String consequence) {
    return QuoteCode.SET_EXPIRED.warning(
        ("The validator set of " + chainLabel(stopped.source()))
            + (" expired on " + chainLabel(stopped.destination()))
            + (" at " + end + ", so " + consequence + "."),
        "Delivery resumes once the administrator replaces the set.");
  }

  private String route() {
    return "from " + chainLabel(stream.source()) + " to " + chainLabel(stream.destination());
  }
}
