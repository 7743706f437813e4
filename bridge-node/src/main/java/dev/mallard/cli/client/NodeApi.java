package dev.mallard.cli.client;

import dev.mallard.chain.Printable;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.http.HttpTransport;
import dev.mallard.chain.http.NoResponseException;
import dev.mallard.config.ApiToken;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.json.BundlesJson;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.PeersJson;
import dev.mallard.node.api.json.StatusJson;
import dev.mallard.node.status.Unknown;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.bundle.BundleSource;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client for one node's REST API, as specified in {@code /openapi.yaml}. Methods that return an
 * {@code Optional} return empty while the node is unreachable.
 */
public final class NodeApi implements BundleSource {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The timeout for a node on another machine. It also covers the DNS look-up and a new JVM's first
   * TLS handshake.
   */
  private static final Duration REMOTE_TIMEOUT = Duration.ofSeconds(20);

  /**
   * How long a request is retried while a busy node asks for a pause, usually of one second. A node
   * that is not ready asks for five seconds, which exceeds this limit, so its response is returned
   * at once.
   */
  private static final Duration THROTTLED_MAX = Duration.ofSeconds(4);

  private static final int UNAUTHORIZED = 401;
  private static final int NOT_FOUND = 404;
  private static final int BAD_GATEWAY = 502;
  private static final int GATEWAY_TIMEOUT = 504;
  private static final Duration BUNDLES_TIMEOUT = Duration.ofSeconds(30);
  private static final int BUNDLES_BYTES_MAX = 4 << 20;

  /**
   * The maximum size of a response body, in bytes. It must be large enough for the largest
   * response, the peer list, which takes under 1 KiB per validator of each chain.
   */
  private static final int RESPONSE_BYTES_MAX = 32 << 20;

  private static final int PAGE_SIZE = 200;
  private static final int PAGES_MAX = 20;
  private static final String JSON_MEDIA_TYPE = "application/json";
  private static final JsonMapper JSON = JsonMapper.shared();

  /** The wildcard listen addresses. A node that listens on one of them is reached at 127.0.0.1. */
  private static final List<String> WILDCARD_HOSTS = List.of("0.0.0.0", "::");

  /** The transport for a node on this machine, whose token must not reach a proxy. */
  private static final HttpTransport DIRECT = HttpTransport.forRpcs(TIMEOUT).withoutProxy();

  private final String url;
  private final HttpEndpoint node;
  private final Duration throttledMax;

  /** Creates a client, without a token, for the node at a base URL. */
  public NodeApi(String url) {
    this(url, new HttpEndpoint(URI.create(url), TIMEOUT, RESPONSE_BYTES_MAX));
  }

  /**
   * Creates a client with the given timeout. The timeout also limits how long a request is retried
   * while the node reports that it is busy.
   */
  public NodeApi(String url, Duration timeout) {
    this(url, new HttpEndpoint(URI.create(url), timeout, RESPONSE_BYTES_MAX), timeout);
  }

  private NodeApi(String url, HttpEndpoint node) {
    this(url, node, THROTTLED_MAX);
  }

  private NodeApi(String url, HttpEndpoint node, Duration throttledMax) {
    this.url = url;
    this.node = node;
    this.throttledMax = throttledMax;
  }

  /**
   * Returns a client for the node with the given configuration, for use on that node's own machine.
   *
   * @throws IOException if the node's token file cannot be read
   */
  public static NodeApi of(NodeConfig.Api api) throws IOException {
    boolean isWildcard = WILDCARD_HOSTS.contains(api.host());

    String token = api.tokenFile().isPresent() ? ApiToken.read(api.tokenFile().get()).text() : "";
    String url = "http://" + Endpoint.format(isWildcard ? "127.0.0.1" : api.host(), api.port());
    HttpEndpoint node = new HttpEndpoint(URI.create(url), DIRECT, TIMEOUT, RESPONSE_BYTES_MAX);
    return new NodeApi(
        url,
        token.isEmpty() ? node : node.withHeader(HttpEndpoint.AUTHORIZATION, "Bearer " + token));
  }

  /** Returns a client for a node that a user has named, which may be behind a reverse proxy. */
  public static NodeApi remote(URI url) {
    String base = url.toString().replaceAll("/+$", "");
    return new NodeApi(
        base, new HttpEndpoint(URI.create(base), REMOTE_TIMEOUT, RESPONSE_BYTES_MAX));
  }

  @Override
  public String url() {
    return url;
  }

  /** Returns {@code /v1/status} as human-readable text, or empty if the request fails. */
  public Optional<String> statusText() {
    return body("/v1/status", "text/plain");
  }

