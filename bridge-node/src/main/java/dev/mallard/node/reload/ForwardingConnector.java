package dev.mallard.node.reload;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.PeerChannel;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Passes every call to another connector: through {@link #request} if the call may block, and
 * through {@link #get} otherwise.
 */
public abstract class ForwardingConnector implements ChainConnector {
  /** Makes a call that does not block. */
  protected abstract <R> R get(Function<ChainConnector, R> call);

  /**
   * Makes a call that may block.
   *
   * @param subject describes the requested data, for logs and error messages
   */
  protected abstract <R> R request(
      String subject, View.Call<ChainConnector, R, ChainUnavailableException> call)
      throws ChainUnavailableException;

  private void run(Consumer<ChainConnector> action) {
    var _ =
        get(chain -> {
          action.accept(chain);
          return true;
        });
  }

  @Override
  public RsmId rsm() {
    return get(ChainConnector::rsm);
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return request("the chain's heads", ChainConnector::heads);
  }

  @Override
  public ChainHeads headsWhileIdle(ChainHeads known) throws ChainUnavailableException {
    return request("the chain's heads", chain -> chain.headsWhileIdle(known));
  }

  @Override
  public void expectFinalized(BlockRef stored) {
    run(chain -> chain.expectFinalized(stored));
  }

  @Override
  public Continuity continuity() {
    return get(ChainConnector::continuity);
  }

  @Override
  public void dropCaches() throws ChainUnavailableException {
    var _ =
        request(
            "the connector to drop its caches",
            chain -> {
              chain.dropCaches();
              return true;
            });
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return request("the Outbox's first block", chain -> chain.start(stream));
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    return request(
        "the Outbox's entries", chain -> chain.readOutbox(stream, cursor, finalized, blocksMax));
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return request(
        "the Outbox at a checkpoint", chain -> chain.resume(stream, block, count, acc, finalized));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    return request("the Inbox's state", chain -> chain.inbox(stream, at));
  }

  @Override
  public InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    return request("the Inbox's state", chain -> chain.confirmInbox(incoming, finalized));
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return request("the Inbox's state", chain -> chain.settled(incoming, accepted));
  }

  @Override
  public void useStoredEntries(StoredEntries stored) {
    run(chain -> chain.useStoredEntries(stored));
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return get(chain -> chain.sentCount(outgoing, at));
  }

  @Override
  public Optional<ValidatorList> validators() {
    return get(ChainConnector::validators);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return request("the Inbox's events", chain -> chain.inboxEvents(incoming, fromBlock, toBlock));
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return request("unfinalized entries", chain -> chain.unfinal(fromBlock, latest));
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return request("a remote validator set", chain -> chain.remoteStakeTable(source, epoch));
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return request("a remote validator set", chain -> chain.believesUntil(source, at));
  }

  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return request("the Inbox's state", chain -> chain.recovery(incoming, at));
  }

  @Override
  public BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    return request("a remote validator set", chain -> chain.believed(source, inbox));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return request("the stream's parameters", chain -> chain.firstEpoch(outgoing));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return request("the stream's parameters", chain -> chain.bundleLimits(outgoing));
  }

  @Override
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing) throws ChainUnavailableException {
    return request("the stream's parameters", chain -> chain.namedOutboxes(outgoing));
  }

  @Override
  public ValidatorDuties duties() {
    return get(ChainConnector::duties);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return get(chain -> chain.report(signer, signed));
  }

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return request("the contracts' settings", chain -> chain.mistakes(outgoing));
  }

  @Override
  public Optional<Funds> funds(BridgeAddress account, int chains) throws ChainUnavailableException {
    return request("the account's balance", chain -> chain.funds(account, chains));
  }

  @Override
  public String payee(BridgeAddress account) {
    return get(chain -> chain.payee(account));
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return request("the Outbox's receipts", chain -> chain.isAllReported(outgoing));
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return request("the Outbox's receipts", chain -> chain.receipted(outgoing, at));
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return get(chain -> chain.submitter(incoming));
  }

  @Override
  public void onHeadHint(Runnable hint) {
    run(chain -> chain.onHeadHint(hint));
  }

  @Override
  public boolean hasEmptyBlocks() {
    return get(ChainConnector::hasEmptyBlocks);
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return get(ChainConnector::sendingProblem);
  }

  @Override
  public List<Warning> warnings() {
    return get(ChainConnector::warnings);
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return get(chain -> chain.attach(peers));
  }

  @Override
  public boolean hasPrivatePayloads() {
    return get(ChainConnector::hasPrivatePayloads);
  }

  @Override
  public Optional<ChainHistory> history() {
    return get(ChainConnector::history);
  }

  @Override
  public Optional<RoutineWork> routine() {
    return get(ChainConnector::routine);
  }

  @Override
  public int endpointQuorum() {
    return get(ChainConnector::endpointQuorum);
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return get(ChainConnector::endpoints);
  }

  @Override
  public ChainHealth health() {
    return get(ChainConnector::health);
  }

  @Override
  public void close() {
    run(ChainConnector::close);
  }
}
