package dev.mallard.bridge.evm.client;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.Objects;
import org.apache.tuweni.bytes.Bytes;

/**
 * ABI-encoded data in hex, of which only the requested words are decoded. It serves where web3j's
 * reflective decoder is too slow. Offsets are in bytes, and malformed data causes an unchecked
 * exception.
 */
public final class HexWords {
  public static final int WORD = 32;

  private static final int PREFIX_CHARS = 2;
  private static final int SELECTOR_CHARS = 8;

  private final String hex;
  private final int start;

  private HexWords(String hex, int start) {
    if (!hex.startsWith("0x")) {
      throw new IllegalArgumentException("hex data must start with 0x");
    }
    this.hex = hex;
    this.start = start;
  }

  /** Reads a log's data or one of its topics. */
  static HexWords of(String data) {
    return new HexWords(data, PREFIX_CHARS);
  }

  /** Reads the arguments in a transaction's call data. */
  public static HexWords ofCall(String input) {
    return new HexWords(input, PREFIX_CHARS + SELECTOR_CHARS);
  }

  public BigInteger unsigned(int offset) {
    return new BigInteger(1, bytes(offset, WORD));
  }

  /** Reads a word that must fit an {@code int}, such as a length or an offset. */
  public int number(int offset) {
    return unsigned(offset).intValueExact();
  }

  Bytes address(int offset) {
    return Bytes.wrap(
        bytes(offset + WORD - BridgeAddress.ADDRESS_BYTES, BridgeAddress.ADDRESS_BYTES));
  }

  /** Reads the {@code bytes} value to which a word points. */
  Bytes dynamicBytes(int offset) {
    int value = number(offset);
    return Bytes.wrap(bytes(value + WORD, number(value)));
  }

  byte[] bytes(int offset, int length) {
    int first = start + 2 * Objects.checkFromIndexSize(offset, length, (hex.length() - start) / 2);
    return HexFormat.of().parseHex(hex, first, first + 2 * length);
  }
}
