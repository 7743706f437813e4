package dev.mallard.chain.algorand.internal.algod;

import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A JSON object from algod. A missing or mistyped field throws {@link IllegalArgumentException}.
 */
record Json(JsonNode node) {
  private static final JsonMapper MAPPER =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(16)
                      .maxTokenCount(100_000)
                      .build())
              .build());

  static Json parse(byte[] body) {
    try {
      return new Json(MAPPER.readTree(body));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not JSON, or beyond the limits", e);
    }
  }

  boolean has(String field) {
    return node.hasNonNull(field);
  }

  Json object(String field) {
    return new Json(node.path(field));
  }

  /** Returns the objects in an array, which algod omits if it is empty. */
  List<Json> objects(String field) {
    return node.path(field).valueStream().map(Json::new).toList();
  }

  long uint64(String field) {
    JsonNode value = node.path(field);
    if (!value.isIntegralNumber()
        || value.bigIntegerValue().signum() < 0
        || value.bigIntegerValue().bitLength() > Long.SIZE) {
      throw new IllegalArgumentException(field + " is not a uint64");
    }
    return value.bigIntegerValue().longValue();
  }

  /**
   * Returns a number such as a round or an amount of microALGO. It must be below 2^63, because
   * callers compare it as a signed {@code long}.
   */
  long uint63(String field) {
    long value = uint64(field);
    if (value < 0) {
      throw new IllegalArgumentException(field + " is too large");
    }
    return value;
  }

  BigInteger unsigned(String field) {
    return new BigInteger(Long.toUnsignedString(uint64(field)));
  }

  /** Returns a boolean, which algod may omit if it is false. */
  boolean isTrue(String field) {
    if (has(field) && !node.path(field).isBoolean()) {
      throw new IllegalArgumentException(field + " is not a boolean");
    }
    return has(field) && node.path(field).booleanValue();
  }

  String text(String field) {
    if (!node.path(field).isString()) {
      throw new IllegalArgumentException(field + " is not a string");
    }
    return node.path(field).stringValue();
  }

  /** Returns base64 bytes. Algod may write null for no bytes. */
  Bytes bytes(String field) {
    return node.path(field).isNull()
        ? Bytes.EMPTY
        : Bytes.wrap(Base64.getDecoder().decode(text(field)));
  }
}
