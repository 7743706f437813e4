package dev.mallard.chain.etcd;

import java.io.IOException;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads a large range page by page in linear time. Whatever a request's limit, etcd visits every
 * key of its range to count them. So each request covers only about as much of the key space as the
 * last page did, and more while it finds little. One thread.
 */
public final class RangePager {
  /** Keys are numbers by their first bytes. */
  private static final int PRECISION_BYTES = 512;

  /** So many pages are asked for without a bound. */
  private static final int UNBOUNDED_PAGES = 8;

  /** After so many empty responses the width grows by a byte at a time. */
  private static final int SMALL_STEPS = 8;

  private final Source source;
  private KeyRange last = KeyRange.below(Key.EMPTY);
  private BigInteger width = BigInteger.ONE;

  /** An estimate of the keys behind the last page. */
  private long remaining;

  /** As {@link EtcdClient#range}. */
  interface Source {
    EtcdClient.Reading range(KeyRange keys, int keysMax, long revision) throws IOException;
  }

  /** Asks nothing yet. */
  public RangePager(EtcdClient etcd) {
    this(etcd::range);
  }

  RangePager(Source source) {
    this.source = source;
  }

  /**
   * The first keys of a range, at least one if it has any. The reading's count only tells whether
   * more may follow. Fast if the range continues the last one.
   */
  public EtcdClient.Reading read(KeyRange rest, int keysMax, long revision) throws IOException {
    if (!rest.to().equals(last.to()) || rest.from().isBefore(last.from())) {
      remaining = 0;
    }
    last = rest;
    Key from = rest.from();
    for (int misses = 0; ; misses++) {
      Key bound = remaining > (long) UNBOUNDED_PAGES * keysMax ? behind(from) : Key.END;
      boolean isLast = !bound.isBefore(rest.to());
      EtcdClient.Reading read =
          source.range(new KeyRange(from, isLast ? rest.to() : bound), keysMax, revision);
      int found = read.found().size();
      remaining = (isLast ? read.count() : remaining) - found;
      if (!read.isAll()) {
        Key first = found == 1 ? from : read.found().firstKey();
        width =
            number(read.found().lastKey()).subtract(number(first)).add(BigInteger.ONE).shiftLeft(1);
      } else if (2 * found <= keysMax) {
        width = width.shiftLeft(misses < SMALL_STEPS ? 2 : Byte.SIZE);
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

  /** The key that lies one width behind another. */
  private Key behind(Key from) {
    byte[] sum = number(from).add(width).toByteArray();
    Bytes digits = Bytes.wrap(sum).trimLeadingZeros();
    return digits.size() > PRECISION_BYTES
        ? Key.END
        : Key.of(
            Bytes.concatenate(Bytes.wrap(new byte[PRECISION_BYTES - digits.size()]), digits)
                .trimTrailingZeros());
  }

  private static BigInteger number(Key key) {
    Key first = key.cut(PRECISION_BYTES);
    return new BigInteger(1, first.toBytes().toArrayUnsafe())
        .shiftLeft(Byte.SIZE * (PRECISION_BYTES - first.size()));
  }
}
