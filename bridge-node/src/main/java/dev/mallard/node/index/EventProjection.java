package dev.mallard.node.index;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Turns the local chain's events about one remote chain into updates of the message index. The
 * follower and the backfill share it, so the stored data does not depend on when a block is read.
 *
 * @param executesInAnyOrder whether the local Inbox may execute entries out of order, as on
 *     Algorand; see {@link EarlyReceipts}
 */
record EventProjection(StreamId incoming, boolean executesInAnyOrder) {
  /**
   * Stands in for the time at which the follower saw an event, if only the backfill has read that
   * event.
   */
  static final long UNSEEN = -1;

  /** Records an event that a reorg can still undo, with the time at which this node saw it. */
  void applyUnfinalized(IndexWriter index, InboxEvent event, long wallMillis) {
    if (!(executesInAnyOrder && event instanceof InboxEvent.ReceiptReceived)) {
      IndexWriter inBlock = index.inUnfinalizedBlock(block(event));
      new Facts(inBlock, event, wallMillis, /* isFinal= */ false).write(incoming);
    }
  }

  /**
   * Records an event of a finalized block.
   *
   * @param wallMillis the time at which the follower saw it, or {@link #UNSEEN}
   */
  void applyFinalized(IndexWriter index, InboxEvent event, long wallMillis) {
    IndexWriter inBlock = index.inBlock(block(event));
    new Facts(inBlock, event, wallMillis, /* isFinal= */ true).write(incoming);
  }

  static long block(InboxEvent event) {
    return event.block().ref().number();
  }

  static long millis(BlockHead block) {
    return TimeUnit.SECONDS.toMillis(block.timestampSeconds());
  }

  private record Facts(IndexWriter index, InboxEvent event, long wallMillis, boolean isFinal) {
    void write(StreamId incoming) {
      StreamId outgoing = incoming.reverse();
      switch (event) {
        case InboxEvent.Delivered delivered ->
            outcomes(incoming, delivered.firstIndex(), delivered.outcomes(), MessageStage.EXECUTED);
        case InboxEvent.EntryFailed failed ->
            index.onFailure(incoming, failed.index(), failed.reason());
        case InboxEvent.Retried retry ->
            index.onRetried(
                incoming, retry.index(), retry.transaction(), millis(retry.block()), isFinal);
        case InboxEvent.ReceiptReceived receipt ->
            outcomes(outgoing, receipt.firstIndex(), receipt.outcomes(), MessageStage.RECEIPT);
        case InboxEvent.AnswerReceived answer -> response(outgoing, answer);
        case InboxEvent.TransferDelayed delayed ->
            index.onDelay(
                delayed.isRefund() ? outgoing : incoming,
                delayed.index(),
                delayed.delay(),
                isFinal);
        case InboxEvent.DelayEnded paid when paid.refundedIndex().isPresent() -> {
          if (isFinal) {
            index.onRefund(outgoing, paid.refundedIndex().getAsLong(), Refund.PAID, 0);
          }
        }
        case InboxEvent.DelayEnded ended ->
            index.onDelayEnded(incoming, ended.id(), ended.end(), isFinal);
      }
    }

    private void response(StreamId outgoing, InboxEvent.AnswerReceived answer) {
      if (answer.outcome() == Outcome.FAILED) {
        index.onFailure(outgoing, answer.index(), answer.answer());
      }
      if (!answer.handled()) {
        index.onAnswer(outgoing, answer.index(), answer.entry());
      } else if (isFinal) {
        // Record a response as handled only once its block is finalized. That lets this node report
        // the receipt to the destination's nodes, which would keep it even after a reorg.
        index.onAnswer(outgoing, answer.index(), 0);
      }
      outcomes(outgoing, answer.index(), List.of(answer.outcome()), MessageStage.RECEIPT);
    }

    private void outcomes(StreamId stream, long first, List<Outcome> outcomes, MessageStage stage) {
      if (outcomes.isEmpty()) {
        return;
      }
      if (wallMillis != UNSEEN) {
        index.onOutcomes(stream, first, outcomes, stage, event.transaction(), wallMillis);
      }
      if (isFinal) {
        index.onFinal(stream, first, outcomes, stage, event.transaction(), millis(event.block()));
      }
    }
  }
}
