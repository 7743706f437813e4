package dev.mallard.node.link;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusResponse;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Converts between the message index and the status responses that nodes exchange. Both hold facts:
 * a message's sending, execution or receipt in a finalized block of the local chain.
 */
record LocalFacts(RsmId chain, MessageIndex index, LocalHistory history) {
  /** Builds the response to a peer's request for a message's status. Blocks on disk reads. */
  StatusResponse read(MessageId id, boolean isForSibling, boolean predatesStart)
      throws StoreException {
    List<EntryFact> facts = index.facts(id.stream(), id.index());
    boolean isIncoming = id.stream().destination().equals(chain);
    if (facts.isEmpty()) {
      return response(id, facts, isIncoming && history.isPending(id, predatesStart));
    }
    InboxRecovery recovery = history.recovery(id.stream());
    if (recovery.mayRepeat(id.index())
        && index
            .find(id.stream(), id.index())
            .map(it -> it.mayRepeatPayout(recovery))
            .orElse(true)) {
      // After a rewind, this transfer may count as executed without having been paid. Report
      // nothing, because a peer takes an execution without a delay as proof that the tokens were
      // paid.
      return response(id, List.of(), /* isComplete= */ false);
    }
    boolean hasNoGap =
        history.eventsSince(id.stream(), millis(facts.getFirst())) == LocalHistory.Events.INDEXED;
    // The facts are read again, because a gap may have been filled since the first read.
    return isIncoming
        ? response(id, index.facts(id.stream(), id.index()), hasNoGap)
        : readOutgoing(id, facts.getFirst(), hasNoGap, isForSibling);
  }

  private StatusResponse readOutgoing(
      MessageId id, EntryFact sent, boolean hasNoGap, boolean isForSibling) throws StoreException {
    // A peer takes a receipt as proof that the sending contract has handled the response, and so
    // has paid any refund. Unread blocks may hide that the handling failed or the refund is
    // delayed, so withhold the receipt where they could change its meaning.
    MessageIndex.FinalReceipt receipt =
        index
            .finalReceipt(id.stream(), id.index())
            .filter(known ->
                hasNoGap
                    || known.response().isPresent()
                    || (!isForSibling
                        && known.fact().outcome().equals(Optional.of(Outcome.EXECUTED))))
            .orElse(null);
    List<EntryFact> facts = List.of(sent);
    long unhandledEntry = 0;
    if (receipt != null) {
      facts = isForSibling ? List.of(sent, receipt.fact()) : index.facts(id.stream(), id.index());
      // The index withholds the receipt while the sending contract has failed to handle the
      // response. The destination's nodes are told that response's entry only in place of the
      // withheld receipt.
      unhandledEntry = isForSibling || facts.size() == 1 ? receipt.response().orElse(0) : 0;
    }
    return new StatusResponse(
        id.stream(),
        id.index(),
        facts,
        unhandledEntry,
        index.refund(id.stream(), id.index()),
        hasNoGap);
  }

  private static StatusResponse response(MessageId id, List<EntryFact> facts, boolean isComplete) {
    return new StatusResponse(id.stream(), id.index(), facts, isComplete);
  }

  /**
   * Returns whether local blocks that this node cannot read, as after pruning, may hold an event
   * that changes a message's status.
   */
  boolean mayBeLost(MessageRecord message) {
    MessageOutcome status = message.status();
    boolean isOutgoing = message.stream().source().equals(chain);
    if (isOutgoing && message.sourceTransaction().isEmpty()) {
      return true;
    }
    boolean isOpen =
        isOutgoing
            ? !status.isBlockTime(MessageStage.RECEIPT)
                || message.awaitsClaim()
                || (message.isAnswered() && !status.isResponseHandled())
            : !status.isBlockTime(MessageStage.EXECUTED) || message.isRetryable();
    boolean isRouteOpen = isOutgoing ? lacksRefund(message) : lacksPayout(message);
    return (isOpen || isRouteOpen || message.delayedOn().equals(Optional.of(chain)))
        && hasLostEvents(message);
  }

  /**
   * Returns whether a route's transfer was executed, and neither its payment nor a delay is known.
   */
  static boolean lacksPayout(MessageRecord message) {
    return message.isOfListedRoute()
        && message.status().isExecuted()
        && message.status().delay().isEmpty();
  }

  private static boolean lacksRefund(MessageRecord message) {
    return message.isOfListedRoute()
        && !message.status().isExecuted()
        && message.status().refund() != EntryFact.Refund.PAID;
  }

  /**
   * Returns whether a block that this node cannot read may be at or after the message's sending or
   * execution on the local chain.
   */
  boolean hasLostEvents(MessageRecord message) {
    MessageOutcome status = message.status();
    MessageStage first =
        message.stream().source().equals(chain) ? MessageStage.SENT : MessageStage.EXECUTED;
    long since = status.isBlockTime(first) ? status.times().getOrDefault(first, 0L) : 0;
    return history.eventsSince(message.stream(), since) == LocalHistory.Events.LOST;
  }

  /**
   * Returns whether a message's record already reflects a status response, that is, holds what
   * {@link #store} writes for that response.
   */
  boolean isShownBy(MessageRecord message, StatusResponse agreed) {
    MessageOutcome status = message.status();
    EntryFact last = agreed.facts().getLast();
    if (message.stream().destination().equals(chain)) {
      return status.outcome().equals(last.outcome())
          && (!status.isExecuted() || status.delay().equals(last.delay()));
    }
    if (status.refund() != agreed.refund()) {
      return false;
    }
    if (last.outcome().isEmpty()) {
      return !status.has(MessageStage.RECEIPT);
    }
    return status.has(MessageStage.RECEIPT)
        && status.untakenAnswer().map(MessageId::index).orElse(0L) == agreed.unhandledEntry()
        && (status.isExecuted() || status.delay().equals(last.delay()));
  }

  /**
   * Queues for the index a status on which other nodes of the local chain agree, and returns
   * whether the index accepted it.
   */
  boolean store(StatusResponse agreed) {
    return index.offer(writer -> write(agreed, writer));
  }

  private void write(StatusResponse agreed, IndexWriter writer) {
    StreamId stream = agreed.stream();
    long entry = agreed.index();
    boolean isOutgoing = stream.source().equals(chain);
    if (isOutgoing) {
      writer.onFact(stream, entry, MessageStage.SENT, agreed.facts().getFirst());
      writer.onRefund(stream, entry, agreed.refund(), 0);
    }
    EntryFact last = agreed.facts().getLast();
    if (last.outcome().isEmpty()) {
      return;
    }
    last.delay().ifPresent(delay -> writer.onDelay(stream, entry, delay, /* isFinal= */ true));
    if (!last.reason().isEmpty()) {
      writer.onFailure(stream, entry, last.reason());
    }
    if (isOutgoing) {
      writer.onAnswer(stream, entry, agreed.unhandledEntry());
    } else if (last.outcome().get() == Outcome.EXECUTED) {
      // The index keeps an entry's first outcome, so only a retry can supersede a stored failure.
      writer.onRetried(stream, entry, last.transaction(), millis(last), /* isFinal= */ true);
    }
    writer.onFinal(
        stream,
        entry,
        List.of(last.outcome().get()),
        isOutgoing ? MessageStage.RECEIPT : MessageStage.EXECUTED,
        last.transaction(),
        millis(last));
  }

  private static long millis(EntryFact fact) {
    return TimeUnit.SECONDS.toMillis(fact.seconds());
  }
}
