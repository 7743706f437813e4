package dev.mallard.store.index;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.Hash32;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What became of a message. What only the other chain knows is there if somebody has asked.
 *
 * @param deliveryTransaction that had it executed
 * @param receiptTransaction that brought the outcome to the source
 * @param reason what it failed with
 * @param delay if its tokens, or their refund, had to wait
 * @param untakenAnswer the message that brought its answer, if its sender did not take it
 * @param times of each stage reached, milliseconds since 1970: by this node's clock, but those of
 *     {@link MessageStage#SENT} and of what was learned from the other chain's nodes by the chain's
 */
public record MessageOutcome(
    Optional<Hash32> deliveryTransaction,
    Optional<Hash32> receiptTransaction,
    Optional<Outcome> outcome,
    Optional<Bytes> reason,
    Optional<TransferDelay> delay,
    Optional<MessageId> untakenAnswer,
    Map<MessageStage, Long> times) {
  /** Nothing is known yet. */
  public static final MessageOutcome UNKNOWN = reached(Map.of());

  public MessageOutcome {
    times = Map.copyOf(times);
  }

  /** These stages, and nothing else is known. */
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

  /** Whether it has reached a stage. */
  public boolean has(MessageStage stage) {
    return times.containsKey(stage);
  }

  /** Whether its recipient ran and returned. */
  public boolean isExecuted() {
    return outcome.equals(Optional.of(Outcome.EXECUTED));
  }
}
