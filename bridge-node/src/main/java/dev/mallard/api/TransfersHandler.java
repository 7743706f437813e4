package dev.mallard.api;

import dev.mallard.config.Eip55;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageQuery;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;

/** {@code GET /v1/transfers}: an account's transfers of tokens, those that it gets too. */
final class TransfersHandler implements Operation {
  private static final String ACCOUNT_REMEDY = "write an account: 0x and 40 hex digits";

  private final NodeView view;
  private final IndexReads reads;

  TransfersHandler(NodeView view, IndexReads reads) {
    this.view = view;
    this.reads = reads;
  }

  @Override
  public String path() {
    return "/v1/transfers";
  }

  @Override
  public Set<String> parameters() {
    return Set.of("account", "limit", "before");
  }

  @Override
  public void handle(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    Optional<BridgeAddress> account =
        parameters.required(
            "account", ACCOUNT_REMEDY, text -> Optional.of(Eip55.parseOrZero(text)));
    MessageQuery query =
        new MessageQuery(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            account,
            Optional.empty(),
            MessagesHandler.before(parameters),
            MessagesHandler.limit(parameters));
    if (exchange.checkParameters()) {
      reads.read(
          exchange, () -> view.messages().search(query), page -> exchange.sendJson(json(page)));
    }
  }

  private JsonObject json(MessageIndex.Page page) {
    JsonArray rows = new JsonArray();
    page.messages().forEach(message -> rows.add(MessageJson.of(message, view.waitsOn(message))));
    JsonObject json = new JsonObject().put("transfers", rows);
    page.next().ifPresent(next -> json.put("next", next));
    return json;
  }
}
