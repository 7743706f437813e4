package dev.mallard.api;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/** {@code GET /health/ready}. */
final class ReadyHandler implements Operation {
  static final String PATH = "/health/ready";

  private static final Problem NOT_READY =
      new Problem(
          503,
          "not-ready",
          "Not ready",
          "The reasons need the token.",
          "send Authorization: Bearer TOKEN, or run `mallard doctor`",
          List.of(),
          List.of(),
          OptionalInt.of(5));

  private final NodeView view;

  ReadyHandler(NodeView view) {
    this.view = view;
  }

  @Override
  public String path() {
    return PATH;
  }

  @Override
  public void handle(Exchange exchange) {
    answer(exchange, Problem::notReady);
  }

  /** For a probe without the token: the same status code, and nothing about the node. */
  void handleWithoutReasons(Exchange exchange) {
    answer(exchange, reasons -> NOT_READY);
  }

  private void answer(Exchange exchange, Function<List<NodeStatus.Health>, Problem> problem) {
    List<NodeStatus.Health> reasons = view.unhealthy();
    if (reasons.isEmpty()) {
      exchange.sendJson(new JsonObject().put("ready", true));
    } else {
      exchange.sendProblem(problem.apply(reasons));
    }
  }
}
