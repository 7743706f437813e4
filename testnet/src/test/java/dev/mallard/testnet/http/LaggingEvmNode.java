package dev.mallard.testnet.http;

import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.fixture.ScriptedServer.Exchange;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An EVM backend that stays at one block. It relays transactions, but shows none as pending. For
 * blocks that it lacks it returns no logs, instead of an error.
 */
record LaggingEvmNode(Balancer balancer, long head, long finalized) implements Balancer.Backend {
  private static final JsonMapper JSON = JsonMapper.shared();

  @Override
  public Balancer.Reply serve(Exchange request) throws IOException {
    JsonNode calls =
        JSON.readTree(
            request
                .body()
                .replaceAll("\"(latest|pending)\"", '"' + RpcCall.quantity(head) + '"')
                .replace("finalized", RpcCall.quantity(finalized)));
    if (!calls.isArray()) {
      return new Balancer.Reply(200, respond(calls).toString());
    }
    ArrayNode responses = JSON.createArrayNode();
    for (JsonNode call : calls) {
      responses.add(respond(call));
    }
    return new Balancer.Reply(200, responses.toString());
  }

  private JsonNode respond(JsonNode call) throws IOException {
    ObjectNode response = (ObjectNode) balancer.forward("/", call.toString()).json();
    JsonNode result = response.path("result");
    JsonNode params = call.path("params");
    return switch (call.path("method").asString()) {
      case "eth_blockNumber" -> response.put("result", RpcCall.quantity(head));
      case "eth_getBlockByNumber", "eth_getBlockByHash" ->
          has(result.path("number")) ? response : response.putNull("result");
      case "eth_getTransactionByHash", "eth_getTransactionReceipt" ->
          has(result.path("blockNumber")) ? response : response.putNull("result");
      case "eth_getLogs" -> {
        response
            .putArray("result")
            .addAll(result.valueStream().filter(log -> has(log.path("blockNumber"))).toList());
        yield params.path(0).has("blockHash") ? at(params.path(0), response) : response;
      }
      case "eth_call", "eth_getBalance", "eth_getTransactionCount" -> at(params.path(1), response);
      case "eth_getStorageAt" -> at(params.path(2), response);
      default -> response;
    };
  }

  /** Replaces the result with an error if this backend lacks the block, given by number or hash. */
  private JsonNode at(JsonNode block, ObjectNode response) throws IOException {
    JsonNode number = block;
    if (block.has("blockHash")) {
      ObjectNode call =
          JSON.createObjectNode()
              .put("jsonrpc", "2.0")
              .put("id", 1)
              .put("method", "eth_getBlockByHash");
      call.putArray("params").add(block.path("blockHash")).add(false);
      number = balancer.forward("/", call.toString()).json().at("/result/number");
    }
    if (!has(number)) {
      response.remove("result");
      response.putObject("error").put("code", -32000).put("message", "header not found");
    }
    return response;
  }

  private boolean has(JsonNode number) {
    return number.isString() && Long.decode(number.asString()) <= head;
  }
}
