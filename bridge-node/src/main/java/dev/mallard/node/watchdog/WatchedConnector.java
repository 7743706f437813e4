package dev.mallard.node.watchdog;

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

/** The follower's view of the connector, in which every method that may block is a watched call. */
final class WatchedConnector implements ChainConnector {
  private final WatchedPart part;
  private final ChainConnector chain;

  WatchedConnector(WatchedPart part, ChainConnector chain) {
    this.part = part;
    this.chain = chain;
  }

  @Override
  public RsmId rsm() {
    return chain.rsm();
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return part.call("the chain's heads", chain::heads);
  }

  @Override
  public ChainHeads headsWhileIdle(ChainHeads known) throws ChainUnavailableException {
    return part.call("the chain's heads", () -> chain.headsWhileIdle(known));
  }

  @Override
  public void expectFinalized(BlockRef stored) {
    chain.expectFinalized(stored);
  }

  @Override
  public Continuity continuity() {
    return chain.continuity();
  }

  @Override
  public void dropCaches() throws ChainUnavailableException {
    var _ =
        part.call(
            "the connector to drop its caches",
            () -> {
              chain.dropCaches();
              return true;
            });
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return part.call("the Outbox's first block", () -> chain.start(stream));
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    return part.call(
        "the Outbox's entries", () -> chain.readOutbox(stream, cursor, finalized, blocksMax));
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return part.call(
        "the Outbox at a checkpoint", () -> chain.resume(stream, block, count, acc, finalized));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    return part.call("the Inbox's state", () -> chain.inbox(stream, at));
  }

  @Override
  public InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    return part.call("the Inbox's state", () -> chain.confirmInbox(incoming, finalized));
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return part.call("the Inbox's state", () -> chain.settled(incoming, accepted));
  }

  @Override
  public void useStoredEntries(StoredEntries stored) {
    chain.useStoredEntries(stored);
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return chain.sentCount(outgoing, at);
  }

  @Override
  public Optional<ValidatorList> validators() {
    return chain.validators();
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return part.call("the Inbox's events", () -> chain.inboxEvents(incoming, fromBlock, toBlock));
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return part.call("unfinalized entries", () -> chain.unfinal(fromBlock, latest));
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return part.call("a remote validator set", () -> chain.remoteStakeTable(source, epoch));
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return part.call("a remote validator set", () -> chain.believesUntil(source, at));
  }

  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return part.call("the Inbox's state", () -> chain.recovery(incoming, at));
  }

  @Override
  public BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    return part.call("a remote validator set", () -> chain.believed(source, inbox));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return part.call("the stream's parameters", () -> chain.firstEpoch(outgoing));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return part.call("the stream's parameters", () -> chain.bundleLimits(outgoing));
  }

  @Override
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing) throws ChainUnavailableException {
    return part.call("the stream's parameters", () -> chain.namedOutboxes(outgoing));
  }

  @Override
  public ValidatorDuties duties() {
    return chain.duties();
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return chain.report(signer, signed);
  }

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return part.call("the contracts' settings", () -> chain.mistakes(outgoing));
  }

  @Override
  public Optional<Funds> funds(BridgeAddress account, int chains) throws ChainUnavailableException {
    return part.call("the account's balance", () -> chain.funds(account, chains));
  }

  @Override
  public String payee(BridgeAddress account) {
    return chain.payee(account);
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return part.call("the Outbox's receipts", () -> chain.isAllReported(outgoing));
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return part.call("the Outbox's receipts", () -> chain.receipted(outgoing, at));
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    return chain.submitter(incoming);
  }

  @Override
  public void onHeadHint(Runnable hint) {
    chain.onHeadHint(hint);
  }

  @Override
  public boolean hasEmptyBlocks() {
    return chain.hasEmptyBlocks();
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return chain.sendingProblem();
  }

  @Override
  public List<Warning> warnings() {
    return chain.warnings();
  }

  @Override
  public Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return chain.attach(peers);
  }

  @Override
  public boolean hasPrivatePayloads() {
    return chain.hasPrivatePayloads();
  }

  @Override
  public Optional<ChainHistory> history() {
    return chain.history();
  }

  @Override
  public Optional<RoutineWork> routine() {
    return chain.routine();
  }

  @Override
  public int endpointQuorum() {
    return chain.endpointQuorum();
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return chain.endpoints();
  }

  @Override
  public ChainHealth health() {
    return chain.health();
  }

  @Override
  public void close() {
    chain.close();
  }
}
