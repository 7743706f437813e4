package dev.mallard.chain.etcd;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Iterates over the keys of several ranges in order, with one page in memory at a time. Not
 * thread-safe.
 */
public final class KeyCursor {
  private static final int PAGE_KEYS_MAX = 2_048;

  private final RangePager pager;
  private final Deque<KeyRange> ranges;
  private final long revision;
  private final Deque<KeyValue> page = new ArrayDeque<>();

  /**
   * Creates a cursor without sending any request.
   *
   * @param ranges the ranges, in ascending order
   * @param revision the revision to read, or {@link EtcdClient#NOW} to read each page at the latest
   *     revision
   */
  public KeyCursor(EtcdClient etcd, List<KeyRange> ranges, long revision) {
    this.pager = new RangePager(etcd);
    this.ranges = new ArrayDeque<>(ranges);
    this.revision = revision;
  }

  /** Returns the next key without consuming it, or empty at the end. */
  public Optional<KeyValue> peek() throws IOException {
    while (page.isEmpty() && !ranges.isEmpty()) {
      KeyRange rest = ranges.getFirst();
      EtcdClient.Reading read = pager.read(rest, PAGE_KEYS_MAX, revision);
      page.addAll(read.found().values());
      ranges.removeFirst();
      if (!read.isAll() && read.found().lastKey().next().isBefore(rest.to())) {
        ranges.addFirst(new KeyRange(read.found().lastKey().next(), rest.to()));
      }
    }
    return Optional.ofNullable(page.peekFirst());
  }

  public boolean hasNext() throws IOException {
    return peek().isPresent();
  }

  /** Consumes and returns the next key. */
  public KeyValue take() throws IOException {
    peek();
    return page.removeFirst();
  }
}
