package dev.mallard.api.route;

import dev.mallard.api.http.Exchange;
import dev.mallard.api.http.Operation;
import dev.mallard.api.http.Problem;
import dev.mallard.api.http.Response;
import dev.mallard.api.json.Json;
import dev.mallard.api.query.ChainQueries;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.BridgeGuide;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code GET /v1/deployment}: read from the chains for all who ask, and cached briefly. */
final class DeploymentCache {
  /** A new token shows after so long. */
  private static final long GOOD_NANOS = Duration.ofSeconds(15).toNanos();

  /** If tokens may be missing. */
  private static final long POOR_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int WAITING_MAX = 256;

  private final BridgeGuide guide;
  private final ChainQueries queries;
  private final List<Exchange> waiting = new ArrayList<>();
  private @Nullable Response kept;
  private long keptUntilNanos;

  private record Deployment(
      List<BridgeDirectory.Chain> chains,
      List<BridgeDirectory.Token> tokens,
      Map<String, JsonNode> abi) {}

  DeploymentCache(BridgeGuide guide, ChainQueries queries) {
    this.guide = guide;
    this.queries = queries;
  }

  void send(Exchange exchange) {
    Response known = kept;
    if (!queries.checkChains(exchange)) {
      return;
    }
    if (known != null && System.nanoTime() - keptUntilNanos < 0) {
      exchange.writer().send(known);
    } else if (waiting.size() >= WAITING_MAX) {
      exchange.sendProblem(Problem.BUSY);
    } else {
      waiting.add(exchange);
      if (waiting.size() == 1) {
        queries.read(
            guide::deployment, this::onRead, problem -> respondToAll(Response.of(problem)));
      }
    }
  }

  private void onRead(BridgeDirectory directory) {
    Map<String, JsonNode> abi = new TreeMap<>();
    directory.abis().forEach((name, text) -> abi.put(name, JsonMapper.shared().readTree(text)));
    String json = Json.write(new Deployment(directory.chains(), directory.tokens(), abi));
    Response response = Response.kept(Operation.JSON, json);
    kept = response;
    keptUntilNanos = System.nanoTime() + (directory.isComplete() ? GOOD_NANOS : POOR_NANOS);
    respondToAll(response);
  }

  private void respondToAll(Response response) {
    List<Exchange> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(exchange -> exchange.writer().send(response));
  }
}
