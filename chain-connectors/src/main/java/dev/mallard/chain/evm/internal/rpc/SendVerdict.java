package dev.mallard.chain.evm.internal.rpc;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The classification of an endpoint's response to a signed transaction. Clients report the same
 * cases in different words. Phrases are matched in the order of the constants, ignoring case,
 * spaces and punctuation, because older Nethermind versions write a phrase as one word, such as
 * {@code AlreadyKnown}.
 */
public enum SendVerdict {
  /** The transaction pool has accepted the transaction, or already had it. */
  ACCEPTED(
      "already known|already imported|(?<!un)known transaction|already in mempool|already exists in"
          + "|existing txn? with same hash"),
  /** The nonce is already used by a mined transaction, which may be the one that was sent. */
  NONCE_USED("nonce too low|old nonce|invalid nonce|internal error mined$"),
  /**
   * The pool holds another transaction with the same nonce, and the new one does not pay enough to
   * replace it.
   */
  OUTBID("replacement|could not replace existing|replaced by transaction"),
  /** The pool asks for a higher fee. */
  UNDERPRICED(
      "underpriced|less than block base fee|fee too low|price too low|insufficient fee"
          + "|gas price below|fee below minimum"),
  /** The account's balance is too low. */
  CANNOT_PAY("insufficient funds|exceeds account balance"),
  /** Gas times fee exceeds the cap that the RPC sets for one transaction. */
  OVER_FEE_CAP("exceeds the configured cap|fee cap exceeded"),
  /** The transaction exceeds the limit on gas or on size. */
  TOO_LARGE(
      "exceeds block gas limit|gas limit (reached|exceeded|too high|is too high|cap exceeded)"
          + "|exceeds max transaction gas|oversized data|(transaction|tx) too large|max tx size"
          + "|rlp too long|initcode too large|max initcode size"),
  /** The gas limit is below the minimum that the pool demands for the transaction's data. */
  GAS_TOO_LOW("intrinsic gas (too low|exceeds)|floor data gas"),
  /** The chain does not support the transaction's type. */
  WRONG_TYPE(
      "transaction type not supported|(unsupported|invalid) transaction type|not supported tx type"
          + "|transaction type is not activated"),
  /**
   * An error whose message is not recognized. The pool may have accepted the transaction
   * nevertheless.
   */
  UNKNOWN("");

  /**
   * Matches the refusals of geth's pool that end when a balance, a price or the chain's rules
   * change.
   */
  private static final Pattern TEMPORARY_IN_GETH =
      Pattern.compile(
          "insufficientfunds|underpriced|gaspricebelowminimum|exceedsblockgaslimit"
              + "|transactiontypenotsupported");

  private final Pattern phrases;

  SendVerdict(String phrases) {
    this.phrases = Pattern.compile(phrases.replace(" ", ""));
  }

  public static SendVerdict of(RpcResponse response) {
    if (!(response instanceof RpcResponse.Failure failure)) {
      return ACCEPTED;
    }
    String text = letters(failure);
    return Arrays.stream(values())
        .filter(verdict -> verdict.phrases.matcher(text).find())
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns whether the response proves that the transaction will never be mined. Not every
   * rejection does: geth 1.15.0 to 1.15.3 keep a transaction that their pool refuses, and offer it
   * to the pool again every minute. Such rejections are recognized by their message, because geth's
   * derivatives and RPC gateways do not reveal the geth version.
   */
  public static boolean isFinalRejection(RpcResponse response) {
    return response instanceof RpcResponse.Failure failure
        && of(failure).isRejection()
        && !TEMPORARY_IN_GETH.matcher(letters(failure)).find();
  }

  private static String letters(RpcResponse.Failure failure) {
    return failure.message().toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }

  /**
   * Returns whether the pool refused the transaction because of its fee, gas, size or type, or the
   * sender's balance, and so does not hold it now. See {@link #isFinalRejection} for whether it can
   * still be mined.
   */
  public boolean isRejection() {
    return this != ACCEPTED && this != NONCE_USED && this != OUTBID && this != UNKNOWN;
  }

  /** Returns whether a smaller transaction may be accepted. */
  public boolean isTooLarge() {
    return this == TOO_LARGE || this == OVER_FEE_CAP;
  }
}
