package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.Printable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A strict reader of a JSON value from an endpoint. A value that is missing, of the wrong type or
 * out of range causes an {@link EndpointFaultException}, never an unchecked exception.
 */
public record RpcObject(JsonNode node) {
  private static final int QUANTITY_DIGITS_MAX = 64;
  private static final int NUMBER_CHARS_MAX = "0x".length() + 2 * Long.BYTES;
  private static final int SHOWN_CHARS_MAX = 40;

  /** Returns the elements of this value, which must be an array. */
  public List<RpcObject> elements() throws EndpointFaultException {
    if (!node.isArray()) {
      throw malformed("a list");
    }
    return node.valueStream().map(RpcObject::new).toList();
  }

  public boolean has(String field) {
    return node.hasNonNull(field);
  }

  public RpcObject field(String field) throws EndpointFaultException {
    if (!has(field)) {
      throw new EndpointFaultException("malformed response: no field " + field);
    }
    return new RpcObject(node.get(field));
  }

  public Hash32 hash(String field) throws EndpointFaultException {
    return field(field).asHash();
  }

  public long number(String field) throws EndpointFaultException {
    return field(field).asNumber();
  }

  public Hash32 asHash() throws EndpointFaultException {
    try {
      return Hash32.fromHex(text());
    } catch (IllegalArgumentException e) {
      throw malformed("a hash");
    }
  }

  public BridgeAddress asAddress() throws EndpointFaultException {
    try {
      return BridgeAddress.fromHex(text());
    } catch (IllegalArgumentException e) {
      throw malformed("an address");
    }
  }

  /** Returns this value as a {@code long}. It must be a hex quantity below 2^63. */
  public long asNumber() throws EndpointFaultException {
    BigInteger value = asQuantity();
    if (value.bitLength() >= Long.SIZE || text().length() > NUMBER_CHARS_MAX) {
      throw malformed("a number below 2^63");
    }
    return value.longValue();
  }

  /** Returns this value as an unsigned number. It must be a hex quantity of at most 256 bits. */
  public BigInteger asQuantity() throws EndpointFaultException {
    String text = text();
    int digits = text.length() - 2;
    boolean hex = text.startsWith("0x") && digits > 0 && digits <= QUANTITY_DIGITS_MAX;
    for (int i = 2; hex && i < text.length(); i++) {
      hex = HexFormat.isHexDigit(text.charAt(i));
    }
    if (!hex) {
      throw malformed("a quantity");
    }
    return new BigInteger(text.substring(2), 16);
  }

  public byte[] asData() throws EndpointFaultException {
    String text = text();
    if (!text.startsWith("0x")) {
      throw malformed("hex data");
    }
    try {
      return HexFormat.of().parseHex(text, 2, text.length());
    } catch (IllegalArgumentException e) {
      throw malformed("hex data");
    }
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
