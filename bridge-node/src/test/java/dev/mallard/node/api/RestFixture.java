package dev.mallard.node.api;

import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.api.http.WebUi;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A REST server for a fake node on a free port, together with an HTTP client for it. */
final class RestFixture implements AutoCloseable {
  private static final int SECONDS_MAX = 20;
  static final String WEB_UI_FOLDER = "dev/mallard/testpage/";

  private final FakeNodeView view = new FakeNodeView();
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(SECONDS_MAX)).build();
  private final ApiServer server;
  private final int port;

  RestFixture() throws IOException {
    this(ApiLimits.defaults(), "127.0.0.1", Optional.empty());
  }

  RestFixture(ApiLimits limits, String host, Optional<Path> tokenFile) throws IOException {
    this(limits, new NodeConfig.Api(host, 0, tokenFile));
  }

  RestFixture(ApiLimits limits, NodeConfig.Api config) throws IOException {
    this(limits, config, new FakeGuide());
  }

  RestFixture(ApiLimits limits, NodeConfig.Api config, BridgeGuide guide) throws IOException {
    server =
        new ApiServer(
            config,
            limits,
            view,
            () -> "mallard_up 1\n",
            guide,
            WebUi.read(WEB_UI_FOLDER, guide.browserRpcs(), config.algorandWallets()));
    port = server.start();
  }

  /**
   * Waits a bounded time for the future's value, and reports a failure or timeout as an {@code
   * IOException}.
   */
  static <T> T awaitResult(Future<T> future) throws IOException {
    try {
      return future.toCompletionStage().toCompletableFuture().get(SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw new IOException(String.valueOf(failed.getCause()), failed);
    } catch (TimeoutException late) {
      throw new IOException("not done within " + SECONDS_MAX + " s", late);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  FakeNodeView view() {
    return view;
  }

  Vertx vertx() {
    return vertx;
  }

  int port() {
    return port;
  }

  HttpResponse<String> get(String target, String... headers)
      throws IOException, InterruptedException {
    return request("GET", target, headers);
  }

  HttpResponse<String> request(String method, String target, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
            .timeout(Duration.ofSeconds(SECONDS_MAX))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  JsonObject json(String target) throws IOException, InterruptedException {
    HttpResponse<String> response = get(target);
    if (response.statusCode() != 200) {
      throw new AssertionError(
          target + " answers " + response.statusCode() + " " + response.body());
    }
    return new JsonObject(response.body());
  }

  Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(SECONDS_MAX * 1_000);
    return socket;
  }

  /**
   * Sends the text verbatim, and returns all that the server sends until it closes the connection.
   */
  String raw(String text) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
    server.close();
    awaitResult(vertx.close());
  }
}
