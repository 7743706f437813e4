package dev.mallard.testnet.sim.forward;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.PeerChannel;
import dev.mallard.chain.StoredEntries;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A connector that forwards calls to a delegate. Subclasses override the methods that they observe
 * or alter.
 */
public class ForwardingConnector implements ChainConnector {
  private final ChainConnector delegate;

  protected ForwardingConnector(ChainConnector delegate) {
    this.delegate = delegate;
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return delegate.heads();
  }

  @Override
  public Continuity continuity() {
    return delegate.continuity();
  }

  @Override
  public RsmId rsm() {
    return delegate.rsm();
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return delegate.start(stream);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    return delegate.readOutbox(stream, cursor, finalized, blocksMax);
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    return delegate.inbox(stream, at);
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return delegate.settled(incoming, accepted);
  }

  @Override
  public void useStoredEntries(StoredEntries stored) {
    delegate.useStoredEntries(stored);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return delegate.inboxEvents(incoming, fromBlock, toBlock);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return delegate.believesUntil(source, at);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return delegate.remoteStakeTable(source, epoch);
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return delegate.submitter(incoming);
  }

  @Override
  public void onHeadHint(Runnable hint) {
    delegate.onHeadHint(hint);
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return delegate.attach(peers);
  }

  @Override
  public boolean hasPrivatePayloads() {
    return delegate.hasPrivatePayloads();
  }

  @Override
  public Optional<ChainHistory> history() {
    return delegate.history();
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return delegate.receipted(outgoing, at);
  }

  @Override
  public String payee(BridgeAddress account) {
    return delegate.payee(account);
  }

  @Override
  public List<Warning> warnings() {
    return delegate.warnings();
  }

  @Override
  public ChainHealth health() {
    return delegate.health();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
