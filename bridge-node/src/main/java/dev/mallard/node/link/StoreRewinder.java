package dev.mallard.node.link;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.node.store.index.coverage.RewindSearch;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls back a stream's stored state after an administrator has replaced a validator set or rewound
 * an Inbox to recover from a forgery ([EPOCH-9]). The streams must be stopped during a rewind, and
 * restarted from the store afterwards. Blocks on disk and RPC calls.
 */
public final class StoreRewinder {
  private static final Logger LOG = LoggerFactory.getLogger(StoreRewinder.class);
  private static final Epoch AFTER_ALL = new Epoch(Long.MAX_VALUE);

  private final ChainConnector chain;
  private final BridgeStore store;
  private final FinalizedState stored;

  /** Creates an instance that serves all streams of a node. */
  public StoreRewinder(ChainConnector chain, BridgeStore store) {
    this.chain = chain;
    this.store = store;
    this.stored = store.finalizedState();
  }

  /** A replacement of the remote validator set that the store does not reflect yet. */
  public record Replacement(StreamId incoming, InboxRecovery recovery, InboxState inbox) {}

  /**
   * Returns the administrator's replacement of the remote validator set in the local Inbox, if the
   * store does not reflect it yet. Also returns empty while the chain's finalized state is
   * unreadable ([CATCH-3]), so the caller must poll.
   *
   * @throws ChainUnavailableException if there is one, but the Inbox's state cannot be confirmed
   */
  public Optional<Replacement> pending(RsmId remote)
      throws StoreException, ChainUnavailableException {
    BlockRef finalized;
    InboxRecovery recovery;
    try {
      finalized = finalized(Optional.empty());
      recovery = chain.recovery(new StreamId(remote, chain.rsm()), finalized);
    } catch (ChainUnavailableException e) {
      LOG.debug(
          "chain {}: cannot read validator set replacements, will retry: {}",
          remote,
          e.getMessage());
      return Optional.empty();
    }
    return unlessApplied(remote, recovery, finalized);
  }

  /**
   * Like {@link #pending(RsmId)}, but reads the heads only if none are given.
   *
   * @throws ChainUnavailableException while the chain's finalized state is unreadable or in doubt
   */
  public Optional<Replacement> pending(RsmId remote, Optional<ChainHeads> heads)
      throws StoreException, ChainUnavailableException {
    BlockRef finalized = finalized(heads);
    InboxRecovery recovery = chain.recovery(new StreamId(remote, chain.rsm()), finalized);
    return unlessApplied(remote, recovery, finalized);
  }

  private BlockRef finalized(Optional<ChainHeads> heads) throws ChainUnavailableException {
    BlockRef finalized = (heads.isPresent() ? heads.get() : chain.heads()).finalized().ref();
    if (chain.continuity().isInDoubt()) {
      throw new ChainUnavailableException("the RPC's finalized block may be on another fork");
    }
    return finalized;
  }

  private Optional<Replacement> unlessApplied(
      RsmId remote, InboxRecovery recovery, BlockRef finalized)
      throws StoreException, ChainUnavailableException {
    if (recovery.replacements() == stored.replaced(remote).recovery().replacements()) {
      return Optional.empty();
    }
    StreamId incoming = new StreamId(remote, chain.rsm());
    InboxState inbox = chain.confirmInbox(incoming, chain.inbox(incoming, finalized));
    return Optional.of(new Replacement(incoming, recovery, inbox));
  }

  /**
   * Updates the store after the administrator has replaced the remote validator set. Deletes the
   * stored remote sets and, if the Inbox was rewound, the stored incoming bundles, since any of
   * them may be forged. The replacement is marked as applied last, so that it is applied again
   * after a crash.
   */
  public void apply(Replacement replacement) throws IOException {
    StreamId incoming = replacement.incoming();
    InboxRecovery recovery = replacement.recovery();
    InboxState inbox = replacement.inbox();
    FinalizedState.Replaced before = stored.replaced(incoming.source());
    List<StoreWrite> writes = new ArrayList<>();
    writes.add(new StoreWrite.StakesDropped(incoming, AFTER_ALL));
    if (recovery.hasRewound()) {
      writes.add(new StoreWrite.InboundRewound(incoming, inbox.sequence(), inbox.count()));
      boolean isNewAnchor =
          recovery.anchorCount() != before.recovery().anchorCount()
              || recovery.voidUntil() != before.recovery().voidUntil();
      rewindIndex(incoming, isNewAnchor ? recovery.anchorCount() : inbox.count(), inbox);
    }
    commit(writes);
    long eventsFrom = recovery.hasRewound() ? inbox.at().number() : before.eventsFrom();
    stored.saveReplaced(incoming.source(), new FinalizedState.Replaced(recovery, eventsFrom));
    LOG.info(
        "stream {}: the administrator has replaced the validator set; continuing after bundle {} in"
            + " epoch {}",
        incoming,
        inbox.sequence(),
        inbox.epoch());
  }

  /**
   * Deletes the message index's data about the entries after {@code kept}. If the Inbox has
   * accepted entries since its rewind, the backfill is made to read their deliveries again.
   */
  private void rewindIndex(StreamId incoming, long kept, InboxState inbox) {
    RewindSearch search = new RewindSearch(inbox.at().number() + 1, kept + 1);
    // Ignore a failed write, because relaying must recover even if the message index has stopped.
    boolean _ =
        store
            .messages()
            .write(facts -> {
              facts.onRewound(incoming, kept, /* isIncoming= */ true);
              if (inbox.count() > kept) {
                facts.onProgress(incoming, RewindSearch.RECORD, search.encode());
              }
            });
  }

  /**
   * Marks the bundles after {@code sequence} as no longer quacked. They are resent from the store
   * if it still has all of them and the validator set that certified the first. Otherwise they are
   * rebuilt from the Outbox's logs.
   */
  public void resendAfter(StreamId outgoing, long sequence) throws IOException {
    RecoveredSource source = store.loadSource(outgoing);
    boolean isReadAgain = false;
    if (sequence >= source.lastSequence()) {
      long count = source.cursor().map(OutboxCursor::count).orElse(0L);
      store.messages().onRewound(outgoing, count, false);
    } else {
      Optional<BundleHeader> next =
          store.readHeaderIfContiguous(outgoing, sequence + 1, source.lastSequence());
      next.ifPresent(
          header -> store.messages().onRewound(outgoing, header.firstIndex() - 1, false));
      isReadAgain = next.isEmpty() || !isKnown(outgoing, next.get().epoch());
    }
    commit(List.of(new StoreWrite.OutboundRewound(outgoing, sequence, isReadAgain)));
    LOG.warn(
        "stream {}: the destination no longer holds bundles that it acknowledged; resending after"
            + " bundle {}{}",
        outgoing,
        sequence,
        isReadAgain ? ", which needs the Outbox's logs from its deployment on" : "");
  }

  /** Returns whether the store still has an epoch's validator set; old sets are pruned. */
  private boolean isKnown(StreamId outgoing, Epoch epoch) throws StoreException {
    return store.loadStakes(outgoing).stream()
            .anyMatch(start -> start.table().epoch().equals(epoch))
        || stored
            .origin(outgoing.destination())
            .filter(origin -> origin.validators().epoch().equals(epoch))
            .isPresent();
  }

  private void commit(List<StoreWrite> writes) throws IOException {
    try {
      store.commit(writes).join();
    } catch (CompletionException e) {
      throw new IOException("the store cannot be rewound: " + e.getMessage(), e);
    }
  }
}
