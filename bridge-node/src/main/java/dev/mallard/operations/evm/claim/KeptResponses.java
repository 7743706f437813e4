package dev.mallard.operations.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.stake.BridgeAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The stored responses to one outgoing message, which the sending contract failed to handle. There
 * can be several: a forged message has the index of a genuine message, and the other chain responds
 * to both.
 *
 * @param message the message, unless the RPC lacks its log
 * @param kept the responses that the Inbox stores for a retry and the other chain has sent, oldest
 *     first. If that chain prunes its blocks, they are the Inbox's own copies, which may be forged
 * @param unsent the responses whose indexes the other chain has not reached, lowest first
 */
record KeptResponses(
    MessageId id, Optional<OutboxEntry> message, List<LoggedEntry> kept, List<MessageId> unsent) {

  /**
   * Returns the response to the genuine message, rather than to a forged copy. If the RPC lacks the
   * message, returns the oldest response that is not addressed to the given TokenBridge.
   */
  Optional<LoggedEntry> genuine(BridgeAddress bridge) {
    return message.isPresent()
        ? echoing(message.get())
        : matching(answer -> !answer.sender().equals(bridge)).findFirst();
  }

  /** Returns the response that repeats an entry's sender and payload. */
  Optional<LoggedEntry> echoing(OutboxEntry sent) {
    return matching(answer -> isForSender(answer, sent) && answer.echo().equals(sent.payload()))
        .findFirst();
  }

  /** Returns the responses that a retry would give to a contract, oldest first. */
  List<LoggedEntry> addressedTo(BridgeAddress contract) {
    return matching(answer -> answer.sender().equals(contract)).toList();
  }

  private static boolean isForSender(AnswerPayload answer, OutboxEntry sent) {
    return Bytes.wrap(answer.sender().toBytes()).equals(sent.sender());
  }

  private Stream<LoggedEntry> matching(Predicate<AnswerPayload> isWanted) {
    return kept.stream()
        .filter(entry ->
            entry
                .answer()
                .filter(answer -> answer.index() == id.index())
                .filter(isWanted)
                .isPresent());
  }
}
