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
 * What one chain has for its traffic with one other: an Outbox, an Inbox, and the application that
 * uses both. Blocks are executed on it and undone. Clients {@link #send}; checkers read the truth
 * here, as the newest block has it unless said otherwise.
 */
public final class VirtualContracts {
  private static final int ARRIVALS_MAX = 256;

  private final VirtualChain chain;
  private final StakeTable remote;
  private final int place;
  private final Transfers application;
  private final ChainObserver observer;
  private final VirtualOutbox outbox;
  private final VirtualInbox inbox;
  private final EntryRunner runner;
  private final Ledger ledger = new Ledger();

  /** The newest ones, in the order of their blocks; some of these may have been taken back. */
  private final Deque<Arrival> arrivals = new ArrayDeque<>();

  private long digest;

  /** A delivery that a block has taken, and the replica that sent it. */
  record Arrival(
      BlockHead block,
      Hash32 transaction,
      long firstIndex,
      long sequence,
      int submitter,
      List<Outcome> outcomes) {}

  /**
   * How far everything had come at the end of a block, so that all after it can be undone. Entries,
   * postings and executions lie in arrays; a mark says how many there were.
   */
  record Mark(InboxState inbox, int sent, int executions, int postings) {}

  /**
   * @param remote who validates the other chain
   * @param place of its marks in each block
   */
  VirtualContracts(
      VirtualChain chain,
      StakeTable remote,
      int place,
      ContractLogic logic,
      ChainObserver observer,
      BlockRef genesis) {
    this.chain = chain;
    this.remote = remote;
    this.place = place;
    this.application = logic.application();
    this.observer = observer;
    this.outbox = new VirtualOutbox(outgoing(), logic.accumulator());
    this.inbox =
        new VirtualInbox(
            incoming(), remote, logic.rules(), logic.accumulator(), genesis, chain::nowSeconds);
    this.runner = new EntryRunner(application, ledger, outbox, observer);
  }

  // --- the truth ---

  /** The chain that they are on. */
  public VirtualChain chain() {
    return chain;
  }

  /** The stream that leaves here. */
  public StreamId outgoing() {
    return new StreamId(chain.id(), remote.rsm());
  }

  /** The stream that arrives here. */
  public StreamId incoming() {
    return outgoing().reverse();
  }

  /** The Outbox. */
  public VirtualOutbox outbox() {
    return outbox;
  }

  /** Deliveries that blocks have taken of late. */
  Collection<Arrival> arrivals() {
    return arrivals;
  }

  /** The Inbox. */
  public InboxState inboxLatest() {
    return inbox.state();
  }

  /** The Inbox in the newest final block. */
  public InboxState inboxFinalized() {
    return mark(chain.finalized()).inbox();
  }

  /** What was executed, in order; a view. */
  public List<Execution> executions() {
    return runner.executions();
  }

  /** How many of {@link #executions} are final. */
  public int finalizedExecutions() {
    return mark(chain.finalized()).executions();
  }

  /** The value that this application moves. */
  public Ledger ledger() {
    return ledger;
  }

  /** Mixed from all that was executed, what was undone included: the same for equal runs. */
  public long digest() {
    return digest;
  }

  /** A client's message: in the next block. */
  public void send(SendRequest request) {
    chain.pool().send(new Transaction.Call.Send(this, request));
  }

  /**
   * From a moment on the Inbox trusts only the set that its council names ([EPOCH-5]).
   *
   * @param seconds by the chain's time
   */
  public void endTables(long seconds) {
    inbox.endTables(seconds);
  }

  /** Until when the Inbox trusts those of an epoch; empty if for ever. */
  public Optional<Instant> believesUntil(Epoch epoch) {
    return inbox.end(epoch).map(Instant::ofEpochSecond);
  }

  /** The council names who validates the other chain now ([EPOCH-8]): in the next block. */
  public void renewTable(StakeTable present) {
    chain.pool().send(new Transaction.Call.Renew(this, present));
  }

  /** By whom the finalized Inbox has certificates signed. */
  public BelievedTable believed() {
    InboxState at = inboxFinalized();
    StakeTable table = remote(at.epoch()).orElseThrow();
    return new BelievedTable(
        new EpochStart(table, at.sequence() + 1),
        believesUntil(at.epoch()).map(Instant::toEpochMilli));
  }

  // --- what connectors see ---

  StakeTable remote() {
    return remote;
  }

  /** Who validates the other chain in an epoch, if the Inbox has heard of it. */
  Optional<StakeTable> remote(Epoch epoch) {
    return inbox.table(epoch);
  }

  Mark mark(Block block) {
    return block.marks().get(place);
  }

  /** What the Inbox would say in a certain state. */
  InboxVerdict judge(InboxState in, Delivery delivery) {
    return inbox.judge(in, delivery);
  }

  // --- blocks ---

  /** A new block begins. */
  void onBlock(BlockRef ref) {
    inbox.onBlock(ref);
  }

  /** Executes one of its transactions; false if it reverts. */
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

  /** The block is complete. */
  Mark endBlock(long mix) {
    note(mix);
    note(outbox.accAt(outbox.count()).hashCode());
    note(inbox.state().acc().hashCode());
    return now();
  }

  Mark now() {
    return new Mark(inbox.state(), outbox.count(), runner.mark(), ledger.mark());
  }

  void onFinalized(Block block) {
    outbox.onFinalized(block.head(), mark(block).sent());
    observer.onFinalized(block.head());
  }

  /** This many newest blocks are about to be replaced. */
  void onReorg(int depth) {
    observer.onReorg(depth);
  }

  /** Takes back all that came after a block. */
  void undoTo(Block block) {
    Mark mark = mark(block);
    outbox.undoTo(mark.sent());
    inbox.restore(mark.inbox());
    runner.undoTo(mark.executions());
    ledger.undoTo(mark.postings());
  }

  /** Epochs follow each other; after a reorganisation one may have gone with its block. */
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
    return switch (inbox.judge(inbox.state(), call.delivery())) {
      case InboxVerdict.Refused refused -> refuse(call, refused.reason());
      case InboxVerdict.AlreadyDelivered already -> refuse(call, "AlreadyDelivered");
      case InboxVerdict.Accepted accepted -> accept(call, accepted, transaction, block);
    };
  }

  private boolean refuse(Transaction.Call.Deliver call, String reason) {
    observer.onRefused(call.delivery(), call.submitter(), reason);
    note(-call.submitter());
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
    note(call.submitter());
    outcomes.forEach(outcome -> note(outcome.code()));
    observer.onDelivered(delivery, call.submitter(), outcomes, block);
    long first = delivery.entries().get(accepted.skip()).index();
    arrivals.add(
        new Arrival(block, transaction, first, delivery.sequence(), call.submitter(), outcomes));
    if (arrivals.size() > ARRIVALS_MAX) {
      arrivals.removeFirst();
    }
    if (isReceiptAskedFor(delivery, accepted.skip())) {
      append(new Receipt(first, outcomes).entry(outbox.count() + 1L), transaction, block);
    }
    return true;
  }

  /** One receipt for the whole delivery, if one of its new entries asked ([DLV-4]). */
  private static boolean isReceiptAskedFor(Delivery delivery, int skip) {
    return delivery.entries().stream().skip(skip).anyMatch(EntryRunner::isAskedFor);
  }

  private void note(long what) {
    digest = Chance.mix(digest ^ what);
  }
}
