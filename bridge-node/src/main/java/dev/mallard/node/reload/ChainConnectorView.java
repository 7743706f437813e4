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

/** Passes each call to the present {@link ChainConnector}. */
public final class ChainConnectorView implements ChainConnector {
  private final View<ChainConnector> view;

  public ChainConnectorView(View<ChainConnector> view) {
    this.view = view;
  }

  @Override
  public RsmId rsm() {
    return view.get(ChainConnector::rsm);
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return view.get(ChainConnector::heads);
  }

  @Override
  public ChainHeads headsWhileIdle(ChainHeads known) throws ChainUnavailableException {
    return view.get(present -> present.headsWhileIdle(known));
  }

  @Override
  public void expectFinalized(BlockRef stored) {
    view.run(present -> present.expectFinalized(stored));
  }

  @Override
  public Continuity continuity() {
    return view.get(ChainConnector::continuity);
  }

  @Override
  public void dropCaches() throws ChainUnavailableException {
    view.run(ChainConnector::dropCaches);
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return view.get(present -> present.start(stream));
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    return view.get(present -> present.readOutbox(stream, cursor, finalized, blocksMax));
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return view.get(present -> present.resume(stream, block, count, acc, finalized));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    return view.get(present -> present.inbox(stream, at));
  }

  @Override
  public InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    return view.get(present -> present.confirmInbox(incoming, finalized));
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return view.get(present -> present.settled(incoming, accepted));
  }

  @Override
  public void useStoredEntries(StoredEntries stored) {
    view.run(present -> present.useStoredEntries(stored));
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return view.get(present -> present.sentCount(outgoing, at));
  }

  @Override
  public Optional<ValidatorList> validators() {
    return view.optionalPart(ChainConnector::validators).map(ValidatorListView::new);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return view.get(present -> present.inboxEvents(incoming, fromBlock, toBlock));
  }

  @Override
  public Optional<ChainHistory> history() {
    return view.optionalPart(ChainConnector::history).map(ChainHistoryView::new);
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return view.get(present -> present.unfinal(fromBlock, latest));
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return view.get(present -> present.remoteStakeTable(source, epoch));
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return view.get(present -> present.believesUntil(source, at));
  }

  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return view.get(present -> present.recovery(incoming, at));
  }

  @Override
  public BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    return view.get(present -> present.believed(source, inbox));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return view.get(present -> present.firstEpoch(outgoing));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return view.get(present -> present.bundleLimits(outgoing));
  }

  @Override
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing) throws ChainUnavailableException {
    return view.get(present -> present.namedOutboxes(outgoing));
  }

  @Override
  public ValidatorDuties duties() {
    return new ValidatorDutiesView(view.part(ChainConnector::duties));
  }

  @Override
  public Optional<RoutineWork> routine() {
    return view.optionalPart(ChainConnector::routine).map(RoutineWorkView::new);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return new LieReportView(view.part(present -> present.report(signer, signed)));
  }

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return view.get(present -> present.mistakes(outgoing));
  }

  @Override
  public Optional<Funds> funds(BridgeAddress account, int chains) throws ChainUnavailableException {
    return view.get(present -> present.funds(account, chains));
  }

  @Override
  public String payee(BridgeAddress account) {
    return view.get(present -> present.payee(account));
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return view.get(present -> present.isAllReported(outgoing));
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return view.get(present -> present.receipted(outgoing, at));
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return new DeliverySubmitterView(view.part(present -> present.submitter(incoming)));
  }

  @Override
  public void onHeadHint(Runnable hint) {
    view.run(present -> present.onHeadHint(hint));
  }

  @Override
  public boolean hasEmptyBlocks() {
    return view.get(ChainConnector::hasEmptyBlocks);
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return view.get(ChainConnector::sendingProblem);
  }

  @Override
  public List<ChainConnector.Warning> warnings() {
    return view.get(ChainConnector::warnings);
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return view.get(present -> present.attach(peers));
  }

  @Override
  public boolean hasPrivatePayloads() {
    return view.get(ChainConnector::hasPrivatePayloads);
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return view.get(ChainConnector::endpoints);
  }

  @Override
  public int endpointQuorum() {
    return view.get(ChainConnector::endpointQuorum);
  }

  @Override
  public ChainHealth health() {
    return view.get(ChainConnector::health);
  }

  @Override
  public void close() {
    view.run(ChainConnector::close);
  }
}
