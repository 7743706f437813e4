package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.rows.DelayTable;
import dev.mallard.node.store.index.rows.RefundNote;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/** Converts reported facts into {@link MessageUpdate}s. */
abstract class UpdateWriter implements IndexWriter {
  private final TokenBridges tokenBridges;

  /** The block of the reported events, or 0 if it is unknown. */
  private final long block;

  /** The same as {@link #block} if that is not finalized, and otherwise 0. */
  private final long unfinalizedBlock;

  UpdateWriter(TokenBridges tokenBridges, long block) {
    this(tokenBridges, block, 0);
  }

  private UpdateWriter(TokenBridges tokenBridges, long block, long unfinalizedBlock) {
    this.tokenBridges = tokenBridges;
    this.block = block;
    this.unfinalizedBlock = unfinalizedBlock;
  }

  abstract void enqueue(MessageUpdate update);

  final TokenBridges tokenBridges() {
    return tokenBridges;
  }

  /** Collects the facts that a caller reports, without queuing them. */
  final MessageUpdate.Group collect(Consumer<IndexWriter> facts) {
    List<MessageUpdate> updates = new ArrayList<>();
    facts.accept(writerTo(updates::add, block, unfinalizedBlock));
    return new MessageUpdate.Group(List.copyOf(updates), new CompletableFuture<>());
  }

  @Override
  public IndexWriter inBlock(long number) {
    return writerTo(this::enqueue, number, 0);
  }

  @Override
  public IndexWriter inUnfinalizedBlock(long number) {
    return writerTo(this::enqueue, number, number);
  }

  private IndexWriter writerTo(Consumer<MessageUpdate> target, long number, long unfinalized) {
    return new UpdateWriter(tokenBridges, number, unfinalized) {
      @Override
      void enqueue(MessageUpdate update) {
        target.accept(update);
      }
    };
  }

  @Override
  public void onEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions) {
    enqueue(
        MessageUpdate.of(
            stream,
            sequence,
            epoch,
            entries,
            transactions,
            tokenBridges,
            sender -> tokenBridges.mayBeTransfer(stream, sender)));
  }

  @Override
  public void onOlderEntries(
      StreamId stream,
      long sequence,
      long epoch,
      List<OutboxEntry> entries,
      List<Hash32> transactions,
      long chainMillis) {
    MessageUpdate.Entries added =
        MessageUpdate.of(
            stream,
            sequence,
            epoch,
            entries,
            transactions,
            tokenBridges,
            sender -> tokenBridges.mayBeTransfer(stream, sender));
    enqueue(new MessageUpdate.OlderEntries(added.messages(), chainMillis));
  }

  @Override
  public void onTransfers(StreamId stream, List<OutboxEntry> entries) {
    enqueue(
        new MessageUpdate.Transfers(
            MessageUpdate.of(
                    stream, 0, 0, entries, List.of(), tokenBridges, tokenBridges.of(stream)::equals)
                .messages()));
  }

  @Override
  public void onBlocksUnread(StreamId stream) {
    enqueue(new MessageUpdate.BlocksUnread(stream));
  }

  @Override
  public void onDelay(StreamId stream, long index, TransferDelay delay, boolean isFinal) {
    enqueue(
        new MessageUpdate.Delay(
            new DelayTable.Delayed(new MessageId(stream, index), delay, block), isFinal));
  }

  @Override
  public void onDelayEnded(StreamId stream, long id, TransferDelay.State end, boolean isFinal) {
    enqueue(new MessageUpdate.DelayEnd(stream, id, new DelayTable.End(end, block), isFinal));
  }

  @Override
  public void onBlocksRead(StreamId stream, long firstBlock, long lastBlock) {
    enqueue(new MessageUpdate.BlocksRead(stream, firstBlock, lastBlock));
  }

  @Override
  public void onProgress(StreamId stream, String name, Bytes record) {
    enqueue(new MessageUpdate.Progress(stream, name, record.copy()));
  }

  @Override
  public void onAccounts(StreamId stream, long index, TransferAccounts accounts) {
    enqueueNote(stream, StageTable.REFUND_ACCOUNT, StageRange.note(index, accounts.refundTo()));
    if (!accounts.sender().isEmpty()) {
      enqueueNote(stream, StageTable.SENDER_ACCOUNT, StageRange.note(index, accounts.sender()));
    }
  }

  @Override
  public void onStage(
      StreamId stream, long firstIndex, long lastIndex, MessageStage stage, long wallMillis) {
    if (lastIndex >= firstIndex) {
      enqueue(new MessageUpdate.Stage(stream, firstIndex, lastIndex, stage, wallMillis));
    }
  }

  @Override
  public void onOutcomes(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long wallMillis) {
    StageRange range = StageRange.of(firstIndex, outcomes, transaction, wallMillis);
    enqueue(new MessageUpdate.Outcomes(stream, stage.code(), range.inBlock(unfinalizedBlock)));
  }

  @Override
  public void onFailure(StreamId stream, long index, Bytes reason) {
    int kept = Math.min(reason.size(), EntryFact.REASON_BYTES_MAX);
    enqueueNote(
        stream, StageTable.REASON, StageRange.note(index, reason.slice(0, kept), unfinalizedBlock));
  }

  @Override
  public void onFinal(
      StreamId stream,
      long firstIndex,
      List<Outcome> outcomes,
      MessageStage stage,
      Hash32 transaction,
      long chainMillis) {
    int kind = stage == MessageStage.RECEIPT ? StageTable.FINAL_RECEIPT : StageTable.FINAL;
    StageRange range = StageRange.of(firstIndex, outcomes, transaction, chainMillis);
    enqueue(new MessageUpdate.Outcomes(stream, kind, range.inBlock(block)));
  }

  @Override
  public void onRetried(
      StreamId stream, long index, Hash32 transaction, long chainMillis, boolean isFinal) {
    int kind = unfinalizedBlock > 0 ? StageTable.UNFINALIZED_RETRY : StageTable.RETRIED;
    StageRange retry = StageRange.retried(index, transaction, chainMillis, isFinal);
    enqueueNote(stream, kind, retry.inBlock(unfinalizedBlock));
  }

  @Override
  public void onFact(StreamId stream, long index, MessageStage stage, EntryFact fact) {
    enqueue(new MessageUpdate.Fact(stream, index, stage, fact));
  }

  @Override
  public void onAnswer(StreamId stream, long index, long entry) {
    enqueueNote(
        stream,
        StageTable.UNHANDLED_RESPONSE,
        StageRange.note(index, Bytes.ofUnsignedLong(entry), unfinalizedBlock));
  }

  @Override
  public void onRefund(StreamId stream, long index, EntryFact.Refund refund, long unhandledEntry) {
    enqueueNote(
        stream,
        StageTable.REFUND,
        StageRange.note(index, new RefundNote(refund, unhandledEntry).encode()));
  }

  @Override
  public void onRewound(StreamId stream, long count, boolean isIncoming) {
    enqueue(new MessageUpdate.Rewound(stream, count, isIncoming));
  }

  private void enqueueNote(StreamId stream, int kind, StageRange single) {
    enqueue(new MessageUpdate.Note(stream, kind, single));
  }
}
