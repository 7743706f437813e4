package dev.mallard.testnet.responses;

import dev.mallard.testnet.harness.server.DialectProxy;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;

/** Responds as a chain node does that has got no further than block {@code head}. */
record LaggingBackend(long head, RpcCall.Upstream upstream) {
  private static final Set<String> TAGS = Set.of("latest", "pending", "safe", "finalized");

  JsonObject respond(RpcCall call) {
    String newest = "0x" + Long.toHexString(head);
    if (call.is("eth_blockNumber")) {
      return JsonObject.of("result", newest);
    }
    JsonArray params = new JsonArray();
    call.params().forEach(one -> params.add(TAGS.contains(String.valueOf(one)) ? newest : one));
    if (call.is("eth_estimateGas") && params.size() == 1) {
      params.add(newest);
    }
    if (call.is("eth_(call|estimateGas|getBalance|getCode|getStorageAt|getTransactionCount)")
        && number(call, params.getValue(call.is("eth_getStorageAt") ? 2 : 1)) > head) {
      return DialectProxy.error(-32000, "header not found");
    }
    if (call.is("eth_getLogs")
        && params.getJsonObject(0).containsKey("blockHash")
        && number(call, params.getValue(0)) > head) {
      return DialectProxy.error(-32000, "unknown block");
    }
    JsonObject response = upstream.ask(call.chain(), call.method(), params);
    return switch (response.getValue("result")) {
      case JsonArray logs when call.is("eth_getLogs") ->
          response.put(
              "result",
              new JsonArray(logs.stream().filter(log -> !isLater((JsonObject) log)).toList()));
      case JsonObject found when isLater(found) -> response.putNull("result");
      case null, default -> response;
    };
  }

  private boolean isLater(JsonObject object) {
    return Long.decode(object.getString("blockNumber", object.getString("number", "0"))) > head;
  }

  private long number(RpcCall call, Object block) {
    if (block instanceof JsonObject byHash) {
      JsonArray params = JsonArray.of(byHash.getString("blockHash"), false);
      return Long.decode(
          upstream
              .ask(call.chain(), "eth_getBlockByHash", params)
              .getJsonObject("result")
              .getString("number"));
    }
    return Long.decode((String) block);
  }
}