  /** Returns the response of {@code /v1/status}, or empty if the request fails. */
  public Optional<JsonNode> status() {
    return json("/v1/status");
  }

  /** Thrown when the node requires a token for a route, or rejects the token that was sent. */
  public static final class UnauthorizedException extends IOException {
    private static final long serialVersionUID = 1L;

    UnauthorizedException() {
      super("needs a valid token (status 401)");
    }
  }

  /**
   * Requests a route and returns its JSON response.
   *
   * @throws IOException if the request fails; the message completes a sentence that starts with
   *     "the node"
   */
  public JsonNode read(String path) throws IOException {
    try {
      return parse(send(node, path, JSON_MEDIA_TYPE))
          .orElseThrow(() -> new IOException("sends a malformed response"));
    } catch (HttpStatusException refusal) {
      throw refusal.status() == UNAUTHORIZED ? new UnauthorizedException() : describe(refusal);
    }
  }

  /**
   * Returns the node's problems and state as described by {@link Diagnosis}, or empty if a request
   * fails.
   */
  public Optional<List<String>> diagnosis() {
    return status().flatMap(status -> json("/v1/peers").map(peers -> Diagnosis.of(status, peers)));
  }

  /** Explains a failed request for the status of a node on this machine, with the remedy. */
  public String whyNoStatus() {
    try {
      var _ = read("/v1/status");
    } catch (UnauthorizedException refused) {
      return ("The node at " + url + " refuses the request, because it has another API token")
          + ": check api.token-file, and run `mallard reload` if that has changed.";
    } catch (IOException failed) {
      if (!isLive()) {
        return "No node responds at " + url + ": start it with `mallard run`.";
      }
    }
    return "The node at " + url + " runs, but has not sent its status: try again.";
  }

  /** Returns the key figures of the node's status, or empty if the request fails. */
  public Optional<NodeFigures> figures() {
    return status().flatMap(tree -> Json.read(tree, StatusJson.class)).map(NodeFigures::of);
  }

  /**
   * Returns one line that explains why the node is not ready, or the empty string if it is ready.
   */
  public String notReadyReason() {
    try {
      String _ = send(node, "/health/ready", JSON_MEDIA_TYPE);
      return "";
    } catch (HttpStatusException refusal) {
      return parse(refusal.rawBody())
          .map(NodeApi::reasons)
          .map(node::redact)
          .map(Printable::of)
          .orElse("responds with invalid JSON");
    } catch (IOException unreachable) {
      return "does not respond";
    }
  }

  private static String reasons(JsonNode problem) {
    List<String> reasons = new ArrayList<>();
    for (JsonNode reason : problem.path("reasons")) {
      reasons.add(reason.path("component").asString() + ": " + reason.path("detail").asString());
    }
    return reasons.isEmpty()
        ? problem.path("detail").asString("not ready")
        : String.join("; ", reasons);
  }

  /** Returns whether {@code /health/live} responds with status 200. */
  public boolean isLive() {
    return body("/health/live", JSON_MEDIA_TYPE).isPresent();
  }

  /** Returns whether {@code /health/ready} responds with status 200. */
  public boolean isReady() {
    return body("/health/ready", JSON_MEDIA_TYPE).isPresent();
  }

  /** Returns the number of connected peers, or empty if the request fails. */
  public Optional<Integer> peersConnected() {
    return json("/v1/peers")
        .flatMap(tree -> Json.read(tree, PeersJson.class))
        .map(all -> (int) all.peers().stream().filter(PeersJson.Peer::connected).count());
  }

  /**
   * Returns the response of {@code /v1/messages/{id}}, or empty if the request fails, the node does
   * not know the message, or it is too old to report a status.
   */
  public Optional<JsonNode> message(String id) {
    return json("/v1/messages/" + id).filter(message -> message.has("status"));
  }

  /**
   * Returns why the node lacks a message that exists or may exist; empty if it gives no reason.
   *
   * @throws IOException if the node cannot be asked, with a message as for {@link #read}
   */
  public Optional<Unknown> whyMissing(String id) throws IOException {
    try {
      String body = send(node, "/v1/messages/" + id, JSON_MEDIA_TYPE);
      JsonNode message =
          parse(body)
              .filter(json -> json.at("/stages/0").has("stage"))
              .orElseThrow(() -> new IOException("sends a malformed response: check the URL"));
      if (!message.has("status")) {
        throw new IOException(
            "is too old to report a message's status: ask a node of release 0.5.0 or later");
      }
      return Optional.empty();
    } catch (HttpStatusException refusal) {
      if (refusal.status() != NOT_FOUND) {
        throw refusal.status() == UNAUTHORIZED ? new UnauthorizedException() : describe(refusal);
      }
      Optional<JsonNode> problem = parse(refusal.rawBody());
      String type = problem.map(json -> json.path("type").asString("")).orElse("");
      if (type.equals(Problem.NO_SUCH_PATH.type())) {
        throw new IOException("serves no messages there: check the URL");
      }
      return problem.flatMap(ReportedMessage::unknownIn);
    }
  }

