package dev.mallard.testnet.responses;

import dev.mallard.testnet.app.DialectProxy;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;

/** Serves EVM chains that stand still, with changed responses. It refuses every transaction. */
final class CachingResponder implements Interrupter.Responder, RpcCall.Upstream {
  private final Interrupter proxies;
  private final Map<List<Object>, Buffer> known = new HashMap<>();
  private final Map<RpcCall, Integer> counts = new HashMap<>();
  private final List<RpcCall> calls = new ArrayList<>();
  private Change change = Change.NONE;

  /** Maps a call and its true response to the response that is served. */
  @FunctionalInterface
  interface Change extends BiFunction<RpcCall, JsonObject, JsonObject> {
    Change NONE = (_, response) -> response;

    default Change onlyFor(RpcCall target) {
      return (call, response) -> call.equals(target) ? apply(call, response) : response;
    }
  }

  /** What a reader has shown, and the calls that it has made. */
  record Run(String text, List<RpcCall> calls) {}

  CachingResponder(Interrupter proxies) {
    this.proxies = proxies;
  }

  Run run(Callable<String> reader, Change changed) throws Exception {
    synchronized (this) {
      change = changed;
      counts.clear();
      calls.clear();
    }
    proxies.respondWith(this);
    try {
      String text = reader.call();
      synchronized (this) {
        return new Run(text, List.copyOf(calls));
      }
    } finally {
      proxies.respondWith(null);
    }
  }

  @Override
  public synchronized JsonObject ask(ObservedChain chain, String method, JsonArray params) {
    Buffer response =
        known.computeIfAbsent(
            List.of(chain, method, params.encode()),
            _ -> {
              JsonObject request =
                  JsonObject.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params);
              try {
                return Buffer.buffer(chain.request("/", request.toBuffer().getBytes()));
              } catch (IOException failure) {
                throw new UncheckedIOException(failure);
              }
            });
    JsonObject json = new JsonObject(response);
    List.of("id", "jsonrpc").forEach(json::remove);
    return json;
  }

  /** Serves a batch in reverse order, as Erigon has shuffled it (erigontech/erigon#2540). */
  @Override
  public synchronized byte[] respond(ObservedChain chain, String path, byte[] body) {
    Object request = Json.decodeValue(Buffer.buffer(body));
    if (request instanceof JsonArray batch) {
      List<JsonObject> responses =
          batch.stream().map(one -> respond(chain, (JsonObject) one)).toList();
      return new JsonArray(responses.reversed()).toBuffer().getBytes();
    }
    return respond(chain, (JsonObject) request).toBuffer().getBytes();
  }

  private JsonObject respond(ObservedChain chain, JsonObject request) {
    String method = request.getString("method");
    JsonArray params = request.getJsonArray("params");
    int repeat = counts.merge(new RpcCall(chain, method, params, 0), 1, Integer::sum) - 1;
    RpcCall call = new RpcCall(chain, method, params, repeat);
    calls.add(call);
    JsonObject response =
        call.is("eth_send.*")
            ? DialectProxy.error(-32000, "insufficient funds")
            : change.apply(call, ask(chain, method, params));
    return response.put("jsonrpc", "2.0").put("id", request.getValue("id"));
  }
}
