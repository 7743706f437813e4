package dev.mallard.chain.etcd;

import java.io.IOException;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a large range page by page in linear time. etcd visits every key of a requested range to
 * count them, regardless of the request's limit. So each request covers only a window: a sub-range
 * whose width is estimated from the distance between the previous page's first and last keys. The
 * window is widened while it holds few keys. Not thread-safe.
 */
public final class RangePager {
  /**
   * The number of leading bytes of a key that are interpreted as a number, in order to compute the
   * distance between two keys.
   */
  private static final int PRECISION_BYTES = 512;

  /**
   * If the remaining keys fill at most this many pages, a request covers the whole rest of the
   * range instead of a narrow sub-range.
   */
  private static final int UNBOUNDED_PAGES = 8;

  /**
   * After this many empty responses in a row, the requested key range is widened by a factor of 256
   * per request instead of 4.
   */
  private static final int SLOW_GROWTH_REQUESTS = 8;

  private final Source source;
  private KeyRange lastRange = KeyRange.below(Key.EMPTY);
  private BigInteger width = BigInteger.ONE;

  /** The estimated number of keys in the range that have not been read yet. */
  private long remaining;

  /** Reads a range as {@link EtcdClient#range} does. */
  interface Source {
    EtcdClient.Reading range(KeyRange keys, int keysMax, long revision) throws IOException;
  }

  public RangePager(EtcdClient etcd) {
    this(etcd::range);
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
    Key from = rest.from();
    for (int misses = 0; ; misses++) {
      Key bound = remaining > (long) UNBOUNDED_PAGES * keysMax ? windowEnd(from) : Key.END;
      boolean isLast = !bound.isBefore(rest.to());
      EtcdClient.Reading read =
          source.range(new KeyRange(from, isLast ? rest.to() : bound), keysMax, revision);
      int found = read.found().size();
      remaining = (isLast ? read.count() : remaining) - found;
      if (!read.isAll()) {
        Key first = found == 1 ? from : read.found().firstKey();
        width =
            toNumber(read.found().lastKey())
                .subtract(toNumber(first))
                .add(BigInteger.ONE)
                .shiftLeft(1);
      } else if (2 * found <= keysMax) {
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
