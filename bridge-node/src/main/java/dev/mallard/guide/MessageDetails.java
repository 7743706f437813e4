package dev.mallard.guide;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * The parts of a message that only its chains keep.
 *
 * @param entry as the source's Outbox logged it
 * @param transferSender the account that called the TokenBridge, for a token transfer
 * @param result the recipient's return data, if it was executed and asked for an answer
 * @param keptUntilSeconds until when the Inbox accepts a retry, by the destination's clock; empty
 *     if it does not keep the message, {@link Long#MAX_VALUE} for no deadline
 * @param gatewayFailure present while the ERC-7786 gateway stores the message for a retry
 */
public record MessageDetails(
    OutboxEntry entry,
    Optional<BridgeAddress> transferSender,
    Cost source,
    Optional<Cost> delivery,
    Optional<Bytes> result,
    OptionalLong keptUntilSeconds,
    Optional<GatewayFailure> gatewayFailure) {

  /**
   * The application behind a gateway reverted, although the Inbox executed the message.
   *
   * @param entryHash as the gateway's {@code retry} takes it
   * @param reason the revert data
   */
  public record GatewayFailure(Hash32 entryHash, Bytes reason) {}

  /**
   * The gas of a whole transaction.
   *
   * @param weiPerGas empty if the chain's receipts do not say
   * @param messages how many messages it sent or delivered
   */
  public record Cost(long gasUsed, Optional<BigInteger> weiPerGas, int messages) {}
}
