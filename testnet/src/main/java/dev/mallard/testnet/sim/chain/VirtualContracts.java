package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TableUpdate;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The contracts that one chain has for one remote chain: an Outbox, an Inbox and the application
 * that uses both. The chain executes blocks against them, and undoes blocks in a reorg. Clients
 * call {@link #send}. The simulator's checkers read the state directly, without RPC faults; it is
 * that of the latest block unless a method says otherwise.
 */
public final class VirtualContracts {
  private static final int ARRIVALS_MAX = 256;

  private final VirtualChain chain;
  private final StakeTable remote;
  private final int markIndex;
  private final TransferApplication application;
  private final ChainObserver observer;
  private final VirtualOutbox outbox;
  private final VirtualInbox inbox;
  private final EntryRunner runner;
  private final TokenLedger ledger = new TokenLedger();

  /**
   * The most recent accepted deliveries, in block order. Some may be in blocks that have since been
   * reorged.
   */
  private final Deque<Arrival> arrivals = new ArrayDeque<>();

  private long digest;

  /** A delivery that a block accepted, with the replica that submitted it. */
  record Arrival(
      BlockHead block,
      Hash32 transaction,
      long firstIndex,
      long sequence,
      int submitter,
      List<Outcome> outcomes) {}

  /**
   * A snapshot of the contracts at the end of a block, which a reorg can restore. Sent entries,
   * executions and token balance changes are only ever appended to lists, so the snapshot stores
   * just the lengths of those lists.
   */
  record Mark(InboxState inbox, int sent, int executions, int postings) {}

  /**
   * Deploys the contracts in the genesis block.
   *
   * @param remote the remote chain's first validator set
   * @param markIndex the index in {@link Block#marks} at which each block stores its snapshot of
   *     these contracts
   */
  VirtualContracts(
      VirtualChain chain,
      StakeTable remote,
      int markIndex,
      ContractLogic logic,
      ChainObserver observer,
      BlockRef genesis) {
    this.chain = chain;
    this.remote = remote;
    this.markIndex = markIndex;
    this.application = logic.application();
    this.observer = observer;
    this.outbox = new VirtualOutbox(outgoing(), logic.accumulator());
    this.inbox =
        new VirtualInbox(
            incoming(), remote, logic.rules(), logic.accumulator(), genesis, chain::nowSeconds);
    this.runner = new EntryRunner(application, ledger, outbox, observer);
  }

  // --- State for clients and checkers ---

  public VirtualChain chain() {
    return chain;
  }

  public StreamId outgoing() {
    return new StreamId(chain.id(), remote.rsm());
  }

  public StreamId incoming() {
    return outgoing().reverse();
  }

  public VirtualOutbox outbox() {
    return outbox;
  }

  /** Returns the most recent accepted deliveries, which may include reorged ones. */
  Collection<Arrival> arrivals() {
    return arrivals;
  }

  /** Returns the Inbox's state at the latest block. */
  public InboxState inboxLatest() {
    return inbox.state();
  }

  /** Returns the Inbox's state at the finalized block. */
  public InboxState inboxFinalized() {
    return mark(chain.finalized()).inbox();
  }

  /** Returns a read-only view of the executed entries, in order. */
  public List<Execution> executions() {
    return runner.executions();
  }

  /** Returns how many of the {@link #executions} are in finalized blocks. */
  public int finalizedExecutions() {
    return mark(chain.finalized()).executions();
  }

  /** Returns the application's token balances. */
  public TokenLedger ledger() {
    return ledger;
  }

  /**
   * Returns a digest of everything executed, including reorged blocks. Identical runs give the same
   * digest.
   */
  public long digest() {
    return digest;
  }

  /** Submits a client's message for inclusion in the next block. */
  public void send(SendRequest request) {
    chain.pool().send(new Transaction.Call.Send(this, request));
  }

  /**
   * Sets the time at which the Inbox's trusted validator sets expire. After that, deliveries fail
   * until {@link #renewTable} installs a new set ([EPOCH-5]).
   *
   * @param seconds the expiry in Unix seconds, by the chain's clock
   */
  public void expireTablesAt(long seconds) {
    inbox.expireTablesAt(seconds);
  }

  /**
   * Returns the end of the trusting period of an epoch's validator set, or empty if the set never
   * expires.
   */
  public Optional<Instant> trustedUntil(Epoch epoch) {
    return inbox.expirySeconds(epoch).map(Instant::ofEpochSecond);
  }

  /**
   * Submits the administrative call that replaces the remote validator set ([EPOCH-8]), for
   * inclusion in the next block.
   */
  public void renewTable(StakeTable current) {
    chain.pool().send(new Transaction.Call.Renew(this, current));
  }

  /** Returns the remote validator set that the Inbox trusts at the finalized block. */
  public BelievedTable trustedTable() {
    InboxState at = inboxFinalized();
    StakeTable table = remote(at.epoch()).orElseThrow();
    return new BelievedTable(
        new EpochStart(table, at.sequence() + 1),
        trustedUntil(at.epoch()).map(Instant::toEpochMilli));
  }

  // --- Access for connectors ---

  StakeTable remote() {
    return remote;
  }

  /** Returns the remote validator set of an epoch, if the Inbox knows it. */
  Optional<StakeTable> remote(Epoch epoch) {
    return inbox.table(epoch);
  }

  Mark mark(Block block) {
    return block.marks().get(markIndex);
  }

  /** Returns the Inbox's verdict on a delivery in the given state, without changing anything. */
  InboxVerdict evaluate(InboxState state, Delivery delivery) {
    return inbox.evaluate(state, delivery);
  }

  // --- Block execution ---

  /** Begins the execution of a new block. */
  void onBlock(BlockRef ref) {
    inbox.onBlock(ref);
  }

  /** Executes a transaction, and returns false if it reverts. */
  boolean execute(Transaction transaction, BlockHead block) {
    return switch (transaction.call()) {
      case Transaction.Call.Send send -> {
        append(send.request().entry(outbox.count() + 1L), transaction.hash(), block);
        yield true;
      }
      case Transaction.Call.Announce call -> announce(call.next(), transaction.hash(), block);
      case Transaction.Call.Renew call -> {
        inbox.renew(call.present());
        yield true;
      }
      case Transaction.Call.Deliver call -> deliver(call, transaction.hash(), block);
    };
  }

  /**
   * Ends the execution of a block, and returns a snapshot of the contracts that a reorg can
   * restore.
   */
  Mark endBlock(long hashSeed) {
    mixIntoDigest(hashSeed);
    mixIntoDigest(outbox.accAt(outbox.count()).hashCode());
    mixIntoDigest(inbox.state().acc().hashCode());
    return currentMark();
  }

  Mark currentMark() {
    return new Mark(inbox.state(), outbox.count(), runner.mark(), ledger.mark());
  }

  void onFinalized(Block block) {
    outbox.onFinalized(block.head(), mark(block).sent());
    observer.onFinalized(block.head());
  }

  /** Notifies the observer that the newest {@code depth} blocks are about to be replaced. */
  void onReorg(int depth) {
    observer.onReorg(depth);
  }

  /** Rolls the state back to the end of the given block. */
  void undoTo(Block block) {
    Mark mark = mark(block);
    outbox.undoTo(mark.sent());
    inbox.restore(mark.inbox());
    runner.undoTo(mark.executions());
    ledger.undoTo(mark.postings());
  }

  /**
   * Appends a validator set update to the Outbox and returns true if the set is for the Outbox's
   * next epoch. Otherwise returns false, which can happen when a reorg has removed the preceding
   * epoch's update.
   */
  private boolean announce(StakeTable next, Hash32 transaction, BlockHead block) {
    if (!next.epoch().equals(outbox.epoch().next())) {
      return false;
    }
    append(
        SystemEntry.of(outbox.count() + 1L, TableUpdate.write(next, Long.MAX_VALUE)),
        transaction,
        block);
    return true;
  }

  private void append(OutboxEntry entry, Hash32 transaction, BlockHead block) {
    outbox.append(entry, transaction);
    application.onSend(entry, ledger);
    observer.onSent(entry, block);
  }

  private boolean deliver(Transaction.Call.Deliver call, Hash32 transaction, BlockHead block) {
    return switch (inbox.evaluate(inbox.state(), call.delivery())) {
      case InboxVerdict.Refused refused -> refuse(call, refused.reason());
      case InboxVerdict.AlreadyDelivered already -> refuse(call, "AlreadyDelivered");
      case InboxVerdict.Accepted accepted -> accept(call, accepted, transaction, block);
    };
  }

  private boolean refuse(Transaction.Call.Deliver call, String reason) {
    observer.onRefused(call.delivery(), call.submitter(), reason);
    mixIntoDigest(-call.submitter());
    return false;
  }

  private boolean accept(
      Transaction.Call.Deliver call,
      InboxVerdict.Accepted accepted,
      Hash32 transaction,
      BlockHead block) {
    Delivery delivery = call.delivery();
    inbox.accept(delivery, accepted, block);
    List<Outcome> outcomes = runner.run(delivery, accepted.skip(), block);
    mixIntoDigest(call.submitter());
    outcomes.forEach(outcome -> mixIntoDigest(outcome.code()));
    observer.onDelivered(delivery, call.submitter(), outcomes, block);
    long first = delivery.entries().get(accepted.skip()).index();
    arrivals.add(
        new Arrival(block, transaction, first, delivery.sequence(), call.submitter(), outcomes));
    if (arrivals.size() > ARRIVALS_MAX) {
      arrivals.removeFirst();
    }
    if (needsReceipt(delivery, accepted.skip())) {
      append(new Receipt(first, outcomes).entry(outbox.count() + 1L), transaction, block);
    }
    return true;
  }

  /**
   * Returns whether any new entry of a delivery requests a receipt. One receipt then covers all of
   * the delivery's new entries ([DLV-4]).
   */
  private static boolean needsReceipt(Delivery delivery, int skip) {
    return delivery.entries().stream().skip(skip).anyMatch(EntryRunner::isReceiptRequested);
  }

  private void mixIntoDigest(long value) {
    digest = SeededRandom.mix(digest ^ value);
  }
}
