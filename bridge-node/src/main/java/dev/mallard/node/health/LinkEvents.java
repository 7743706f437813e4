package dev.mallard.node.health;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Outcome;
import dev.mallard.family.model.traits.ChainTraits;
import dev.mallard.follow.EventPosition;
import dev.mallard.follow.LinkListener;
import dev.mallard.replica.destination.DestinationStream;
import dev.mallard.replica.source.SourceStream;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.StreamId;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageStage;
import dev.mallard.store.kv.StoreException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the follower's events for one remote chain to the pair of streams, the chain status
 * and the message index. The methods about the Inbox's events run on the event worker, and the
 * others on the follower's thread.
 */
final class LinkEvents implements LinkListener {
  private static final Logger LOG = LoggerFactory.getLogger(LinkEvents.class);

  private final StreamId outgoing;
  private final StreamId incoming;
  private final MessageIndex index;
  private final ChainStatus chainStatus;
  private final Consumer<BelievedTable> onTrusted;
  private final EventPosition position;
  private final NodeClock clock;
  private final LinkMonitor monitor;
  private final PruningHealth pruning;
  private final SourceStream source;
  private final DestinationStream destination;
  private final DelayedTransfers delays;
  private final DelayedTransfers finalDelays;
  private final RetryableMessages retryable;
  private final ChainTraits traits;
  private final EarlyReceipts earlyReceipts = new EarlyReceipts(this::recordReceipt);

  /** The Inbox's entry count at the finalized block. */
  private volatile long acceptedCount;

  /**
   * The block of the newest finalized response. A node that catches up reads such blocks again as
   * latest blocks, and must not record a failure again after its retry.
   */
  private long finalAnswerBlock = -1;

  /**
   * Loads the delayed transfers and retryable messages from the message index, with blocking I/O.
   *
   * @throws StoreException if the index cannot be read
   */
  LinkEvents(
      LinkMonitor monitor,
      MessageIndex index,
      Consumer<BelievedTable> onTrusted,
      EventPosition position,
      ChainStatus chainStatus,
      ChainTraits traits,
      NodeClock clock)
      throws StoreException {
    this.monitor = monitor;
    this.source = monitor.replica().source();
    this.destination = monitor.replica().destination();
    this.outgoing = source.stream();
    this.incoming = destination.stream();
    this.index = index;
    this.onTrusted = onTrusted;
    this.position = position;
    this.traits = traits;
    this.clock = clock;
    this.pruning = monitor.pruning();

    this.chainStatus = chainStatus;
    List<StreamId> both = List.of(outgoing, incoming);
    this.delays = new DelayedTransfers(index, both, /* isFinal= */ false);
    this.finalDelays = new DelayedTransfers(index, both, /* isFinal= */ true);
    this.retryable = new RetryableMessages(index, incoming, clock.wallMillis());
  }

  @Override
  public boolean isReadWanted() {
    return source.isReadWanted();
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    chainStatus.onProgress(outgoing);
    monitor.onRead(progress.blocks());
    source.onOutbox(progress);
  }

  @Override
  public void onOutboxConsistent() {
    chainStatus.onProgress(outgoing);
  }

  @Override
  public void onSent(long count) {
    monitor.onSent(count);
  }

  @Override
  public void onFinalityRestored() {
    source.onFinalityRestored();
  }

  @Override
  public void onUnconfirmedInbox(InboxState latest) {
    pruning.onFinalizedState();
    destination.onLatestInbox(latest);
  }

  @Override
  public void onSuspect(String reason) {
    chainStatus.onSuspect(outgoing, reason, clock.nowMillis());
    // Debug level suffices: the chain's health check fails if the reads stay inconsistent.
    LOG.debug("stream {}: inconsistent Outbox read, will retry: {}", outgoing, reason);
  }

