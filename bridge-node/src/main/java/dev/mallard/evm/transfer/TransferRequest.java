package dev.mallard.evm.transfer;

import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What the TokenBridge of one chain is asked to carry to another one.
 *
 * @param token at home or bridged there; zero for the chain's own coin
 * @param amount in the token's smallest unit
 * @param recipient on the other chain
 * @param deadlineSeconds latest arrival, seconds since 1970; 0 for none
 * @param callGas for the recipient's code, which is called then; 0 for no call
 * @param data what the recipient is called with; empty for no call
 */
public record TransferRequest(
    BridgeAddress token,
    BigInteger amount,
    BridgeAddress recipient,
    long deadlineSeconds,
    long callGas,
    Bytes data) {
  /** Whether the chain's own coin is carried. */
  public boolean isCoin() {
    return token.equals(BridgeAddress.ZERO);
  }

  /** The same as a question for what it would cost and meet. */
  public QuoteRequest asked(BridgeAddress sender, RsmId from, RsmId to) {
    return asked(from, to, Optional.of(sender), Optional.of(recipient));
  }

  /** The same without checks of the parties that are left out. */
  QuoteRequest asked(
      RsmId from, RsmId to, Optional<BridgeAddress> sender, Optional<BridgeAddress> checked) {
    return new QuoteRequest.OfTransfer(
        from, to, token, amount, callGas, data.size(), sender, checked);
  }
}
