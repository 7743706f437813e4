package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes JSON-RPC 2.0 requests and decodes their responses. The responses in a batch may arrive in
 * any order, and are matched to their calls by id.
 */
public final class JsonRpcWire {
  /** How many bytes of an unparsable response are quoted in the error message. */
  private static final int SHOWN_BYTES = 40;

  /**
   * How many bytes of an unparsable response have their secrets masked before the quote is cut from
   * them. Cutting first could leave part of a secret that the masking would not recognize.
   */
  private static final int REDACTED_BYTES = 16 << 10;

  private static final int ERROR_CHARS_MAX = 300;

  /**
   * The maximum number of JSON tokens in a response ([G-4]). A limit on bytes is not enough,
   * because a parsed token takes more memory than its text.
   */
  private static final int TOKENS_MAX = 1 << 18;

  /**
   * Fields that grow with a block's size and that a bridge node never uses. The parser skips them,
   * so they take no memory.
   */
  private static final Set<String> SKIPPED_FIELDS =
      Set.of("transactions", "withdrawals", "uncles", "logs");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern REVERT_DATA = Pattern.compile("(?i)(?:reverted:? *)?(0x[0-9a-f]*)");

  private final JsonFactory json;
  private final Set<String> skippedFields;
  private final UnaryOperator<String> redactor;

  /**
   * Creates a codec for a bridge node, which bounds the number of tokens and skips the contents of
   * blocks and receipts.
   */
  public JsonRpcWire() {
    this(TOKENS_MAX, SKIPPED_FIELDS);
  }

  private JsonRpcWire(long tokensMax, Set<String> skippedFields) {
    this.skippedFields = skippedFields;
    StreamReadConstraints bounds = StreamReadConstraints.builder().maxTokenCount(tokensMax).build();
    this.json = JsonFactory.builder().streamReadConstraints(bounds).build();
    this.redactor = UnaryOperator.identity();
  }

  private JsonRpcWire(JsonRpcWire base, UnaryOperator<String> redactor) {
    this.skippedFields = base.skippedFields;
    this.json = base.json;
    this.redactor = redactor;
  }

  /** Returns a codec that masks an endpoint's secrets in the text that errors may quote. */
  JsonRpcWire redacting(UnaryOperator<String> redactor) {
    return new JsonRpcWire(this, redactor);
  }

  /**
   * Returns a codec without a token limit or skipped fields, for commands that read whole blocks
   * and receipts.
   */
  public static JsonRpcWire unfiltered() {
    return new JsonRpcWire(Long.MAX_VALUE, Set.of());
  }

  /**
   * Returns the JSON-RPC error in the body of a response with an HTTP error status, or empty if the
   * body has none.
   */
  Optional<RpcResponse.Failure> error(String body) {
    try {
      return Optional.ofNullable(parse(body.getBytes(StandardCharsets.UTF_8)).get("error"))
          .map(this::failure);
    } catch (EndpointFaultException noJson) {
      return Optional.empty();
    }
  }

