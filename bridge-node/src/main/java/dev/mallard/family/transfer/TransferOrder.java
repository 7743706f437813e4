package dev.mallard.family.transfer;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * A transfer that an account wants to send.
 *
 * @param token the token's address on the source; zero for the native token
 * @param amount the amount in the token's smallest unit on the source
 * @param deadlineSeconds the latest time of arrival, in seconds since 1970; 0 for none
 * @param callGas the gas for calling the recipient with {@code data}; 0 for no call
 */
public record TransferOrder(
    ChainDescriptor source,
    ChainDescriptor destination,
    BridgeAddress token,
    BigInteger amount,
    Party sender,
    Party recipient,
    long deadlineSeconds,
    long callGas,
    Bytes data) {
  public TransferOrder withAmount(BigInteger units) {
    return new TransferOrder(
        source, destination, token, units, sender, recipient, deadlineSeconds, callGas, data);
  }

  public QuoteRequest toQuoteRequest() {
    return new QuoteRequest.OfTransfer(
        source.id(),
        destination.id(),
        token,
        amount,
        callGas,
        data.size(),
        Optional.of(sender.address()),
        Optional.of(recipient.address()),
        Optional.of(sender.text()),
        Optional.of(recipient.text()));
  }
}
