package dev.mallard.operations.family;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.MessageDetails.GatewayFailure;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.price.DeliveryCosts;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Reads the logs and past blocks of a {@link Deployment}. */
public interface History {
  /**
   * Returns the Outbox's accumulator, its running hash of a stream's entries, as it was after
   * {@code count} entries. Returns empty if the chain's node has pruned that entry.
   */
  Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException;

  /**
   * Returns a stream's entry count and accumulator after {@code count} entries, or empty if the
   * chain's node has pruned that entry.
   *
   * @param sent a known position of the Outbox, with at least as many entries
   */
  default Optional<StreamPosition> positionAt(RsmId destination, long count, StreamPosition sent)
      throws IOException {
    return count == sent.count()
        ? Optional.of(sent)
        : accumulatorAt(destination, count).map(acc -> new StreamPosition(count, acc));
  }

  /**
   * Passes sent entries and their block numbers to a reader, newest first, until it returns true.
   * It starts at entry {@code last} or a later one. Returns false if the entries ended before that.
   */
  boolean readSent(RsmId destination, long last, BiPredicate<OutboxEntry, Long> reader)
      throws IOException;

  /**
   * Returns those of the given hashes that belong to the sent entries {@code first..last}. These
   * entries must have been sent by block {@code lastBlock}. Fails unless all of them can be read.
   * Only chains with token routes support this method.
   */
  default Set<Hash32> sentAmong(
      RsmId destination, long first, long last, long lastBlock, Set<Hash32> hashes)
      throws IOException {
    throw new IOException("token routes need two EVM chains");
  }

  /**
   * Finds the delivery after which the Inbox had the entry count and running hash of {@code end},
   * if the chain's node still has that transaction.
   */
  Optional<RawDelivery> delivery(RsmId source, StreamPosition end) throws IOException;

  /**
   * Returns how often the administrator had replaced a source's validator set when the Inbox was
   * last rewound, that is, set back to undo forged entries. It is zero if there was no rewind, as
   * on a family that has none.
   */
  default long replacementsAtLastRewind(RsmId source) throws IOException {
    return 0;
  }

  /**
   * Counts the refunds of forged transfers from this chain to {@code destination} that wait on this
   * chain or are in flight to it. They matter because recovery sets the destination's Inbox back,
   * and then delivers the genuine transfer with the same index, which would be paid in addition to
   * the refund. The count is zero if that Inbox cannot be set back.
   */
  default int provokedRefunds(Deployment destination) throws IOException {
    return 0;
  }

  /**
   * Finds where this chain sent a message.
   *
   * @param near where a chain without a log index begins its search; by default its newest block
   */
  Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException;

  /**
   * Finds the outcome of an incoming message.
   *
   * @param near where a chain without a log index begins its search; by default its newest block
   */
  Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException;

  /** Returns whether no reorg can replace the block that the chain has at this height. */
  boolean isFinal(long block) throws IOException;

  /**
   * Returns how far an outgoing message's failure has been reported to its sender, if that needs a
   * claim: a separate transaction, because the payload is too long for a receipt.
   *
   * @param answeredBytesMax the longest payload that the destination can repeat in a receipt
   */
  default Optional<ClaimState> claim(MessageId id, int answeredBytesMax) throws IOException {
    return Optional.empty();
  }

  /**
   * The result of the application contract to which the ERC-7786 gateway has forwarded a message.
   *
   * @param failure the application's revert; present while the gateway stores the message for a
   *     retry
   * @param isFinal whether the application has run in a finalized block
   */
  record GatewayResult(Optional<GatewayFailure> failure, boolean isFinal) {}

  /**
   * Reads the result of a message that was addressed to the ERC-7786 gateway contract. Returns
   * empty if the delivery's transaction has no event of the gateway for that message.
   */
  default Optional<GatewayResult> gatewayResult(
      MessageId id, BridgeAddress gateway, Hash32 deliveredIn) throws IOException {
    throw new IOException("only EVM chains have a gateway");
  }

  /** Measures the validators' newest deliveries from a chain, within the newest {@code blocks}. */
  DeliveryCosts deliveryCosts(RsmId source, int deliveriesMax, long blocks) throws IOException;

  /**
   * Finds the transfers that a reference identifies. The reference is a transaction id, or the key
   * under which a TokenBridge stores its record of a transfer (a ticket). If the chain has no such
   * record, the result's {@link Lookup#obstacle} says why the search may miss a transfer, and what
   * to give instead.
   */
  Lookup<List<SentTransfer>> transfers(String reference) throws IOException;

  /**
   * Returns the messages that a mined transaction has sent by buying another chain's native token
   * from a gas pool that the chain file lists.
   */
  default List<SentTransfer> gasPurchases(String transaction) throws IOException {
    return List.of();
  }

  /** Reads the payout of an incoming transfer that this chain has executed. */
  PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException;

  /**
   * Returns the state of an incoming transfer's payout, in the form that the message index stores;
   * empty if the chain does not show the payout. Only families whose Inbox can be set back after a
   * forgery support this method.
   */
  default Optional<TransferDelay> payoutRecord(MessageId id, Hash32 executedIn) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the age of an undelivered message from this chain, if it exists and is overdue. The age
   * is a lower bound if the chain's node has pruned the message's block or log.
   */
  Optional<Duration> overdue(MessageId id) throws IOException;

  /**
   * Returns the details of a message from this chain, or empty if that transaction does not show
   * it.
   */
  Optional<MessageDetails> sendingDetails(MessageId id, Hash32 sentIn) throws IOException;

  /**
   * Returns the details of an incoming message: those in {@code sent}, which its source has shown,
   * together with those that this chain shows of its delivery.
   */
  MessageDetails deliveryDetails(MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn)
      throws IOException;

  /**
   * Returns this chain's copy of a stream, without a request: the entries that the Outbox has sent,
   * or those that the Inbox has accepted, which can be forged. A chain that prunes its entries need
   * not serve the latter.
   */
  EntryLog entries(StreamId stream);

  /**
   * Returns a reader of the past deliveries from a chain. It is empty unless this chain's
   * transactions hold the delivered entries.
   */
  default Optional<DeliveryLog> deliveries(RsmId source) throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the total cost and fees of the most recent deliveries of messages from a chain. Each
   * call reads only the blocks that are new. It is called only on families that can query the logs
   * of a range of blocks.
   */
  default DeliveryTotals recentDeliveries(RsmId source) throws IOException {
    return DeliveryTotals.NONE;
  }
}
