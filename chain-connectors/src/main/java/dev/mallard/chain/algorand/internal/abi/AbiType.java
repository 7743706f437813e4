package dev.mallard.chain.algorand.internal.abi;

import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/** One of the ARC-4 types that the bridge's applications use. */
sealed interface AbiType permits AbiScalar, AbiTuple {
  /** The size of a dynamic value's length, and of its offset in a tuple. */
  int LENGTH_BYTES = 2;

  static AbiType of(String name) {
    return name.startsWith("(") ? AbiTuple.of(name) : new AbiScalar(name);
  }

  /** Splits type names at the commas that are outside of parentheses. */
  static List<String> split(String names) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < names.length(); i++) {
      char next = names.charAt(i);
      if (next == '(') {
        depth++;
      } else if (next == ')') {
        depth--;
      } else if (next == ',' && depth == 0) {
        parts.add(names.substring(start, i));
        start = i + 1;
      }
    }
    if (!names.isEmpty()) {
      parts.add(names.substring(start));
    }
    return parts;
  }

  boolean isBool();

  boolean isDynamic();

  /** Returns the size of a static value, or of the offset of a dynamic one. */
  int headSize();

  Bytes encode(Object value);

  Object decode(Bytes encoded);
}
