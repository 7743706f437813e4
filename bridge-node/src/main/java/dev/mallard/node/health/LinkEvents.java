package dev.mallard.node.health;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the follower's events for one remote chain to the pair of streams, the chain status
 * and the message index. The methods about the Inbox's events run on the event worker, and the
 * others on the follower's thread.
 */
final class LinkEvents implements LinkListener {
  private static final Logger LOG = LoggerFactory.getLogger(LinkEvents.class);

  private final StreamId outgoing;
  private final StreamId incoming;
  private final LinkIndex index;
  private final ChainStatus chainStatus;
  private final Consumer<BelievedTable> onTrusted;
  private final NodeClock clock;
  private final LinkMonitor monitor;
  private final PruningHealth pruning;
  private final SourceStream source;
  private final DestinationStream destination;
  private final ChainTraits traits;

  LinkEvents(
      LinkMonitor monitor,
      LinkIndex index,
      Consumer<BelievedTable> onTrusted,
      ChainStatus chainStatus,
      ChainTraits traits,
      NodeClock clock) {
    this.monitor = monitor;
    this.source = monitor.replica().source();
    this.destination = monitor.replica().destination();
    this.outgoing = source.stream();
    this.incoming = destination.stream();
    this.index = index;
    this.onTrusted = onTrusted;
    this.traits = traits;
    this.clock = clock;
    this.pruning = monitor.pruning();
    this.chainStatus = chainStatus;
  }

  @Override
  public boolean isReadWanted() {
    return source.isReadWanted();
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    chainStatus.onProgress(outgoing);
    monitor.onRead(progress.blocks());
    source.onOutbox(progress);
    index.counts().onOutbox(progress.next());
  }

  @Override
  public void onOutboxConsistent() {
    chainStatus.onProgress(outgoing);
  }

  @Override
  public void onSent(long count) {
    monitor.onSent(count);
    index.counts().onSent(count);
  }

  @Override
  public void onFinalityRestored() {
    source.onFinalityRestored();
  }

  @Override
  public void onUnconfirmedInbox(InboxState latest) {
    pruning.onFinalizedState();
    monitor.onAccepted(latest.count());
    destination.onLatestInbox(latest);
  }

  @Override
  public void onSuspect(String reason) {
    chainStatus.onSuspect(outgoing, reason, clock.nowMillis());
    // Debug level suffices: the chain's health check fails if the reads stay inconsistent.
    LOG.debug("stream {}: inconsistent Outbox read, will retry: {}", outgoing, reason);
  }

  @Override
  public void onBehind(BlockRef readTo) {
    chainStatus.onBehind(readTo);
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {
    chainStatus.restores().onLocalSymptom("block " + expected + " was replaced by " + found);
    source.onFinalityBroken(expected, found);
  }

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {
    pruning.onFinalizedState();
    recordCounts(finalized, finalized);
    monitor.onAccepted(latest.count());
    destination.onInbox(latest, finalized);
  }

  @Override
  public void onPendingInbox(InboxState latest, InboxState finalized, InboxState settled) {
    pruning.onFinalizedState();
    recordCounts(finalized, settled);
    monitor.onAccepted(latest.count());
    destination.onInbox(latest, finalized, settled);
  }

  private void recordCounts(InboxState finalized, InboxState settled) {
    index
        .counts()
        .onInbox(finalized, settled.count(), chainStatus.heads().orElseThrow().finalized());
  }

  @Override
  public void onLatestInbox(InboxState latest, String reason) {
    pruning.onMissingState(reason, clock.nowMillis());
    monitor.onAccepted(latest.count());
    destination.onLatestInbox(latest);
  }

  @Override
  public void onInboxEpoch(BelievedTable trusted) {
    trusted
        .untilMillis()
        .ifPresent(end -> chainStatus.onTrustedUntil(incoming.source(), Instant.ofEpochMilli(end)));
    destination.onInboxEpoch(trusted);
    onTrusted.accept(trusted);
  }

  @Override
  public boolean isAwaitingEvents() {
    return index.watch().isAwaitingEvents();
  }

  @Override
  public int blocksPerQuery() {
    return traits.blockRules().blocksPerQuery();
  }

  @Override
  public void onEventsRead(long nextBlock) {
    chainStatus.events(outgoing).onRead();
  }

  @Override
  public void onEventsUnavailable(String reason) {
    chainStatus.events(outgoing).onUnavailable(reason, clock.nowMillis());
    index.events().onLate();
  }

  @Override
  public void onEventBacklog(long blocks) {
    chainStatus.events(outgoing).onBacklog(blocks, clock.nowMillis());
    if (blocks > 0) {
      index.events().onLate();
    }
  }

  @Override
  public boolean isSweepWanted() {
    return index.watch().isSweepWanted();
  }

  @Override
  public boolean isSweepDue() {
    return index.watch().isSweepDue();
  }

  @Override
  public void onSettled(long count) {
    index.events().onSettled(count, clock.wallMillis());
  }

  @Override
  public void onInboxEvents(List<InboxEvent> events) {
    for (InboxEvent event : events) {
      switch (event) {
        case InboxEvent.Delivered delivered when delivered.sequence() > 0 ->
            destination.onDelivered(delivered.sequence(), delivered.submitter());
        case InboxEvent.ReceiptReceived receipt ->
            chainStatus.onReceipt(outgoing, receipt.firstIndex() + receipt.outcomes().size() - 1);
        case InboxEvent.AnswerReceived answer ->
            LOG.info(
                "stream {}: the sender of message {} received its outcome: {}",
                outgoing,
                answer.index(),
                answer.outcome());
        default -> {}
      }
    }
    index.events().onLatest(events, clock.wallMillis());
  }

  @Override
  public void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> events) {
    index.events().onFinalized(firstBlock, lastBlock, events, clock.wallMillis());
  }
}
