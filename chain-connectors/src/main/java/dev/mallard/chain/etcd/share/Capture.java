package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.ledger.LinkState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends a cluster's changes to one other chain. Normally only the leader does this. Even if two
 * nodes do, each change is sent once, because the ledger block that sends it also advances the
 * {@link Bookmark} atomically. Not thread-safe.
 */
final class Capture implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Capture.class);

  /**
   * The minimum interval between two batches that are not full. The writes made in that time share
   * the cost of one batch.
   */
  private static final Duration GATHERING = Duration.ofMillis(100);

  /**
   * The batching interval grows by its base value for each this many messages without a receipt, so
   * that the send window fills slowly.
   */
  private static final int GATHERING_MESSAGES = 64;

  /**
   * The interval at which the bookmark advances when there are no changes, so that compaction does
   * not overtake it.
   */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  /**
   * The maximum back-off between snapshots in reconcile mode. Each declaration by the other
   * cluster's owner triggers a snapshot, and the delay doubles up to this limit.
   */
  private static final Duration SNAPSHOT_PAUSE_MAX = Duration.ofHours(1);

  private static final int LEASES_KNOWN_MAX = 10_000;

  private final Sharing sharing;
  private final Outlet outlet;
  private final Snapshot snapshot;
  private final Versions versions;
  private final Map<Long, Long> leaseSeconds = new HashMap<>();
  private @Nullable ChangeFeed feed;

  private long unconfirmed;
  private boolean isHeartbeatDue;
  private long snapshotMillis;
  private long snapshotPauseMillis;

  // Once awaitedRevision has been sent, so have all writes made before awaitedMillis.
  private long awaitedRevision;
  private long awaitedMillis;

  /** The result of one step. */
  enum Found {
    /** More changes are ready to be sent. */
    MORE,
    /** All changes have been sent. {@link #awaitChange} waits for the next change. */
    ALL_SENT,
    /**
     * Sending is paused by backpressure until the other side catches up or the local quota allows
     * more.
     */
    HELD_UP,
    /**
     * No keys are shared, the other side's rules do not match, or the next snapshot is backed off.
     */
    NOT_AGREED
  }

  Capture(Sharing sharing) {
    this.sharing = sharing;
    this.outlet = new Outlet(sharing);
    this.snapshot = new Snapshot(sharing);
    this.versions = new Versions(sharing);
  }

  /** Sends the next declaration, snapshot page, batch or heartbeat, in at most one ledger block. */
  Found step() throws IOException {
    try {
      long now = sharing.desk().clock().millis();
      LinkState link = outlet.link();
      closeUnless(outlet.resume(link));
      Sharing.State state = sharing.state();
      if (!link.hasContracts()) {
        outlet.negotiate(state, now);
      }
      unconfirmed = link.hasContracts() ? 0 : link.unconfirmed();
      return step(state, link, now);
    } catch (IOException | RuntimeException e) {
      close(); // The feed may have read changes that were not sent.
      throw e;
    }
  }

  private Found step(Sharing.State state, LinkState link, long now) throws IOException {
    Rules rules = state.rules();
    Bookmark at = outlet.bookmark();
    if (at.term() != rules.term()) {
      close();
      Bookmark first = Bookmark.first(rules.term(), 0);
      closeUnless(link.hasContracts() ? outlet.move(first) : outlet.send(first, rules));
      return Found.MORE;
    }
    if (rules.shares().isEmpty() || (rules.isSending() && !rules.isAgreed(state.theirs()))) {
      close();
      return Found.NOT_AGREED;
    }
    if (rules.isSending() && !outlet.hasRoom(link)) {
      return Found.HELD_UP;
    }
    if (at.equals(Bookmark.first(rules.term(), 0))
        || (rules.isSending() && at.theirTerm() != state.theirs().term())) {
      if (rules.kind() == Rules.Kind.RECONCILE && at.theirTerm() != 0) {
        if (now - snapshotMillis < snapshotPauseMillis) {
          return Found.NOT_AGREED;
        }
        snapshotMillis = now;
        snapshotPauseMillis =
            Math.clamp(
                2 * snapshotPauseMillis, HEARTBEAT.toMillis(), SNAPSHOT_PAUSE_MAX.toMillis());
      }
      return beginSnapshot(
          Bookmark.first(rules.term(), state.theirs().term()),
          rules.isSending() ? state.revision() : state.rulesAt());
    }
    try {
      return at.isInSnapshot() ? sendPage(rules, at) : sendChanges(state, at, now);
    } catch (EtcdException e) {
      if (!e.isCompacted()) {
        throw e;
      }
      return onCompacted(state, at);
    }
  }

  private Found onCompacted(Sharing.State state, Bookmark at) throws IOException {
    LOG.atLevel(state.rules().isSending() ? Level.WARN : Level.DEBUG)
        .log(
            "chain {}: etcd has compacted changes behind revision {} before they were read; going on with a snapshot",
            sharing.other(),
            at.revision());
    if (state.rules().kind() == Rules.Kind.CONTRACT && at.revision() > 0) {
      Findings findings = new Findings(sharing);
      findings.add(
          state.rules().shares().getFirst().here(),
          "etcd compacted revisions "
              + at.revision()
              + " to "
              + state.revision()
              + " too early: the contract gets the newest values, and no deletions");
      findings.commit();
    }
    return beginSnapshot(at, state.revision());
  }

  private Found beginSnapshot(Bookmark at, long revision) throws IOException {
    close();
    closeUnless(outlet.move(at.inSnapshot(revision, Key.EMPTY)));
    return Found.MORE;
  }

  private Found sendPage(Rules rules, Bookmark at) throws IOException {
    Snapshot.Page page = snapshot.read(rules, at);
    List<Change> changes = leaving(rules, page.changes(), /* isSnapshot= */ true);
    Batch batch =
        new Batch(changes, /* isSnapshot= */ true, at.snapshotAt(), page.next().toPoint(0));
    closeUnless(outlet.send(page.next(), rules, batch));
    isHeartbeatDue = true; // The heartbeat tells the receiver how recent the snapshot is.
    return Found.MORE;
  }

  private Found sendChanges(Sharing.State state, Bookmark from, long now) throws IOException {
    if (feed == null) {
      feed = new ChangeFeed(sharing, state.rules(), from);
    }
    long until = feed.horizon(state, now);
    List<Change> changes = feed.read(until);
    Bookmark at = feed.at();
    boolean isAllSent = at.revision() >= until;
    long asOfMillis = 0;
    if (at.revision() >= awaitedRevision) {
      asOfMillis = isAllSent ? now : awaitedMillis;
      awaitedRevision = state.revision();
      awaitedMillis = now;
    }
    if (!changes.isEmpty()
        || isHeartbeatDue
        || state.helloAt() > from.revision()
        || Math.abs(now - outlet.savedMillis()) >= HEARTBEAT.toMillis()) {
      List<Change> leaving = leaving(state.rules(), changes, /* isSnapshot= */ false);
      closeUnless(outlet.send(at, state.rules(), new Batch(leaving, at.toPoint(asOfMillis))));
      isHeartbeatDue = false;
    }
    return isAllSent ? Found.ALL_SENT : Found.MORE;
  }

  /**
   * Returns the changes that may be sent, with their lease TTLs and versions added. Records a
   * finding for each change that is oversized, or is to a key that the other side owns.
   */
  private List<Change> leaving(Rules rules, List<Change> changes, boolean isSnapshot)
      throws IOException {
    Findings findings = new Findings(sharing);
    List<Change> leaving = new ArrayList<>();
    for (Change change : changes) {
      if (rules.wayOf(change) == Share.Way.IN) {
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
      leaving.add(
          change.lease() == 0 ? change : change.withLeaseSeconds(leaseSeconds(change.lease())));
    }
    findings.commit();
    return versions.stamp(rules, leaving, isSnapshot);
  }

  private long leaseSeconds(long lease) throws IOException {
    if (leaseSeconds.size() >= LEASES_KNOWN_MAX) {
      leaseSeconds.clear();
    }
    long seconds = leaseSeconds.getOrDefault(lease, -1L);
    if (seconds < 0) {
      seconds = sharing.etcd().leaseSeconds(lease);
      leaseSeconds.put(lease, seconds);
    }
    return seconds;
  }

  /**
   * Closes the feed if another node has moved the bookmark, because the feed's position is then
   * stale.
   */
  private void closeUnless(boolean isBookmarkOwn) {
    if (!isBookmarkOwn) {
      close();
    }
  }

  /**
   * Returns the batching interval: the minimum time from the start of a step that sent all changes
   * to the start of the next step.
   */
  Duration gathering() {
    return GATHERING.multipliedBy(Math.max(1, unconfirmed / GATHERING_MESSAGES));
  }

  /**
   * Blocks until any key in the cluster changes. Also returns if the watch fails, and leaves it to
   * the next step to report a lasting failure.
   */
  void awaitChange() {
    try {
      if (feed != null) {
        feed.awaitChange();
      }
    } catch (IOException ended) {
      close();
    }
  }

  /** Closes the change feed. The next step resumes from the bookmark in the ledger. */
  @Override
  public void close() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
  }
}
