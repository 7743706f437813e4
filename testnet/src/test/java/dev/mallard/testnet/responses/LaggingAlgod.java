package dev.mallard.testnet.responses;

import static dev.mallard.testnet.responses.AlgodResponses.error;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Responds as an algod does that has got no further than {@code round}. Accounts, applications and
 * simulations stay current, because a real algod does not serve them for an earlier round.
 */
record LaggingAlgod(long round, RpcCall.Upstream upstream) {
  /** A real algod serves the boxes of at least this many rounds before its last. */
  static final int LAG_MAX = 3;

  static final String LEDGER_ERROR = "failed to retrieve information from the ledger";

  private static final Pattern ROUND = Pattern.compile("(/v2/blocks/|[?&]round=)(\\d+)");
  private static final Pattern BOX = Pattern.compile("(.*)/box\\?name=(.*)");

  JsonObject respond(RpcCall call, JsonObject current) {
    Matcher named = ROUND.matcher(call.method());
    if (named.find()) {
      if (Long.parseLong(named.group(2)) <= round) {
        return current;
      }
      return call.is("/v2/blocks/.*")
          ? error(404, LEDGER_ERROR)
          : error(400, "given round is greater than the latest round");
    }
    Matcher box = BOX.matcher(call.method());
    if (box.matches()) {
      return box(call, box.group(1), box.group(2));
    }
    if (call.is(".*/boxes\\?.*")) {
      return ask(call, call.method() + "&round=" + round);
    }
    if (call.is("/v2/status|/v2/transactions/params")) {
      current.getJsonObject("json").put("last-round", round);
    }
    return current;
  }

  private JsonObject box(RpcCall call, String application, String parameter) {
    String name = URLDecoder.decode(parameter, StandardCharsets.UTF_8).replaceFirst("^b64:", "");
    String query = "/boxes?include=values&limit=1&round=" + round + "&prefix=" + parameter;
    return ask(call, application + query).getJsonObject("json").getJsonArray("boxes").stream()
        .map(JsonObject.class::cast)
        .filter(box -> box.getString("name").equals(name))
        .findFirst()
        .map(box -> box.put("round", round).put("value", box.getString("value", "")))
        .map(AlgodResponses::ofJson)
        .orElse(error(404, "box not found"));
  }

  private JsonObject ask(RpcCall call, String path) {
    return upstream.ask(call.chain(), path, new JsonArray());
  }
}
