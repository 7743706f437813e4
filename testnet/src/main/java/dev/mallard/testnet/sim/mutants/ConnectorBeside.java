package dev.mallard.testnet.sim.mutants;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.PeerChannel;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Hands everything on to a connector; to be wrong in one thing. */
class ConnectorBeside implements ChainConnector {
  private final ChainConnector sound;

  ConnectorBeside(ChainConnector sound) {
    this.sound = sound;
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return sound.heads();
  }

  @Override
  public RsmId rsm() {
    return sound.rsm();
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return sound.start(stream);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    return sound.readOutbox(stream, cursor, finalized, blocksMax);
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    return sound.inbox(stream, at);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return sound.inboxEvents(incoming, fromBlock, toBlock);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return sound.believesUntil(source, at);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return sound.remoteStakeTable(source, epoch);
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return sound.submitter(incoming);
  }

  @Override
  public void onHeadHint(Runnable hint) {
    sound.onHeadHint(hint);
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return sound.attach(peers);
  }

  @Override
  public boolean hasPrivatePayloads() {
    return sound.hasPrivatePayloads();
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return sound.receipted(outgoing, at);
  }

  @Override
  public ChainHealth health() {
    return sound.health();
  }

  @Override
  public void close() {
    sound.close();
  }
}
