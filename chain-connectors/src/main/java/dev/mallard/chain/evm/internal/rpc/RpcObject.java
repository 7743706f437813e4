package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.Printable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A strict reader of a JSON value from an endpoint. A value that is missing, of the wrong type or
 * out of range causes an {@link EndpointFaultException}, never an unchecked exception.
 */
public record RpcObject(JsonNode node) {
  private static final int QUANTITY_DIGITS_MAX = 64;
  private static final int NUMBER_CHARS_MAX = "0x".length() + 2 * Long.BYTES;
  private static final int SHOWN_CHARS_MAX = 40;

  /** The value of each Latin-1 character as a hex digit, or -1. */
  private static final int[] DIGITS =
      IntStream.range(0, 256).map(c -> Character.digit(c, 16)).toArray();

  /** Returns the elements of this value, which must be an array. */
  public List<RpcObject> elements() throws EndpointFaultException {
    if (!node.isArray()) {
      throw malformed("a list");
    }
    List<RpcObject> elements = new ArrayList<>(node.size());
    for (int i = 0; i < node.size(); i++) {
      elements.add(new RpcObject(node.get(i)));
    }
    return elements;
  }

  public boolean has(String field) {
    return node.hasNonNull(field);
  }

  public RpcObject field(String field) throws EndpointFaultException {
    @Nullable JsonNode value = node.get(field);
    if (value == null || value.isNull()) {
      throw new EndpointFaultException("malformed response: no field " + field);
    }
    return new RpcObject(value);
  }

  public Hash32 hash(String field) throws EndpointFaultException {
    return field(field).asHash();
  }

  public long number(String field) throws EndpointFaultException {
    return field(field).asNumber();
  }

  public Hash32 asHash() throws EndpointFaultException {
    try {
      return Hash32.of(hex("a hash"));
    } catch (IllegalArgumentException e) {
      throw malformed("a hash");
    }
  }

  public BridgeAddress asAddress() throws EndpointFaultException {
    try {
      return BridgeAddress.of(hex("an address"));
    } catch (IllegalArgumentException e) {
      throw malformed("an address");
    }
  }

  /** Returns this value as a {@code long}. It must be a hex quantity below 2^63. */
  public long asNumber() throws EndpointFaultException {
    String text = quantityText();
    long value =
        text.length() > NUMBER_CHARS_MAX
            ? -1
            : HexFormat.fromHexDigitsToLong(text, 2, text.length());
    if (value < 0) {
      throw malformed("a number below 2^63");
    }
    return value;
  }

  /** Returns this value as an unsigned number. It must be a hex quantity of at most 256 bits. */
  public BigInteger asQuantity() throws EndpointFaultException {
    return new BigInteger(quantityText().substring(2), 16);
  }

  private String quantityText() throws EndpointFaultException {
    String text = text();
    int digits = text.length() - 2;
    boolean hex = text.startsWith("0x") && digits > 0 && digits <= QUANTITY_DIGITS_MAX;
    for (int i = 2; hex && i < text.length(); i++) {
      hex = HexFormat.isHexDigit(text.charAt(i));
    }
    if (!hex) {
      throw malformed("a quantity");
    }
    return text;
  }

  public byte[] asData() throws EndpointFaultException {
    return hex("hex data");
  }

  /**
   * Decodes a hex string with a lookup table. That avoids a method call for each digit, which
   * matters because most of a log's text is hex.
   */
  private byte[] hex(String expected) throws EndpointFaultException {
    // A character outside Latin-1 becomes '?', which is no digit.
    byte[] text = text().getBytes(StandardCharsets.ISO_8859_1);
    if (text.length < 2 || text.length % 2 != 0 || text[0] != '0' || text[1] != 'x') {
      throw malformed(expected);
    }
    byte[] bytes = new byte[text.length / 2 - 1];
    int all = 0;
    for (int i = 0; i < bytes.length; i++) {
      int value = DIGITS[text[2 * i + 2] & 0xff] << 4 | DIGITS[text[2 * i + 3] & 0xff];
      all |= value;
      bytes[i] = (byte) value;
    }
    if (all < 0) {
      throw malformed(expected);
    }
    return bytes;
  }

  boolean isTrue() {
    return node.isBoolean() && node.booleanValue();
  }

  private String text() throws EndpointFaultException {
    if (!node.isString()) {
      throw malformed("a string");
    }
    return node.stringValue();
  }

  private EndpointFaultException malformed(String expected) {
    // Other text than a hex value is not quoted, because it may echo an access key.
    boolean isHex = node.isString() && node.stringValue().matches("(?i)0x[0-9a-f]*");
    String shown = isHex ? node.stringValue() : node.getNodeType().name();
    String cut = Printable.cut(shown, SHOWN_CHARS_MAX);
    return new EndpointFaultException("malformed response: expected " + expected + ", got " + cut);
  }
}
