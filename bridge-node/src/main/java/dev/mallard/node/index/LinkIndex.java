package dev.mallard.node.index;

import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.IndexStatus.StreamIndex;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Indexes the two streams with one remote chain, and knows their gaps. */
public final class LinkIndex {
  /**
   * How many of the newest missing incoming entries must have their delivery events indexed before
   * the entries are fetched. Entries arrive in whole bundles, so the events must be well ahead.
   */
  private static final int DATED_ENTRIES = 1_024;

  /**
   * The parameters for indexing the streams with one remote chain.
   *
   * @param traits the local chain's properties, such as its limits on queries
   * @param rewoundAt the block at which the node has noticed the Inbox's last rewind, or 0. Earlier
   *     events may concern forged entries
   * @param recovery the Inbox's rewinds that the node has applied to its store
   * @param clock a monotonic time in milliseconds
   */
  public record Setup(
      MessageIndex index,
      StreamId incoming,
      ChainTraits traits,
      long rewoundAt,
      InboxRecovery recovery,
      LongSupplier clock) {}

  /** The local chain as a source of past events and outgoing entries. */
  public record PastChain(ChainHistory history, OutgoingStream outgoing) {}

  private final Setup link;
  private final ChainCounts counts = new ChainCounts();
  private final EventWatch watch;
  private final EventLog events;
  private final BlockGaps blocks;
  private final EntryGaps incoming;
  private final EntryGaps outgoing;
  private volatile Optional<PayoutCheck> payouts = Optional.empty();

  /**
   * Creates the indexer of the two streams with one remote chain. Blocks on a disk read.
   *
   * @param chain empty if the connector cannot read past blocks
   * @param others supplies incoming entries, and the outgoing entries that the chain has pruned
   */
  public LinkIndex(Setup link, Optional<PastChain> chain, EntrySource others) {
    this.link = link;
    this.watch = new EventWatch(link, chain.isPresent());
    this.events = new EventLog(link, counts, watch);
    this.blocks = new BlockGaps(link, chain.map(PastChain::history), counts, events);
    this.incoming = new EntryGaps(link.index(), link.incoming(), List.of(others));
    List<EntrySource> sources = new ArrayList<>(List.of(others));
    chain.ifPresent(past -> sources.addFirst(new SentEntries(link, past, counts)));
    this.outgoing = new EntryGaps(link.index(), link.incoming().reverse(), sources);
  }

  /** Creates an index that records only what the follower reads, as a simulation needs. */
  public static LinkIndex withoutBackfill(
      MessageIndex index, StreamId incoming, ChainTraits traits, LongSupplier clock) {
    return new LinkIndex(
        new Setup(index, incoming, traits, 0, InboxRecovery.NONE, clock),
        Optional.empty(),
        EntrySource.NONE);
  }

  /**
   * Makes the backfill also run a {@link PayoutCheck}, which compares indexed payouts with the
   * local contracts' records. Call it before {@link Backfill#add}.
   */
  public void checkPayouts(Supplier<WatchedChain> local) {
    payouts =
        Optional.of(
            new PayoutCheck(
                link.index(), link.incoming(), link.recovery(), local, watch::isAwaitingEvents));
  }

  /**
   * Reacts to a REST client's read of a message, by checking sooner whether its status has changed
   * on the local chain. Never blocks.
   */
  public void onRead(MessageRecord message) {
    watch.onRead(message);
    payouts.ifPresent(check -> check.onRead(message));
  }

  public ChainCounts counts() {
    return counts;
  }

  public EventWatch watch() {
    return watch;
  }

  public EventLog events() {
    return events;
  }

  /**
   * Returns the block from which the follower reads events after a start; 0 for the newest block.
   *
   * @param cursor the stored position up to which the Outbox was read. It may be far ahead of the
   *     indexed events, because Outbox reads do not wait for them
   */
  public long resume(Optional<OutboxCursor> cursor) {
    cursor.ifPresent(counts::onStoredCursor);
    long read = link.index().coverage(link.incoming()).blocks().highest();
    long atCursor = cursor.map(stored -> stored.block().number()).orElse(0L);
    long from = read == 0 || atCursor == 0 ? Math.max(read, atCursor) : Math.min(read, atCursor);
    return from == 0 ? 0 : Math.max(from, link.rewoundAt());
  }