  byte[] encode(List<RpcCall> calls) {
    StringBuilder out = new StringBuilder(calls.size() == 1 ? "" : "[");
    for (int id = 0; id < calls.size(); id++) {
      out.append(id == 0 ? "" : ",").append("{\"jsonrpc\":\"2.0\",\"id\":").append(id);
      write(calls.get(id).method(), out.append(",\"method\":"));
      write(calls.get(id).params(), out.append(",\"params\":"));
      out.append('}');
    }
    return out.append(calls.size() == 1 ? "" : "]").toString().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Writes a value as JSON. Booleans, lists, maps and strings that need no escaping are written
   * directly, and everything else by Jackson.
   */
  private static void write(@Nullable Object value, StringBuilder out) {
    String separator = "";
    switch (value) {
      case String text when isPlain(text) -> out.append('"').append(text).append('"');
      case Boolean _ -> out.append(value);
      case List<?> list -> {
        out.append('[');
        for (Object element : list) {
          write(element, out.append(separator));
          separator = ",";
        }
        out.append(']');
      }
      case Map<?, ?> map -> {
        out.append('{');
        for (Map.Entry<?, ?> field : map.entrySet()) {
          write(String.valueOf(field.getKey()), out.append(separator));
          write(field.getValue(), out.append(':'));
          separator = ",";
        }
        out.append('}');
      }
      case null, default -> out.append(JsonMapper.shared().writeValueAsString(value));
    }
  }

  private static boolean isPlain(String text) {
    for (byte c : text.getBytes(StandardCharsets.UTF_8)) {
      if (c < ' ' || c == '"' || c == '\\') {
        return false;
      }
    }
    return true;
  }

  /** Decodes an HTTP response body into one response per call, in the order of the calls. */
  public List<RpcResponse> decode(byte[] body, int calls) throws EndpointFaultException {
    JsonNode root = parse(body);
    if (calls == 1 && root.isObject()) {
      return List.of(toResponse(root));
    }
    if (!root.isArray()) {
      if (root.isObject() && root.has("error")) {
        RpcResponse.Failure failure = failure(root.get("error"));
        if (failure.isRateLimit()) {
          return Collections.nCopies(calls, failure);
        }
        throw new EndpointFaultException("refused the batch: " + failure);
      }
      throw new EndpointFaultException("malformed response: not a JSON-RPC batch");
    }
    Map<Integer, RpcResponse> byId = new TreeMap<>();
    for (JsonNode element : root) {
      JsonNode id = element.get("id");
      if (id == null || !id.isInt() || id.intValue() < 0 || id.intValue() >= calls) {
        throw new EndpointFaultException("malformed response: an id that matches no request");
      }
      byId.put(id.intValue(), toResponse(element));
    }
    if (byId.size() < calls) {
      throw new EndpointFaultException("responded to only some of " + calls + " calls");
    }
    return List.copyOf(byId.values());
  }

  private JsonNode parse(byte[] body) throws EndpointFaultException {
    try (JsonParser parser = json.createParser(ObjectReadContext.empty(), body)) {
      @Nullable JsonNode root = parser.nextToken() == null ? null : read(parser);
      if (root == null || parser.nextToken() != null) {
        throw malformed(body);
      }
      return root;
    } catch (JacksonException e) {
      // Jackson's exception is dropped, because it quotes the body without masking its secrets.
      throw malformed(body);
    }
  }

  private EndpointFaultException malformed(byte[] body) {
    String start =
        redactor.apply(
            new String(body, 0, Math.min(REDACTED_BYTES, body.length), StandardCharsets.US_ASCII));
    return new EndpointFaultException(
        "malformed response: "
            + body.length
            + " bytes that are not valid JSON, beginning with '"
            + start.substring(0, Math.min(SHOWN_BYTES, start.length())).replaceAll("[^ -~…]", "?")
            + "'");
  }

  private RpcResponse toResponse(JsonNode element) throws EndpointFaultException {
    JsonNode error = element.get("error");
    if (error != null && !error.isNull()) {
      return failure(error);
    }
    JsonNode result = element.get("result");
    if (result == null) {
      throw new EndpointFaultException("malformed response: neither result nor error");
    }
    // Some gateways put an error message into the result, and it may quote a secret. No valid
    // result contains a space, so a string with a space has its secrets masked.
    return new RpcResponse.Result(
        result.isString() && result.stringValue().indexOf(' ') >= 0
            ? NODES.stringNode(redactor.apply(result.stringValue()))
            : result);
  }

  private RpcResponse.Failure failure(JsonNode error) {
    JsonNode code = error.get("code");
    String message = (error.isString() ? error : error.path("message")).stringValue("");
    // Chain nodes put the revert data either in error.data or in error.data.data.
    JsonNode outer = error.path("data");
    String data = (outer.isObject() ? outer.path("data") : outer).stringValue("");
    // Nethermind writes "Reverted 0x…" into "data", and some nodes describe the cause there in
    // words.
    Matcher hex = REVERT_DATA.matcher(data);
    boolean isHex = hex.matches();
    long number = code != null && code.canConvertToLong() ? code.longValue() : 0;
    String text = isHex || data.isEmpty() ? message : message + ": " + data;
    return new RpcResponse.Failure(
        number, sanitize(text), isHex ? hex.group(1) : "", sanitize(redactor.apply(text)));
  }

  /**
   * Truncates text from an endpoint and replaces its control characters, so that it is safe for
   * logs and terminals.
   */
  public static String sanitize(String text) {
    return Printable.cut(text, ERROR_CHARS_MAX).replaceAll("[\\p{Cc}\\p{Cf}]", " ").strip();
  }

  /**
   * Reads the value at the current token, without the skipped fields. The parser bounds the depth.
   */
  private JsonNode read(JsonParser parser) {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> NODES.stringNode(parser.getString());
      case START_OBJECT -> readObject(parser);
      case START_ARRAY -> {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(parser));
        }
        yield array;
      }
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber(parser);
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      default -> NODES.nullNode();
    };
  }

  private JsonNode readObject(JsonParser parser) {
    ObjectNode object = NODES.objectNode();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      if (skippedFields.contains(name)) {
        parser.skipChildren();
      } else {
        object.set(name, read(parser));
      }
    }
    return object;
  }

  private static JsonNode readNumber(JsonParser parser) {
    return switch (parser.getNumberType()) {
      case INT -> NODES.numberNode(parser.getIntValue());
      case LONG -> NODES.numberNode(parser.getLongValue());
      case BIG_INTEGER -> NODES.numberNode(parser.getBigIntegerValue());
      default -> NODES.numberNode(parser.getDoubleValue());
    };
  }
}
