package dev.mallard.chain.algorand.internal.abi;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.bouncycastle.util.BigIntegers;

/** An ARC-4 number, boolean, address, string or byte array. */
record AbiScalar(String name) implements AbiType {
  private static final Pattern SUPPORTED =
      Pattern.compile(
          "uint(8|16|32|64|96|128|256|512)|bool|address|string|byte\\[([1-9][0-9]{0,3})?]");

  /**
   * The byte that encodes true. Consecutive booleans in a tuple share a byte, in which the later
   * ones take the lower bits.
   */
  static final int TRUE = 0x80;

  AbiScalar {
    if (!SUPPORTED.matcher(name).matches()) {
      throw new IllegalArgumentException("unsupported ARC-4 type: " + name);
    }
  }

  @Override
  public boolean isBool() {
    return name.equals("bool");
  }

  @Override
  public boolean isDynamic() {
    return name.equals("string") || name.equals("byte[]");
  }

  @Override
  public int headSize() {
    if (isNumber()) {
      return Integer.parseInt(name.substring("uint".length())) / Byte.SIZE;
    }
    return switch (name) {
      case "bool" -> 1;
      case "address" -> Bytes32.SIZE;
      case "string", "byte[]" -> LENGTH_BYTES;
      default -> Integer.parseInt(name.substring("byte[".length(), name.length() - 1));
    };
  }

  @Override
  public Bytes encode(Object value) {
    return switch (value) {
      case Long number -> encode(new BigInteger(Long.toUnsignedString(number)));
      case Integer number -> encode(BigInteger.valueOf(number));
      case RsmId chain -> encode(chain.value());
      case Epoch epoch -> encode(epoch.number());
      case Hash32 hash -> encode(Bytes.wrap(hash.toBytes()));
      case BridgeAddress address -> encode(Bytes.wrap(address.toBytes()));
      case BigInteger number when fits(number) ->
          Bytes.wrap(BigIntegers.asUnsignedByteArray(headSize(), number));
      case Boolean flag when isBool() -> Bytes.of(flag ? TRUE : 0);
      case Address address when name.equals("address") -> address.bytes();
      case String text when name.equals("string") ->
          withLength(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
      case Bytes bytes when name.equals("byte[]") -> withLength(bytes);
      case Bytes bytes when name.equals("byte[" + bytes.size() + "]") -> bytes;
      default ->
          throw new IllegalArgumentException(
              "this " + value.getClass().getSimpleName() + " is not a valid " + name);
    };
  }

  @Override
  public Object decode(Bytes encoded) {
    int size = headSize();
    if (isDynamic() && encoded.size() >= LENGTH_BYTES) {
      size += encoded.slice(0, LENGTH_BYTES).toInt();
    }
    if (encoded.size() != size) {
      throw new IllegalArgumentException(encoded.size() + " bytes are not a valid " + name);
    }
    return switch (name) {
      case "uint8", "uint16", "uint32", "uint64" -> encoded.toLong();
      case "bool" -> (encoded.get(0) & TRUE) != 0;
      case "address" -> new Address(Bytes32.wrap(encoded.toArray()));
      case "string" -> new String(encoded.slice(LENGTH_BYTES).toArray(), StandardCharsets.UTF_8);
      case "byte[]" -> encoded.slice(LENGTH_BYTES);
      default -> isNumber() ? encoded.toUnsignedBigInteger() : encoded;
    };
  }

  @Override
  public String toString() {
    return name;
  }

  private boolean isNumber() {
    return name.startsWith("uint");
  }

  private boolean fits(BigInteger number) {
    return isNumber() && number.signum() >= 0 && number.bitLength() <= Byte.SIZE * headSize();
  }

  private static Bytes withLength(Bytes bytes) {
    return Bytes.concatenate(Bytes.ofUnsignedShort(bytes.size()), bytes);
  }
}
