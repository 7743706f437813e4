package dev.mallard.chain.algorand.internal.abi;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;

/** An ARC-4 tuple without nested tuples, such as an event's fields or a struct in a box. */
public final class AbiTuple {
  private final List<AbiType> types;

  private AbiTuple(List<AbiType> types) {
    this.types = types;
  }

  /** Parses a type such as {@code (uint64,byte[])}. */
  public static AbiTuple of(String type) {
    if (!type.startsWith("(") || !type.endsWith(")")) {
      throw new IllegalArgumentException("not an ARC-4 tuple: " + type);
    }
    return new AbiTuple(AbiType.list(type.substring(1, type.length() - 1)));
  }

  /**
   * Decodes a value of this type.
   *
   * @throws IllegalArgumentException if the bytes are not such a value
   */
  public AbiValues decode(Bytes encoded) {
    List<Bytes> parts = new ArrayList<>();
    int position = 0;
    int boolsBefore = 0;
    for (AbiType type : types) {
      // Up to eight consecutive booleans share a byte.
      int bit = type.isBool() ? boolsBefore % Byte.SIZE : 0;
      position += bit == 0 ? type.headSize() : 0;
      Bytes head = slice(encoded, position - type.headSize(), position);
      parts.add(type.isBool() ? Bytes.of((head.get(0) << bit) & AbiType.TRUE) : head);
      boolsBefore = type.isBool() ? boolsBefore + 1 : 0;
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

  static AbiValues decodeEach(List<AbiType> types, List<Bytes> parts) {
    if (parts.size() != types.size()) {
      throw new IllegalArgumentException("expected " + types.size() + " values, but got " + parts.size());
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
