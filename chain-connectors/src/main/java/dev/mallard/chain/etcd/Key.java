package dev.mallard.chain.etcd;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;

/**
 * A key of etcd: any bytes, in etcd's order.
 *
 * @param chars a character for each byte
 */
public record Key(String chars) implements Comparable<Key> {
  /** The prefix of all keys; not a key itself. */
  public static final Key EMPTY = new Key("");

  /** Behind all keys; not a key itself. */
  public static final Key END = new Key(Character.toString(0x100));

  /** Of text, in UTF-8. */
  public static Key of(String text) {
    return of(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Of bytes. */
  public static Key of(Bytes bytes) {
    return new Key(new String(bytes.toArrayUnsafe(), StandardCharsets.ISO_8859_1));
  }

  static Key read(ByteString bytes) {
    return new Key(bytes.toString(StandardCharsets.ISO_8859_1));
  }

  ByteString toWire() {
    return ByteString.copyFrom(chars, StandardCharsets.ISO_8859_1);
  }

  /** Its bytes. */
  public Bytes toBytes() {
    return Bytes.wrap(chars.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** How many. */
  public int size() {
    return chars.length();
  }

  /**
   * With more behind it. Plus {@link #END} is the first key behind all that begin with this one.
   */
  public Key plus(Key more) {
    if (!more.equals(END)) {
      return new Key(chars + more.chars);
    }
    for (int at = size() - 1; at >= 0; at--) {
      if (chars.charAt(at) < 0xff) {
        return new Key(chars.substring(0, at) + (char) (chars.charAt(at) + 1));
      }
    }
    return END;
  }

  /** With text behind it. */
  public Key plus(String text) {
    return plus(of(text));
  }

  /** What {@link #plus} has added to a prefix. */
  public Key after(Key prefix) {
    return startsWith(prefix) ? new Key(chars.substring(prefix.size())) : END;
  }

  /** The very next key. */
  public Key next() {
    return new Key(chars + '\0');
  }

  /** No more than its first bytes. */
  public Key cut(int bytesMax) {
    return size() <= bytesMax ? this : new Key(chars.substring(0, bytesMax));
  }

  /** Whether it lies below a prefix. */
  public boolean startsWith(Key prefix) {
    return chars.startsWith(prefix.chars);
  }

  /** Whether it comes before another one. */
  public boolean isBefore(Key other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Key other) {
    return chars.compareTo(other.chars);
  }

  /** Safe for terminals and logs: what can't be printed is {@code \xNN}. */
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
