package dev.mallard.chain;

import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A bridge node's access to its local chain, or to another kind of replicated state machine. Unless
 * stated otherwise, calls block. They may be made from several worker threads, but never from an
 * event loop. Results have passed the checks that each method documents; beyond those, the chain's
 * RPC responses are untrusted.
 */
public interface ChainConnector extends AutoCloseable {
  /** Returns the chain's id. */
  RsmId rsm();

  /**
   * Returns the latest block and the latest finalized block. The finalized head does not move back,
   * unless {@link #continuity} is in doubt. If an endpoint's response is stale, the connector uses
   * a fresher endpoint, or reports the chain as unavailable.
   */
  ChainHeads heads() throws ChainUnavailableException;

  /**
   * Returns the heads for a caller that waits only for a new block, and not for finality. While the
   * latest block is unchanged, a connector may save requests by returning {@code known}.
   *
   * @param known the heads that the caller has read last
   */
  default ChainHeads headsWhileIdle(ChainHeads known) throws ChainUnavailableException {
    return heads();
  }

  /**
   * Gives the connector a finalized block that the node stored in an earlier run. Call it before
   * reading from the chain. From then on, the connector skips RPC endpoints whose chain lacks that
   * block. Never blocks.
   */
  default void expectFinalized(BlockRef stored) {}

  /**
   * Returns whether the blocks that {@link #heads} last returned descend from the finalized blocks
   * that this node saw earlier. A stream that was halted because a finalized block changed resumes
   * once the result is {@link Continuity.Confirmed} and {@link #readOutbox} accepts the stream's
   * cursor. Never blocks.
   */
  default Continuity continuity() {
    return new Continuity.Untracked();
  }

  /**
   * Forgets the responses that the connector has cached, because the node's follower makes no
   * progress. It must keep whatever safety or fees depend on, such as known finalized blocks, a
   * detected reorg, distrusted endpoints and pending transactions.
   */
  default void dropCaches() throws ChainUnavailableException {}

  /** Returns a stream's initial cursor: the Outbox's deployment block, with no entries sent. */
  OutboxCursor start(StreamId stream) throws ChainUnavailableException;

  /**
   * Reads a stream's entries from the cursor towards the finalized head. It verifies the entries by
   * recomputing the accumulator ([OUT-2]). If the new blocks contain no entries, it may leave the
   * cursor unchanged to save work; no entry is missed as a result.
   *
   * @param finalized a finalized head that {@link #heads} returned
   * @param blocksMax the maximum number of blocks with entries to return; the next call reads the
   *     rest
   */
  OutboxRead readOutbox(StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException;

  /**
   * Returns a cursor from which to continue reading after a checkpoint ([CATCH-2]). The checkpoint
   * states that entry {@code count} is in {@code block} and has accumulator {@code acc}; the chain
   * node may have pruned that block. Unless the returned cursor is already at the finalized head,
   * the checkpoint is unverified until {@link #readOutbox} has read from the cursor up to a
   * finalized head.
   *
   * @throws ChainUnavailableException if the chain is unreachable or contradicts the checkpoint, if
   *     the next entry is pruned, or if the connector does not support checkpoints
   */
  default OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    throw new ChainUnavailableException("chain " + rsm() + " does not support checkpoints");
  }

  /** Returns the Inbox's state of an incoming stream at a block, which is read by hash. */
  InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException;

