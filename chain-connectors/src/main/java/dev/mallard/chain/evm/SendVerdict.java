package dev.mallard.chain.evm;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What an endpoint said to a signed transaction. Clients differ in words, not in cases. Phrases are
 * matched in this order, without case, spaces and punctuation: older Nethermind writes them as one
 * word.
 */
enum SendVerdict {
  /** It is in the pool, or was already. */
  ACCEPTED(
      "already known|already imported|(?<!un)known transaction|already in mempool|already exists in"),
  /** A block holds a transaction with that nonce, perhaps this one. */
  NONCE_USED("nonce too low|old nonce|invalid nonce"),
  /** Another transaction with that nonce pays nearly as much, or more. */
  OUTBID("replacement"),
  /** The pool asks for a higher fee. */
  UNDERPRICED(
      "underpriced|less than block base fee|fee too low|price too low|insufficient fee"
          + "|gas price below|fee below minimum"),
  /** The balance is too low. */
  CANNOT_PAY("insufficient funds|exceeds account balance"),
  /** Gas times fee exceeds the cap that the RPC sets for one transaction. */
  OVER_FEE_CAP("exceeds the configured cap|fee cap exceeded"),
  /** More gas or bytes than one transaction may have. */
  TOO_LARGE(
      "exceeds block gas limit|gas limit (reached|exceeded|too high|cap exceeded)"
          + "|exceeds max transaction gas|oversized data|(transaction|tx) too large|max tx size"),
  /** The chain has no EIP-1559 transactions. */
  WRONG_TYPE(
      "transaction type not supported|(unsupported|invalid) transaction type|not supported tx type"),
  /** Anything else, including trouble behind which the pool may have taken it. */
  UNKNOWN("");

  private final Pattern phrases;

  SendVerdict(String phrases) {
    this.phrases = Pattern.compile(phrases.replace(" ", ""));
  }

  static SendVerdict of(RpcAnswer answer) {
    if (!(answer instanceof RpcAnswer.Failure failure)) {
      return ACCEPTED;
    }
    String text = failure.message().toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    return Arrays.stream(values())
        .filter(verdict -> verdict.phrases.matcher(text).find())
        .findFirst()
        .orElseThrow();
  }

  /** Whether the pool refused it for a property of its own, and so does not hold it. */
  boolean isRejection() {
    return this != ACCEPTED && this != NONCE_USED && this != OUTBID && this != UNKNOWN;
  }

  /** Whether a smaller transaction may pass. */
  boolean isTooLarge() {
    return this == TOO_LARGE || this == OVER_FEE_CAP;
  }
}
