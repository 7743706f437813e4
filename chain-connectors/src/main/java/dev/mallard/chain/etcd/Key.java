package dev.mallard.chain.etcd;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * An etcd key: an arbitrary byte string, ordered lexicographically as in etcd.
 *
 * @param chars the key's bytes, with one ISO-8859-1 character for each byte
 */
public record Key(String chars) implements Comparable<Key> {
  /** The empty prefix, which matches all keys. It is not a valid key. */
  public static final Key EMPTY = new Key("");

  /** A bound that sorts after all keys. It is not a valid key. */
  public static final Key END = new Key(Character.toString(0x100));

  /** Returns the key that consists of the text's UTF-8 bytes. */
  public static Key of(String text) {
    return of(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  public static Key of(Bytes bytes) {
    return new Key(new String(bytes.toArrayUnsafe(), StandardCharsets.ISO_8859_1));
  }

  static Key read(ByteString bytes) {
    return new Key(bytes.toString(StandardCharsets.ISO_8859_1));
  }

  ByteString toWire() {
    return ByteString.copyFrom(chars, StandardCharsets.ISO_8859_1);
  }

  public Bytes toBytes() {
    return Bytes.wrap(chars.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Returns the key's length in bytes. */
  public int size() {
    return chars.length();
  }

  /**
   * Returns this key with a suffix appended. If the suffix is {@link #END}, returns the exclusive
   * upper bound of all keys that start with this key.
   */
  public Key plus(Key suffix) {
    if (!suffix.chars.equals(END.chars)) {
      return new Key(chars.concat(suffix.chars));
    }
    for (int at = size() - 1; at >= 0; at--) {
      if (chars.charAt(at) < 0xff) {
        return new Key(chars.substring(0, at) + (char) (chars.charAt(at) + 1));
      }
    }
    return END;
  }

  /** Returns this key with the text's UTF-8 bytes appended. */
  public Key plus(String text) {
    return plus(of(text));
  }

  /**
   * Returns this key without the prefix, or {@link #END} if it does not start with the prefix. This
   * is the inverse of {@link #plus}.
   */
  public Key after(Key prefix) {
    return startsWith(prefix) ? new Key(chars.substring(prefix.size())) : END;
  }

  /** Returns the smallest key that is greater than this key. */
  public Key next() {
    return new Key(chars.concat("\0"));
  }

  /** Returns this key, truncated to at most {@code bytesMax} bytes. */
  public Key cut(int bytesMax) {
    return size() <= bytesMax ? this : new Key(chars.substring(0, bytesMax));
  }

  public boolean startsWith(Key prefix) {
    return chars.startsWith(prefix.chars);
  }

  /** Returns whether this key sorts before the other key. */
  public boolean isBefore(Key other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Key other) {
    return chars.compareTo(other.chars);
  }

  /**
   * Returns a form that is safe for terminals and logs: unprintable bytes and backslashes are
   * escaped as {@code \xNN}.
   */
  @Override
  public String toString() {
    return chars
        .chars()
        .mapToObj(each ->
            each < ' ' || each > '~' || each == '\\'
                ? "\\x" + HexFormat.of().toHexDigits((byte) each)
                : Character.toString(each))
        .collect(Collectors.joining());
  }
}
