package dev.mallard.node.api.route;

import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Parameters;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.json.GovernanceJson;
import dev.mallard.node.api.json.PeersJson;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.api.json.StreamJson;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The REST operations that report the node's own state. They use published snapshots, so no request
 * causes an RPC call or a disk read.
 */
public record NodeRoutes(NodeView view) {
  private static final String OPENAPI = "/dev/mallard/api/openapi.yaml";
  private static final String YAML = "application/yaml";

  /**
   * The {@code servers} section that is appended to a served OpenAPI document. It makes paths
   * relative to the document's URL; the default, {@code /}, would drop a reverse proxy's sub-path.
   * The source files omit it, because there it would refer to their own folder.
   */
  private static final String SERVERS = "servers:\n  - url: .\n";

  /** The media type of a Prometheus scrape. */
  public static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

  /**
   * Returns the operations for status, streams, peers, governance, health probes, metrics and the
   * OpenAPI document.
   *
   * @param metrics supplies the text of one Prometheus scrape
   */
  public List<Operation> operations(Supplier<String> metrics) {
    String document = openApiDocument();
    return List.of(
        Operation.get("/v1/status", this::status).producing(Operation.JSON, Operation.TEXT),
        Operation.get("/v1/streams", exchange -> exchange.sendJson(Map.of("streams", streams()))),
        Operation.get("/v1/streams/:id", this::stream),
        Operation.get("/v1/peers", to -> to.sendJson(PeersJson.of(view.status(), view.peers()))),
        Operation.get("/v1/governance", this::governance),
        Operation.get(Operation.LIVE, to -> to.sendJson(Map.of("live", true))),
        Operation.get(Operation.READY, this::ready),
        Operation.get("/metrics", to -> to.sendText(METRICS, metrics.get()))
            .producing(Operation.TEXT),
        openApi(document));
  }

  /** Returns the operation that serves an OpenAPI document. Error responses refer to its path. */
  public static Operation openApi(String document) {
    String served = document + SERVERS;
    return Operation.get("/openapi.yaml", to -> to.sendText(YAML, served)).producing(YAML);
  }

  /** Returns the source of the node's {@code /openapi.yaml}. */
  public static String openApiDocument() {
    return readDocument(OPENAPI);
  }

  /** Reads an OpenAPI document from the class path. */
  public static String readDocument(String resource) {
    try (InputStream in = NodeRoutes.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("the build is missing " + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException broken) {
      throw new IllegalStateException("the jar with " + resource + " cannot be read", broken);
    }
  }

  private void status(Exchange exchange) {
    StatusJson status = StatusJson.of(view, System.currentTimeMillis());
    if (exchange.mediaType().equals(Operation.TEXT)) {
      String text = StatusText.of(status, PeersJson.of(view.status(), view.peers()));
      exchange.sendText("text/plain; charset=utf-8", text);
    } else {
      exchange.sendJson(status);
    }
  }

  private List<StreamJson> streams() {
    return StreamJson.all(view.status(), view.waits());
  }

  private void stream(Exchange exchange) {
    Optional<StreamId> id =
        exchange
            .parameters()
            .path("id", exchange.pathParameter(), Parameters.STREAM_REMEDY, Parameters::stream);
    if (exchange.checkParameters() && id.isPresent()) {
      List<StreamJson> streams = streams();
      List<String> ids = streams.stream().map(StreamJson::id).toList();
      int position = ids.indexOf(id.get().toString());
      if (position < 0) {
        exchange.sendProblem(Problem.noSuchStream(ids));
      } else {
        exchange.sendJson(streams.get(position));
      }
    }
  }

  private void governance(Exchange exchange) {
    exchange.sendJson(
        Map.of("chains", view.governance().stream().map(GovernanceJson::of).toList()));
  }

  /**
   * Responds to the readiness probe. If an API token is configured, only a client that sends it
   * sees which health checks failed. A client that sends no token gets the same status code without
   * those details.
   */
  private void ready(Exchange exchange) {
    List<NodeStatus.Health> reasons = view.unhealthy();
    if (reasons.isEmpty()) {
      exchange.sendJson(Map.of("ready", true));
    } else {
      exchange.sendProblem(exchange.isOperator() ? Problem.notReady(reasons) : Problem.NOT_READY);
    }
  }
}
