package dev.mallard.chain.etcd;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** A range of keys, from {@code from} (inclusive) to {@code to} (exclusive). */
public record KeyRange(Key from, Key to) {
  /** The single zero byte, which means "unbounded" at either end of a range in etcd's requests. */
  private static final Key UNBOUNDED = Key.EMPTY.next();

  /** Returns the range that contains only the given key. */
  public static KeyRange of(Key key) {
    return new KeyRange(key, key.next());
  }

  /** Returns the range of all keys that start with the prefix. */
  public static KeyRange below(Key prefix) {
    return new KeyRange(prefix, prefix.plus(Key.END));
  }

  /** Decodes a range from etcd's {@code key} and {@code range_end} fields. */
  public static KeyRange read(Bytes key, Bytes end) {
    return end.isEmpty()
        ? of(Key.of(key))
        : new KeyRange(Key.of(key), Key.of(end).equals(UNBOUNDED) ? Key.END : Key.of(end));
  }

  /**
   * Returns whether it is impossible for a key to lie in the range. etcd has no empty key, so no
   * key sorts before a single zero byte.
   */
  public boolean isEmpty() {
    return !from.isBefore(to) || to.equals(Key.EMPTY.next());
  }

  /** Returns whether the range contains only the key {@code from}. */
  public boolean isSingleKey() {
    return to.size() == from.size() + 1
        && to.chars().charAt(from.size()) == 0
        && to.startsWith(from);
  }

  /** Returns whether the two ranges intersect. */
  public boolean overlaps(KeyRange other) {
    return from.isBefore(other.to) && other.from.isBefore(to);
  }

  /** Returns this range with the prefix prepended to both bounds. */
  public KeyRange within(Key prefix) {
    return new KeyRange(prefix.plus(from), prefix.plus(to));
  }

  /** Returns the parts of this range outside {@code hole}: up to two non-empty ranges. */
  public List<KeyRange> without(KeyRange hole) {
    Stream<KeyRange> parts =
        overlaps(hole)
            ? Stream.of(new KeyRange(from, hole.from), new KeyRange(hole.to, to))
            : Stream.of(this);
    return parts.filter(part -> !part.isEmpty()).toList();
  }

  /** Returns the {@code key} field for range, delete and watch requests. */
  ByteString wireKey() {
    if (isEmpty()) {
      throw new IllegalArgumentException("etcd would misinterpret the empty range " + this);
    }
    return (from.size() == 0 ? UNBOUNDED : from).toWire();
  }

  /** Returns the {@code range_end} field for range, delete and watch requests. */
  ByteString wireEnd() {
    return isSingleKey() ? ByteString.EMPTY : (to.equals(Key.END) ? UNBOUNDED : to).toWire();
  }
}
