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
 * One replicated state machine as its bridge nodes see it: the chain that this node runs beside.
 * All calls block and may be made from several worker threads, never from an event loop. All
 * answers have passed the checks named at each method; what the chain's RPC says is otherwise
 * untrusted.
 */
public interface ChainConnector extends AutoCloseable {
  /** Which chain. */
  RsmId rsm();

  /**
   * The newest and the newest finalized block. A finalized head never goes back: a stale answer of
   * one endpoint is passed over for a fresher one of another, or reported as unavailable.
   */
  ChainHeads heads() throws ChainUnavailableException;

  /**
   * Names a finalized block from the node's store, before anything is read. Endpoints whose chain
   * lacks the block are passed over from now on. Never blocks.
   */
  default void expectFinalized(BlockRef stored) {}

  /**
   * How the last {@link #heads} relate to the finalized blocks that this node knows. A stream that
   * was halted for a reorg resumes once this is confirmed, and {@link #readOutbox} confirms its
   * cursor too. Never blocks.
   */
  default Continuity continuity() {
    return new Continuity.Untracked();
  }

  /** Where a stream's reading starts: the Outbox's deployment block with nothing sent. */
  OutboxCursor start(StreamId stream) throws ChainUnavailableException;

  /**
   * Reads a stream from the cursor towards the finalized head, block by block by hash, checks
   * parent hashes and recomputes the accumulator ([OUT-2]). Where nothing was sent the cursor may
   * stay where it is for some blocks: that costs less, and loses nothing.
   *
   * @param finalized a head that {@link #heads} returned
   * @param blocksMax blocks with entries to return at the most; the rest is for the next call
   */
  OutboxRead readOutbox(StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException;

  /**
   * A cursor after entry {@code count}, which a checkpoint places in {@code block} with accumulator
   * {@code acc} ([CATCH-2]). That block may be pruned. The claim is proved only once {@link
   * #readOutbox} has led from the cursor to a finalized head, or if the cursor is at that head.
   *
   * @throws ChainUnavailableException also if the chain contradicts it, or the next entry is pruned
   */
  default OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    throw new ChainUnavailableException("chain " + rsm() + " does not support checkpoints");
  }

  /** The Inbox's state of an incoming stream at a block, read by hash. */
  InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException;

  /**
   * Checks the Inbox's state at the finalized head before the node forgets the bundles that it
   * calls executed ([GC-3]).
   *
   * @return that state, or the right one at the same block
   * @throws ChainUnavailableException if the chain confirms none
   */
  default InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    return finalized;
  }

  /**
   * The number of entries that a stream had at a block whose {@link #inbox} was just read, if that
   * came along. Unverified: only for warnings. Never blocks.
   */
  default OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return OptionalLong.empty();
  }

  /** The chain's validators, read through this connector's endpoints; empty if it cannot. */
  default Optional<ValidatorList> validators() {
    return Optional.empty();
  }

  /**
   * What the Inbox reported for an incoming stream and its reverse in blocks {@code from..to}, both
   * included.
   */
  List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException;

  /**
   * What this chain has sent to others from a block on to the newest one. It may still vanish, and
   * nobody has checked it: for display, never for anything that is signed. Of fewer blocks, the
   * newest, if that is too much at once. Empty where the chain's blocks are final at once.
   */
  default List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return List.of();
  }

  /**
   * The stake table by which the Inbox verifies certificates of that source: the counterpart's
   * validators.
   */
  StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException;

  /**
   * Until when the Inbox believes the validators of a source that it knows at a block ([EPOCH-5]);
   * empty where they count for ever.
   */
  default Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /** The replacements of the source's validator set up to a block ([EPOCH-9]). */
  default InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return InboxRecovery.NONE;
  }

  /** Whom the Inbox believes, as it stands at a block. */
  default BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    StakeTable table = remoteStakeTable(source, inbox.epoch());
    return new BelievedTable(
        new EpochStart(table, inbox.sequence() + 1),
        believesUntil(source, inbox.at()).map(Instant::toEpochMilli));
  }

  /** The epoch of this chain in which a stream began: its validators certify the first entries. */
  default Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return Epoch.FIRST;
  }

  /**
   * Where an outgoing stream is cut into bundles ([OUT-3]), from finalized state. The result never
   * changes; a connector that cannot establish it throws.
   */
  default BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return BundleLimits.V1;
  }

  /**
   * The Outboxes that attestations of a stream and its reverse name ([CERT-1]), from finalized
   * state; empty for the version 1 domain. The result never changes; a connector that cannot
   * establish it throws.
   */
  default Optional<NamedOutboxes> namedOutboxes(StreamId outgoing)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /** What this node owes the list of this chain's validators. */
  default ValidatorDuties duties() {
    return before -> {};
  }

  /**
   * Has a validator of this chain judged for what it signed.
   *
   * @param signed statements of one stream that leaves this chain; at least one
   */
  default LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return before -> LieReport.Stage.OPEN;
  }

  /**
   * What the contracts contradict of the addresses and numbers that this connector was given; empty
   * if they agree. The keys are those of the configuration's section {@code chain}.
   */
  default List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return List.of();
  }

  /**
   * What an account can pay deliveries with; empty where they cost nothing.
   *
   * @param chains whose messages it pays for
   */
  default Optional<Funds> funds(BridgeAddress account, int chains)
      throws ChainUnavailableException {
    return Optional.empty();
  }

  /**
   * Whether the chain knows that all messages of a stream were executed, by their receipts, in the
   * newest block.
   */
  default boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return true;
  }

  /**
   * How many entries of a stream are known to be executed, by the receipts up to a block; 0 where
   * the chain does not count them.
   */
  default long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return 0;
  }

  /** Submits deliveries of an incoming stream with this node's key. */
  DeliverySubmitter submitter(StreamId incoming);

  /**
   * Runs {@code hint} (cheap, not blocking) whenever the chain may have moved; a hint may be
   * missed.
   */
  void onHeadHint(Runnable hint);

  /**
   * False where blocks exist only for transactions, so that an old head is normal. Never blocks.
   */
  default boolean hasEmptyBlocks() {
    return true;
  }

  /** Why this node's transactions are not mined; empty if nothing is known. Never blocks. */
  default Optional<SendingProblem> sendingProblem() {
    return Optional.empty();
  }

  /**
   * Hands over the channel to the connectors of this chain's other nodes. Called whenever the
   * node's network starts; the channel replaces any earlier one. Never blocks.
   *
   * @return the receiver of their messages; empty if this connector exchanges none
   */
  default Optional<PeerChannel.Receiver> attach(PeerChannel peers) {
    return Optional.empty();
  }

  /**
   * Whether payloads are confidential. The node then serves no bundles over REST, and erases each
   * body once it is executed here, or {@link #receipted} by its destination. Never blocks.
   */
  default boolean hasPrivatePayloads() {
    return false;
  }

  /** The state of each RPC URL, in order of preference; empty if none is kept. Never blocks. */
  default List<EndpointStatus> endpoints() {
    return List.of();
  }

  /** Endpoint states and counters. */
  ChainHealth health();

  @Override
  void close();
}
