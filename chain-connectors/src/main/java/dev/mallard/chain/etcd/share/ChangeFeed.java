package dev.mallard.chain.etcd.share;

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
  private final Rules rules;
  private final Key ownPrefix;
  private final Key appliedKey;
  private final EtcdWatch watch;
  private final int changesMax;
  private Bookmark at;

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
    this.rules = rules;
    this.ownPrefix = sharing.ledger().prefix();
    this.appliedKey = sharing.appliedKey();
    this.changesMax =
        rules.kind() == Rules.Kind.CONTRACT ? ContractCodec.CHANGES_MAX : Batch.CHANGES_MAX;
    this.at = at;
    this.watch = sharing.etcd().watch(KeyRange.below(Key.EMPTY), at.revision());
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
