package dev.mallard.chain.algorand.internal.codec;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;

/**
 * One msgpack value in its encoded form. It is decoded on access, so hashes can cover the original
 * bytes.
 *
 * <p>Algorand omits empty fields, so an absent field and nil read as zero, false or empty. Reading
 * a value as another type throws {@link IllegalArgumentException}.
 */
public final class MsgpackValue {
  private static final MsgpackValue NIL = new MsgpackValue(new byte[] {MessagePack.Code.NIL});

  /**
   * The maximum nesting of msgpack values. In a block, transactions nest up to nine deep, and each
   * takes three levels of msgpack.
   */
  private static final int DEPTH_MAX = 64;

  /**
   * The maximum number of elements in an array or map. A full block of 5 MiB holds fewer
   * transactions than this.
   */
  private static final int ELEMENTS_MAX = 200_000;

  private static final int FIELDS_MAX = 256;

  private final byte[] buffer;
  private final int offset;
  private final int size;

  private interface Reader<T> {
    T read(MessageUnpacker in) throws IOException;
  }

  private MsgpackValue(byte[] buffer, int offset, int size) {
    this.buffer = buffer;
    this.offset = offset;
    this.size = size;
  }

  MsgpackValue(byte[] encoded) {
    this(encoded, 0, encoded.length);
  }

  /**
   * Checks that untrusted bytes hold exactly one value, within the limits on nesting and on the
   * number of elements. The caller must not change the array afterwards.
   *
   * @throws IllegalArgumentException if they do not
   */
  public static MsgpackValue parse(byte[] encoded) {
    MsgpackValue all = new MsgpackValue(encoded);
    MsgpackValue first = all.read(all::next);
    if (first.size != encoded.length) {
      throw new IllegalArgumentException("bytes follow the msgpack value");
    }
    return first;
  }

  public Bytes encoded() {
    return Bytes.wrap(buffer, offset, size);
  }

  /** Returns an unsigned integer. Values from 2^63 are negative as a {@code long}. */
  public long uint64() {
    BigInteger number = isNil() ? BigInteger.ZERO : read(MessageUnpacker::unpackBigInteger);
    if (number.signum() < 0) {
      throw new IllegalArgumentException("a msgpack integer is negative");
    }
    return number.longValue();
  }

  public boolean bool() {
    return !isNil() && read(MessageUnpacker::unpackBoolean);
  }

  /** Returns the raw bytes of a binary or a string. Logs are strings that need not be UTF-8. */
  public Bytes bytes() {
    Bytes bytes =
        isNil() ? Bytes.EMPTY : read(in -> Bytes.wrap(in.readPayload(in.unpackRawStringHeader())));
    // A block can hold millions of empty logs, which then share one object.
    return bytes.isEmpty() ? Bytes.EMPTY : bytes;
  }

  public Bytes32 bytes32() {
    return isNil() ? Bytes32.ZERO : Bytes32.wrap(exactly32(bytes()));
  }

  public String text() {
    return new String(bytes().toArrayUnsafe(), StandardCharsets.UTF_8);
  }

  /** Returns the elements of an array, each converted by the given function. */
  public <T> List<T> list(Function<MsgpackValue, T> convert) {
    return list(ELEMENTS_MAX, convert);
  }

  /** Returns the converted elements of an array, and refuses one that has more than the limit. */
  public <T> List<T> list(int sizeMax, Function<MsgpackValue, T> convert) {
    if (isNil()) {
      return List.of();
    }
    return read(in -> {
      List<T> elements = new ArrayList<>();
      for (int left = atMost(sizeMax, in.unpackArrayHeader()); left > 0; left--) {
        elements.add(convert.apply(next(in)));
      }
      return List.copyOf(elements);
    });
  }

  /** Returns a structure: a map of at most 256 fields, whose keys are distinct strings. */
  public MsgpackMap map() {
    if (isNil()) {
      return MsgpackMap.EMPTY;
    }
    return read(in -> {
      SortedMap<String, MsgpackValue> fields = new TreeMap<>();
      for (int left = atMost(FIELDS_MAX, in.unpackMapHeader()); left > 0; left--) {
        if (fields.put(next(in).text(), next(in)) != null) {
          throw new IllegalArgumentException("a msgpack map has a duplicate key");
        }
      }
      return new MsgpackMap(fields);
    });
  }

  static MsgpackValue nil() {
    return NIL;
  }

  private boolean isNil() {
    return buffer[offset] == MessagePack.Code.NIL;
  }

  private static int atMost(int max, int elements) {
    if (elements > max) {
      throw new IllegalArgumentException(
          "expected at most " + max + " elements, but got " + elements);
    }
    return elements;
  }

  private static byte[] exactly32(Bytes bytes) {
    if (bytes.size() != Bytes32.SIZE) {
      throw new IllegalArgumentException("expected 32 bytes, but got " + bytes.size());
    }
    return bytes.toArrayUnsafe();
  }

  private <T> T read(Reader<T> reader) {
    try (MessageUnpacker in = MessagePack.newDefaultUnpacker(buffer, offset, size)) {
      return reader.read(in);
    } catch (IOException | MessagePackException e) {
      throw new IllegalArgumentException("truncated or unexpected msgpack", e);
    }
  }

  private MsgpackValue next(MessageUnpacker in) throws IOException {
    int start = (int) in.getTotalReadBytes();
    skip(in, 0);
    return new MsgpackValue(buffer, offset + start, (int) in.getTotalReadBytes() - start);
  }

  private static void skip(MessageUnpacker in, int depth) throws IOException {
    long elements =
        switch (in.getNextFormat().getValueType()) {
          case ARRAY -> in.unpackArrayHeader();
          case MAP -> 2L * in.unpackMapHeader();
          case EXTENSION -> throw new IllegalArgumentException("unexpected msgpack extension");
          default -> {
            in.skipValue();
            yield 0;
          }
        };
    if (depth > DEPTH_MAX || elements > ELEMENTS_MAX) {
      throw new IllegalArgumentException("a msgpack value is too deep or has too many elements");
    }
    for (long i = 0; i < elements; i++) {
      skip(in, depth + 1);
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MsgpackValue that && encoded().equals(that.encoded());
  }

  @Override
  public int hashCode() {
    return encoded().hashCode();
  }
}
