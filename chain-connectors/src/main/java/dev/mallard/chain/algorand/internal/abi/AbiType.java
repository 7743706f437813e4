package dev.mallard.chain.algorand.internal.abi;

import dev.mallard.chain.algorand.internal.codec.Address;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes32;
import org.apache.tuweni.bytes.Bytes;

/** One of the ARC-4 types that the bridge's applications use. */
record AbiType(String name) {
  private static final Pattern SUPPORTED =
      Pattern.compile("uint64|bool|address|string|byte\\[([1-9][0-9]{0,3})?]");
  private static final int LENGTH_BYTES = 2;

  /** The encoding of true. Further booleans of a tuple take the lower bits. */
  static final int TRUE = 0x80;

  AbiType {
    if (!SUPPORTED.matcher(name).matches()) {
      throw new IllegalArgumentException("unsupported ARC-4 type: " + name);
    }
  }

  /** Parses type names that are separated by commas. */
  static List<AbiType> list(String names) {
    return names.isEmpty() ? List.of() : Arrays.stream(names.split(",", -1)).map(AbiType::new).toList();
  }

  boolean isBool() {
    return name.equals("bool");
  }

  boolean isDynamic() {
    return name.equals("string") || name.equals("byte[]");
  }

  /** Returns the size of a static value, or of the length or offset of a dynamic one. */
  int headSize() {
    return switch (name) {
      case "uint64" -> Long.BYTES;
      case "bool" -> 1;
      case "address" -> Bytes32.SIZE;
      case "string", "byte[]" -> LENGTH_BYTES;
      default -> Integer.parseInt(name.substring("byte[".length(), name.length() - 1));
    };
  }

  Bytes encode(Object value) {
    return switch (value) {
      case Long number when name.equals("uint64") -> Bytes.ofUnsignedLong(number);
      case Integer number when name.equals("uint64") && number >= 0 -> Bytes.ofUnsignedLong(number);
      case Boolean flag when isBool() -> Bytes.of(flag ? TRUE : 0);
      case Address address when name.equals("address") -> address.bytes();
      case String text when name.equals("string") -> withLength(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
      case Bytes bytes when name.equals("byte[]") -> withLength(bytes);
      case Bytes bytes when name.equals("byte[" + bytes.size() + "]") -> bytes;
      default -> throw new IllegalArgumentException(
          "this " + value.getClass().getSimpleName() + " is not a valid " + name);
    };
  }

  Object decode(Bytes encoded) {
    int size = headSize();
    if (isDynamic() && encoded.size() >= LENGTH_BYTES) {
      size += encoded.slice(0, LENGTH_BYTES).toInt();
    }
    if (encoded.size() != size) {
      throw new IllegalArgumentException(encoded.size() + " bytes are not a valid " + name);
    }
    return switch (name) {
      case "uint64" -> encoded.toLong();
      case "bool" -> (encoded.get(0) & TRUE) != 0;
      case "address" -> new Address(Bytes32.wrap(encoded.toArray()));
      case "string" -> new String(encoded.slice(LENGTH_BYTES).toArray(), StandardCharsets.UTF_8);
      case "byte[]" -> encoded.slice(LENGTH_BYTES);
      default -> encoded;
    };
  }

  private static Bytes withLength(Bytes bytes) {
    return Bytes.concatenate(Bytes.ofUnsignedShort(bytes.size()), bytes);
  }
}
