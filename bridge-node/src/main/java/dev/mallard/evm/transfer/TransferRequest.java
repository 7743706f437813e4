package dev.mallard.evm.transfer;

import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The parameters of a token transfer from one chain's TokenBridge to another chain.
 *
 * @param token the address of the original or wrapped token on the source; zero for the native
 *     token
 * @param amount the amount, in the token's smallest unit
 * @param recipient the recipient's address on the destination
 * @param deadlineSeconds the latest time of arrival, in seconds since 1970; 0 for no deadline
 * @param callGas the gas for calling the recipient on arrival; 0 for no call
 * @param data the data that is passed to the recipient; empty for no call
 */
public record TransferRequest(
    BridgeAddress token,
    BigInteger amount,
    BridgeAddress recipient,
    long deadlineSeconds,
    long callGas,
    Bytes data) {
  /** The least gas that the TokenBridge accepts for a transfer with data. */
  public static final long CALL_GAS_MIN = 20_000;

  /** Returns whether the source chain's native token is transferred. */
  public boolean isNativeToken() {
    return token.equals(BridgeAddress.ZERO);
  }

  /**
   * Returns a quote request for this transfer that names the sender and the recipient, so that the
   * quote also checks the sender's balance and whether the recipient can be paid.
   */
  public QuoteRequest toQuoteRequest(BridgeAddress sender, RsmId from, RsmId to) {
    return toQuoteRequest(from, to, Optional.of(sender), Optional.of(recipient));
  }

  /**
   * Returns a quote request for this transfer. Without {@code sender}, the quote does not check the
   * sender's balance and allowance.
   *
   * @param checked the recipient that the quote checks; if empty, the sender is checked as the
   *     recipient
   */
  QuoteRequest toQuoteRequest(
      RsmId from, RsmId to, Optional<BridgeAddress> sender, Optional<BridgeAddress> checked) {
    return new QuoteRequest.OfTransfer(
        from, to, token, amount, callGas, data.size(), sender, checked);
  }
}
