package dev.mallard.testnet.responses;

import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.ObservedChain;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Serves chains that stand still, with changed responses. It refuses every transaction. */
final class CachingResponder implements Interrupter.Responder, RpcCall.Upstream {
  private final Interrupter proxies;
  private final Map<List<Object>, Buffer> known = new HashMap<>();
  private final Map<RpcCall, Integer> counts = new HashMap<>();
  private final Map<RpcCall, JsonObject> responses = new LinkedHashMap<>();
  private final Map<ObservedChain, Long> earlierHeads;
  private List<RpcCall> currentBatch = List.of();
  private Change change = Change.NONE;
  private Predicate<RpcCall> stale = _ -> false;

  /** Whether a call in the current request has read the "latest" state from a backend that lags. */
  private boolean isStateStale;

  /** Maps a call and its true response to the response that is served. */
  @FunctionalInterface
  interface Change extends BiFunction<RpcCall, JsonObject, JsonObject> {
    Change NONE = (_, response) -> response;

    default Change onlyFor(Predicate<RpcCall> isTarget) {
      return (call, response) -> isTarget.test(call) ? apply(call, response) : response;
    }
  }

  /** What a reader has shown, and the true response to each of its calls. */
  record Run(String text, Map<RpcCall, JsonObject> responses) {}

  CachingResponder(Interrupter proxies, Map<ObservedChain, Long> earlierHeads) {
    this.earlierHeads = earlierHeads;
    this.proxies = proxies;
  }

  Run run(Callable<String> reader, Change changed) throws Exception {
    return run(reader, changed, _ -> false);
  }

  /**
   * Runs a command or another reader of the chains. {@code changed} alters the responses, and the
   * calls that match {@code lagging} count as served by a backend that lags.
   */
  Run run(Callable<String> reader, Change changed, Predicate<RpcCall> lagging) throws Exception {
    synchronized (this) {
      stale = lagging;
      change = changed;
      counts.clear();
      responses.clear();
    }
    proxies.respondWith(this);
    System.setProperty(Audit.POLL_PROPERTY, "0");
    try {
      String text = reader.call();
      synchronized (this) {
        return new Run(text, new LinkedHashMap<>(responses));
      }
    } finally {
      System.clearProperty(Audit.POLL_PROPERTY);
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
                return chain instanceof ObservedChain.Algorand
                    ? AlgodResponses.request(chain, method, new byte[0]).toBuffer()
                    : Buffer.buffer(chain.request("/", request.toBuffer().getBytes()));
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
  public synchronized byte[] respond(ObservedChain chain, String path, byte[] body)
      throws IOException {
    if (chain instanceof ObservedChain.Algorand) {
      return AlgodResponses.serve(respondAsAlgod(count(chain, path, new JsonArray()), body));
    }
    Object request = Json.decodeValue(Buffer.buffer(body));
    isStateStale = false;
    if (request instanceof JsonArray batch) {
      List<JsonObject> responses = respond(chain, batch);
      if (batch.size() == 2 && isStateStale && isHeight(batch.getJsonObject(0))) {
        // A single backend serves a whole batch. If the batch's state is stale, its block height
        // must therefore be that lagging backend's height too.
        responses.getFirst().put("result", "0x" + Long.toHexString(earlierHeads.get(chain)));
      }
      return new JsonArray(responses.reversed()).toBuffer().getBytes();
    }
    return respond(chain, JsonArray.of(request)).getFirst().toBuffer().getBytes();
  }

  private List<JsonObject> respond(ObservedChain chain, JsonArray batch) {
    List<JsonObject> requests = batch.stream().map(JsonObject.class::cast).toList();
    currentBatch =
        requests.stream()
            .map(one -> count(chain, one.getString("method"), one.getJsonArray("params")))
            .toList();
    return IntStream.range(0, requests.size())
        .mapToObj(i -> respond(currentBatch.get(i), requests.get(i)))
        .toList();
  }

  private JsonObject respond(RpcCall call, JsonObject request) {
    JsonObject response =
        changed(
            call,
            call.sends()
                ? DialectProxy.error(-32000, "insufficient funds")
                : ask(call.chain(), call.method(), call.params()));
    return response.put("jsonrpc", "2.0").put("id", request.getValue("id"));
  }

  /** Returns whether the batch that is being served contains the given call. */
  synchronized boolean isServing(RpcCall call) {
    return currentBatch.contains(call);
  }

  /**
   * Responds to a call for algod. The result of a simulation is not cached, because its request may
   * contain a random transaction lease and so differ in each run.
   */
  private JsonObject respondAsAlgod(RpcCall call, byte[] body) throws IOException {
    if (call.sends()) {
      return changed(call, AlgodResponses.error(400, "overspend"));
    }
    return changed(
        call,
        body.length == 0
            ? ask(call.chain(), call.method(), call.params())
            : AlgodResponses.request(call.chain(), call.method(), body));
  }

  private RpcCall count(ObservedChain chain, String method, JsonArray params) {
    int repeat = counts.merge(new RpcCall(chain, method, params, 0), 1, Integer::sum) - 1;
    return new RpcCall(chain, method, params, repeat);
  }

  private JsonObject changed(RpcCall call, JsonObject response) {
    responses.put(call, response.copy());
    isStateStale |= stale.test(call) && call.params().contains("latest");
    return call.sends() ? response : change.apply(call, response);
  }

  private static boolean isHeight(JsonObject request) {
    return request.getString("method").equals("eth_blockNumber");
  }
}
