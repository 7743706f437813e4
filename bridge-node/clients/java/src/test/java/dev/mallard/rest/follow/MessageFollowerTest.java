package dev.mallard.rest.follow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Named.named;

import com.sun.net.httpserver.HttpServer;
import dev.mallard.rest.ApiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the cases that all clients share. */
@Timeout(120)
final class MessageFollowerTest {
  private static final String ID = "1-2-3";
  private static final JsonNode SUITE =
      JsonMapper.shared().readTree(Path.of("../../src/test/resources/client-cases.json"));

  private final List<HttpServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  static Stream<Named<JsonNode>> following() {
    return SUITE.get("following").propertyStream().map(one -> named(one.getKey(), one.getValue()));
  }

  /** Starts a node that sends the responses in order and repeats the last. Returns its URL. */
  private String serve(List<JsonNode> responses) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    AtomicInteger reads = new AtomicInteger();
    server.createContext(
        "/v1/messages/" + ID,
        exchange -> {
          JsonNode response =
              responses.get(Math.min(reads.getAndIncrement(), responses.size() - 1));
          if (!response.isNull()) {
            byte[] body = response.toString().getBytes(UTF_8);
            JsonNode status = response.path("status");
            exchange.sendResponseHeaders(status.isInt() ? status.asInt() : 200, body.length);
            exchange.getResponseBody().write(body);
          }
          exchange.close();
        });
    server.start();
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Test
  void aMessageWithoutAStatusIsRefused() throws Exception {
    JsonNode message = JsonMapper.shared().readTree("{\"isFinal\": true, \"stages\": []}");
    MessageFollower follower = MessageFollower.of(List.of(serve(List.of(message))));
    assertThrows(ApiException.class, () -> follower.now(ID));
  }

  @ParameterizedTest
  @MethodSource("following")
  void followingEndsWithAStatusOrAReason(JsonNode test) throws Exception {
    List<String> urls = new ArrayList<>();
    for (JsonNode names : test.get("nodes")) {
      urls.add(
          serve(
              names
                  .valueStream()
                  .map(name -> SUITE.get("responses").get(name.asString()))
                  .toList()));
    }
    assertEquals(test.get("end").asString(), end(MessageFollower.of(urls)));
  }

  private static String end(MessageFollower follower) throws InterruptedException {
    try {
      return String.valueOf(follower.outcome(ID, change -> {}).getStatus());
    } catch (StatusUnknownException unknown) {
      return "unknown: " + unknown.reason();
    } catch (ApiException refused) {
      return "HTTP " + refused.getCode();
    }
  }
}
