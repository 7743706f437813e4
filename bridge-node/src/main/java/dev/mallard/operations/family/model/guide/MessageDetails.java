package dev.mallard.operations.family.model.guide;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * Those details of a message that a node reads from the chains on request, because it does not
 * store them.
 *
 * @param entry the entry, as the source's Outbox logged it
 * @param transferSender the account that called the TokenBridge or a listed route, for a transfer
 * @param result the recipient's return data, if the message was executed and requested a response
 * @param keptUntilSeconds the time until which the Inbox accepts a retry, by the destination's
 *     clock; empty if it does not keep the message, {@link Long#MAX_VALUE} for no deadline
 * @param gatewayFailure the revert of the application that the ERC-7786 gateway called; present
 *     while the gateway stores the message for a retry
 * @param senderAccount the address of the sending account, if the entry holds only its hash
 */
public record MessageDetails(
    OutboxEntry entry,
    Optional<BridgeAddress> transferSender,
    Cost source,
    Optional<Cost> delivery,
    Optional<Bytes> result,
    OptionalLong keptUntilSeconds,
    Optional<GatewayFailure> gatewayFailure,
    Optional<String> senderAccount) {
  /** Returns the details that the source chain alone shows. */
  public static MessageDetails ofSending(
      OutboxEntry entry,
      Optional<BridgeAddress> transferSender,
      Optional<String> senderAccount,
      Cost source) {
    return new MessageDetails(
        entry,
        transferSender,
        source,
        Optional.empty(),
        Optional.empty(),
        OptionalLong.empty(),
        Optional.empty(),
        senderAccount);
  }

  /** Returns a copy with the details that the destination chain shows. */
  public MessageDetails withDelivery(
      Optional<Cost> cost,
      Optional<Bytes> returned,
      OptionalLong keptUntil,
      Optional<GatewayFailure> failure) {
    return new MessageDetails(
        entry, transferSender, source, cost, returned, keptUntil, failure, senderAccount);
  }

  /**
   * A revert of the application to which the ERC-7786 gateway forwarded a message. The gateway
   * catches the revert, so the Inbox counts the message as executed.
   *
   * @param entryHash the entry hash to pass to the gateway's {@code retry}
   * @param reason the revert data
   */
  public record GatewayFailure(Hash32 entryHash, Bytes reason) {}

  /**
   * The gas cost of a whole transaction, which may carry several messages.
   *
   * @param gasUsed 0 on a chain without gas
   * @param weiPerGas the effective gas price; empty if the chain's receipts do not include it
   * @param messages the number of messages that the transaction sent or delivered
   * @param dataFeeWei what a rollup has charged besides the gas
   */
  public record Cost(
      long gasUsed, Optional<BigInteger> weiPerGas, int messages, BigInteger dataFeeWei) {
    /** Creates the cost of a transaction that paid no data fee. */
    public Cost(long gasUsed, Optional<BigInteger> weiPerGas, int messages) {
      this(gasUsed, weiPerGas, messages, BigInteger.ZERO);
    }
  }
}
