package dev.mallard.app.cli;

import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.admin.CouncilClient.Proposal;
import dev.mallard.evm.client.ChainFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** A council's proposals for programs. */
final class CouncilJson {
  private CouncilJson() {}

  static JsonObject of(ChainFile chain, List<Proposal> proposals, List<CouncilCall> calls) {
    return new JsonObject()
        .put("chain", chain.id().value())
        .put("proposals", JsonOption.array(proposals, CouncilJson::proposal))
        .put(
            "calls",
            JsonOption.array(
                calls,
                call ->
                    new JsonObject().put("usage", call.usage()).put("meaning", call.meaning())));
  }

  /**
   * One of them.
   *
   * @param approvers each bridge key's percent of the stake
   */
  static JsonObject of(ChainFile chain, Proposal proposal, Map<String, BigDecimal> approvers) {
    JsonArray rows = new JsonArray();
    approvers.forEach(
        (key, percent) -> rows.add(new JsonObject().put("bridgeKey", key).put("percent", percent)));
    return new JsonObject()
        .put("chain", chain.id().value())
        .mergeIn(proposal(proposal))
        .put("approvers", rows);
  }

  private static JsonObject proposal(Proposal proposal) {
    JsonObject json =
        new JsonObject()
            .put("number", proposal.id())
            .put("call", proposal.text())
            .put("state", state(proposal))
            .put("approvedPercent", proposal.agreed())
            .put("neededPercent", proposal.needed());
    proposal.readyAt().ifPresent(time -> json.put("readyAt", time.toString()));
    return json;
  }

  private static String state(Proposal proposal) {
    if (proposal.isMade()) {
      return "executed";
    }
    if (proposal.isOver()) {
      return "expired";
    }
    if (proposal.isReady()) {
      return "ready";
    }
    return proposal.readyAt().isPresent() ? "approved" : "open";
  }
}
