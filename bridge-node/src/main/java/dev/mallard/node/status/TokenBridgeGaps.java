package dev.mallard.node.status;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import java.util.Set;

/**
 * The streams whose transfers the index may misreport, because a TokenBridge was learnt late.
 *
 * @param unrecognized the streams in which a transfer may be stored as a plain message
 * @param unread the streams for which the local TokenBridge's events are missing
 * @param reread the streams whose events are read again, so that an execution may be known before
 *     its payout's delay
 */
public record TokenBridgeGaps(
    Set<StreamId> unrecognized, Set<StreamId> unread, Set<StreamId> reread) {
  public static final TokenBridgeGaps NONE = new TokenBridgeGaps(Set.of(), Set.of(), Set.of());

  private static final Unknown UNKNOWN_BRIDGE =
      Unknown.of(
          IndexStatus.Reason.NOT_READ,
          "the node is still reading the TokenBridge, and does not know of any payout or refund");

  public TokenBridgeGaps {
    unrecognized = Set.copyOf(unrecognized);
    unread = Set.copyOf(unread);
    reread = Set.copyOf(reread);
  }

  /**
   * Returns why it is unknown whether a message's tokens were paid out or refunded, if a late
   * TokenBridge address is the cause. The message must have an outcome.
   */
  Optional<Unknown> of(MessageRecord message, MessageGaps gaps) {
    boolean isTransfer = message.transfer().isPresent();
    boolean mayBeTransfer =
        isTransfer
            || (message.has(OutboxEntry.RECEIPT)
                && !message.has(OutboxEntry.SYSTEM)
                && message.payloadBytes() >= TokenTransfer.HEAD_BYTES);
    StreamId stream = message.stream();
    if (!mayBeTransfer || message.isOfListedRoute()) {
      return Optional.empty();
    }
    if (unread.contains(stream) || (!isTransfer && unrecognized.contains(stream))) {
      return Optional.of(UNKNOWN_BRIDGE);
    }
    return gaps.destination().filter(_ -> reread.contains(stream) && message.status().isExecuted());
  }
}
