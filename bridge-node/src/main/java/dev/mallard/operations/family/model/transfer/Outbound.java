package dev.mallard.operations.family.model.transfer;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * The source's part of a transfer's quote. Its slower reads continue while the destination is read.
 *
 * @param family the name of the source's family
 * @param origin the token as payloads name it
 * @param originUnits the amount in the unit of the token's origin chain
 * @param bridge the source's TokenBridge, or the route's contract there
 * @param arrivalGas the gas that the destination's contract gets for each transfer
 * @param isPaused whether a pause prevents sending
 * @param isRecipientContract whether the recipient's address is a contract on the source
 * @param trust the source's trust in the destination's validator set
 */
public record Outbound(
    String family,
    TokenId origin,
    BigInteger originUnits,
    BridgeAddress bridge,
    BigInteger arrivalGas,
    boolean isPaused,
    IoFuture<Boolean> isRecipientContract,
    IoFuture<SetTrust> trust,
    IoFuture<Cost> cost) {
  /**
   * Waits for the background reads to end. Otherwise they would go on after their quote, and escape
   * the limit on concurrent quotes ([G-4]).
   */
  public void awaitReads() {
    isRecipientContract.awaitEnd();
    trust.awaitEnd();
    cost.awaitEnd();
  }

  /**
   * Returns the payload of a transfer that does not call its recipient, as TransferPayload.sol
   * defines it. The recipient's address also fills the field for the refund address, which has no
   * effect on the payout.
   *
   * @param amount of at most 256 bits
   */
  public Bytes payload(BigInteger amount, BridgeAddress recipient) {
    return Bytes.concatenate(
        Bytes.ofUnsignedLong(origin.chain().value()),
        Bytes.wrap(origin.address().toBytes()),
        Bytes32.leftPad(Bytes.wrap(amount.toByteArray()).trimLeadingZeros()),
        Bytes.wrap(recipient.toBytes()),
        Bytes.wrap(recipient.toBytes()));
  }

  /** The price, the sender's funds, and the obstacles to sending. */
  public record Cost(
      Optional<Quote.Price> price,
      Optional<BigInteger> balance,
      Optional<BigInteger> allowance,
      Optional<Quote.Call> call,
      List<Finding> warnings) {
    /** Returns a copy with further warnings before its own. */
    public Cost after(List<Finding> first) {
      return new Cost(
          price,
          balance,
          allowance,
          call,
          Stream.concat(first.stream(), warnings.stream()).toList());
    }
  }
}