  /**
   * Verifies the Inbox's state at the finalized head, before the node discards the bundles that the
   * state shows as executed ([GC-3]).
   *
   * @return the given state, or the correct state at the same block
   * @throws ChainUnavailableException if no state can be confirmed
   */
  default InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    return finalized;
  }

  /**
   * Returns the latest state of a stream up to which every entry has its outcome, at the block of
   * the given state. It differs from that state only if the Inbox accepts entries before it
   * executes them ([AVM-3]). The node fetches and keeps all later bundles.
   *
   * @param accepted a finalized state that {@link #inbox} returned
   */
  default InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return accepted;
  }

  /**
   * Gives the connector the node's stored incoming bundles, so that it can execute entries that the
   * Inbox has only accepted. It is called once, before {@link #submitter}. Never blocks.
   */
  default void useStoredEntries(StoredEntries stored) {}

  /**
   * Returns the number of entries sent on an outgoing stream up to a block. A connector may fetch
   * this count as part of {@link #inbox}; the result is empty unless the preceding call of that
   * method did so for the same block. The count is unverified, so use it only for warnings, and to
   * tell whether the stream is idle. Never blocks.
   */
  default OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return OptionalLong.empty();
  }

  /**
   * Returns a reader of the chain's validator sets that uses this connector's RPC endpoints; empty
   * if the connector does not support that.
   */
  default Optional<ValidatorList> validators() {
    return Optional.empty();
  }

  /**
   * Returns the Inbox's and the TokenBridge's events for an incoming stream and its reverse stream,
   * from {@code fromBlock} to {@code toBlock}, inclusive.
   */
  List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException;

  /**
   * Returns the reader with which the node fills the gaps of its message index. Without one, the
   * node reports the blocks that it has missed as pruned. Never blocks.
   */
  default Optional<ChainHistory> history() {
    return Optional.empty();
  }

  /**
   * Returns the entries that this chain has sent in the unfinalized blocks from {@code fromBlock}
   * to the latest. They are unverified and a reorg may remove them, so use them only for display
   * and never sign them. If the range is too large, only the newest blocks are covered. The list is
   * empty on chains with instant finality.
   */
  default List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return List.of();
  }

  /**
   * Returns the source's validator set of the given epoch, against which the Inbox verifies that
   * source's certificates. A connector may throw for any epoch other than the Inbox's current one.
   */
  StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException;

  /**
   * Returns the end of the trusting period of the source's validator set that the Inbox holds at a
   * block ([EPOCH-5]); empty if the set never expires.
   */
  default Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /**
   * Returns, as of a block, how often the Inbox's administrator has replaced the source's validator
   * set, and how far the Inbox was rewound ([EPOCH-9]).
   */
  default InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return InboxRecovery.NONE;
  }

  /**
   * Returns the remote validator set that the Inbox trusts in the given state. It may certify every
   * bundle that is not settled.
   */
  default BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    StakeTable table = remoteStakeTable(source, inbox.epoch());
    return new BelievedTable(
        new EpochStart(table, settled(new StreamId(source, rsm()), inbox).sequence() + 1),
        believesUntil(source, inbox.at()).map(Instant::toEpochMilli));
  }

  /**
   * Returns the local epoch in which an outgoing stream began. That epoch's validators certify the
   * stream's first entries.
   */
  default Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return Epoch.FIRST;
  }

  /**
   * Returns the limits at which an outgoing stream is split into bundles ([OUT-3]), read from
   * finalized state. The result never changes. A connector that cannot determine it throws instead
   * of guessing.
   */
  default BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return BundleLimits.V1;
  }

  /**
   * Returns the Outbox addresses that are part of the EIP-712 domains for attestations of a stream
   * and of its reverse ([CERT-1]), read from finalized state. Returns empty if the connection uses
   * domain version 1, which includes no Outbox. The result never changes. A connector that cannot
   * determine it throws instead of guessing.
   */
  default Optional<NamedOutboxes> namedOutboxes(StreamId outgoing)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /** Returns this node's periodic duties towards the stake registry, such as heartbeats. */
  default ValidatorDuties duties() {
    return before -> {};
  }

  /**
   * Returns the connector's one means of routine work, such as releasing payouts; empty if its
   * chain has none. Never blocks.
   */
  default Optional<RoutineWork> routine() {
    return Optional.empty();
  }

  /**
   * Returns a misbehaviour report that submits a local validator's signed statements as evidence
   * for slashing.
   *
   * @param signed one or more statements of the same outgoing stream
   */
  default LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return before -> LieReport.Stage.OPEN;
  }

  /**
   * Returns the configuration errors found by comparing this connector's configured addresses and
   * numbers with the contracts; empty if they agree. Each error names the faulty setting by its key
   * in the configuration's {@code chain} section.
   */
  default List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return List.of();
  }

  /**
   * Returns an account's native token balance for paying deliveries; empty if deliveries are free.
   *
   * @param chains the number of remote chains whose deliveries the account pays for
   */
  default Optional<Funds> funds(BridgeAddress account, int chains)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /**
   * Returns the address to which an operator sends native tokens for an account, in the chain's own
   * notation. Never blocks.
   */
  default String payee(BridgeAddress account) {
    return account.toString();
  }

  /**
   * Returns whether, at the latest block, receipts have reported the outcome of all messages of an
   * outgoing stream.
   */
  default boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return true;
  }

  /**
   * Returns how many entries of an outgoing stream the receipts up to a block show as executed; 0
   * if the connector does not report this number.
   */
  default long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return 0;
  }

  /** Returns the submitter that sends an incoming stream's deliveries with this node's key. */
  DeliverySubmitter submitter(StreamId incoming);

  /**
   * Registers a new-head notification: {@code hint} runs whenever the chain may have a new block.
   * It must be cheap and must not block. Notifications may be missed.
   */
  void onHeadHint(Runnable hint);

  /**
   * Returns whether the chain produces blocks even when there are no transactions. If it does not,
   * an old latest block does not mean that the chain has stalled. Never blocks.
   */
  default boolean hasEmptyBlocks() {
    return true;
  }

  /**
   * Returns the reason why this node's transactions are not mined; empty if no problem is known.
   * Never blocks.
   */
  default Optional<SendingProblem> sendingProblem() {
    return Optional.empty();
  }

  /**
   * A condition of the chain's contracts that needs an operator, though this node works.
   *
   * @param component the name of the health check that shows it
   */
  record Warning(String component, String detail, String remedy) {}

  /** Returns the warnings that the node's health shows. Never blocks. */
  default List<Warning> warnings() {
    return List.of();
  }

  /**
   * Gives the connector a channel to the connectors of this chain's other nodes. It is called
   * whenever the node's network starts, and the channel replaces any earlier one. Never blocks.
   *
   * @return the receiver of the other connectors' messages; empty if this connector exchanges none
   */
  default Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return Optional.empty();
  }

  /**
   * Returns whether payloads are confidential. If so, the node serves no bundles over REST, and
   * erases bundle bodies from its disk. An outbound body is erased once it is quacked and receipts
   * cover all its entries. An inbound body is erased once it is executed, but if the source has
   * contracts, the last executed bundle is kept as a checkpoint. Never blocks.
   */
  default boolean hasPrivatePayloads() {
    return false;
  }

  /**
   * Returns the state of each RPC URL, in order of preference; empty if the connector tracks none.
   * Never blocks.
   */
  default List<EndpointStatus> endpoints() {
    return List.of();
  }

  /** Returns how many of the {@link #endpoints} must respond for a read to succeed. */
  default int endpointQuorum() {
    return 1;
  }

  /** Returns the endpoint states and counters for status pages. */
  ChainHealth health();

  @Override
  void close();
}