  /**
   * Returns the response of {@code /v1/messages/{id}/details}, or empty if the request fails or the
   * node cannot read the details.
   */
  public Optional<JsonNode> details(String id) {
    return json("/v1/messages/" + id + "/details");
  }

  /** Returns the chains and tokens of the node's bridge. */
  Optional<JsonNode> deployment() {
    return json("/v1/deployment");
  }

  /**
   * Returns the messages of a stream that the node retains, newest first. Stops after {@code
   * PAGES_MAX} pages, or at the first failed request.
   */
  public List<JsonNode> messages(String stream) {
    List<JsonNode> all = new ArrayList<>();
    String query = "/v1/messages?limit=" + PAGE_SIZE + "&stream=" + stream;
    String next = "";
    for (int page = 0; page < PAGES_MAX; page++) {
      Optional<JsonNode> response = json(next.isEmpty() ? query : query + "&before=" + next);
      if (response.isEmpty()) {
        break;
      }
      response.get().path("messages").forEach(all::add);
      next = response.get().path("next").asString("");
      if (next.isEmpty()) {
        break;
      }
    }
    return all;
  }

  /**
   * Returns a page of {@code /v1/bundles}. The node is untrusted, so the response's duration and
   * size are bounded.
   */
  @Override
  public BundlePage bundles(StreamId stream, long from) throws IOException {
    HttpEndpoint limited = node.withLimits(BUNDLES_TIMEOUT, BUNDLES_BYTES_MAX);
    try {
      String page =
          send(limited, "/v1/bundles?stream=" + stream + "&from=" + from, JSON_MEDIA_TYPE);
      return BundlesJson.read(stream, page)
          .orElseThrow(() -> new IOException("sends a malformed response"));
    } catch (HttpStatusException refusal) {
      throw switch (refusal.status()) {
        case UNAUTHORIZED ->
            new IOException("needs a token: api.public is not enabled on that node");
        case NOT_FOUND ->
            new IOException(
                "serves no bundles of stream "
                    + stream
                    + ": another bridge's node, or an old version");
        default -> describe(refusal);
      };
    }
  }

  private static IOException describe(HttpStatusException refusal) {
    String status = "responds with status " + refusal.status();
    if (refusal.redirectLocation().isPresent()) {
      return new IOException(status + ", a redirect: give the final URL, with its scheme and path");
    }
    return new IOException(
        switch (refusal.status()) {
          case HttpStatusException.TOO_MANY_REQUESTS ->
              "is rate limiting requests: run this command again";
          case BAD_GATEWAY, GATEWAY_TIMEOUT -> "does not respond: its proxy " + status;
          default -> status;
        });
  }

  /**
   * Sends a GET request, and returns the response's body. Each request has its own back-off,
   * because a node's rate limit concerns only one REST path.
   */
  private String send(HttpEndpoint endpoint, String path, String accept) throws IOException {
    try {
      byte[] body = endpoint.withHeader("accept", accept).throttled(throttledMax).getOrThrow(path);
      return new String(body, StandardCharsets.UTF_8);
    } catch (NoResponseException failure) {
      String problem =
          switch (failure.reason()) {
            case MISCONFIGURED, TLS -> "cannot be used: ";
            case NOT_CONNECTED -> "does not respond: ";
            case TIMEOUT, DROPPED -> "sends no complete response: ";
          };
      throw new IOException(problem + failure.getMessage(), failure);
    } catch (HttpEndpoint.TooLongException failure) {
      throw new IOException("sends no complete response: " + failure.getMessage(), failure);
    } catch (InterruptedIOException stopped) {
      throw new InterruptedIOException("was interrupted");
    }
  }

  private Optional<JsonNode> json(String path) {
    return body(path, JSON_MEDIA_TYPE).flatMap(NodeApi::parse);
  }

  private static Optional<JsonNode> parse(String text) {
    try {
      return Optional.of(JSON.readTree(text));
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }

  private Optional<String> body(String path, String accept) {
    try {
      return Optional.of(send(node, path, accept));
    } catch (IOException failed) {
      return Optional.empty();
    }
  }
}
