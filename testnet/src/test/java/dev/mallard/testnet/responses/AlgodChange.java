package dev.mallard.testnet.responses;

import static dev.mallard.testnet.responses.AlgodResponses.error;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;

/**
 * The changes of algod's responses. Files are those of algorand/go-algorand; the errors' texts are
 * in daemon/algod/api/server/v2/errors.go.
 */
enum AlgodChange implements ResponseChange {
  /** Releases add fields to the responses in daemon/algod/api/algod.oas2.json. */
  UNKNOWN_FIELDS(".*"),
  /** The API's specification promises no order of an application's state. */
  REVERSED_STATE("/v2/applications/\\d+"),
  /** The error of handlers.go while algod catches up from a snapshot. */
  CATCHING_UP("/v2/transactions/.*"),
  /** The error of handlers.go after a failure of algod's database. */
  LEDGER_FAILURE("/v2/(accounts|applications|assets|blocks)/.*"),
  /**
   * The error of handlers.go for a missing block. It is the same for a pruned block and for a block
   * that has not yet arrived.
   */
  NO_BLOCK("/v2/blocks/.*"),
  /** The error of handlers.go for the boxes of a round whose state algod has discarded. */
  ROUND_TOO_OLD(".*/boxes.*round=.*"),
  /** The refusal by algod's connection limit, in lib/middlewares/connectionLimiter.go. */
  TOO_MANY_CONNECTIONS(".*"),
  /**
   * A response that algod's write timeout (daemon/algod/server.go) has cut short, and that a proxy
   * passes on as complete.
   */
  TRUNCATED(".*"),
  /** A load balancer's backend that lags. */
  STALE(".*");

  private final String paths;

  AlgodChange(String paths) {
    this.paths = paths;
  }

  @Override
  public boolean keepsMeaning() {
    return this == UNKNOWN_FIELDS || this == REVERSED_STATE;
  }

  @Override
  public JsonObject apply(RpcCall call, JsonObject response, long earlier, RpcCall.Upstream chain) {
    if (!call.is(paths) || (keepsMeaning() && !AlgodResponses.isOk(response))) {
      return response;
    }
    return switch (this) {
      case UNKNOWN_FIELDS -> withUnknownFields(response);
      case REVERSED_STATE -> {
        JsonObject params = response.getJsonObject("json").getJsonObject("params");
        if (params.getValue("global-state") instanceof JsonArray state) {
          params.put("global-state", new JsonArray(state.stream().toList().reversed()));
        }
        yield response;
      }
      case CATCHING_UP -> error(503, "operation not available during catchup");
      case LEDGER_FAILURE -> error(500, LaggingAlgod.LEDGER_ERROR);
      case NO_BLOCK -> error(404, LaggingAlgod.LEDGER_ERROR);
      case ROUND_TOO_OLD ->
          error(400, "given round is no longer available; use a more recent round");
      case TOO_MANY_CONNECTIONS -> AlgodResponses.ofBytes(new byte[0]).put("status", 429);
      case TRUNCATED -> {
        byte[] body = AlgodResponses.body(response);
        yield AlgodResponses.ofBytes(Arrays.copyOf(body, body.length / 2))
            .put("status", response.getInteger("status"));
      }
      case STALE -> new LaggingAlgod(earlier, chain).respond(call, response);
    };
  }

  private static JsonObject withUnknownFields(JsonObject response) {
    if (response.containsKey("json")) {
      addFields(response.getValue("json"));
      return response;
    }
    // The body is a MessagePack map whose first byte holds its size. It gains "z": 1.
    byte[] body = AlgodResponses.body(response);
    byte[] longer = Arrays.copyOf(body, body.length + 3);
    longer[0]++;
    System.arraycopy(new byte[] {(byte) 0xa1, 'z', 1}, 0, longer, body.length, 3);
    return AlgodResponses.ofBytes(longer);
  }

  private static void addFields(Object value) {
    if (value instanceof JsonArray array) {
      array.forEach(AlgodChange::addFields);
    } else if (value instanceof JsonObject object) {
      object.forEach(field -> addFields(field.getValue()));
      object.put("later", JsonArray.of(1)).putNull("unset");
    }
  }
}
