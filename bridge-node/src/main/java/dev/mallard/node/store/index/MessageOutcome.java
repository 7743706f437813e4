package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * The progress and result of a message. Details from the remote chain, such as its transaction
 * hash, are fetched on demand, so they may be missing until a client has looked the message up.
 *
 * @param deliveryTransaction the transaction that executed the message on the destination
 * @param receiptTransaction the transaction that brought the outcome to the source
 * @param reason the revert data, if the message failed
 * @param delay the delay of the message's token payout or refund, if there was one
 * @param untakenAnswer the id of the destination's response to this message; present only while the
 *     sending application has failed to handle that response
 * @param times the time at which each stage was reached, in milliseconds since 1970. See {@link
 *     #isBlockTime} for their clock
 * @param blockStages the stages whose time is a block's timestamp
 * @param observed the times that this node first recorded, before finalized local blocks replaced
 *     them
 * @param isResponseHandled whether a finalized local block shows that the sending application has
 *     handled the response
 * @param finality whether a reorg of the local chain can still change the result
 * @param refund the finalized state of a transfer's refund, which includes that of a claim
 */
public record MessageOutcome(
    Optional<Hash32> deliveryTransaction,
    Optional<Hash32> receiptTransaction,
    Optional<Outcome> outcome,
    Optional<Bytes> reason,
    Optional<TransferDelay> delay,
    Optional<MessageId> untakenAnswer,
    Map<MessageStage, Long> times,
    Set<MessageStage> blockStages,
    Map<MessageStage, Long> observed,
    boolean isResponseHandled,
    Finality finality,
    Refund refund) {
  /** The state of a message for which no stage is known. */
  public static final MessageOutcome UNKNOWN = reached(Map.of());

  /**
   * Whether the local blocks that decide a message's result are finalized: those with its delivery,
   * receipt, retry and delayed payout or refund.
   */
  public enum Finality {
    /** All local blocks that decide the result are finalized, or there is no such block. */
    FINALIZED,
    /**
     * An earlier release has stored the deciding event without its block number, and did not see
     * that block finalized.
     */
    UNRECORDED,
    UNFINALIZED
  }

  public MessageOutcome {
    times = Map.copyOf(times);
    blockStages = Set.copyOf(blockStages);
    observed = Map.copyOf(observed);
  }

  /** Creates a state in which only {@link MessageStage#SENT} has a block's timestamp. */
  public MessageOutcome(
      Optional<Hash32> deliveryTransaction,
      Optional<Hash32> receiptTransaction,
      Optional<Outcome> outcome,
      Optional<Bytes> reason,
      Optional<TransferDelay> delay,
      Optional<MessageId> untakenAnswer,
      Map<MessageStage, Long> times) {
    this(
        deliveryTransaction,
        receiptTransaction,
        outcome,
        reason,
        delay,
        untakenAnswer,
        times,
        Set.of(MessageStage.SENT),
        times,
        false,
        Finality.FINALIZED,
        Refund.NONE);
  }

  /**
   * Returns whether a stage's time is a block's timestamp, and not this node's observation. An
   * execution or a receipt has one once its block is known to be finalized.
   */
  public boolean isBlockTime(MessageStage stage) {
    return has(stage) && blockStages.contains(stage);
  }

  /** Returns a state that holds only the given stage times. */
  public static MessageOutcome reached(Map<MessageStage, Long> times) {
    return new MessageOutcome(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        times);
  }

  /** Returns whether the message has reached the given stage. */
  public boolean has(MessageStage stage) {
    return times.containsKey(stage);
  }

  /** Returns whether the message's recipient was called and returned successfully. */
  public boolean isExecuted() {
    return outcome.equals(Optional.of(Outcome.EXECUTED));
  }
}
