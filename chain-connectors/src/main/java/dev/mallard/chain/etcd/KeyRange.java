package dev.mallard.chain.etcd;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** The keys from one on, and before another. */
public record KeyRange(Key from, Key to) {
  /** In requests it stands for "no limit", at either end. */
  private static final Key OPEN = Key.EMPTY.next();

  /** A single key. */
  public static KeyRange of(Key key) {
    return new KeyRange(key, key.next());
  }

  /** All keys that begin so. */
  public static KeyRange below(Key prefix) {
    return new KeyRange(prefix, prefix.plus(Key.END));
  }

  /** Of a key and a range's end as etcd writes them. */
  public static KeyRange read(Bytes key, Bytes end) {
    return end.isEmpty()
        ? of(Key.of(key))
        : new KeyRange(Key.of(key), Key.of(end).equals(OPEN) ? Key.END : Key.of(end));
  }

  /** Whether no key can lie in it. None is empty, so none comes before a zero byte. */
  public boolean isEmpty() {
    return !from.isBefore(to) || to.equals(Key.EMPTY.next());
  }

  /** Whether a key can lie in both. */
  public boolean overlaps(KeyRange other) {
    return from.isBefore(other.to) && other.from.isBefore(to);
  }

  /** The same keys with a prefix in front. */
  public KeyRange within(Key prefix) {
    return new KeyRange(prefix.plus(from), prefix.plus(to));
  }

  /** What is left of it: up to two ranges, none of them empty. */
  public List<KeyRange> without(KeyRange hole) {
    Stream<KeyRange> parts =
        overlaps(hole)
            ? Stream.of(new KeyRange(from, hole.from), new KeyRange(hole.to, to))
            : Stream.of(this);
    return parts.filter(part -> !part.isEmpty()).toList();
  }

  /** The {@code key} of requests to read, delete and watch. */
  ByteString wireKey() {
    if (isEmpty()) {
      throw new IllegalArgumentException("etcd would take " + this + " for other keys");
    }
    return (from.size() == 0 ? OPEN : from).toWire();
  }

  /** Their {@code range_end}. */
  ByteString wireEnd() {
    return to.equals(from.next()) ? ByteString.EMPTY : (to.equals(Key.END) ? OPEN : to).toWire();
  }
}