  @Override
  public void onBehind(BlockRef readTo) {
    chainStatus.onBehind(readTo);
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {
    chainStatus.restores().onLocalSymptom("block " + expected + " was replaced by " + found);
    source.onFinalityBroken(expected, found);
  }

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {
    pruning.onFinalizedState();
    acceptedCount = finalized.count();
    destination.onInbox(latest, finalized);
  }

  @Override
  public void onPendingInbox(InboxState latest, InboxState finalized, InboxState settled) {
    pruning.onFinalizedState();
    acceptedCount = finalized.count();
    destination.onInbox(latest, finalized, settled);
  }

  @Override
  public void onLatestInbox(InboxState latest, String reason) {
    pruning.onMissingState(reason, clock.nowMillis());
    destination.onLatestInbox(latest);
  }

  @Override
  public void onInboxEpoch(BelievedTable trusted) {
    trusted
        .untilMillis()
        .ifPresent(end -> chainStatus.onTrustedUntil(incoming.source(), Instant.ofEpochMilli(end)));
    destination.onInboxEpoch(trusted);
    onTrusted.accept(trusted);
  }

  /**
   * Returns whether events must be read even from blocks without a delivery. That is the case while
   * a token transfer is delayed or a failed message can be retried, because the release or retry
   * can occur in any block.
   */
  @Override
  public boolean isAwaitingEvents() {
    return delays.isAnyOpen() || finalDelays.isAnyOpen() || retryable.isAnyOpen(clock.wallMillis());
  }

  @Override
  public boolean hasRangeQueries() {
    return traits.capabilities().hasRangeQueries();
  }

  @Override
  public void onEventsRead(long nextBlock) {
    chainStatus.events(outgoing).onRead();
    position.onRead(nextBlock);
  }

  @Override
  public void onEventsUnavailable(String reason) {
    chainStatus.events(outgoing).onUnavailable(reason, clock.nowMillis());
  }

  @Override
  public void onEventBacklog(long blocks) {
    chainStatus.events(outgoing).onBacklog(blocks, clock.nowMillis());
  }

  @Override
  public boolean isSweepWanted() {
    return traits.capabilities().hasRangeQueries() && retryable.isAnyUnhandled();
  }

  @Override
  public void onSettled(long count) {
    earlyReceipts.onSettled(count);
  }

  @Override
  public void onInboxEvents(List<InboxEvent> events) {
    long wall = clock.wallMillis();
    for (InboxEvent event : events) {
      switch (event) {
        case InboxEvent.Delivered delivered -> {
          if (delivered.sequence() > 0) {
            destination.onDelivered(delivered.sequence(), delivered.submitter());
          }
        }
        case InboxEvent.EntryFailed failed -> {
          index.onFailure(incoming, failed.index(), failed.reason());
          retryable.onFailed(failed.index(), wall);
        }
        case InboxEvent.Retried retry -> onRetried(retry, /* isFinal= */ false);
        case InboxEvent.ReceiptReceived receipt ->
            chainStatus.onReceipt(outgoing, receipt.firstIndex() + receipt.outcomes().size() - 1);
        case InboxEvent.AnswerReceived answer -> {
          LOG.info(
              "stream {}: the sender of message {} received its outcome: {}",
              outgoing,
              answer.index(),
              answer.outcome());
          if (answer.outcome() == Outcome.FAILED) {
            index.onFailure(outgoing, answer.index(), answer.answer());
          }
        }
        case InboxEvent.TransferDelayed delayed ->
            delays.onDelayed(messageOf(delayed), delayed.delay());
        case InboxEvent.DelayEnded ended -> delays.onEnded(ended.id(), ended.end());
      }
      recordOutcomes(event, wall);
    }
  }

  /**
   * Returns the message of a delayed transfer. A refund belongs to an outgoing message, and a
   * payout to an incoming message.
   */
  private MessageId messageOf(InboxEvent.TransferDelayed delayed) {
    return new MessageId(delayed.isRefund() ? outgoing : incoming, delayed.index());
  }

  /** Records the outcomes again. The index keeps those that it already has. */
  @Override
  public void onRereadEvents(List<InboxEvent> events) {
    for (InboxEvent event : events) {
      // A reader must never see an outcome without the delay that precedes it.
      if (event instanceof InboxEvent.TransferDelayed delayed) {
        finalDelays.onDelayed(messageOf(delayed), delayed.delay());
      }
      recordOutcomes(event, clock.wallMillis());
    }
  }

  private void recordOutcomes(InboxEvent event, long wall) {
    switch (event) {
      case InboxEvent.Delivered delivered when !delivered.outcomes().isEmpty() ->
          index.onOutcomes(
              incoming,
              delivered.firstIndex(),
              delivered.outcomes(),
              MessageStage.EXECUTED,
              event.transaction(),
              wall);
      case InboxEvent.ReceiptReceived receipt when !traits.capabilities().executesInAnyOrder() ->
          index.onOutcomes(
              outgoing,
              receipt.firstIndex(),
              receipt.outcomes(),
              MessageStage.RECEIPT,
              event.transaction(),
              wall);
      case InboxEvent.AnswerReceived answer -> {
        if (!answer.handled() && answer.block().ref().number() > finalAnswerBlock) {
          retryable.onReceiptUnhandled(answer.index(), answer.entry(), wall);
        }
        index.onOutcomes(
            outgoing,
            answer.index(),
            List.of(answer.outcome()),
            MessageStage.RECEIPT,
            event.transaction(),
            wall);
      }
      default -> {}
    }
  }

  @Override
  public void onFinalEvents(List<InboxEvent> events) {
    for (InboxEvent event : events) {
      switch (event) {
        case InboxEvent.Delivered delivered ->
            onFinal(
                incoming,
                delivered.firstIndex(),
                delivered.outcomes(),
                MessageStage.EXECUTED,
                delivered);
        case InboxEvent.EntryFailed failed ->
            index.onFailure(incoming, failed.index(), failed.reason());
        case InboxEvent.Retried retry -> {
          onRetried(retry, /* isFinal= */ true);
          retryable.onRetryFinalized(retry.index());
        }
        case InboxEvent.ReceiptReceived receipt when traits.capabilities().executesInAnyOrder() ->
            earlyReceipts.add(receipt, acceptedCount);
        case InboxEvent.ReceiptReceived receipt ->
            onFinal(
                outgoing, receipt.firstIndex(), receipt.outcomes(), MessageStage.RECEIPT, receipt);
        case InboxEvent.AnswerReceived answer -> {
          onFinal(
              outgoing, answer.index(), List.of(answer.outcome()), MessageStage.RECEIPT, answer);
          finalAnswerBlock = answer.block().ref().number();
          // Only a finalized retry counts: the destination's nodes never drop a reported receipt.
          if (answer.handled()) {
            retryable.onReceiptHandled(answer.index(), answer.entry());
            retryable.onRetryFinalized(answer.entry());
          }
        }
        case InboxEvent.TransferDelayed delayed ->
            finalDelays.onDelayed(messageOf(delayed), delayed.delay());
        case InboxEvent.DelayEnded ended -> finalDelays.onEnded(ended.id(), ended.end());
      }
    }
  }

  private void recordReceipt(InboxEvent.ReceiptReceived run) {
    MessageStage stage = MessageStage.RECEIPT;
    index.onOutcomes(
        outgoing, run.firstIndex(), run.outcomes(), stage, run.transaction(), clock.wallMillis());
    onFinal(outgoing, run.firstIndex(), run.outcomes(), stage, run);
  }

  private void onFinal(
      StreamId stream, long first, List<Outcome> outcomes, MessageStage stage, InboxEvent event) {
    if (!outcomes.isEmpty()) {
      index.onFinal(stream, first, outcomes, stage, event.transaction(), chainMillis(event));
    }
  }

  private static long chainMillis(InboxEvent event) {
    return TimeUnit.SECONDS.toMillis(event.block().timestampSeconds());
  }

  private void onRetried(InboxEvent.Retried retry, boolean isFinal) {
    index.onRetried(incoming, retry.index(), retry.transaction(), chainMillis(retry), isFinal);
  }
}
