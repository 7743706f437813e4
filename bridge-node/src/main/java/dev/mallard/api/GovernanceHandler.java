package dev.mallard.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** {@code GET /v1/governance}: from the node's last poll, so a request costs no RPC call. */
final class GovernanceHandler implements Operation {
  private final NodeView view;

  GovernanceHandler(NodeView view) {
    this.view = view;
  }

  @Override
  public String path() {
    return "/v1/governance";
  }

  @Override
  public void handle(Exchange exchange) {
    JsonArray chains = new JsonArray();
    view.governance().forEach(status -> chains.add(json(status)));
    exchange.sendJson(new JsonObject().put("chains", chains));
  }

  private static JsonObject json(GovernanceStatus status) {
    JsonObject json =
        new JsonObject().put("chain", status.chain().value()).put("isCurrent", status.isCurrent());
    status
        .governance()
        .ifPresent(read ->
            json.put("contractsVersion", read.version().toString())
                .put("readAt", Times.ofMillis(status.readMillis()))
                .put("readMillis", status.readMillis()));
    return json.put("notices", NoticeJson.of(status.notices()));
  }
}
