package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.protocol.core.methods.response.Log;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how the RPC client handles the batch size, log range and rate limits of hosted RPC
 * providers, which report them in many different ways.
 */
final class HostedRpcTest {
  private final JsonMapper json = JsonMapper.builder().build();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile Function<JsonNode, Response> responder;
  private StubHttpServer server;
  private URI url;
  private RpcEndpoint endpoint;

  record Response(int status, String body, String retryAfter) {}

  @BeforeEach
  void start() throws IOException {
    server =
        StubHttpServer.start(
            "/",
            exchange -> {
              requests.incrementAndGet();
              Response response =
                  responder.apply(json.readTree(exchange.getRequestBody().readAllBytes()));
              exchange.getResponseHeaders().set("retry-after", response.retryAfter());
              exchange.getResponseHeaders().set("connection", "close");
              exchange.sendResponseHeaders(response.status(), 0);
              exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
              exchange.close();
            });
    url = URI.create(server.url() + "/v3/secretkey");
    Duration timeout = Duration.ofSeconds(30);
    endpoint =
        new RpcEndpoint(
            new HttpEndpoint(url, timeout, 1 << 20), new JsonRpcWire(), timeout, ChainProfile.NONE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  static List<Response> refusals() {
    return List.of(
        new Response(200, "{\"error\":{\"code\":-32005,\"message\":\"quota\"}}", ""),
        new Response(200, "[{\"id\":0,\"error\":{\"message\":\"batch too large\"}}]", ""),
        new Response(200, "<html>upgrade</html>", ""),
        new Response(400, "{\"error\":\"too much\"}", ""),
        new Response(413, "", ""),
        new Response(503, "busy", ""));
  }

  /**
   * Responds to the first {@code served} calls with their first parameter, and to the rest with an
   * error.
   */
  private Response echo(JsonNode request, int served) {
    List<Object> all = new ArrayList<>();
    for (JsonNode call : request.isArray() ? request : List.of(request)) {
      all.add(
          all.size() < served
              ? Map.of("id", call.get("id"), "result", call.at("/params/0"))
              : Map.of("id", call.get("id"), "error", Map.of("message", "quota")));
    }
    return new Response(200, json.writeValueAsString(request.isArray() ? all : all.getFirst()), "");
  }

  private void assertSplitAndRemembered() throws IOException {
    List<RpcCall> calls = LongStream.range(0, 20).mapToObj(RpcCall::block).toList();
    for (int round = 0; round < 2; round++) {
      requests.set(0);
      List<RpcResponse> responses = endpoint.send(calls);
      for (int i = 0; i < calls.size(); i++) {
        assertEquals(i, responses.get(i).object("it").asNumber());
      }
    }
    assertEquals(2, requests.get());
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aRefusedBatchIsSplit(Response refusal) throws IOException {
    responder = request -> request.size() > 10 ? refusal : echo(request, 10);
    assertSplitAndRemembered();
  }

  @Test
  void aBatchOverARateLimitIsSplit() throws IOException {
    aRefusedBatchIsSplit(new Response(429, "", ""));
  }

  @Test
  void aBatchWhoseLastCallsFailIsSplit() throws IOException {
    responder = request -> echo(request, 10);
    assertSplitAndRemembered();
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aRefusedRangeShrinksAndLosesNoBlock(Response refusal) throws IOException {
    responder =
        request -> {
          JsonNode call = request.isArray() ? request.get(1) : request;
          long from = Long.decode(call.at("/params/0/fromBlock").stringValue());
          long to = Long.decode(call.at("/params/0/toBlock").stringValue());
          var logs = LongStream.rangeClosed(from, to).mapToObj(HostedRpcTest::log).toList();
          var both = List.of(Map.of("id", 0, "result", "0x3e8"), Map.of("id", 1, "result", logs));
          return logs.size() > 300 ? refusal : new Response(200, json.writeValueAsString(both), "");
        };
    List<Log> logs = new EvmNode(url).logs(BridgeAddress.ZERO, List.of()).all(1, 1_000);
    assertEquals(
        LongStream.rangeClosed(1, 1_000).boxed().toList(),
        logs.stream().map(log -> log.getBlockNumber().longValue()).toList());
    assertEquals(
        14, requests.get(), "two refusals in a batch and alone; twice one block and four ranges");
  }

  private static Map<String, Object> log(long block) {
    String hash = Hash32.ZERO.toHex();
    return Map.of(
        "blockNumber",
        RpcCall.quantity(block),
        "blockHash",
        hash,
        "transactionHash",
        hash,
        "logIndex",
        "0x0",
        "address",
        BridgeAddress.ZERO.toHex(),
        "topics",
        List.of(),
        "data",
        "0x");
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aCommandRepeatsARefusedRequest(Response refusal) throws IOException {
    responder =
        request -> requests.get() == 1 ? refusal : new Response(200, "{\"result\":\"0x7\"}", "");
    assertEquals(7, new EvmNode(url).chainId());
  }

  @ParameterizedTest
  @ValueSource(strings = {"3000", "Fri, 1 Jan 2100 00:00:00 GMT"})
  void nothingIsSentBeforeRetryAfter(String retryAfter) {
    responder = request -> new Response(429, "slow down, /v3/secretkey", retryAfter);
    for (int i = 0; i < 3; i++) {
      String message =
          assertThrows(IOException.class, () -> endpoint.send(RpcCall.chainId())).getMessage();
      assertTrue(message.endsWith("HTTP status 429: slow down, /v3/…"), message);
    }
    assertEquals(1, requests.get());
  }

  @Test
  void maskingAWordOfTheUrlDoesNotChangeAnErrorsMeaning() {
    responder = request -> new Response(200, "{\"error\":{\"message\":\"pruned history\"}}", "");
    EvmNode node = new EvmNode(url.resolve("/v3/secretkey/pruned"));
    IOException failure = assertThrows(IOException.class, node::blockNumber);
    assertInstanceOf(EndpointFaultException.Pruned.class, failure.getCause());
    assertEquals(node.name() + ": error 0: … history", failure.getMessage());
  }

  @Test
  void aRevertReasonIsNotMistakenForARateLimit() throws IOException {
    responder =
        request ->
            new Response(
                200, "{\"error\":{\"message\":\"rate limit\",\"data\":\"Reverted 0x1234\"}}", "");
    assertEquals(
        new RpcResponse.Failure(0, "rate limit", "0x1234"), endpoint.send(RpcCall.chainId()));
    assertEquals(1, requests.get());
  }
}
