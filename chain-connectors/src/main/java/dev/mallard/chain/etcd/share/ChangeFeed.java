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
 * What clients have changed of the shared keys, from a bookmark on. It watches the whole cluster:
 * every revision has a change, so it knows exactly how far it is, and that it has missed none. One
 * thread.
 */
final class ChangeFeed implements AutoCloseable {
  /** A copy is busy if so many changes have arrived between two steps. */
  private static final int BUSY_CHANGES = 200;

  private static final long BUSY_MILLIS = 10_000;

  /** After a client's write, a copy watches all keys for this long. */
  private static final long CLIENT_MILLIS = 60_000;

  private final EtcdClient etcd;
  private final Rules rules;
  private final Key ownPrefix;
  private final Key appliedKey;
  private final int changesMax;
  private EtcdWatch watch;
  private Bookmark at;

  /** Whether it watches only the bridge's own keys. */
  private boolean isNarrow;

  private long received = -1;
  private long nowMillis;
  private long narrowUntilMillis;
  private long wideUntilMillis;

  // Of the revision behind the bookmark.
  private final List<Change> open = new ArrayList<>();
  private int openBytes;
  private long changesSeen;
  private boolean isRead;

  /** The bridge has written it, and it must not go back. */
  private boolean isEcho;

  /**
   * It watches from a revision that is done: of the one at which etcd has compacted, older versions
   * forget the deletions.
   */
  ChangeFeed(Sharing sharing, Rules rules, Bookmark at) throws IOException {
    this.etcd = sharing.etcd();
    this.rules = rules;
    this.ownPrefix = sharing.ledger().prefix();
    this.appliedKey = sharing.appliedKey();
    this.changesMax =
        rules.kind() == Rules.Kind.CONTRACT ? ContractCodec.CHANGES_MAX : Batch.CHANGES_MAX;
    this.at = at;
    this.watch = sharing.etcd().watch(KeyRange.below(Key.EMPTY), at.revision());
  }

  /**
   * The revision to read to. A busy copy would get back every value that it writes, so it watches
   * only the bridge's own keys, up to their last change. A client's write then shows as a gap.
   */
  long horizon(Sharing.State state, long now) throws IOException {
    nowMillis = now;
    if (rules.isCopy() && received >= 0 && state.applied().total() - received >= BUSY_CHANGES) {
      narrowUntilMillis = now + BUSY_MILLIS;
    }
    received = state.applied().total();
    if (changesSeen == 0 && isNarrow != (now < narrowUntilMillis && now >= wideUntilMillis)) {
      watchAgain(!isNarrow);
    }
    return isNarrow ? state.appliedAt() : state.revision();
  }

  private void watchAgain(boolean narrow) throws IOException {
    watch.close();
    isNarrow = narrow;
    watch = etcd.watch(KeyRange.below(narrow ? ownPrefix : Key.EMPTY), at.revision());
  }

  /** Behind all that was returned. */
  Bookmark at() {
    return at;
  }

  /** Returns when there is a revision to read. */
  void awaitChange() throws IOException {
    while (!isRead && watch.peek().revision() <= at.revision()) {
      watch.take();
    }
  }

  /**
   * The next changes, no more than fit a batch: whole transactions, or a part of one that is too
   * large.
   *
   * @param until a revision that the cluster has reached
   * @throws EtcdException if etcd has compacted them
   */
  List<Change> read(long until) throws IOException {
    List<Change> changes = new ArrayList<>();
    int bytes = 0;
    while (at.revision() < until && bytes < Batch.BYTES_FULL) {
      fill();
      boolean fits =
          isRead
              && bytes + openBytes <= Batch.BYTES_MAX
              && changes.size() + open.size() <= changesMax;
      if (!fits && !changes.isEmpty()) {
        break;
      }
      changes.addAll(open);
      bytes += openBytes;
      open.clear();
      openBytes = 0;
      if (!isRead) {
        at = at.at(at.revision(), changesSeen);
        break;
      }
      at = at.at(at.revision() + 1, 0);
      changesSeen = 0;
      isRead = false;
      isEcho = false;
    }
    return changes;
  }

  /** Reads the next revision to its end, or until a batch is full of it. */
  private void fill() throws IOException {
    awaitChange();
    if (isNarrow && !isRead && watch.peek().revision() != at.revision() + 1) {
      wideUntilMillis = nowMillis + CLIENT_MILLIS;
      watchAgain(false);
      awaitChange();
    }
    while (!isRead) {
      KeyValue next = watch.peek();
      if (next.revision() != at.revision() + 1) {
        throw EtcdException.compacted();
      }
      isEcho |= next.key().equals(appliedKey);
      if (!isEcho && !next.key().startsWith(ownPrefix) && rules.placeOf(next.key()) >= 0) {
        Change change = Change.of(rules, next);
        if (open.size() == changesMax || openBytes + change.bytes() > Batch.BYTES_MAX) {
          return;
        }
        if (++changesSeen > at.partSent()) {
          open.add(change);
          openBytes += change.bytes();
        }
      }
      isRead = !watch.hasMoreOf(watch.take().revision());
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
