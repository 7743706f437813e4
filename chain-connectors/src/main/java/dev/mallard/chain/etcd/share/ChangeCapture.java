package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends a cluster's changes to one other chain. Normally only the leader among the cluster's bridge
 * nodes ({@link Clerk}) does this. Even if two nodes do, each change is sent once, because the
 * ledger block that sends it also advances the {@link Bookmark} atomically. Not thread-safe.
 */
final class ChangeCapture implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeCapture.class);

  /**
   * The minimum interval between two batches that are not full. The writes made in that time share
   * the cost of one batch.
   */
  private static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

  /**
   * The interval between batches to another cluster is one {@code BATCH_INTERVAL} for every this
   * many messages that await a receipt, and at least one {@code BATCH_INTERVAL}. A slow receiver
   * thus gets fewer, larger batches, and the limit on unconfirmed messages is reached later.
   */
  private static final int MESSAGES_PER_BATCH_INTERVAL = 64;

  /**
   * The interval at which the stored send position ({@link Bookmark}) advances when there are no
   * changes, so that etcd does not compact the revision from which sending would resume.
   */
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

  /**
   * The cap on the snapshot backoff in {@link Rules.Kind#RECONCILE} mode. Whenever the other
   * cluster declares its sharing rules again, this cluster must send a snapshot. To limit that
   * load, a minimum delay separates such snapshots, and it doubles after each one.
   */
  private static final Duration SNAPSHOT_BACKOFF_MAX = Duration.ofHours(1);

  private final Sharing sharing;
  private final LedgerSender sender;
  private final Snapshot snapshot;
  private final ConflictResolver conflictResolver;
  private final LeaseTtls leases;
  private @Nullable ChangeFeed feed;

  private long unconfirmed;
  private boolean isHeartbeatDue;
  private Duration fillDelay = Duration.ZERO;
  private long snapshotMillis;
  private long snapshotBackoffMillis;

  // The cluster's revision at an earlier time, and that time. Once that revision has been sent,
  // the receiver can be told that it has every write made before that time.
  private long awaitedRevision;
  private long awaitedMillis;

  /**
   * The result of one call of {@link ChangeCapture#step()}, which tells the caller when to call it
   * again.
   */
  enum StepResult {
    /** There may be more to send, so the caller should call again after {@link #fillDelay}. */
    MORE,
    /** All changes have been sent. {@link #awaitChange} waits for the next change. */
    ALL_SENT,
    /**
     * Sending is paused because too much sent data awaits the other chain's receipt, or the local
     * etcd member is close to its storage quota.
     */
    HELD_UP,
    /**
     * Nothing can be sent at present: no keys are shared, the two clusters' sharing rules do not
     * match, or the minimum delay before the next snapshot has not passed.
     */
    NOT_AGREED
  }

  ChangeCapture(Sharing sharing) {
    this.sharing = sharing;
    this.sender = new LedgerSender(sharing);
    this.snapshot = new Snapshot(sharing);
    this.leases = new LeaseTtls(sharing.etcd());
    this.conflictResolver = new ConflictResolver(sharing);
  }

  /**
   * Sends whatever is due next: newly declared sharing rules, a snapshot page, a batch of changes,
   * or a heartbeat (an empty batch).
   */
  StepResult step() throws IOException {
    fillDelay = Duration.ZERO;
    try {
      long now = sharing.desk().clock().millis();
      LinkState link = sender.link(feed != null && feed.isBusyCopy());
      closeFeedUnless(sender.resume(link));
      Sharing.State state = sharing.state();
      if (!link.hasContracts()) {
        sender.negotiate(state, now);
      }
      unconfirmed = link.hasContracts() ? 0 : link.unconfirmed();
      return step(state, link, now);
    } catch (IOException | RuntimeException e) {
      close(); // The feed may have read changes that were not sent.
      throw e;
    }
  }

  private StepResult step(Sharing.State state, LinkState link, long now) throws IOException {
    Rules rules = state.rules();
    Bookmark bookmark = sender.bookmark();
    if (bookmark.term() != rules.term()) {
      close();
      Bookmark first = Bookmark.first(rules.term(), 0);
      closeFeedUnless(link.hasContracts() ? sender.moveBookmark(first) : sender.send(first, rules));
      return StepResult.MORE;
    }
    if (rules.shares().isEmpty()
        || (rules.isSending() && !rules.isCompatibleWith(state.remoteRules()))) {
      close();
      return StepResult.NOT_AGREED;
    }
    if (rules.isSending() && !sender.hasCapacity(link)) {
      return StepResult.HELD_UP;
    }
    if (bookmark.equals(Bookmark.first(rules.term(), 0))
        || (rules.isSending() && bookmark.remoteTerm() != state.remoteRules().term())) {
      if (rules.kind() == Rules.Kind.RECONCILE && bookmark.remoteTerm() != 0) {
        if (now - snapshotMillis < snapshotBackoffMillis) {
          return StepResult.NOT_AGREED;
        }
        snapshotMillis = now;
        snapshotBackoffMillis =
            Backoff.next(
                snapshotBackoffMillis,
                HEARTBEAT_INTERVAL.toMillis(),
                SNAPSHOT_BACKOFF_MAX.toMillis());
      }
      return beginSnapshot(
          Bookmark.first(rules.term(), state.remoteRules().term()),
          rules.isSending() ? state.revision() : state.rulesRevision());
    }
    try {
      return bookmark.isInSnapshot()
          ? sendPage(state, bookmark)
          : sendChanges(state, bookmark, now);
    } catch (EtcdException e) {
      if (!e.isCompacted()) {
        throw e;
      }
      return onCompacted(state, bookmark);
    }
  }

  private StepResult onCompacted(Sharing.State state, Bookmark bookmark) throws IOException {
    LOG.atLevel(state.rules().isSending() ? Level.WARN : Level.DEBUG)
        .log(
            "chain {}: etcd has compacted changes after revision {} before they were read;"
                + " continuing with a snapshot",
            sharing.other(),
            bookmark.revision());
    if (state.rules().kind() == Rules.Kind.CONTRACT && bookmark.revision() > 0) {
      Findings findings = new Findings(sharing);
      findings.add(
          state.rules().shares().getFirst().here(),
          "etcd compacted revisions "
              + bookmark.revision()
              + " to "
              + state.revision()
              + " too early: the contract gets the newest values, and no deletions");
      findings.commit();
    }
    return beginSnapshot(bookmark, state.revision());
  }

  private StepResult beginSnapshot(Bookmark bookmark, long revision) throws IOException {
    close();
    closeFeedUnless(sender.moveBookmark(bookmark.inSnapshot(revision, Key.EMPTY)));
    return StepResult.MORE;
  }

  private StepResult sendPage(Sharing.State state, Bookmark bookmark) throws IOException {
    Rules rules = state.rules();
    Snapshot.Page page = snapshot.read(rules, bookmark);
    List<Change> changes = prepareOutgoing(state, page.changes(), /* isSnapshot= */ true);
    Batch batch =
        new Batch(changes, /* isSnapshot= */ true, bookmark.snapshotAt(), page.next().toPoint(0));
    closeFeedUnless(sender.send(page.next(), rules, batch));
    isHeartbeatDue = true; // An empty batch will tell the receiver how recent its data is.
    return StepResult.MORE;
  }

  private StepResult sendChanges(Sharing.State state, Bookmark from, long now) throws IOException {
    if (feed == null) {
      feed = new ChangeFeed(sharing, state.rules(), from);
    }
    long until = feed.readLimit(state, now);
    List<Change> changes = feed.read(until);
    Bookmark bookmark = feed.position();
    boolean isAllSent = bookmark.revision() >= until;
    long asOfMillis = 0;
    if (bookmark.revision() >= awaitedRevision) {
      asOfMillis = isAllSent ? now : awaitedMillis;
      awaitedRevision = state.revision();
      awaitedMillis = now;
    }
    if (!changes.isEmpty()
        || isHeartbeatDue
        || state.helloRevision() > from.revision()
        || Math.abs(now - sender.savedMillis()) >= HEARTBEAT_INTERVAL.toMillis()) {
      List<Change> outgoing = prepareOutgoing(state, changes, /* isSnapshot= */ false);
      closeFeedUnless(
          sender.send(bookmark, state.rules(), new Batch(outgoing, bookmark.toPoint(asOfMillis))));
      isHeartbeatDue = false;
    }
    long sent = bookmark.revision() - from.revision();
    long unsent = until - bookmark.revision();
    if (!isAllSent && unsent < sent) {
      fillDelay = BATCH_INTERVAL.multipliedBy(sent - unsent).dividedBy(sent);
    }
    return isAllSent ? StepResult.ALL_SENT : StepResult.MORE;
  }

  /**
   * Returns the changes that may be sent, with their lease TTLs and versions added. Reports to the
   * operator ({@link Findings}) each change that is oversized, or that affects a key which only the
   * other chain may write. Changes of the second kind are dropped.
   */
  private List<Change> prepareOutgoing(
      Sharing.State state, List<Change> changes, boolean isSnapshot) throws IOException {
    Rules rules = state.rules();
    Findings findings = new Findings(sharing);
    List<Change> outgoing = new ArrayList<>();
    for (Change change : changes) {
      if (rules.directionOf(change) == Share.Way.IN) {
        findings.add(
            rules.keysOf(change).from(),
            "changed here in revision "
                + change.revision()
                + ", but it belongs to chain "
                + sharing.other()
                + ": the two differ now");
        continue;
      }
      if (change.kind() == Change.Kind.REFUSED) {
        findings.addTooLong(rules, change);
      }
      outgoing.add(
          change.lease() == 0
              ? change
              : change.withLeaseSeconds(
                  leases.seconds(
                      rules.keysOf(change).from(),
                      change.lease(),
                      change.revision(),
                      state.revision())));
    }
    findings.commit();
    return conflictResolver.stamp(rules, outgoing, isSnapshot);
  }

  /**
   * Closes the change feed if {@code isBookmarkOwn} is false, which means that another node has
   * moved the stored send position ({@link Bookmark}) and the feed's position is stale.
   */
  private void closeFeedUnless(boolean isBookmarkOwn) {
    if (!isBookmarkOwn) {
      close();
    }
  }

  /**
   * Returns the minimum time between the starts of two calls of {@link #step()}, if the first call
   * left nothing to send. It grows with the number of messages that await a receipt.
   */
  Duration batchInterval() {
    return BATCH_INTERVAL.multipliedBy(Math.max(1, unconfirmed / MESSAGES_PER_BATCH_INTERVAL));
  }

  /**
   * Returns the minimum time between the starts of two calls of {@link #step()}, if the first call
   * left changes to send. It is zero if they will probably fill a batch. Otherwise it is the
   * unfilled fraction of the batch interval, so that a busy cluster does not alternate between full
   * and nearly empty batches.
   */
  Duration fillDelay() {
    return fillDelay;
  }

  /**
   * Blocks until the change feed has a new revision to read, or returns at once if no feed is open.
   * If the etcd watch fails, closes the feed and returns normally; the next {@link #step()} reopens
   * the feed, and throws if the failure persists.
   */
  void awaitChange() {
    try {
      if (feed != null) {
        feed.awaitChange();
      }
    } catch (IOException failure) {
      close();
    }
  }

  /** Closes the change feed. The next step resumes from the {@link Bookmark} in the ledger. */
  @Override
  public void close() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
  }
}
