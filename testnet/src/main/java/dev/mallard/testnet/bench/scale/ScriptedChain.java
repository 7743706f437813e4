package dev.mallard.testnet.bench.scale;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import dev.mallard.testnet.bench.cluster.BatchLog;
import dev.mallard.testnet.sim.forward.StubSubmitter;
import java.util.List;

/**
 * A node's chain connector, backed by {@link ScriptedBlocks}. Blocks are final immediately. The
 * benchmark decides when a bundle is executed, so the node assembles deliveries but they have no
 * effect.
 */
record ScriptedChain(RsmId rsm, Layout layout, ScriptedBlocks blocks)
    implements ChainConnector, ValidatorList {

  @Override
  public ChainHeads heads() {
    BlockHead newest = BatchLog.head(blocks.newest());
    return new ChainHeads(newest, newest);
  }

  @Override
  public OutboxCursor start(StreamId stream) {
    return new OutboxCursor(BatchLog.head(0).ref(), 0, Hash32.ZERO);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax) {
    return blocks.outbox(stream).read(cursor, finalized.ref().number(), blocksMax);
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) {
    long sequence = blocks.executed(stream, at.number());
    ScriptedOutbox sent = blocks.outbox(stream);
    return new InboxState(at, sent.count(sequence), sequence, Epoch.FIRST, sent.acc(sequence));
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock) {
    return List.of();
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) {
    return layout.registry(source).table();
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new StubSubmitter(new Submission.AlreadyDelivered(), hasEmptyBlocks());
  }

  @Override
  public boolean hasEmptyBlocks() {
    return false;
  }

  @Override
  public void onHeadHint(Runnable listener) {
    blocks.onBlock(listener);
  }

  @Override
  public ChainHealth health() {
    return new ChainHealth(List.of(), 0);
  }

  @Override
  public Registry read() {
    return layout.registry(rsm);
  }

  @Override
  public StakeTable table(Epoch epoch) {
    return read().table();
  }

  @Override
  public boolean isBonded(BridgeAddress key) {
    return read().table().indexOf(key).isPresent();
  }

  @Override
  public void close() {
    // The blocks are shared by the whole process, so there is nothing to release.
  }
}