  /** Returns when a message reached a stage, in Unix milliseconds, if the index knows. Blocks. */
  public OptionalLong timeOf(StreamId stream, long index, MessageStage stage)
      throws StoreException {
    // Prefer facts() and finalReceipt(). A call of find() counts as a client's read, and may send a
    // status request to the other chain's nodes.
    if (stage == MessageStage.SENT || stage == MessageStage.EXECUTED) {
      return link.index().facts(stream, index).stream()
          .filter(fact -> fact.outcome().isPresent() == (stage == MessageStage.EXECUTED))
          .mapToLong(fact -> fact.seconds() * 1_000)
          .findFirst();
    }
    if (stage == MessageStage.RECEIPT) {
      return link.index().finalReceipt(stream, index).stream()
          .mapToLong(receipt -> receipt.fact().seconds() * 1_000)
          .findFirst();
    }
    return link.index().find(stream, index).map(found -> found.status().times().get(stage)).stream()
        .mapToLong(Long::longValue)
        .findFirst();
  }

  /** Returns whether the index knows that an entry gets no receipt. Blocks. */
  public boolean isUnanswered(StreamId stream, long index) throws StoreException {
    return link.index().find(stream, index).filter(found -> !found.isAnswered()).isPresent();
  }

  /** Returns the status of the outgoing and the incoming stream. Never blocks. */
  public List<StreamIndex> status() {
    StreamId in = link.incoming();
    Optional<ChainCounts.Inbox> known = counts.inbox();
    if (known.isEmpty()) {
      return List.of(
          StreamIndex.unread(in.reverse()),
          new StreamIndex(in, OptionalLong.empty(), 0, List.of(), List.of(), link.recovery()));
    }
    ChainCounts.Inbox inbox = known.get();
    List<IndexStatus.Gap> unread = blocks.status(inbox.block());
    long sent = counts.outgoing(inbox.block());
    long accepted = inbox.state().count();
    return List.of(
        new StreamIndex(
            in.reverse(),
            OptionalLong.of(sent),
            0,
            outgoing.status(sent, sent > counts.outgoingRead()),
            unread),
        new StreamIndex(
            in,
            OptionalLong.of(accepted),
            inbox.settled(),
            incoming.status(accepted, /* isBehind= */ false),
            unread,
            link.recovery()));
  }

  List<Backfill.Task> tasks() {
    List<Backfill.Task> tasks =
        new ArrayList<>(List.of(blocks::step, this::fillOutgoing, this::fillIncoming));
    payouts.ifPresent(check -> tasks.add(check::step));
    return tasks;
  }

  private boolean fillOutgoing(long nowMillis) throws IOException {
    Optional<OutboxCursor> read = counts.cursor();
    return counts.inbox().isPresent()
        && read.isPresent()
        && outgoing.step(read.get().count(), read.get().acc(), _ -> true, nowMillis);
  }

  private boolean fillIncoming(long nowMillis) throws IOException {
    Optional<InboxState> inbox = counts.inbox().map(ChainCounts.Inbox::state);
    return inbox.isPresent()
        && incoming.step(inbox.get().count(), inbox.get().acc(), this::isDated, nowMillis);
  }

  /**
   * Returns whether a gap of incoming entries may be filled yet. The index orders an incoming entry
   * by the time of its delivery, so the delivery events must be read first.
   */
  private boolean isDated(Ranges.Range gap) throws IOException {
    long oldest = Math.max(gap.first(), gap.last() - DATED_ENTRIES);
    return blocks.status(counts.inbox().orElseThrow().block()).stream()
            .noneMatch(unread -> unread.reason() == IndexStatus.Reason.NOT_READ)
        || !link.index().facts(link.incoming(), oldest).isEmpty();
  }
}
