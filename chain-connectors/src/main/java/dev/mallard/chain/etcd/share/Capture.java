package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.LinkState;
import dev.mallard.chain.proto.ProtoWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a cluster's changes to one other chain. One node does it at a time. If two do, each change
 * is still sent once: a block moves the {@link Bookmark} with it. One thread.
 */
final class Capture implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Capture.class);

  /** With so many messages that no receipt covers, changes wait in etcd's history ([G-4]). */
  private static final int BATCHES_UNCONFIRMED_MAX = 96;

  private static final int CALLS_UNCONFIRMED_MAX = 2_048;

  /** Without changes the bookmark moves this often, so that no compaction overtakes it. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(15);

  /** Another owner gets a snapshot with each declaration, after a pause that doubles up to this. */
  private static final Duration SNAPSHOT_PAUSE_MAX = Duration.ofHours(1);

  private static final int LEASES_KNOWN_MAX = 10_000;

  private final Sharing sharing;
  private final Snapshot snapshot;
  private final Versions versions;
  private final Map<Long, Long> leaseSeconds = new HashMap<>();
  private @Nullable ChangeFeed feed;

  /**
   * The ledger's bookmark, as this one left it. The feed is further if there was nothing to send.
   */
  private Bytes saved = Bytes.EMPTY;

  private long savedMillis;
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
    this.snapshot = new Snapshot(sharing);
    this.versions = new Versions(sharing);
  }

  /** Sends at most one block. */
  Found step() throws IOException {
    try {
      long now = sharing.desk().clock().millis();
      LinkState link = sharing.desk().link(sharing.other());
      if (!link.bookmark().equals(saved)) {
        close();
        saved = link.bookmark();
      }
      return step(sharing.state(), link, now);
    } catch (IOException | RuntimeException e) {
      close(); // what it has read may not be sent
      throw e;
    }
  }

  private Found step(Sharing.State state, LinkState link, long now) throws IOException {
    Rules rules = state.rules();
    Bookmark at = Bookmark.read(saved);
    if (at.term() != rules.term()) {
      close();
      send(
          Bookmark.first(rules.term(), 0),
          link.hasContracts() ? List.of() : List.of(message(Batch.RULES_FIELD, rules.write())));
      return Found.MORE;
    }
    if (rules.shares().isEmpty() || (rules.isSending() && !rules.isAgreed(state.theirs()))) {
      close();
      return Found.NOT_AGREED;
    }
    if (rules.isSending()
        && link.unconfirmed()
            >= (link.hasContracts() ? CALLS_UNCONFIRMED_MAX : BATCHES_UNCONFIRMED_MAX)) {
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
    LOG.warn(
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
    send(at.inSnapshot(revision, Key.EMPTY), List.of());
    return Found.MORE;
  }

  private Found sendPage(Rules rules, Bookmark at) throws IOException {
    Snapshot.Page page = snapshot.read(rules, at);
    send(
        rules,
        new Batch(
            leaving(rules, page.changes(), /* isSnapshot= */ true),
            /* isSnapshot= */ true,
            page.next().toPoint(0)),
        page.next());
    savedMillis = 0; // a heartbeat follows, which tells how new the snapshot is
    return Found.MORE;
  }

  private Found sendChanges(Sharing.State state, Bookmark from, long now) throws IOException {
    if (feed == null) {
      feed = new ChangeFeed(sharing, state.rules(), from);
    }
    List<Change> changes = feed.read(state.revision());
    Bookmark at = feed.at();
    boolean isAllSent = at.revision() >= state.revision();
    long asOfMillis = 0;
    if (at.revision() >= awaitedRevision) {
      asOfMillis = isAllSent ? now : awaitedMillis;
      awaitedRevision = state.revision();
      awaitedMillis = now;
    }
    if (!changes.isEmpty() || Math.abs(now - savedMillis) >= HEARTBEAT.toMillis()) {
      send(
          state.rules(),
          new Batch(
              leaving(state.rules(), changes, /* isSnapshot= */ false),
              /* isSnapshot= */ false,
              at.toPoint(asOfMillis)),
          at);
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

  private void send(Rules rules, Batch batch, Bookmark next) throws IOException {
    if (rules.kind() == Rules.Kind.CONTRACT) {
      send(
          next,
          batch.changes().stream()
              .filter(change -> change.kind() != Change.Kind.REFUSED)
              .map(change ->
                  new LedgerMessage(
                      sharing.desk().rsm().asAddress(),
                      rules.contract(),
                      rules.gas(),
                      ContractCodec.encode(change)))
              .toList());
    } else {
      send(next, rules.isSending() ? List.of(message(Batch.FIELD, batch.write())) : List.of());
    }
  }

  private void send(Bookmark next, List<LedgerMessage> messages) throws IOException {
    if (sharing.desk().sendFrom(sharing.other(), saved, next.toBytes(), messages)) {
      saved = next.toBytes();
      savedMillis = sharing.desk().clock().millis();
    } else {
      close();
    }
  }

  private LedgerMessage message(int field, ProtoWriter content) {
    return new LedgerMessage(
        sharing.desk().rsm().asAddress(),
        sharing.other().asAddress(),
        0,
        new ProtoWriter().message(field, content).toBytes());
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
