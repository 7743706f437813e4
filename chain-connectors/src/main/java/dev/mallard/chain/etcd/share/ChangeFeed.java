package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdWatch;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads clients' changes of shared keys, starting at a {@link Bookmark}. It normally watches all
 * keys, not just the shared ones. Every etcd revision changes at least one key, so the feed sees
 * consecutive revisions, and a gap reveals that it has missed changes. Not thread-safe.
 */
final class ChangeFeed implements AutoCloseable {
  /**
   * If a mirror's standby cluster receives at least this many changes between two calls of {@link
   * #readLimit}, the feed temporarily watches only the bridge's own keys, to reduce the load.
   */
  private static final int BUSY_CHANGES = 200;

  private static final long NARROW_WATCH_MILLIS = 10_000;

  /**
   * How long the feed of a mirror's standby cluster watches all keys, rather than only the bridge's
   * own, after it has detected a client's write to that cluster.
   */
  private static final long WIDE_WATCH_MILLIS = 60_000;

  private final EtcdClient etcd;
  private final Rules rules;
  private final Key ownPrefix;
  private final Key appliedKey;
  private final int changesMax;
  private EtcdWatch watch;
  private Bookmark position;

  /** Whether the watch covers only the bridge's own keys. */
  private boolean isWatchingOwnKeysOnly;

  private long received = -1;
  private long nowMillis;
  private long narrowUntilMillis;
  private long wideUntilMillis;

  // These fields track the revision being read, which is the one after position.revision().
  private final List<Change> buffered = new ArrayList<>();
  private int bufferedBytes;
  private long changesSeen;
  private boolean isRevisionRead;

  /**
   * Whether the revision being read was written by the bridge to apply the other chain's changes.
   * Such changes must not be sent back.
   */
  private boolean isWrittenByBridge;

  /**
   * Opens a feed. The watch starts at the last revision that was already sent, one earlier than
   * needed. If the first unsent revision were the compaction point, older etcd versions would
   * silently omit its deletions; starting earlier makes the watch fail instead.
   */
  ChangeFeed(Sharing sharing, Rules rules, Bookmark start) throws IOException {
    this.etcd = sharing.etcd();
    this.rules = rules;
    this.ownPrefix = sharing.ledger().prefix();
    this.appliedKey = sharing.appliedKey();
    this.changesMax =
        rules.kind() == Rules.Kind.CONTRACT ? ContractCodec.CHANGES_MAX : Batch.CHANGES_MAX;
    this.position = start;
    this.watch = sharing.etcd().watch(KeyRange.below(Key.EMPTY), start.revision());
  }

  /**
   * Returns the revision up to which the caller should read, and chooses which keys to watch. While
   * a mirror's standby cluster applies many changes, watching all keys would stream every applied
   * value back to this node. The feed then watches only the bridge's own keys, and the result is
   * the revision in which changes were last applied. A client's write is still detected, as a gap
   * in the watched revisions.
   */
  long readLimit(Sharing.State state, long now) throws IOException {
    nowMillis = now;
    if (rules.isCopy() && received >= 0 && state.applied().total() - received >= BUSY_CHANGES) {
      narrowUntilMillis = now + NARROW_WATCH_MILLIS;
    }
    received = state.applied().total();
    if (changesSeen == 0
        && isWatchingOwnKeysOnly != (now < narrowUntilMillis && now >= wideUntilMillis)) {
      restartWatch(!isWatchingOwnKeysOnly);
    }
    return isWatchingOwnKeysOnly ? state.appliedRevision() : state.revision();
  }

  /**
   * Returns whether this cluster is a mirror's standby that is applying so many changes that the
   * feed watches only the bridge's own keys.
   */
  boolean isBusyCopy() {
    return isWatchingOwnKeysOnly;
  }

  private void restartWatch(boolean narrow) throws IOException {
    watch.close();
    isWatchingOwnKeysOnly = narrow;
    watch = etcd.watch(KeyRange.below(narrow ? ownPrefix : Key.EMPTY), position.revision());
  }

  /** Returns the position after all changes returned so far. */
  Bookmark position() {
    return position;
  }

  /** Blocks until there is a revision to read. */
  void awaitChange() throws IOException {
    while (!isRevisionRead && watch.peek().revision() <= position.revision()) {
      watch.take();
    }
  }

  /**
   * Returns the next changes that fit one batch: whole transactions, or part of a transaction that
   * is too large for a batch.
   *
   * @param until the last revision to read, which the cluster must have reached
   * @throws EtcdException if etcd has compacted the changes
   */
  List<Change> read(long until) throws IOException {
    List<Change> changes = new ArrayList<>();
    int bytes = 0;
    while (position.revision() < until) {
      fill();
      boolean fits =
          isRevisionRead
              && bytes + bufferedBytes <= Batch.BYTES_MAX
              && changes.size() + buffered.size() <= changesMax;
      if (!fits && !changes.isEmpty()) {
        break;
      }
      changes.addAll(buffered);
      bytes += bufferedBytes;
      buffered.clear();
      bufferedBytes = 0;
      if (!isRevisionRead) {
        position = position.advancedTo(position.revision(), changesSeen);
        break;
      }
      position = position.advancedTo(position.revision() + 1, 0);
      changesSeen = 0;
      isRevisionRead = false;
      isWrittenByBridge = false;
    }
    return changes;
  }

  /** Buffers the next revision's changes, until the revision ends or they fill a batch. */
  private void fill() throws IOException {
    awaitChange();
    if (isWatchingOwnKeysOnly
        && !isRevisionRead
        && watch.peek().revision() != position.revision() + 1) {
      wideUntilMillis = nowMillis + WIDE_WATCH_MILLIS;
      restartWatch(false);
      awaitChange();
    }
    while (!isRevisionRead) {
      KeyValue next = watch.peek();
      if (next.revision() != position.revision() + 1) {
        throw EtcdException.compacted();
      }
      isWrittenByBridge |= next.key().equals(appliedKey);
      if (!isWrittenByBridge
          && !next.key().startsWith(ownPrefix)
          && rules.shareIndexOf(next.key()) >= 0) {
        Change change = Change.of(rules, next);
        if (buffered.size() == changesMax || bufferedBytes + change.sizeBound() > Batch.BYTES_MAX) {
          return;
        }
        if (++changesSeen > position.partSent()) {
          buffered.add(change);
          bufferedBytes += change.sizeBound();
        }
      }
      isRevisionRead = !watch.hasMoreOf(watch.take().revision());
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
