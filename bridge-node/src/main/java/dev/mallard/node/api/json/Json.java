package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MutableConfigOverride;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Serializes and parses the REST API's JSON documents. An empty {@code Optional} is written as an
 * absent field.
 */
public final class Json {
  /**
   * The mapper. It parses leniently, because a node of another version may send more or fewer
   * fields.
   */
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .changeDefaultPropertyInclusion(
              all -> all.withValueInclusion(JsonInclude.Include.NON_ABSENT))
          .withConfigOverride(String.class, Json::absentIsEmpty)
          .withConfigOverride(List.class, Json::absentIsEmpty)
          .addModule(
              new SimpleModule()
                  .addSerializer(BigInteger.class, ToStringSerializer.instance)
                  .addSerializer(Stake.class, ToStringSerializer.instance)
                  .addSerializer(Enum.class, writtenAs(Json::word))
                  .addKeySerializer(Enum.class, new EnumKey())
                  .addSerializer(RsmId.class, writtenAs(RsmId::value))
                  .addSerializer(BridgeAddress.class, writtenAs(BridgeAddress::toHex))
                  .addSerializer(Hash32.class, writtenAs(Hash32::toHex))
                  .addSerializer(Bytes.class, writtenAs(Bytes::toHexString)))
          .build();

  private Json() {}

  private static void absentIsEmpty(MutableConfigOverride type) {
    type.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
  }

  /** Writes enum map keys in lower case. Jackson's own conversion depends on the default locale. */
  private static final class EnumKey extends ValueSerializer<Object> {
    @Override
    public void serialize(Object key, JsonGenerator out, SerializationContext context) {
      out.writeName(word((Enum<?>) key));
    }
  }

  private static <T> ValueSerializer<T> writtenAs(Function<T, Object> form) {
    return new ValueSerializer<T>() {
      @Override
      public void serialize(T value, JsonGenerator out, SerializationContext context) {
        context.writeValue(out, form.apply(value));
      }
    };
  }

  /** Serializes a record, list or map. Amounts are written as decimal strings. */
  public static String write(Object document) {
    return MAPPER.writeValueAsString(document);
  }

  /** Serializes a document as {@link #write} does, but with indentation. */
  public static String writePretty(Object document) {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(document);
  }

  /**
   * Converts a JSON tree to the given type, or returns empty if the tree does not match that type.
   */
  public static <T> Optional<T> read(JsonNode tree, Class<T> type) {
    try {
      return Optional.ofNullable(MAPPER.treeToValue(tree, type));
    } catch (JacksonException mismatch) {
      return Optional.empty();
    }
  }

  /** Returns the number, or empty if it is 0. For fields in which 0 means never or unknown. */
  static Optional<Long> unlessZero(long number) {
    return number == 0 ? Optional.empty() : Optional.of(number);
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  static String timeOfMillis(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  /**
   * Formats epoch seconds as an ISO-8601 instant. The value is untrusted, so a value outside the
   * range of {@code Instant} is formatted as {@code Instant.MAX} instead of causing an exception.
   */
  static String timeOfSeconds(long seconds) {
    try {
      return Instant.ofEpochSecond(seconds).toString();
    } catch (DateTimeException outOfRange) {
      return Instant.MAX.toString();
    }
  }
}
