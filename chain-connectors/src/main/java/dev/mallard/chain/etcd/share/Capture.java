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
 * Sends a cluster's changes to one other chain. One node does it at a time. If two do, each change
 * is still sent once: a block moves the {@link Bookmark} with it. One thread.
 */
final class Capture implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Capture.class);

  /** Between two batches that are not full: what is written meanwhile shares their cost. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  /** It grows by as much with so many messages without a receipt, so that the window lasts long. */
  private static final int GATHERING_MESSAGES = 64;

  /** Without changes the bookmark moves this often, so that no compaction overtakes it. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  /** Another owner gets a snapshot with each declaration, after a pause that doubles up to this. */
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

  // When this revision is sent, so is all that was written before that time.
  private long awaitedRevision;
  private long awaitedMillis;

  /** What a step has found. */
  enum Found {
    /** There is more to send. */
    MORE,
    /** All is sent: {@link #awaitChange} tells when there is more. */
    ALL_SENT,
    /** The other side has to catch up. */
    HELD_UP,
    /** Nothing is shared, or the other side has other rules. */
    NOT_AGREED
  }

  Capture(Sharing sharing) {
    this.sharing = sharing;
    this.outlet = new Outlet(sharing);
    this.snapshot = new Snapshot(sharing);
    this.versions = new Versions(sharing);
  }

  /** Sends at most one block. */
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
      close(); // what it has read may not be sent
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
    isHeartbeatDue = true; // it tells how new the snapshot is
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

  /** What may leave, with all that goes along with it. The rest is written down. */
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

  /** Another node has moved the bookmark, so the feed is elsewhere. */
  private void closeUnless(boolean isBookmarkOwn) {
    if (!isBookmarkOwn) {
      close();
    }
  }

  /** From the beginning of a step that has sent all, to the next one. */
  Duration gathering() {
    return GATHERING.multipliedBy(Math.max(1, unconfirmed / GATHERING_MESSAGES));
  }

  /** Returns when anything in the cluster has changed, or the next step has a failure to find. */
  void awaitChange() {
    try {
      if (feed != null) {
        feed.awaitChange();
      }
    } catch (IOException ended) {
      close();
    }
  }

  /** The next step reads on from the ledger's bookmark. */
  @Override
  public void close() {
    if (feed != null) {
      feed.close();
      feed = null;
    }
  }
}
