package dev.mallard.operations.family.model.guide;

import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A transfer of tokens, to be quoted or sent. Sending needs both accounts; a quote checks those
 * that are given.
 *
 * @param token the token's address on the source; zero for the native token
 * @param amount the amount in the token's smallest unit on the source
 * @param deadlineSeconds the latest time of arrival, in seconds since 1970; 0 for none
 * @param callGas the gas for calling the recipient with {@code data}; 0 for no call
 * @param route the token route's address on the source; empty for the TokenBridge
 * @param isDataKnown false if a quote's client gave only the length of {@code data}
 */
public record TransferRequest(
    RsmId from,
    RsmId to,
    BridgeAddress token,
    BigInteger amount,
    Optional<AccountAddress> sender,
    Optional<AccountAddress> recipient,
    long deadlineSeconds,
    long callGas,
    Bytes data,
    Optional<BridgeAddress> route,
    boolean isDataKnown)
    implements QuoteRequest {

  /** Creates a request for the TokenBridge. */
  public TransferRequest(
      RsmId from,
      RsmId to,
      BridgeAddress token,
      BigInteger amount,
      Optional<AccountAddress> sender,
      Optional<AccountAddress> recipient,
      long deadlineSeconds,
      long callGas,
      Bytes data) {
    this(
        from,
        to,
        token,
        amount,
        sender,
        recipient,
        deadlineSeconds,
        callGas,
        data,
        Optional.empty(),
        true);
  }

  /** Returns a request without accounts, a deadline or a call. */
  public static TransferRequest of(RsmId from, RsmId to, BridgeAddress token, BigInteger amount) {
    return new TransferRequest(
        from, to, token, amount, Optional.empty(), Optional.empty(), 0, 0, Bytes.EMPTY);
  }

  public TransferRequest withAmount(BigInteger units) {
    return new TransferRequest(
        from,
        to,
        token,
        units,
        sender,
        recipient,
        deadlineSeconds,
        callGas,
        data,
        route,
        isDataKnown);
  }

  public TransferRequest withSender(AccountAddress account) {
    return new TransferRequest(
        from,
        to,
        token,
        amount,
        Optional.of(account),
        recipient,
        deadlineSeconds,
        callGas,
        data,
        route,
        isDataKnown);
  }

  public TransferRequest withRecipient(AccountAddress account) {
    return new TransferRequest(
        from,
        to,
        token,
        amount,
        sender,
        Optional.of(account),
        deadlineSeconds,
        callGas,
        data,
        route,
        isDataKnown);
  }

  public TransferRequest withCall(long gas, Bytes callData) {
    return new TransferRequest(
        from, to, token, amount, sender, recipient, deadlineSeconds, gas, callData, route, true);
  }

  public TransferRequest withRoute(Optional<BridgeAddress> address) {
    return new TransferRequest(
        from,
        to,
        token,
        amount,
        sender,
        recipient,
        deadlineSeconds,
        callGas,
        data,
        address,
        isDataKnown);
  }

  public boolean isNativeToken() {
    return token.equals(BridgeAddress.ZERO);
  }

  /** Returns the native tokens that the transfer carries in addition to its fee. */
  public BigInteger nativeAmount() {
    return isNativeToken() ? amount : BigInteger.ZERO;
  }

  /** Returns whether the transfer calls the recipient's code. */
  public boolean isCall() {
    return callGas > 0;
  }
}
