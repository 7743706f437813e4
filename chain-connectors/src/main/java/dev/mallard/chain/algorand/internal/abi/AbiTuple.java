package dev.mallard.chain.algorand.internal.abi;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/** An ARC-4 tuple, such as an event's fields or a struct in a box. */
public final class AbiTuple implements AbiType {
  private final List<AbiType> types;

  private AbiTuple(List<AbiType> types) {
    this.types = types;
  }

  /** Parses a type such as {@code (uint64,byte[])}. */
  public static AbiTuple of(String type) {
    if (!type.startsWith("(") || !type.endsWith(")")) {
      throw new IllegalArgumentException("not an ARC-4 tuple: " + type);
    }
    return new AbiTuple(
        AbiType.split(type.substring(1, type.length() - 1)).stream().map(AbiType::of).toList());
  }

  /**
   * Decodes a value of this type.
   *
   * @throws IllegalArgumentException if the bytes are not such a value
   */
  @Override
  public AbiValues decode(Bytes encoded) {
    List<Bytes> parts = new ArrayList<>();
    int position = 0;
    for (int i = 0; i < types.size(); i++) {
      AbiType type = types.get(i);
      int bit = bitOf(i);
      position += bit == 0 ? type.headSize() : 0;
      Bytes head = slice(encoded, position - type.headSize(), position);
      parts.add(type.isBool() ? Bytes.of((head.get(0) << bit) & AbiScalar.TRUE) : head);
    }
    // The head of a dynamic value is its offset, and the value ends where the next one starts.
    int end = encoded.size();
    for (int i = types.size() - 1; i >= 0; i--) {
      if (types.get(i).isDynamic()) {
        int start = parts.get(i).toInt();
        parts.set(i, slice(encoded, start, end));
        end = start;
      }
    }
    if (end != position) {
      throw new IllegalArgumentException("an ARC-4 tuple has a wrong length or offset");
    }
    return decodeEach(types, parts);
  }

  /**
   * Decodes a fixed-size struct, also in the shorter layout of an older release, which lacks the
   * last {@code addedBytes} bytes. The missing fields are then zero.
   *
   * @throws IllegalArgumentException if the bytes have neither length
   */
  public AbiValues decodeExtended(Bytes encoded, int addedBytes) {
    boolean isOlder = encoded.size() == headSize() - addedBytes;
    return decode(
        isOlder ? Bytes.concatenate(encoded, Bytes.repeat((byte) 0, addedBytes)) : encoded);
  }

  /**
   * Encodes a {@link List} with one value for each field, of the classes that {@link AbiMethod}
   * takes.
   */
  @Override
  public Bytes encode(Object value) {
    if (!(value instanceof List<?> values) || values.size() != types.size()) {
      throw new IllegalArgumentException(this + " needs a list of " + types.size() + " values");
    }
    List<Bytes> heads = new ArrayList<>();
    List<Bytes> tails = new ArrayList<>();
    int offset = headsSize();
    for (int i = 0; i < types.size(); i++) {
      Bytes encoded = types.get(i).encode(values.get(i));
      if (bitOf(i) != 0) {
        heads.add(heads.removeLast().or(encoded.shiftRight(bitOf(i))));
      } else if (types.get(i).isDynamic()) {
        heads.add(Bytes.ofUnsignedShort(offset));
        tails.add(encoded);
        offset += encoded.size();
      } else {
        heads.add(encoded);
      }
    }
    return Bytes.concatenate(Bytes.concatenate(heads), Bytes.concatenate(tails));
  }

  @Override
  public boolean isBool() {
    return false;
  }

  @Override
  public boolean isDynamic() {
    return types.stream().anyMatch(AbiType::isDynamic);
  }

  @Override
  public int headSize() {
    return isDynamic() ? LENGTH_BYTES : headsSize();
  }

  @Override
  public String toString() {
    return types.stream().map(AbiType::toString).collect(Collectors.joining(",", "(", ")"));
  }

  private int headsSize() {
    return IntStream.range(0, types.size())
        .filter(i -> bitOf(i) == 0)
        .map(i -> types.get(i).headSize())
        .sum();
  }

  /**
   * Returns a field's bit position in its byte, which is 0 except for booleans. Up to eight
   * consecutive booleans share a byte.
   */
  private int bitOf(int field) {
    int first = field;
    while (first > 0 && types.get(first).isBool() && types.get(first - 1).isBool()) {
      first--;
    }
    return (field - first) % Byte.SIZE;
  }

  static AbiValues decodeEach(List<AbiType> types, List<Bytes> parts) {
    if (parts.size() != types.size()) {
      throw new IllegalArgumentException(
          "expected " + types.size() + " values, but got " + parts.size());
    }
    return new AbiValues(
        IntStream.range(0, types.size()).mapToObj(i -> types.get(i).decode(parts.get(i))).toList());
  }

  private static Bytes slice(Bytes bytes, int start, int end) {
    if (start >= end || end > bytes.size()) {
      throw new IllegalArgumentException("an ARC-4 tuple has a wrong length or offset");
    }
    return bytes.slice(start, end - start);
  }
}
