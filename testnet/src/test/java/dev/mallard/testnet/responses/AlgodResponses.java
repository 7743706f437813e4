package dev.mallard.testnet.responses;

import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.testnet.repeat.ObservedChain;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Holds algod's HTTP responses as JSON objects, so that they can be copied and compared like those
 * of JSON-RPC. Each has a status, and its body as "json" or as "bytes".
 */
final class AlgodResponses {
  private static final int OK = 200;

  private AlgodResponses() {}

  static JsonObject request(ObservedChain chain, String path, byte[] body) throws IOException {
    try {
      byte[] response = chain.request(path, body);
      return path.contains("format=msgpack")
          ? ofBytes(response)
          : ofJson(new JsonObject(Buffer.buffer(response)));
    } catch (HttpStatusException refused) {
      return JsonObject.of("status", refused.status(), "json", new JsonObject(refused.rawBody()));
    }
  }

  static JsonObject ofJson(JsonObject body) {
    return JsonObject.of("status", OK, "json", body);
  }

  static JsonObject ofBytes(byte[] body) {
    return new JsonObject(JsonObject.of("status", OK, "bytes", body).encode());
  }

  static JsonObject error(int status, String message) {
    return JsonObject.of("status", status, "json", JsonObject.of("message", message));
  }

  static boolean isOk(JsonObject response) {
    return response.getInteger("status") == OK;
  }

  static byte[] body(JsonObject response) {
    return response.containsKey("json")
        ? response.getJsonObject("json").toBuffer().getBytes()
        : response.getBinary("bytes");
  }

  /** Returns the body, or throws an error as the proxy expects it. */
  static byte[] serve(JsonObject response) throws HttpStatusException {
    if (!isOk(response)) {
      throw new HttpStatusException(
          response.getInteger("status"), "", new String(body(response), StandardCharsets.UTF_8));
    }
    return body(response);
  }
}
