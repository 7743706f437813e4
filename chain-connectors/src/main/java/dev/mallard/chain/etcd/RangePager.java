package dev.mallard.chain.etcd;

import java.io.IOException;
import java.math.BigInteger;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a large range page by page in linear time. etcd visits every key of a requested range to
 * count them, regardless of the request's limit. So each request covers only a window: a sub-range
 * whose width is estimated from the distance between the previous page's first and last keys. The
 * window is widened while it holds few keys. Not thread-safe.
 *
 * <p>etcd loads all values of a response before it sends any, and a request can limit only their
 * number. Large values may follow small ones, so a page is read in several small requests.
 */
public final class RangePager {
  /**
   * The most keys that one request asks for. Even with values of 1.5 MiB, etcd then loads only
   * about 50 MiB.
   */
  static final int REQUEST_KEYS_MAX = 32;

  /**
   * The size in bytes at which a page of results is returned, even if it has fewer keys than
   * requested.
   */
  private static final long PAGE_BYTES = 1 << 20;

  /**
   * If the requested sub-range has at most this many keys left, it is read to its end, without
   * estimating a new sub-range.
   */
  private static final int WINDOW_KEYS_MAX = 512;

  /**
   * The number of leading bytes of a key that are interpreted as a number, in order to compute the
   * distance between two keys.
   */
  private static final int PRECISION_BYTES = 512;

  /**
   * After this many empty responses in a row, the requested key range is widened by a factor of 256
   * per request instead of 4.
   */
  private static final int SLOW_GROWTH_REQUESTS = 8;

  private final Source source;
  private KeyRange lastRange = KeyRange.below(Key.EMPTY);
  private BigInteger width = BigInteger.ONE;
  private Key keptWindowEnd = Key.EMPTY;
  private int requestKeys = 4;

  /** The estimated number of keys in the range that have not been read yet. */
  private long remaining;

  /** Reads a range as {@link EtcdClient#range} does. */
  interface Source {
    EtcdClient.Reading range(KeyRange keys, int keysMax, long revision) throws IOException;
  }

  public RangePager(EtcdClient etcd) {
    this(etcd::page);
  }

  RangePager(Source source) {
    this.source = source;
  }

  /**
   * Returns up to {@code keysMax} keys from the start of a range, and at least one unless the range
   * has none. The result's count is not exact: it exceeds the number of returned keys if more may
   * follow. The read is fast if {@code rest} is the unread remainder of the previous call's range.
   */
  public EtcdClient.Reading read(KeyRange rest, int keysMax, long revision) throws IOException {
    if (!rest.to().equals(lastRange.to()) || rest.from().isBefore(lastRange.from())) {
      remaining = 0;
    }
    lastRange = rest;
    keptWindowEnd = Key.EMPTY;
    NavigableMap<Key, KeyValue> page = new TreeMap<>();
    long pageBytes = 0;
    KeyRange unread = rest;
    while (true) {
      EtcdClient.Reading read;
      try {
        read = readWindow(unread, Math.min(requestKeys, keysMax - page.size()), revision);
      } catch (IOException e) {
        requestKeys = Math.max(1, requestKeys / 4); // The request may have been too slow.
        throw e;
      }
      long bytes =
          read.found().values().stream()
              .mapToLong(pair -> pair.key().size() + pair.value().size())
              .sum();
      if (bytes > 0) {
        requestKeys =
            Math.clamp(
                PAGE_BYTES * read.found().size() / bytes,
                1,
                Math.min(2 * requestKeys, REQUEST_KEYS_MAX));
      }
      page.putAll(read.found());
      pageBytes += bytes;
      if (read.isAll() || !page.lastKey().next().isBefore(rest.to())) {
        return new EtcdClient.Reading(read.revision(), page, page.size());
      }
      if (page.size() >= keysMax || pageBytes >= PAGE_BYTES) {
        return new EtcdClient.Reading(read.revision(), page, page.size() + 1L);
      }
      unread = new KeyRange(page.lastKey().next(), rest.to());
    }
  }

  private EtcdClient.Reading readWindow(KeyRange rest, int keysMax, long revision)
      throws IOException {
    Key from = rest.from();
    for (int misses = 0; ; misses++) {
      boolean isKept = from.isBefore(keptWindowEnd);
      Key bound = isKept ? keptWindowEnd : remaining > WINDOW_KEYS_MAX ? windowEnd(from) : Key.END;
      boolean isLast = !bound.isBefore(rest.to());
      EtcdClient.Reading read =
          source.range(new KeyRange(from, isLast ? rest.to() : bound), keysMax, revision);
      int found = read.found().size();
      remaining = (isLast ? read.count() : remaining) - found;
      boolean isNarrow = read.count() <= WINDOW_KEYS_MAX;
      keptWindowEnd = isNarrow ? bound : Key.EMPTY;
      if (!isNarrow) {
        Key first = found == 1 ? from : read.found().firstKey();
        width =
            toNumber(read.found().lastKey())
                .subtract(toNumber(first))
                .add(BigInteger.ONE)
                .shiftLeft(1);
      } else if (!isKept && 8 * read.count() <= WINDOW_KEYS_MAX) {
        width = width.shiftLeft(misses < SLOW_GROWTH_REQUESTS ? 2 : Byte.SIZE);
      }
      if (isLast) {
        return read;
      }
      if (found > 0) {
        return new EtcdClient.Reading(read.revision(), read.found(), found + 1L);
      }
      from = bound;
    }
  }

  /**
   * Returns the exclusive end of the next sub-range to request: {@code from} plus the current
   * width, with keys treated as numbers.
   */
  private Key windowEnd(Key from) {
    byte[] sum = toNumber(from).add(width).toByteArray();
    Bytes digits = Bytes.wrap(sum).trimLeadingZeros();
    return digits.size() > PRECISION_BYTES
        ? Key.END
        : Key.of(
            Bytes.concatenate(Bytes.wrap(new byte[PRECISION_BYTES - digits.size()]), digits)
                .trimTrailingZeros());
  }

  private static BigInteger toNumber(Key key) {
    Key first = key.cut(PRECISION_BYTES);
    return new BigInteger(1, first.toBytes().toArrayUnsafe())
        .shiftLeft(Byte.SIZE * (PRECISION_BYTES - first.size()));
  }
}
