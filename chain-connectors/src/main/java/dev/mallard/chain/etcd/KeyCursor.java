package dev.mallard.chain.etcd;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The keys of some ranges in order, with one page in memory. One thread. */
public final class KeyCursor {
  private static final int PAGE_KEYS_MIN = 16;
  private static final int PAGE_KEYS_MAX = 2_048;
  private static final long PAGE_BYTES = 1 << 20;

  private final RangePager pager;
  private final Deque<KeyRange> ranges;
  private final long revision;
  private final Deque<KeyValue> page = new ArrayDeque<>();
  private int pageKeys = PAGE_KEYS_MIN;

  /**
   * Asks nothing yet.
   *
   * @param ranges ascending
   * @param revision or {@link EtcdClient#NOW}, for the newest one at each page
   */
  public KeyCursor(EtcdClient etcd, List<KeyRange> ranges, long revision) {
    this.pager = new RangePager(etcd);
    this.ranges = new ArrayDeque<>(ranges);
    this.revision = revision;
  }

  /** The next key, which stays there; empty at the end. */
  public Optional<KeyValue> peek() throws IOException {
    while (page.isEmpty() && !ranges.isEmpty()) {
      KeyRange rest = ranges.getFirst();
      EtcdClient.Reading read = pager.read(rest, pageKeys, revision);
      page.addAll(read.found().values());
      ranges.removeFirst();
      if (!read.isAll() && read.found().lastKey().next().isBefore(rest.to())) {
        ranges.addFirst(new KeyRange(read.found().lastKey().next(), rest.to()));
      }
      long bytes = page.stream().mapToLong(pair -> pair.key().size() + pair.value().size()).sum();
      pageKeys =
          Math.clamp(
              PAGE_BYTES * page.size() / (bytes + 1),
              PAGE_KEYS_MIN,
              Math.min(8 * pageKeys, PAGE_KEYS_MAX));
    }
    return Optional.ofNullable(page.peekFirst());
  }

  /** Whether there is a next key. */
  public boolean hasNext() throws IOException {
    return peek().isPresent();
  }

  /** Takes the next key. */
  public KeyValue take() throws IOException {
    peek();
    return page.removeFirst();
  }
}
