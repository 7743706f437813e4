package dev.mallard.operations.family.model.guide;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.FindingCode;
import dev.mallard.operations.family.model.Severity;

/**
 * The codes of a quote's findings, which {@code --accept} takes. They are released in JSON, and
 * listed in the OpenAPI schema {@code Warning}.
 *
 * <p>A warning is only shown. A risk refuses the request until the sender accepts its code, and an
 * error always refuses it.
 */
public enum QuoteCode implements FindingCode {
  // Findings about the connection and its streams.
  NOT_CONNECTED,
  PAUSED,
  BACKLOG,
  OVERDUE,
  OLD_CONTRACTS,
  SET_EXPIRED,
  SET_REPLACEMENT,
  STREAM_HALTED,
  /**
   * The entries that the stream's Inbox has accepted differ from those that its Outbox has sent.
   */
  STREAM_DIVERGED,
  /** The stream's Inbox could not be compared with its Outbox. */
  STREAM_UNCHECKED,
  /** The destination could not be read. */
  DESTINATION_UNCHECKED,
  DESTINATION_STALLED,

  // Findings about the bridge node that gives the quote.
  /** The node fails a health check. */
  NODE_UNWELL,
  /** The node reaches too few validators of a chain. */
  NO_QUORUM,
  /** The node does not serve the stream. */
  ROUTE_UNTRACKED,

  // Findings about the request.
  PAYLOAD_TOO_LONG,
  UNSUPPORTED_FLAG,
  CALL_UNSUPPORTED,
  CALL_GAS,
  CALL_FAILS,
  ARRIVAL_GAS,
  UNKNOWN_TOKEN,
  AMOUNT_ROUNDED,
  /** The amount is rounded down to nothing. */
  AMOUNT_TOO_SMALL,
  AMOUNT_TOO_LARGE,

  // Findings about the sender and the recipient.
  BALANCE,
  /** The sender's full address is missing. */
  SENDER_INCOMPLETE,
  SENDER_FROZEN,
  /** The recipient's full address is missing. */
  RECIPIENT_INCOMPLETE,
  RECIPIENT_FROZEN,
  /** The recipient cannot be paid, or could never move the tokens. */
  RECIPIENT_NOT_ALLOWED,
  RECIPIENT_NOT_OPTED_IN,
  RECIPIENT_BELOW_MINIMUM,
  RECIPIENT_HAS_NO_RECEIVER,
  RECIPIENT_IS_A_CONTRACT,
  RECIPIENT_ONLY_ON_SOURCE,
  /** The recipient could not pay for sending the tokens back. */
  RECIPIENT_WITHOUT_GAS,
  NO_GAS_OFFER,
  /** Only {@code mallard transfer} reports this, so the REST API's schema lacks it. */
  GAS_UNAVAILABLE,

  // Findings about the escrow and the rate limit.
  /** The escrow has less than it owes, or than the transfer needs. */
  ESCROW_SHORT,
  ESCROW_FROZEN,
  ESCROW_UNCHECKED,
  LIMIT,
  LIMIT_FULL,

  // Findings about a token route.
  ROUTE_CLOSED,
  AWAITS_VERIFIER,
  LIMIT_EXCEEDED,
  /** The transfer's refund would fail or wait. */
  REFUND_LIMIT,
  /** The amount is above the token's own minting or burning limit. */
  TOKEN_LIMIT,
  /** The token refuses for another reason than a limit. */
  TOKEN_REFUSES;

  /** Returns a finding that refuses the request unless the sender accepts this code. */
  public Finding risk(String detail, String remedy) {
    return finding(Severity.RISK, detail, remedy);
  }

  /** Returns a risk if the finding refuses the request, and otherwise a warning. */
  public Finding riskIf(boolean refuses, String detail, String remedy) {
    return refuses ? risk(detail, remedy) : warning(detail, remedy);
  }

  /** Returns an error if the finding refuses the request, and otherwise a warning. */
  public Finding errorIf(boolean refuses, String detail, String remedy) {
    return refuses ? error(detail, remedy) : warning(detail, remedy);
  }
}
